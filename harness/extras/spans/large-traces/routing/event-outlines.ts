/** Numbers the outlines of span events: their participants, kind, status and facts, without their labels and attributes. */
import type { SpanFacts, TraceEvent } from '../../../../core/trace/index.ts';

/**
 * The fields of `SpanFacts` that an outline leaves out. One line each: those that are described elsewhere, those whose
 * traces get no shape, and those that only the checker sets.
 */
type CoveredElsewhere =
  | ('labels' | 'code')
  | (
      | 'isExchange'
      | 'isServerUnrecorded'
      | 'stream'
      | 'serverNames'
      | 'omitted'
      | 'latestMs'
      | 'unseen'
      | 'guessedNames'
    )
  | ('standsForRepeats' | 'proxies' | 'doubt');

/**
 * The fields of `SpanFacts` in an outline. A new field is a type error until it is listed here or in
 * `CoveredElsewhere`. If it is listed here, add it to `hasSameFacts` too.
 */
const factsOf = (span: SpanFacts): Record<Exclude<keyof SpanFacts, CoveredElsewhere>, unknown> => ({
  protocol: span.protocol,
  convention: span.convention,
  startsTrace: span.startsTrace,
  failed: span.failed,
  noResponse: span.noResponse,
  isMiss: span.isMiss,
  gap: span.gap,
  isHousekeeping: span.isHousekeeping,
  isTargetHidden: span.isTargetHidden,
  hasBorrowedTimes: span.hasBorrowedTimes,
  batch: span.batch !== undefined,
  outer: span.outer !== undefined,
  within: span.within !== undefined,
  failures: span.failures?.length,
  component: span.component && [span.component.names, span.component.failed],
  sender: span.sender.aliases,
  receiver: span.receiver.aliases,
});

const hasSameFacts = (one: SpanFacts, other: SpanFacts): boolean =>
  one.protocol === other.protocol &&
  one.convention === other.convention &&
  one.startsTrace === other.startsTrace &&
  one.failed === other.failed &&
  one.noResponse === other.noResponse &&
  one.isMiss === other.isMiss &&
  one.gap === other.gap &&
  one.isHousekeeping === other.isHousekeeping &&
  one.isTargetHidden === other.isTargetHidden &&
  one.hasBorrowedTimes === other.hasBorrowedTimes &&
  (one.batch === undefined) === (other.batch === undefined) &&
  (one.outer === undefined) === (other.outer === undefined) &&
  (one.within === undefined) === (other.within === undefined) &&
  one.failures?.length === other.failures?.length &&
  one.component?.failed === other.component?.failed &&
  areSame(one.component?.names, other.component?.names) &&
  areSame(one.sender.aliases, other.sender.aliases) &&
  areSame(one.receiver.aliases, other.receiver.aliases);

const areSame = (one: readonly string[] | undefined, other: readonly string[] | undefined): boolean =>
  one === other || (one !== undefined && one.length === other?.length && one.every((text, at) => text === other[at]));

interface Example {
  readonly from: string;
  readonly kind: TraceEvent['kind'];
  readonly point: TraceEvent['point'];
  readonly status: number | undefined;
  readonly span: SpanFacts;
  readonly number: number;
}

/** For each receiver, this many outlines are recognized by comparing fields, which is faster than building a key. */
const EXAMPLES_MAX = 64;

/** Gives equal outlines one number. */
export class EventOutlines {
  readonly #numbers = new Map<string, number>();
  readonly #examples = new Map<string, Example[]>();

  get size(): number {
    return this.#numbers.size;
  }

  numberOf({ from, to, kind, point, status }: TraceEvent, span: SpanFacts): number {
    const examples = this.#examples.get(to) ?? [];
    for (const one of examples)
      if (
        one.from === from &&
        one.kind === kind &&
        one.status === status &&
        one.point === point &&
        hasSameFacts(one.span, span)
      )
        return one.number;
    const key = JSON.stringify([from, to, kind, point, status, factsOf(span)]);
    const number = this.#numbers.get(key) ?? this.#numbers.size;
    this.#numbers.set(key, number);
    if (examples.length < EXAMPLES_MAX)
      this.#examples.set(to, [...examples, { from, kind, point, status, span, number }]);
    return number;
  }
}
