import { placesOf, stepsAmong, withoutSteps, type Steps } from '../core/checker/rules/runs.ts';
import { NumberLists } from './indexing/index.ts';
import type { InstanceVerdict, QuotedEvent } from '../core/verdict/index.ts';
import type { MatchedEvent } from '../core/checker/matching/matcher.ts';
import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import { tabulate } from '../core/checker/results/tabulate.ts';
import { arrowsOf } from '../core/checker/summary/latencies.ts';
import type { PartitionFindings } from '../core/checker/in-memory/check-partition.ts';
import { dependenciesOf, type Dependencies } from './dependencies.ts';
import type { PartitionChecker } from './partition-checker.ts';

/** The position in its partition of each event that the instances quote. */
export type QuotePositions = ReadonlyMap<QuotedEvent, number>;

/** What checking a partition found. Events are given by their position in the partition. */
export interface Checked {
  readonly instances: readonly InstanceVerdict[];
  /** By instance, if the diagram has rules. */
  readonly steps?: readonly (Steps | undefined)[];
  readonly tables: PartitionResult['tables'];
  readonly dependencies: Dependencies;
  readonly matched: readonly MatchedEvent[];
  readonly unmatched: readonly number[];
  readonly timed: readonly { readonly positions: readonly number[]; readonly arrows: readonly number[] }[];
}

/** A partition whose result holds for every partition with the same signature. */
export interface Variant extends Checked {
  /** For each instance, its key parameters with the numbers that the signature gave their values. */
  readonly keys: readonly (readonly (readonly [string, number])[])[];
  /** Present if it fails, and its descriptions also hold for the other partitions. */
  readonly quotes?: QuotePositions | undefined;
}

/** The cache is emptied when its variants hold this many events, or its signatures this many numbers. */
const EVENTS_MAX = 100_000;
const NUMBERS_MAX = 8_000_000;

/** The variants of one contract. It can outlive an index, so batches share it. */
export class VariantCache {
  readonly classIds = new Map<string, number>();
  signatures = new NumberLists();
  readonly #variants = new Map<number, Variant>();
  #events = 0;

  get isFull(): boolean {
    return this.#events > EVENTS_MAX || this.signatures.totalLength > NUMBERS_MAX;
  }

  get(signature: number): Variant | undefined {
    return this.#variants.get(signature);
  }

  set(signature: number, variant: Variant, events: number): void {
    this.#variants.set(signature, variant);
    this.#events += events;
  }

  clear(): void {
    this.signatures = new NumberLists();
    this.#variants.clear();
    this.#events = 0;
  }
}

/** Reduces the findings for these events to what a result needs. */
export function summarize(checker: PartitionChecker, events: readonly number[], findings: PartitionFindings): Checked {
  const { contract, instances, inside, trace } = findings;
  const { isMember, hasSeveralClocks } = checker.partitions;
  const unmatched = new Set(findings.unmatched);
  const places = contract.rules && placesOf(trace.events);
  return {
    instances: instances.map(withoutSteps),
    ...(places && { steps: instances.map((one) => stepsAmong(one, places)) }),
    tables: tabulate(findings),
    // Only a partition of native events may need other partitions to prove an order. Spans of different traces prove
    // nothing about each other's order.
    dependencies: dependenciesOf(findings, hasSeveralClocks && checker.input.plan.spans === null),
    matched: inside,
    unmatched:
      unmatched.size === 0
        ? []
        : trace.events.flatMap((event, at) => (unmatched.has(event) && isMember[events[at] ?? 0] === 1 ? [at] : [])),
    timed: inside
      .filter(({ index }) => checker.hasLatency(events[index] ?? 0))
      .map(({ index, messages }) => ({ positions: [index], arrows: arrowsOf(contract, messages) })),
  };
}
