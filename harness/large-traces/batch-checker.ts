import type { Contract } from '../core/contract/index.ts';
import type { SourcedEvent, Trace } from '../core/trace/index.ts';
import type { CheckPlan } from '../sources/index.ts';
import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { tracesOf, TraceShapes, type ShapedTrace } from '../extras/spans/large-traces/routing/index.ts';
import { ContractChecker } from './contract-checker.ts';
import type { PartitionOptions } from '../core/checker/in-memory/options.ts';

/** Checks batches of complete traces as they arrive. Combine its results with `mergeResults`. */
export interface BatchChecker {
  /** Returns one result per contract. `isScreening`: failing traces will be checked again, so they need no alignment. */
  readonly check: (batch: Trace, options?: { readonly isScreening?: boolean }) => PartitionResult[];
  /** How each contract is checked, given the batches so far. */
  readonly plans: () => CheckPlan[];
}

/** Creates a checker that reuses compiled contracts and the results of earlier traces across batches. */
export function createBatchChecker(contracts: readonly Contract[], options: PartitionOptions = {}): BatchChecker {
  const checkers = contracts.map((contract) => new ContractChecker(contract, options));
  const split = splitterOf(contracts, options);
  return {
    check(trace, batchOptions) {
      const batch = { ...trace, traces: split(trace.events) };
      return checkers.map((checker) => {
        const builder = new ResultBuilder(options.listAll);
        checker.observe(batch);
        checker.checkBatch(batch, builder, batchOptions);
        return builder.build();
      });
    },
    plans: () => checkers.map(({ plan }) => plan),
  };
}

/** Groups events by trace ID. */
export type Splitter = (events: readonly SourcedEvent[]) => ShapedTrace[];

/** A splitter whose shapes hold for all of these contracts. */
export function splitterOf(contracts: readonly Contract[], { reusesResults = true }: PartitionOptions): Splitter {
  if (!reusesResults) return tracesOf;
  const shapes = new TraceShapes(contracts);
  return (events) => shapes.split(events);
}
