import { NumberLists } from './indexing/index.ts';
import { Signatures } from './fast-path/signature.ts';
import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import {
  areAnonymousRuns,
  combineDependent,
  dependencyDetector,
  INDEPENDENT,
  type Combined,
  type Dependencies,
} from './dependencies.ts';
import { BATCH_EVENTS } from '../core/checker/in-memory/options.ts';
import type { PartitionChecker } from './partition-checker.ts';
import { FULL_CHECK_EVENTS, Sweep } from './sweep.ts';
import type { VariantCache } from './variants.ts';

/** Checks every partition of an index and merges the results. Partitions that turn out to depend on others are combined. */
export function checkIndex(checker: PartitionChecker, cache: VariantCache): PartitionResult {
  const { partitions, context, input, options } = checker;
  const { firsts } = partitions;
  const signatures = new Signatures(partitions, context);
  const newSweep = (): Sweep => new Sweep(checker, signatures, cache);
  const eventsOf = (first: number, done: number): readonly number[] => {
    if (done % 256 === 0)
      options.onProgress?.({ phase: 'checking', spec: input.plan.contract.spec.name, done, total: firsts.length });
    return partitions.withAncestors(partitions.membersOf(first));
  };

  const separate = newSweep();
  // The history of an object includes events that match no arrow, so the trace is one partition.
  if (input.plan.contract.flow !== undefined) return separate.resultOfWhole();
  const isDependent = dependencyDetector();
  if (
    !firsts.some((first, done) => isDependent(separate.add(eventsOf(first, done)))) ||
    (firsts.length === 1 && !partitions.hasSeveralClocks)
  )
    return separate.result();

  const combine = (): Combined | null => {
    const { batchEvents = BATCH_EVENTS } = options;
    const everything = firsts.length > batchEvents ? null : combineDependent(partitions);
    if (everything !== null && everything.events.length <= batchEvents) return everything;
    // Partitions with the same signature (see `Signatures`) have the same dependencies, whether they conform or not, so
    // only the first of them is checked here.
    const [variants, known] = [new NumberLists(), new Array<Dependencies>()];
    const all = firsts.map((first, done) => {
      const events = eventsOf(first, done);
      return (known[signatures.variantOf(events, variants)] ??= separate.add(events));
    });
    const dependent = combineDependent(partitions, all);
    const isLarge = dependent.events.length > Math.min(FULL_CHECK_EVENTS, checker.eventsMax);
    if (isLarge && areAnonymousRuns(input.plan.contract, all)) return null;
    const isTooLarge = dependent.events.length > checker.eventsMax;
    // If the combination is too large and was needed only to prove an order, the partitions stay separate. Each then
    // reports its undecided order as inconclusive.
    return isTooLarge && all.some(({ needsOrder }) => needsOrder) && !all.some(({ isUncorrelated }) => isUncorrelated)
      ? null
      : dependent;
  };
  const sweepWith = (combined: Combined | null): PartitionResult | undefined => {
    const sweep = newSweep();
    const found = combined === null ? INDEPENDENT : sweep.add(combined.events);
    const others = firsts.filter((first) => combined?.isIncluded[first] !== 1);
    if (others.length > 0 && mayNeedDistantRuns(found)) return undefined;
    others.forEach((first, done) => sweep.add(eventsOf(first, done)));
    return sweep.result();
  };
  return sweepWith(combine()) ?? resultOfAll(newSweep(), partitions);
}

/** Nearby runs can show that events without an ID fit. Only all runs together can show that they do not. */
const mayNeedDistantRuns = ({ isUncorrelated, conforms, hasLeftovers }: Dependencies): boolean =>
  isUncorrelated && (!conforms || hasLeftovers);

function resultOfAll(sweep: Sweep, partitions: PartitionChecker['partitions']): PartitionResult {
  sweep.add(combineDependent(partitions).events);
  return sweep.result();
}
