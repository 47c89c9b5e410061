import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { positionsOf } from '../automaton/letters.ts';
import { uncorrelatedRetryableErrors } from '../correlation/ambiguous-retries.ts';
import { violates } from '../correlation/trial.ts';
import { markDuplicateReplies } from '../matching/duplicate-replies.ts';
import { answers } from '../matching/error-replies.ts';
import { matchEvents } from '../matching/match-events.ts';
import { matcherOptions, type MatchedEvent, type MatcherOptions } from '../matching/matcher.ts';
import { requiresNesting } from '../matching/nested-calls.ts';
import { orderOfTrace, traceOrder } from '../partial-order/decide.ts';
import { explainRuns } from '../results/explain-runs.ts';
import { reviewFindings } from '../review/review.ts';
import type { FoundRuns } from '../../source.ts';
import { parentIndexOf } from '../slicing/key-propagation.ts';
import { crossInstanceCauses } from '../summary/cross-instance.ts';
import type { Findings } from '../summary/findings.ts';
import { notConnected, notDrawn, withoutImplicitReplies } from '../summary/unmatched.ts';
import { surplusRuns } from './surplus-events.ts';
import { settleValues } from './settle-values.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { misdirectedEvents, type Misdirected } from '../violations/misdirected.ts';
import { checkInstances, NO_INSTANCES, type CheckedInstances, type InstanceInput } from './check-instances.ts';
import { checkFoundRuns } from './check-found-runs.ts';
import { withSecondCreations } from './false-absences.ts';
import { acceptLinkedRuns } from './linked-runs.ts';
import { NOTHING_OUTSIDE, type Outside } from './outside.ts';
import type { CheckOptions } from './options.ts';
import { withRepeatedStarts } from './repeated-starts.ts';
import { withSeparatingField, type RunCheck } from './separating-field.ts';
import { OpenReplies } from '../matching/open-replies.ts';
import type { SearchFacts } from '../monitor/trace-facts.ts';
import { downgradeAmbiguousPairs } from '../correlation/ambiguous-pairs.ts';

/** Facts about the trace around a partition. An absent one is derived from the partition, which is then the entire trace. */
export interface Surroundings {
  readonly begun: boolean;
  readonly complete: boolean;
  /** The order between the logs of several nodes was chosen by the reader. */
  readonly isMerged: boolean;
  readonly outside?: Outside;
  readonly matching?: MatcherOptions;
  readonly preconditions?: ReadonlyMap<number, readonly number[]> | undefined;
  readonly nearMissesOf?: (matched: readonly MatchedEvent[]) => readonly SourcedEvent[];
  /** How many failed and incomplete runs earlier partitions have used of the alignment limit. */
  readonly aligned?: InstanceInput['aligned'];
}

export type PartitionFindings = Findings & Pick<CheckedInstances, 'isUncorrelated' | 'shareable'>;

/** Checks one partition: match, slice, monitor, align. Every verdict other than a fast path's acceptance comes from here. */
export function checkPartition(
  prepared: FoundRuns,
  surroundings: Surroundings,
  options: CheckOptions,
): PartitionFindings {
  const {
    plan: { contract },
    events,
    runsOf,
  } = prepared;
  const { matching = matcherOptions({ begun: surroundings.begun, events }) } = surroundings;
  if (runsOf !== undefined) {
    const input = { contract, events, matching, begun: surroundings.begun, isComplete: surroundings.complete };
    const followed = checkFoundRuns({ ...input, findRuns: runsOf }, options);
    const reviewed = reviewFindings(prepared, followed);
    return { ...NO_INSTANCES, ...reviewed, instances: withSecondCreations(reviewed, prepared) };
  }
  const partition = { prepared, surroundings: { ...surroundings, matching }, options };
  const searched = findingsOf(contract, events, partition.surroundings, options);
  return PASSES.reduce((found, pass) => ({ ...found, ...pass(found, partition) }), searched);
}

interface Partition {
  readonly prepared: FoundRuns;
  readonly surroundings: Surroundings & { readonly matching: MatcherOptions };
  readonly options: CheckOptions;
}

/** What follows the search, in order. Each pass returns the fields that it changes. */
const PASSES: readonly ((found: PartitionFindings, partition: Partition) => Partial<Findings>)[] = [
  allowForOpenCalls,
  (found, partition) => ({ instances: withSeparatingField(found, runCheckOf(partition)) }),
  (found, partition) => ({ instances: acceptLinkedRuns(found, runCheckOf(partition)) }),
  ({ contract, instances }, { surroundings, options }) => ({
    instances: explainRuns(contract, instances, options.alignment, surroundings.aligned?.abandoned),
  }),
  (found, { surroundings: { outside = NOTHING_OUTSIDE } }) => ({
    instances: [...found.instances, ...surplusRuns(found, outside)],
  }),
  settleValues,
  (found, { prepared }) => reviewFindings(prepared, found),
  ({ contract, instances }) => ({ instances: withRepeatedStarts(contract, instances) }),
  (found, { prepared }) => ({ instances: withSecondCreations(found, prepared) }),
];

/**
 * The search treated calls without a reply as finished. In a partial trace their replies may still come, so a violation
 * counts only if it also holds while these calls are open.
 */
function allowForOpenCalls(
  found: PartitionFindings,
  { prepared, surroundings, options }: Partition,
): Partial<Findings> {
  const { contract, instances } = found;
  const { unanswered, ...matching } = surroundings.matching;
  const hasOpenCalls = !surroundings.complete && (unanswered?.size ?? 0) > 0;
  if (!hasOpenCalls || !requiresNesting(contract) || !instances.some(violates)) return {};
  const again = findingsOf(contract, prepared.events, { ...surroundings, matching }, options);
  const confirmed = new Set(again.instances.filter(violates).map(nameOf));
  const reason = 'an event may be nested in a call that has no reply yet (record its "parent")';
  return {
    instances: instances.map((one) => (confirmed.has(nameOf(one)) ? one : downgradeToInconclusive(one, reason))),
  };
}

/** Without a begin marker, a part that does not start like a run is inconclusive. The runs share the limit on alignments. */
function runCheckOf({ prepared, surroundings: { complete, isMerged }, options }: Partition): RunCheck {
  const { contract } = prepared.plan;
  const aligned = { failed: 0, incomplete: 0, abandoned: 0 };
  return (events) => {
    const matching = matcherOptions({ begun: false, events });
    const { instances } = findingsOf(
      contract,
      events,
      { begun: false, complete, isMerged, matching, aligned },
      options,
    );
    aligned.failed += instances.filter(violates).length;
    return instances;
  };
}

const nameOf = ({ key }: InstanceVerdict): string => JSON.stringify(key);

function findingsOf(
  contract: Contract,
  events: readonly SourcedEvent[],
  surroundings: Surroundings & { readonly matching: MatcherOptions },
  options: CheckOptions,
): PartitionFindings {
  const { begun, complete, matching, aligned } = surroundings;
  const { proven, reason } = orderOfTrace(events);
  const { matched, unmatched, unconnected, preconditions, labels } = matchEvents(contract, events, matching, {
    keepsLabels: proven !== null,
  });
  const positionOf = (event: MatchedEvent): number => positionsOf(event, proven).position;
  const { inside, failed, unhandled } = answers(contract, events, markDuplicateReplies(contract, matched));
  const unexplained = withoutImplicitReplies(contract, unmatched, { events, inside: matched });
  let misdirected: readonly Misdirected[] | undefined;
  const facts: InstanceInput['facts'] = {
    begun,
    complete,
    order: proven && traceOrder(contract, events, { proven, labels, statesMax: options.orderStatesMax }),
    search: searchFactsOf(contract, events, matched, { ...options, ...surroundings }),
    eventAt: (index) => events[index],
    preconditions:
      surroundings.preconditions ?? new Map([...preconditions].map(([message, own]) => [message, own.map(positionOf)])),
    misdirected: () =>
      (misdirected ??= misdirectedEvents(
        contract,
        mergeInOrder(unmatched, surroundings.nearMissesOf?.(matched) ?? []),
      )),
    timelines: options.timelines === true,
  };
  const input = {
    contract,
    matched: inside,
    facts,
    parentIndex: parentIndexOf(events),
    retried: uncorrelatedRetryableErrors(contract, matched),
    aligned,
  };
  const checked = reason === null ? checkInstances(input, options) : { ...NO_INSTANCES, reason };
  return {
    contract,
    trace: { events, begun, ended: complete },
    inside,
    unmatched: unexplained,
    standing: preconditions,
    failed,
    unhandled,
    foreign: crossInstanceCauses(contract.key, inside),
    isSingleTrace: true,
    ...checked,
    shareable: [...checked.shareable, ...(surroundings.outside === undefined ? [] : keylessSpares(contract, facts))],
    instances: [
      ...downgradeAmbiguousPairs(input, checked),
      ...notDrawn(contract, unexplained, inside, checked.instances),
      ...notConnected(contract, unconnected, inside),
    ],
  };
}

/** The `OK` of a heartbeat has no key. The search may still give it to a run that lacks one, in any partition. */
const keylessSpares = ({ key }: Contract, { search }: InstanceInput['facts']): number[] =>
  key.length > 0 ? (search?.openReplies().spares ?? []).flatMap(({ event }) => event.messages) : [];

function searchFactsOf(
  contract: Contract,
  events: readonly SourcedEvent[],
  matched: readonly MatchedEvent[],
  { usesQuickMonitor = true, isMerged, outside = NOTHING_OUTSIDE }: CheckOptions & Surroundings,
): SearchFacts | undefined {
  if (events.some(({ event }) => event.span !== undefined)) return undefined;
  let replies: OpenReplies | undefined;
  return {
    usesQuickMonitor,
    isMerged,
    isFirstEvent: (index) => matched[0]?.index === index && outside.earlierMessages().length === 0,
    openReplies: () => (replies ??= new OpenReplies(contract, events, matched, outside.oneWayMessages())),
  };
}

/** Adds near misses from outside the partition, in trace order. An ancestor can be in both lists, and must count once. */
function mergeInOrder(own: readonly SourcedEvent[], others: readonly SourcedEvent[]): readonly SourcedEvent[] {
  if (others.length === 0) return own;
  const distinct = new Map([...others, ...own].map((one) => [`${one.source} ${one.line} ${one.event.seq}`, one]));
  return [...distinct.values()].sort((a, b) => a.line - b.line || a.event.seq - b.event.seq);
}
