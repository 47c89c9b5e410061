/** Checks the rules between runs for an index, whose partitions list only some of their runs. */
import { checkRules } from '../core/checker/rules/check-rules.ts';
import { withBreach } from '../core/checker/rules/apply.ts';
import { Clocks, type RuleTrace } from '../core/checker/rules/clocks.ts';
import type { RuleRun } from '../core/checker/rules/runs.ts';
import { withMarks, type PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { EMPTY_RUN, type InstanceVerdict } from '../core/verdict/index.ts';
import type { PartitionChecker } from './partition-checker.ts';

const nameOf = ({ key, run }: Pick<InstanceVerdict, 'key' | 'run'>): string => JSON.stringify([key, run]);

/** A run that breaks a rule takes the place of the one that was listed or counted. */
export function withRuleResults(
  result: PartitionResult,
  runs: readonly RuleRun[],
  checker: PartitionChecker,
): PartitionResult {
  const { input, options } = checker;
  const { breaches, doubts, marks } = checkRules(input.plan.contract, runs, ruleTraceOf(checker));
  const listed = new Map(result.instances.map((one) => [nameOf(one), one]));
  const replaced = new Set<InstanceVerdict | undefined>();
  const unlisted = (result.tables.unlisted ?? []).map((row) => ({ ...row }));
  const builder = new ResultBuilder(options.listAll);
  for (const [run, breach] of breaches) {
    const { key, outcome, taken, events } = run;
    const own = listed.get(nameOf(run));
    const isListed = own?.outcome === outcome && !replaced.has(own);
    const row = unlisted.find(
      ({ first, count }) => count > 0 && first.outcome === outcome && isSame(first.taken, taken),
    );
    if (isListed) replaced.add(own);
    else if (row !== undefined) row.count--;
    builder.addInstance(withBreach({ ...EMPTY_RUN, key, run: run.run, outcome, taken, events: events.length }, breach));
  }
  const tables = { ...result.tables, unlisted: unlisted.filter(({ count }) => count > 0) };
  builder.add({ ...result, instances: result.instances.filter((one) => !replaced.has(one)), tables });
  for (const doubt of doubts) builder.count('warnings', doubt.key, doubt, doubt.count);
  return withMarks(builder.build(), options.keepsMarks === false ? () => [] : marks);
}

function ruleTraceOf({ partitions, input, options }: PartitionChecker): RuleTrace {
  const { index, hasSeveralClocks: hasDomains } = partitions;
  const { merge, hasWholeSeconds, timesLack, latestTimes, plan } = input;
  const skewMs = plan.contract.skewMs ?? options.skew;
  const trace = {
    size: index.size,
    eventAt: index.eventAt.bind(index),
    merge,
    hasWholeSeconds,
    timesLack,
    hasDomains,
    skewMs,
  };
  if (plan.spans === null || latestTimes === undefined) return trace;
  for (const [clock, timeMs] of new Clocks(trace).latestMs) latestTimes.raise(clock, timeMs);
  return { ...trace, latestMs: latestTimes };
}

const isSame = (one: object, other: object): boolean => JSON.stringify(one) === JSON.stringify(other);
