import {
  createBatchChecker,
  emptyResult,
  verdictOfResult,
  type BatchChecker,
  type PartitionOptions,
} from '../checker/index.ts';
import type { Contract } from '../contract/index.ts';
import { traceOfGroups, type Span } from '../spans/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { spansTraces, specResultOf, withSplitInstances, type SpecResult } from './spec-result.ts';

/** The result of a few traces for one contract. It lists every instance. */
export interface Checked extends SpecResult {
  /** The contract spans several traces, so waiting for more spans of one trace cannot complete an instance. */
  readonly spansTraces: boolean;
}

export interface GroupCheckOptions extends PartitionOptions {
  /** Removes from each verdict the instances that belong to an alternative diagram. */
  readonly resolveAlternatives?: ((verdicts: readonly SpecVerdict[]) => readonly SpecVerdict[]) | undefined;
}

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
    const results = this.#check([spans], doubt === undefined ? [] : [doubt]);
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

  /** Returns null if any of the groups must be looked at on its own. */
  checkIfConforming(groups: readonly (readonly Span[])[]): readonly Checked[] | null {
    const results = this.#check(groups, []);
    return results.every(isUnremarkable) ? results : null;
  }

  #check(groups: readonly (readonly Span[])[], losses: readonly string[]): readonly Checked[] {
    const partitions = this.#checker.check(traceOfGroups(groups, losses));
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

const isUnremarkable = ({ partition, spansTraces: isSplit }: Checked): boolean =>
  partition.instances.every(({ outcome }) => (isSplit ? outcome !== 'violates' : outcome === 'conforms'));
