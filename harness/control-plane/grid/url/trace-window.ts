/** Follows a server's trace, and usually reads only the part since the current scenarios began. */
import { FuzzError, type Diagnostic } from '../../../core/base/diagnostics/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { TraceFollower } from '../../../sources/endpoint/index.ts';
import { UnreliableTrace } from '../unreliable-trace.ts';
import type { ServerOptions } from './options.ts';
import { openedWatches } from './watches.ts';

/** A record of the endpoint, and its position among them, from 1. */
interface Line {
  readonly text: string;
  readonly number: number;
  readonly arrivedAt: number;
}

const NO_EVENTS: Trace = { events: [], begun: true, ended: true };
/** So many records are kept, to find the late events of finished scenarios. */
export const HISTORY_MAX = 100_000;
const GRID_NAME = /grid-[\da-f]{6}-\d{4,}/g;

/** The name of a scenario's object. None begins with another, so the name of a pod shows its owner. */
export const objectName = (token: string, number: number): string => `grid-${token}-${String(number).padStart(4, '0')}`;

/** A problem of the trace, which ends the grid. */
export function errorOf({ file, code, message, hint }: Diagnostic): FuzzError {
  const text = `${file}: ${code} ${message}`;
  return code === 'TRC305' ? new UnreliableTrace(text, hint) : new FuzzError(text, hint);
}

function throwFirst([first]: readonly Diagnostic[]): void {
  if (first !== undefined) throw errorOf(first);
}

export class TraceWindow {
  /** The objects of other scenarios that the latest poll had events about. */
  readonly otherObjects = new Set<string>();
  readonly #follower: TraceFollower;
  readonly #options: ServerOptions;
  #names: readonly string[] = [];
  #lines: Line[] = [];
  #lineCount = 0;
  /** The records since the first scenario began, after the watches that were open by then. */
  #history: Line[] = [];
  #trace: Trace | undefined;

  constructor(follower: TraceFollower, options: ServerOptions) {
    this.#follower = follower;
    this.#options = options;
  }

  /** Forgets the events so far. */
  restart(): void {
    this.#lines = openedWatches(this.#lines, this.#options.trace);
    if (this.#names.length === 0) this.#history = [...this.#lines];
    this.#trace = undefined;
  }

  /** Keeps only the events about these objects, and those about none. */
  focus(names: readonly string[]): void {
    const { size } = this;
    this.#names = names;
    this.#lines = this.#lines.filter(({ text }) => !this.#isOfOtherScenario(text));
    if (this.size < size) this.#trace = undefined;
  }

  /** Asks the endpoint for new events. */
  async poll(): Promise<void> {
    const { value: texts, diagnostics } = await this.#follower.readNew();
    throwFirst(diagnostics);
    this.otherObjects.clear();
    const arrivedAt = performance.now();
    for (const text of texts) {
      const line = { text, number: ++this.#lineCount, arrivedAt };
      if (!this.isHistoryFull) this.#history.push(line);
      if (this.#isOfOtherScenario(text)) {
        for (const [name] of text.matchAll(GRID_NAME)) this.otherObjects.add(name);
        continue;
      }
      this.#lines.push(line);
      this.#trace = undefined;
    }
  }

  get size(): number {
    return this.#lines.length;
  }

  /** The events, in the server's own words. It is the same object until there is a new one. */
  get trace(): Trace {
    this.#trace ??= this.#read(this.#lines);
    return this.#trace;
  }

  get isHistoryFull(): boolean {
    return this.#history.length >= HISTORY_MAX;
  }

  /** The events of all scenarios so far, in the server's own words, and by position when each was read. */
  history(): { readonly trace: Trace; readonly arrivals: ReadonlyMap<number, number> } {
    const arrivals = new Map(this.#history.map(({ number, arrivedAt }) => [number, arrivedAt]));
    return { trace: this.#read(this.#history), arrivals };
  }

  /** The positions of the records that have this name, or that name the call which they answer. */
  linesLinkedTo(name: string): ReadonlySet<number> {
    const replies = this.trace.events.filter(({ event }) => event.replyTo !== undefined).map(({ line }) => line);
    return new Set([...replies, ...this.#lines.filter(({ text }) => text.includes(name)).map(({ number }) => number)]);
  }

  #isOfOtherScenario(text: string): boolean {
    const named = text.match(GRID_NAME);
    return named !== null && !named.some((name) => this.#names.includes(name));
  }

  #read(lines: readonly Line[]): Trace {
    if (lines.length === 0) return NO_EVENTS;
    const { value, diagnostics } = this.#follower.traceOf(lines.map(({ text }) => text));
    throwFirst(diagnostics.filter(({ severity, code }) => severity === 'error' && code !== 'TRC111'));
    const losses = diagnostics.filter(({ code }) => /^TRC1(?:16|25)$/.test(code)).map(({ message }) => message);
    const events = value.events.map((one) => ({ ...one, line: lines[one.line - 1]?.number ?? one.line }));
    return { ...value, events, begun: true, ended: true, losses };
  }
}
