import { createBatchChecker, type BatchChecker } from '../../../large-traces/index.ts';
import { emptyResult, type PartitionOptions } from '../../../core/checker/index.ts';
import { verdictOfResult } from '../../../sources/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { traceOfGroups, type Span } from '../../../sources/span-files/index.ts';
import type { InstanceVerdict, SpecVerdict } from '../../../core/verdict/index.ts';
import { spansTraces, specResultOf, withSplitInstances, type SpecResult } from '../../../checking/shards/index.ts';

/** The result of a few traces for one contract. It lists every instance. */
export interface Checked extends SpecResult {
  /** The contract spans several traces, so waiting for more spans of one trace cannot complete an instance. */
  readonly spansTraces: boolean;
}

export interface GroupCheckOptions extends PartitionOptions {
  /** Removes from each verdict the instances that belong to an alternative diagram. */
  readonly resolveAlternatives?: ((verdicts: readonly SpecVerdict[]) => readonly SpecVerdict[]) | undefined;
}

/** Groups that conform, with their combined result for each contract. */
export interface Conforming<Group> {
  readonly groups: readonly Group[];
  readonly results: readonly Checked[];
}

/**
 * A combined result may not name every failing trace. If failures remain after this many combined checks, the groups
 * are checked one by one.
 */
const ROUNDS_MAX = 3;

/** Checks groups of linked traces against all contracts. */
export class GroupChecker {
  readonly #contracts: readonly Contract[];
  readonly #checker: BatchChecker;
  readonly #options: GroupCheckOptions;

  constructor(contracts: readonly Contract[], options: GroupCheckOptions = {}) {
    this.#contracts = contracts;
    this.#checker = createBatchChecker(contracts, { ...options, listAll: true });
    this.#options = options;
  }

  /** With a `doubt`, a pass or a missing message is inconclusive for that reason. */
  check(spans: readonly Span[], doubt?: string): readonly Checked[] {
    const results = this.#check(traceOfGroups([spans], doubt === undefined ? [] : [doubt]));
    const { resolveAlternatives } = this.#options;
    if (resolveAlternatives === undefined || results.every(isUnremarkable)) return results;
    const verdicts = resolveAlternatives(
      this.#contracts.map((contract, index) => verdictOfResult(contract, results[index]?.partition ?? emptyResult())),
    );
    return results.map((result, index) => ({
      ...result,
      partition: { ...result.partition, instances: verdicts[index]?.instances ?? [] },
    }));
  }

  /** Checks the groups together, and leaves out those that must be looked at on their own. */
  checkConforming<Group extends { readonly spans: readonly Span[] }>(all: readonly Group[]): Conforming<Group> {
    let groups = all;
    let trace = traceOfGroups(
      groups.map(({ spans }) => spans),
      [],
    );
    for (let round = 0; round < ROUNDS_MAX && groups.length > 0; round++) {
      const results = this.#check(trace, { isScreening: true });
      if (results.every(isUnremarkable)) return { groups, results };
      const named = new Set(results.flatMap(remarkableInstances).flatMap(traceIdsOf));
      const suspects = new Set(groups.filter(({ spans }) => spans.some(({ traceId }) => named.has(traceId))));
      if (suspects.size === 0) break;
      const removed = new Set<string | undefined>(
        [...suspects].flatMap(({ spans }) => spans.map(({ traceId }) => traceId)),
      );
      groups = groups.filter((group) => !suspects.has(group));
      trace = { ...trace, events: trace.events.filter(({ event }) => !removed.has(event.traceId)) };
    }
    return { groups: [], results: [] };
  }

  #check(...batch: Parameters<BatchChecker['check']>): readonly Checked[] {
    const partitions = this.#checker.check(...batch);
    return this.#checker.plans().map((plan, index) => {
      const partition = partitions[index] ?? emptyResult();
      const isSplit = spansTraces(plan);
      return {
        ...specResultOf(isSplit ? withSplitInstances(partition, () => true) : partition, plan),
        spansTraces: isSplit,
      };
    });
  }
}

const remarkableInstances = ({ partition, spansTraces: isSplit }: Checked): InstanceVerdict[] =>
  partition.instances.filter(({ outcome }) => (isSplit ? outcome === 'violates' : outcome !== 'conforms'));

const isUnremarkable = (checked: Checked): boolean => remarkableInstances(checked).length === 0;

/** The traces that an instance names. A further instance in one trace has a number after the trace ID. */
const traceIdsOf = ({ key, violations, excerpt }: InstanceVerdict): string[] =>
  [...Object.values(key), ...[...violations, ...excerpt].flatMap(({ event }) => event?.traceId ?? [])].map((id) =>
    id.replace(/#\d+$/u, ''),
  );
