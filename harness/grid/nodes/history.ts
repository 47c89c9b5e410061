/** One cluster has one history: the logs of all its scenarios. Each is held packed, and read again when it is needed. */
import { deflateSync, inflateSync } from 'node:zlib';
import { FuzzError, hasErrors, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { readTraceTexts, type Trace, type TraceReadOptions } from '../../core/trace/index.ts';
import { hasNote } from '../../core/verdict/index.ts';
import type { LogText } from '../types.ts';
import { isFailure, quickCheck } from '../verdicts.ts';
import { LOG_BYTES_MAX, tooLarge } from './logs.ts';

const NO_EVENTS = 'TRC111';
const HOW_IT_WAS_READ = 'TRC120';
/** The most of one node's log that is checked at once. */
const JOINED_BYTES_MAX = 4 * LOG_BYTES_MAX;

/** Logs as a trace. */
export interface ReadLogs {
  readonly logs: readonly LogText[];
  readonly trace: Trace;
  readonly warnings: readonly Diagnostic[];
}

const READINGS = new WeakMap<Trace, ReadLogs>();

/** What the nodes have logged in a stretch of time. */
export class Stretch {
  readonly #options: TraceReadOptions;
  /** By log: its pieces in order. */
  readonly #pieces: ReadonlyMap<string, readonly Buffer[]>;
  #read: WeakRef<Trace> | undefined;

  private constructor(pieces: ReadonlyMap<string, readonly Buffer[]>, options: TraceReadOptions) {
    [this.#pieces, this.#options] = [pieces, options];
  }

  static of(logs: readonly LogText[], options: TraceReadOptions): Stretch {
    const pack = (text: string): readonly Buffer[] =>
      text === '' ? [] : [Buffer.from(deflateSync(text, { level: 1 }))];
    return new Stretch(new Map(logs.map(({ source, text }) => [source, pack(text)])), options);
  }

  get isEmpty(): boolean {
    return [...this.#pieces.values()].every((pieces) => pieces.length === 0);
  }

  has(source: string): boolean {
    return Number(this.#pieces.get(source)?.length) > 0;
  }

  /** This stretch, and then a later one. */
  followedBy(later: Stretch): Stretch {
    if (this.isEmpty) return later;
    if (later.isEmpty) return this;
    const sources = new Set([...this.#pieces.keys(), ...later.#pieces.keys()]);
    const joined = [...sources].map(
      (source) => [source, [this, later].flatMap((stretch) => stretch.#pieces.get(source) ?? [])] as const,
    );
    return new Stretch(new Map(joined), this.#options);
  }

  /** Throws `FuzzError` if the logs cannot be read. Until memory is needed, it gives the same trace, whose verdicts are cached. */
  read(): ReadLogs {
    const known = this.#read?.deref();
    const read = (known && READINGS.get(known)) ?? readLogs(this.#unpacked(), this.#options);
    READINGS.set(read.trace, read);
    this.#read = new WeakRef(read.trace);
    return read;
  }

  #unpacked(): readonly LogText[] {
    return [...this.#pieces].map(([source, pieces]) => {
      const bytes = Buffer.concat(pieces.map((piece) => inflateSync(piece)));
      if (bytes.length > JOINED_BYTES_MAX) throw tooLarge(`the node of ${source} has`, JOINED_BYTES_MAX);
      return { source, text: bytes.toString() };
    });
  }
}

/** The logs of a scenario have all of it. */
function readLogs(logs: readonly LogText[], options: TraceReadOptions): ReadLogs {
  const texts = logs.filter(({ text }) => text.trim() !== '');
  if (texts.length === 0) return { logs, trace: { events: [], begun: true, ended: true }, warnings: [] };
  const { value, diagnostics } = readTraceTexts(texts, options);
  const told = diagnostics.filter(({ code }) => code !== NO_EVENTS);
  const error = told.find((one) => hasErrors([one]));
  if (error !== undefined)
    throw new FuzzError(`${error.file}:${error.line} ${error.code} ${error.message}`, error.hint);
  return {
    logs,
    trace: { ...value, begun: true, ended: true },
    warnings: told.filter(({ code }) => code !== HOW_IT_WAS_READ),
  };
}

/** From 0, if nothing in the trace speaks against the diagram, to 3 for a violation. */
function gravityOf(contract: Contract, trace: Trace): number {
  const verdict = quickCheck(contract, { trace, stuck: null });
  if (verdict.outcome === 'violates') return 3;
  return isFailure(verdict) ? 2 : Number(hasNote(verdict, 'unknown-value'));
}

/** The lines of a scenario, and those of its cluster before it. */
export interface History {
  /** From each node's readiness until the links first came to rest. Only the first scenario has it. */
  readonly startUp: Stretch | undefined;
  /** All scenarios up to the end of this one. */
  readonly whole: Stretch;
  readonly own: Stretch;
}

/**
 * The logs on which a scenario's verdict rests: its own if they are clean, and otherwise the cluster's whole history. That
 * also shows a rule that is broken between scenarios, and whether a stray message repeats or merely ends an earlier run.
 */
export function decidingLogs({ startUp, whole, own }: History, contract: Contract): ReadLogs {
  const alone = own.read();
  const forbidden = startUp && withForbiddenLine(startUp, own, contract);
  if (forbidden !== undefined) return forbidden;
  const gravity = gravityOf(contract, alone.trace);
  if (gravity === 0 && (contract.rules ?? []).length === 0) return alone;
  const all = whole.read();
  const ofAll = gravityOf(contract, all.trace);
  // A history must not turn a violation into a doubt.
  const isWeaker = ofAll > 0 && ofAll < gravity;
  const isClean = gravity === 0 && ofAll === 0;
  return isWeaker || isClean ? alone : all;
}

/** The nodes' handshakes are not drawn, and may have begun before they were ready. So only `forbid` applies to them. */
function withForbiddenLine(startUp: Stretch, own: Stretch, contract: Contract): ReadLogs | undefined {
  if ((contract.forbidden ?? []).length === 0) return undefined;
  const read = startUp.followedBy(own).read();
  const { instances } = quickCheck(contract, { trace: read.trace, stuck: null });
  return instances.some(({ violations }) => violations.some(({ kind }) => kind === 'forbidden')) ? read : undefined;
}
