import type { Contract } from '../../core/contract/index.ts';
import { withNotes, type InstanceVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { absentMemberNotes } from './absent-members.ts';
import { addCounts, lossesOf, type SpanCounts } from './span-counts.ts';
import { planOfResult, ResultSum, spansTraces, verdictOf, withSplitInstances, type SpecResult } from './spec-result.ts';

/** What one listener or one run of `check` found. */
export interface Shard {
  /** One for each contract. */
  readonly results: readonly SpecResult[];
  /** Present for a listener. */
  readonly counts?: SpanCounts | undefined;
}

export interface MergeOptions {
  readonly listAll?: boolean;
  /** Reasons why results are missing. They prevent a pass. */
  readonly losses?: readonly string[];
}

/** Why a listener has no verdict for a diagram that spans traces, and how to get one. */
export const LISTEN_CANNOT_JOIN =
  'listen checks each trace on its own, so it cannot join requests into runs; receive the spans with `asdrawn check --listen PORT` instead, or pass a recording to `check --trace`';

/** Adds up one or more shards. */
export const sumOfShards = (shards: readonly Shard[], options: MergeOptions = {}): Shard => ({
  results: shards.reduce((sum, { results }) => sum.add(results), new ResultSum(options)).build(),
  counts: countsOfShards(shards),
});

/** The summed counts of the listeners among the shards, if there are any. */
export function countsOfShards(shards: readonly Shard[]): SpanCounts | undefined {
  const all = shards.flatMap(({ counts }) => counts ?? []);
  return all.length === 0 ? undefined : all.reduce(addCounts);
}

/** Merges one or more shards into a verdict for each contract. Coverage and vacuity are decided over all of them. */
export function verdictsOfShards(
  contracts: readonly Contract[],
  shards: readonly Shard[],
  options: MergeOptions = {},
): SpecVerdict[] {
  const verdicts = summedVerdicts(contracts, shards, options);
  return contracts.flatMap((contract, index) => {
    const parts = shards.flatMap(({ results }) => results[index] ?? []);
    return verdicts.slice(index, index + 1).map((verdict) => withNotes(verdict, absentMemberNotes(contract, parts)));
  });
}

function summedVerdicts(
  contracts: readonly Contract[],
  shards: readonly Shard[],
  options: MergeOptions,
): SpecVerdict[] {
  const { results: merged, counts } = sumOfShards(shards, options);
  const losses = [...(options.losses ?? []), ...(counts === undefined ? [] : lossesOf(counts))];
  return contracts.map((contract, index) => {
    const result = merged[index];
    if (result === undefined) throw new Error('every shard has a result for every contract');
    const parts = shards
      .map(({ results }) => results[index]?.partition.instances ?? [])
      .filter(({ length }) => length > 0);
    const isLive = counts !== undefined;
    const mayBeSplit = isLive ? parts.length > 0 : parts.length > 1 && contract.key.length > 0;
    if (!mayBeSplit || !spansTraces(planOfResult(contract, result.partition)))
      return verdictOf(contract, result, losses, []);
    const subject = contract.key.length === 0 ? 'the diagram' : `the instance key (${contract.key.join(', ')})`;
    const flag = isLive
      ? `${subject} spans traces, and ${LISTEN_CANNOT_JOIN}`
      : `${subject} spans traces, which were checked separately; for a definite verdict, run check on all the traces together`;
    const reviewed = {
      ...result,
      partition: withSplitInstances(result.partition, isLive ? () => true : occursInSeveral(parts)),
    };
    return isLive
      ? verdictOf(contract, reviewed, [flag, ...losses], [])
      : verdictOf(contract, reviewed, losses, [flag]);
  });
}

/** Whether an instance's key is listed by more than one shard. */
function occursInSeveral(parts: readonly (readonly InstanceVerdict[])[]): (instance: InstanceVerdict) => boolean {
  const keyOf = ({ key }: InstanceVerdict): string => JSON.stringify(key);
  const keys = parts.map((instances) => new Set(instances.map(keyOf)));
  return (instance) => keys.filter((set) => set.has(keyOf(instance))).length > 1;
}
