import { withRulesAcross } from '../rules/apply.ts';
import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { withArrows, withStatus, type InstanceVerdict, type Outcome, type SpecVerdict } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { assemble } from '../summary/assemble.ts';
import type { Findings } from '../summary/findings.ts';
import { percentileSample } from './latency-histogram.ts';
import type { MatchedExample, PartitionResult, Row, Total } from './partition-result.ts';

/** Warnings count at most this many occurrences of one kind. */
const REPEATS_MAX = 10_000_000;

/**
 * Turns a merged result into a verdict. Coverage, and whether nothing matched at all (`vacuous`), are decided here,
 * over all partitions. The contract is that of the trace's plan.
 */
export function verdictOfPlanned(contract: Contract, result: PartitionResult): SpecVerdict {
  const { unlisted = [] } = result.tables;
  const verdict = assemble(withRulesAcross(findingsOf(contract, result), result.marks), {
    isOfCalls: result.tables.layers !== undefined,
  });
  return withOmitted(
    verdict,
    unlisted.filter(({ first }) => first.outcome !== 'conforms'),
  );
}

function findingsOf(contract: Contract, { instances, tables, latencies }: PartitionResult): Findings {
  const { matched = [], unmatched = [], errorReplies = [], warnings = [], unlisted = [], totals = [] } = tables;
  const total = (name: Total): number => totals.find(({ key }) => key === name)?.count ?? 0;
  const weights = new Map<SourcedEvent, number>([
    ...matched.map(({ first, count }) => [first.sourced, count] as const),
    ...unmatched.map(({ first, count }) => [first, count] as const),
  ]);
  const errorsByArrow = [...Map.groupBy(errorReplies, ({ first }) => first.arrow)];
  return {
    contract,
    trace: { events: firsts(tables.examples), begun: total('begun') > 0, ended: true },
    inside: firsts(matched).map(matchedEvent),
    unmatched: firsts(unmatched),
    standing: new Map(),
    instances,
    reason: firsts(tables.findings)[0] ?? null,
    failed: new Map(errorsByArrow.map(([arrow, rows]) => [arrow, repeated(rows, ({ status }) => status)])),
    counted: warnings.map(({ first, count }) => ({ ...first, count })),
    ignored: repeated(tables.ignored, matchedEvent),
    foreign: repeated(tables.crossInstance, ({ event, cause }) => ({
      event: matchedEvent(event),
      cause: matchedEvent(cause),
    })),
    sharedCounts: countsOf(tables.shared),
    surplusCount: total('surplus'),
    isGuessed: total('guessed') > 0,
    isSingleTrace: true,
    tally: {
      events: total('events'),
      inside: matched.reduce((sum, { count }) => sum + count, 0),
      statusless: total('statusless'),
      countOf: (example) => weights.get(example) ?? 1,
      standing: countsOf(tables.preconditions),
      latencies: new Map(latencies.map((counts) => [counts.arrow, percentileSample(counts)])),
      undrawnWrites: (tables.undrawnWrites ?? []).map(({ first, count }) => ({ ...first, events: count })),
      dangling: firsts(tables.dangling),
      unlisted: unlisted.map(({ first, count }) => ({ instance: first, count })),
    },
  };
}

/**
 * Moves `rows`, the non-conforming instances that the verdict does not list, from its `unlisted` count to `omitted`, and
 * adds their violations to the arrows.
 */
function withOmitted(verdict: SpecVerdict, rows: readonly Row<InstanceVerdict>[]): SpecVerdict {
  if (rows.length === 0) return verdict;
  const { unlisted: all = 0, ...rest } = verdict;
  const omitted: Partial<Record<Outcome, number>> = {};
  const violations = new Map<number | null, number>();
  for (const { first, count } of rows) {
    omitted[first.outcome] = (omitted[first.outcome] ?? 0) + count;
    for (const { arrow } of first.violations) violations.set(arrow, (violations.get(arrow) ?? 0) + count);
  }
  const arrows = verdict.arrows.map((arrow) => {
    const more = violations.get(arrow.index);
    return more === undefined ? arrow : withStatus({ ...arrow, violations: arrow.violations + more }, 'violates');
  });
  const unlisted = rows.reduce((left, { count }) => left - count, all);
  return withArrows({ ...rest, omitted, ...(unlisted > 0 && { unlisted }) }, arrows);
}

/** The example of each row. */
export const firsts = <Item>(rows: readonly Row<Item>[] = []): Item[] => rows.map(({ first }) => first);

const countsOf = (rows: readonly Row<number>[] = []): ReadonlyMap<number, number> =>
  new Map(rows.map(({ first, count }) => [first, count]));

const repeated = <Item, Result>(rows: readonly Row<Item>[] | undefined, convert: (item: Item) => Result): Result[] =>
  (rows ?? []).flatMap(({ first, count }) => new Array<Result>(Math.min(count, REPEATS_MAX)).fill(convert(first)));

const matchedEvent = ({ parameters, ...event }: MatchedExample): MatchedEvent => ({
  ...event,
  index: -1,
  values: new Map(parameters.map((name) => [name, ''])),
});
