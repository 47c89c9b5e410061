/** Applies the violations of one partition to others with the same signature. */
import type { DrawnArrow } from '../core/contract/index.ts';
import type { InstanceVerdict, QuotedEvent, Violation, ViolationKind } from '../core/verdict/index.ts';
import { isQuoted, quote } from '../core/checker/violations/excerpt.ts';
import { describeViolation } from '../core/checker/violations/messages.ts';
import type { PartitionChecker } from './partition-checker.ts';
import { quotesOf, withQuotes } from '../core/checker/results/quotes.ts';
import type { Checked, QuotePositions } from './variants.ts';

/** These are reported once for the whole trace, with a row for each event. */
const STRAY_KINDS: readonly ViolationKind[] = ['not-drawn', 'no-such-connection'];
/** The standard texts of these name only arrows. */
const ORDER_KINDS: readonly ViolationKind[] = ['out-of-order', 'missing', 'repeated', 'unexpected'];

/**
 * Whether every partition with this signature has the same violations. A signature leaves out the gaps in a trace of
 * spans, and the near misses that can change the kind of a violation.
 */
export function isRepeatableFailure({ input, context }: PartitionChecker, { instances, tables }: Checked): boolean {
  if (input.plan.spans !== null || context.affectsFailures || tables.reasons !== undefined) return false;
  return instances.every(isDecidedRun);
}

const isDecidedRun = ({ outcome, violations }: InstanceVerdict): boolean =>
  (outcome === 'conforms' || outcome === 'violates') && !violations.some(({ kind }) => STRAY_KINDS.includes(kind));

/** Undefined if a text may name a value, a time or a line, so that each listed run needs its own description. */
export function quotePositionsOf(
  checker: PartitionChecker,
  events: readonly number[],
  instances: readonly InstanceVerdict[],
): QuotePositions | undefined {
  const { drawn } = checker.input.plan.contract;
  const failed = instances.filter(({ outcome }) => outcome === 'violates');
  const hasStandardTexts = ({ reason, violations }: InstanceVerdict): boolean =>
    reason === undefined && violations.every((violation) => namesOnlyArrows(violation, drawn));
  if (!failed.every(hasStandardTexts)) return undefined;
  const sourced = checker.eventsAt(events);
  const positions = new Map<QuotedEvent, number>();
  for (const quoted of failed.flatMap(quotesOf)) {
    // An event that the check has changed, such as a reply that it linked to another call, is not found.
    const at = sourced.findIndex(
      (one) => isQuoted(one, quoted) && JSON.stringify(quote(one)) === JSON.stringify(quoted),
    );
    if (at < 0) return undefined;
    positions.set(quoted, at);
  }
  return positions;
}

const namesOnlyArrows = (violation: Violation, drawn: readonly DrawnArrow[]): boolean =>
  ORDER_KINDS.includes(violation.kind) &&
  drawn.some((_, waiting) => describeViolation({ ...violation, text: '' }, drawn, waiting) === violation.text);

/** The instance with the events of another partition. */
export function withOwnEvents(
  { partitions: { index } }: PartitionChecker,
  events: readonly number[],
  instance: InstanceVerdict,
  positions: QuotePositions,
): InstanceVerdict {
  return withQuotes(instance, (quoted) => {
    const event = events[positions.get(quoted) ?? -1];
    if (event === undefined) throw new Error('Partitions with one signature have an event at each position.');
    return quote(index.eventAt(event));
  });
}

/** Keeps only the violating event in the excerpt, or else the last one. */
export function withShortExcerpt(instance: InstanceVerdict): InstanceVerdict {
  const { excerpt } = instance;
  const violating = excerpt.filter((row) => row.violating);
  return { ...instance, excerpt: violating.length > 0 ? violating : excerpt.slice(-1) };
}
