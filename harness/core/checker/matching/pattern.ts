import { foldName, type EventPattern, type Selector } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import {
  compileSelector,
  contentOf,
  matchesAny,
  type CompiledSelector,
  type ScopedEvent,
  type Values,
} from './matcher.ts';

/** Matches the event pattern of a rule such as `forbid`. */
export class EventMatcher {
  readonly #from: readonly CompiledSelector[] | null;
  readonly #to: readonly CompiledSelector[] | null;
  readonly #isReply: boolean | null;
  readonly #content: (event: TraceEvent) => Values | null;
  readonly #seesRecorded: boolean;

  /** With `seesRecorded`, a participant also matches under its recorded name, and so does a proxy that was left out. */
  constructor({ from, to, isReply, match }: EventPattern, { seesRecorded = false } = {}) {
    this.#seesRecorded = seesRecorded;
    const compiled = (selectors: readonly Selector[] | null): readonly CompiledSelector[] | null =>
      selectors === null ? null : selectors.map(compileSelector);
    this.#from = compiled(from);
    this.#to = compiled(to);
    this.#isReply = isReply;
    this.#content = contentOf(match);
  }

  /** The captured values, or null if the event does not match. */
  match(event: TraceEvent): Values | null {
    if (this.#isReply !== null && this.#isReply !== (event.kind === 'reply')) return null;
    return this.#isAt(this.#from, 'from', event) && this.#isAt(this.#to, 'to', event) ? this.#content(event) : null;
  }

  /** False if no event between these names can match, unless it has other names too, as a span does. */
  mayPassBetween(from: string, to: string): boolean {
    const mayBe = (selectors: readonly CompiledSelector[] | null, folded: string): boolean =>
      selectors === null || selectors.some(({ name }) => name === folded);
    return mayBe(this.#from, foldName(from)) && mayBe(this.#to, foldName(to));
  }

  /** A peer without spans also matches under its aliases, so that a rule may say either `Postgres` or `postgresql`. */
  #isAt(selectors: readonly CompiledSelector[] | null, end: 'from' | 'to', event: ScopedEvent): boolean {
    const isNamed = (name: string): boolean => selectors === null || matchesAny(selectors, foldName(name), event);
    if (isNamed(event[end])) return true;
    const { span, recorded } = event;
    if ((end === 'from' ? span?.sender : span?.receiver)?.aliases?.some(isNamed) === true) return true;
    return (
      this.#seesRecorded &&
      ((recorded !== undefined && isNamed(recorded[end])) || span?.proxies?.some(isNamed) === true)
    );
  }
}
