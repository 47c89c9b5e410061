import { foldName, type EventPattern, type Selector } from '../../contract/index.ts';
import type { SpanEnd, TraceEvent } from '../../trace/index.ts';
import { compileSelector, contentOf, matchesAny, type CompiledSelector, type Values } from './matcher.ts';

/** Matches the event pattern of a rule such as `forbid`. */
export class EventMatcher {
  readonly #from: readonly CompiledSelector[] | null;
  readonly #to: readonly CompiledSelector[] | null;
  readonly #isReply: boolean | null;
  readonly #content: (event: TraceEvent) => Values | null;

  constructor({ from, to, isReply, match }: EventPattern) {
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
    if (!isAt(this.#from, event.from, event.span?.sender, event)) return null;
    if (!isAt(this.#to, event.to, event.span?.receiver, event)) return null;
    return this.#content(event);
  }
}

/** A peer without spans also matches under its aliases, so that a rule may say either `Postgres` or `postgresql`. */
function isAt(
  selectors: readonly CompiledSelector[] | null,
  name: string,
  end: SpanEnd | undefined,
  event: TraceEvent,
): boolean {
  if (selectors === null || matchesAny(selectors, foldName(name), event)) return true;
  return end?.aliases?.some((alias) => matchesAny(selectors, foldName(alias), event)) === true;
}
