/** Finds the partitions whose verdicts may depend on others, although no key or link connects them. */
import { holdsConcurrent, type Contract } from '../core/contract/index.ts';
import type { InstanceVerdict } from '../core/verdict/index.ts';
import { addMember, type Partitions } from './partition/partitions.ts';
import { arrowsOf } from '../core/checker/summary/latencies.ts';
import type { PartitionFindings } from '../core/checker/in-memory/check-partition.ts';

/** How a checked partition may depend on others. */
export interface Dependencies {
  readonly conforms: boolean;
  /** The partition has an event without any key value, which may belong to an instance in another partition. */
  readonly isUncorrelated: boolean;
  /** At least one of those uncorrelated events was consumed by no run. */
  readonly hasLeftovers: boolean;
  readonly hasKeyedRun: boolean;
  /** The partition's own links leave the order of some events open, and events outside it may decide that order. */
  readonly needsOrder: boolean;
  /**
   * `offered`: the arrows for which it has a call or a reply that other instances may share. `lacking`: the arrows for which one
   * of its failed instances has no event.
   */
  readonly offered: readonly number[];
  readonly lacking: readonly number[];
}

export const INDEPENDENT: Dependencies = {
  conforms: true,
  isUncorrelated: false,
  hasLeftovers: false,
  hasKeyedRun: false,
  needsOrder: false,
  offered: [],
  lacking: [],
};

export const hasKey = ({ key }: InstanceVerdict): boolean => Object.keys(key).length > 0;

export function dependenciesOf(
  { contract, instances, reason, isUncorrelated, shareable, ignored = [] }: PartitionFindings,
  hasSharedClocks: boolean,
): Dependencies {
  const failed = instances.filter(({ outcome }) => outcome !== 'conforms');
  return {
    conforms: failed.length === 0 && reason === null,
    isUncorrelated,
    hasLeftovers: ignored.length > 0,
    hasKeyedRun: instances.some(hasKey),
    needsOrder: hasSharedClocks && failed.some(({ outcome }) => outcome === 'inconclusive'),
    offered: arrowsOf(contract, shareable),
    lacking: [...contract.drawn.keys()].filter((arrow) => failed.some((run) => lacks(run, arrow))),
  };
}

/** An event that came too late was lacking too. */
const lacks = ({ taken, violations }: InstanceVerdict, arrow: number): boolean =>
  !(arrow in taken) || violations.some(({ mustFollow }) => mustFollow === arrow);

/** The dependencies of a partition that consists of two parts. */
export const mergeDependencies = (one: Dependencies, other: Dependencies): Dependencies => ({
  conforms: one.conforms && other.conforms,
  isUncorrelated: one.isUncorrelated || other.isUncorrelated,
  hasLeftovers: one.hasLeftovers || other.hasLeftovers,
  hasKeyedRun: one.hasKeyedRun || other.hasKeyedRun,
  needsOrder: one.needsOrder || other.needsOrder,
  offered: [...new Set([...one.offered, ...other.offered])],
  lacking: [...new Set([...one.lacking, ...other.lacking])],
});

/**
 * Returns a function to call with the dependencies of each partition in turn. It returns true once a partition may
 * depend on another.
 */
export function dependencyDetector(): (dependencies: Dependencies) => boolean {
  const [offers, needs] = [new Set<number>(), new Set<number>()];
  return ({ isUncorrelated, needsOrder, offered, lacking }) => {
    for (const arrow of offered) offers.add(arrow);
    for (const arrow of lacking) needs.add(arrow);
    return isUncorrelated || needsOrder || (needs.size > 0 && [...offers].some((arrow) => needs.has(arrow)));
  };
}

/**
 * Whether the uncorrelated events form complete runs of their own while all instances conform, such as requests that
 * are rejected before they get a key. No instance needs those events then.
 */
export const areAnonymousRuns = (contract: Contract, all: readonly Dependencies[]): boolean =>
  contract.runs !== 'once' &&
  (contract.forbidden ?? contract.ends ?? contract.exceptions) === undefined &&
  !holdsConcurrent(contract.term) &&
  all.every(({ conforms, hasLeftovers }) => conforms && !hasLeftovers) &&
  all.some(({ hasKeyedRun }) => hasKeyedRun);

/** Partitions that are checked as one: a mark for each of their members, and all their events. */
export interface Combined {
  readonly isIncluded: Uint8Array;
  readonly events: readonly number[];
}

/**
 * Combines each dependent partition with those that are active at the same time or directly before or after it, and with
 * the failed ones that may need its events. An instance that conforms by itself at another time needs nothing from it.
 * `all` has the dependencies of each partition; without it, everything is combined.
 */
export function combineDependent(partitions: Partitions, all?: readonly Dependencies[]): Combined {
  const { firsts, index, isMember } = partitions;
  const lasts = firsts.map((first) => partitions.membersOf(first).at(-1) ?? first);
  const isNear = new Uint8Array(index.size).fill(Number(all === undefined));
  let markedTo = 0;
  all?.forEach(({ isUncorrelated, needsOrder }, at) => {
    if (!isUncorrelated && !needsOrder) return;
    const end = isMember.indexOf(1, (lasts[at] ?? 0) + 1) + 1 || index.size;
    isNear.fill(1, Math.max(markedTo, isMember.subarray(0, firsts[at]).lastIndexOf(1)), end);
    markedTo = Math.max(markedTo, end);
  });
  const nearBefore = new Int32Array(index.size + 1);
  isNear.forEach((near, event) => (nearBefore[event + 1] = (nearBefore[event] ?? 0) + near));
  const sharing = sharingPartitions(all ?? []);
  const hasUncorrelated = all?.some(({ isUncorrelated }) => isUncorrelated) === true;
  const chosen = firsts.filter((first, at) => {
    const isNearby = nearBefore[(lasts[at] ?? 0) + 1] !== nearBefore[first];
    return isNearby || (hasUncorrelated && all[at]?.conforms !== true) || sharing.has(at);
  });
  const isIncluded = new Uint8Array(index.size);
  for (const first of chosen) for (const event of partitions.membersOf(first)) isIncluded[event] = 1;
  const events: number[] = [];
  isIncluded.forEach((included, event) => {
    const mayOrder = partitions.hasSeveralClocks && isNear[event] === 1 && isMember[event] === 0;
    if (included === 1 || (mayOrder && partitions.canOrderClocks(event))) addMember(events, event);
  });
  return { isIncluded, events: partitions.withAncestors(events) };
}

/** The partitions that lack a call which others offer, each with the nearest such offer before and after it. */
function sharingPartitions(all: readonly Dependencies[]): ReadonlySet<number> {
  const found = new Set<number>();
  if (all.every(({ offered }) => offered.length === 0)) return found;
  for (const order of [[...all.keys()], [...all.keys()].reverse()]) {
    const donors = new Map<number, number>();
    for (const at of order) {
      const { offered, lacking } = all[at] ?? INDEPENDENT;
      for (const donor of lacking.flatMap((arrow) => donors.get(arrow) ?? [])) found.add(at).add(donor);
      for (const arrow of offered) donors.set(arrow, at);
    }
  }
  return found;
}
