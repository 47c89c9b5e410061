import type { Contract } from '../../contract/index.ts';
import { limitExceeded, type InstanceVerdict } from '../../verdict/index.ts';
import { ALIGNMENT_BOUNDS } from '../alignment/align.ts';
import { FailedRuns } from '../alignment/failed-runs.ts';
import { explainByAlignment } from '../alignment/explain.ts';
import { downgradeAmbiguousRetries, type RetryableErrors } from '../correlation/ambiguous-retries.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { AnonymousRuns } from '../monitor/anonymous-runs.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { hasEach } from '../slicing/expand-each.ts';
import type { ParentIndex } from '../slicing/key-propagation.ts';
import { BROADCAST_PAIRS_MAX, keyedByTrace, slice, type Slicing } from '../slicing/slices.ts';
import type { Findings } from '../summary/findings.ts';
import { conforms } from '../correlation/trial.ts';
import { assertBalanced } from './event-balance.ts';
import { checkSlices } from './check-slices.ts';
import type { CheckOptions } from './options.ts';

export interface InstanceInput {
  readonly contract: Contract;
  readonly matched: readonly MatchedEvent[];
  /** The facts that hold however the events are assigned to instances. */
  readonly facts: TraceFacts;
  readonly parentIndex: ParentIndex;
  readonly retried: RetryableErrors;
  /**
   * How many failed and incomplete runs of earlier partitions were aligned, and how many of those searches exceeded a
   * limit.
   */
  readonly aligned: { readonly failed: number; readonly incomplete: number; readonly abandoned: number } | undefined;
}

export type CheckedInstances = Pick<
  Findings,
  'instances' | 'reason' | 'sharedCounts' | 'isGuessed' | 'ignored' | 'surplusCount'
> &
  Pick<Slicing, 'isUncorrelated' | 'shareable'>;

export const NO_INSTANCES: CheckedInstances = { instances: [], reason: null, isUncorrelated: false, shareable: [] };

/** Assigns matched events to instances, and monitors each. Pass the instances that are reported to `explainRuns`. */
export function checkInstances(input: InstanceInput, options: CheckOptions): CheckedInstances {
  if (input.matched.length === 0) return NO_INSTANCES;
  const { contract } = input;
  // A parent that is not in the trace may simply be of a kind that is never recorded. So the first attempt ignores
  // missing parents. Only if it finds a problem are their descendants separated as the events of a lost parent.
  const first = monitorSlices(input, false, options);
  const { checked, runs } = first.hasOrphans && !isClean(first.checked) ? monitorSlices(input, true, options) : first;
  const alignments = new Map(runs.flatMap(({ placeholders }) => [...placeholders]));
  const instances = checked.instances.map((verdict): InstanceVerdict => {
    const alignment = alignments.get(verdict);
    return alignment === undefined ? verdict : explainByAlignment(verdict, alignment, contract.drawn);
  });
  return { ...checked, instances, isUncorrelated: first.checked.isUncorrelated };
}

const isClean = ({ ignored = [], sharedCounts, instances }: CheckedInstances): boolean =>
  ignored.length === 0 &&
  (sharedCounts?.size ?? 0) === 0 &&
  instances.every(({ outcome }) => outcome === 'conforms' || outcome === 'incomplete');

interface Monitored {
  readonly checked: CheckedInstances;
  /** The runs to align. */
  readonly runs: readonly FailedRuns[];
  readonly hasOrphans: boolean;
}

function monitorSlices(input: InstanceInput, separatesOrphans: boolean, options: CheckOptions): Monitored {
  const { contract, matched, parentIndex, retried, aligned } = input;
  const { instancesMax, alignment = ALIGNMENT_BOUNDS } = options;
  const failed = new FailedRuns(alignment.instancesMax, aligned?.failed);
  const unfinished = new FailedRuns(alignment.instancesMax, aligned?.incomplete);
  const [accounted, rejected] = [new Set<number>(), new Set<number>()];
  const facts: TraceFacts = {
    failed,
    anonymousRuns: new AnonymousRuns(),
    accounted,
    rejected,
    ...input.facts,
    ...(options.finish === true && { unfinished }),
  };
  const [key, events] = keyedByTrace(contract, matched);
  const isOrdered = facts.order === null;
  const commonMax = isOrdered && !hasEach(contract) ? (options.commonMax ?? BROADCAST_PAIRS_MAX) : undefined;
  const slicing = slice(key, events, {
    isOrdered,
    instancesMax,
    commonMax,
    parentIndex,
    isBegun: facts.begun && isOrdered,
    separatesOrphans,
  });
  const found = checkSlices(contract, slicing, facts, options);
  const reason = found.reason ?? (slicing.bound === null ? null : limitExceeded(slicing.bound, 'instancesMax'));
  const isIgnored = (event: MatchedEvent): boolean =>
    !accounted.has(event.index) &&
    !contract.key.every((name) => event.values.has(name)) &&
    candidatesOfEvent(event).length > 0;
  const checked = {
    ignored: reason === null ? matched.filter(isIgnored) : [],
    surplusCount: rejected.size,
    isUncorrelated: slicing.isUncorrelated,
    shareable: slicing.shareable,
    ...found,
    reason,
    instances: downgradeAmbiguousRetries(found.instances, slicing.slices, retried),
  };
  if (reason === null && checked.instances.every(conforms))
    assertBalanced({ matched, inRuns: accounted, inFindings: checked.ignored });
  return { checked, runs: [failed, unfinished], hasOrphans: slicing.hasOrphans };
}
