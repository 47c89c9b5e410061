import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent, Trace } from '../../trace/index.ts';
import type { Alignment, InstanceVerdict, SpecVerdict } from '../../verdict/index.ts';
import { planCheck } from '../adaptation/plan.ts';
import { prepareEvents } from '../adaptation/prepare.ts';
import { reviewFindings } from '../adaptation/review.ts';
import { alignRuns, FailedRuns, type AlignmentBounds } from '../alignment/align.ts';
import { toldByAlignment } from '../alignment/explain.ts';
import { machineOf } from '../automaton/compile.ts';
import { positionsOf } from '../automaton/letters.ts';
import { doubtRetried, namelessRefusals, type Refusals } from '../correlation/ambiguous-retries.ts';
import { withSecondAnswers } from '../matching/duplicate-replies.ts';
import { answers } from '../matching/error-replies.ts';
import {
  candidatesOfEvent,
  Labeller,
  labellerOptions,
  type Label,
  type LabelledEvent,
  type LabellerOptions,
} from '../matching/matcher.ts';
import { asksServedCall } from '../matching/nested-calls.ts';
import { rulesOf } from '../matching/rules.ts';
import { SharedRuns } from '../monitor/anonymous-runs.ts';
import { excludeOthersByProof, type InstanceOpening } from '../monitor/exclusive.ts';
import type { TraceFacts } from '../monitor/instance.ts';
import { orderOfTrace, traceOrder } from '../partial-order/decide.ts';
import { hasEach } from '../slicing/expand-each.ts';
import { familyOf, type Family } from '../slicing/key-propagation.ts';
import { keyedByTrace, COMMON_MAX, slice } from '../slicing/slices.ts';
import { assemble } from '../summary/assemble.ts';
import { foreignCauses } from '../summary/cross-instance.ts';
import type { Findings } from '../summary/findings.ts';
import { notConnected, notDrawn, withoutPlainAnswers } from '../summary/unmatched.ts';
import { doubted } from '../violations/downgrade.ts';
import { misdirectedEvents, type Misdirected } from '../violations/misdirected.ts';
import { judgeSlices, type JudgedSlices, type SliceBounds } from './check-slices.ts';

export interface CheckOptions extends SliceBounds {
  /** Nothing more will come, so what is missing is missing. Default: the trace's own end marker. */
  readonly complete?: boolean;
  readonly instancesMax?: number;
  /** States of the search through the orders of one instance that a trace of several domains leaves open. */
  readonly orderStatesMax?: number;
  /** Bounds of aligning what failed with the drawing; what is beyond has no alignment. */
  readonly alignment?: AlignmentBounds;
  /** Tell of each instance that is incomplete, too, the fewest messages that are still to come. */
  readonly finish?: boolean;
}

/**
 * Did the trace behave as drawn? Pure: contract and events in, verdict out. Never throws for any contract that
 * `compileContract` made and any trace that a reader made.
 */
export function check(contract: Contract, trace: Trace, options: CheckOptions = {}): SpecVerdict {
  const plan = planCheck(contract, trace);
  const prepared = prepareEvents(plan, trace.events);
  return assemble(
    reviewFindings(prepared, checkPrepared(plan.contract, { ...trace, events: prepared.events }, options)),
  );
}

function checkPrepared(contract: Contract, trace: Trace, options: CheckOptions): Findings {
  const labelling = labellerOptions(trace);
  const found = findingsOf(contract, trace, labelling, options);
  const { unanswered, ...awaiting } = labelling;
  const mayBeAnswered = !(options.complete ?? trace.ended) && (unanswered?.size ?? 0) > 0 && asksServedCall(contract);
  if (!mayBeAnswered || !found.instances.some(isWrong)) return found;
  // While the trace goes on, what is wrong must be so, too, if these calls are answered after all.
  const sure = new Set(findingsOf(contract, trace, awaiting, options).instances.filter(isWrong).map(nameOf));
  const why = 'an event may be nested in a call that has no reply yet (record its "parent")';
  return {
    ...found,
    instances: found.instances.map((one) => (sure.has(nameOf(one)) ? one : doubted(one, why))),
  };
}

const isWrong = ({ outcome }: InstanceVerdict): boolean => outcome === 'violates';
const nameOf = ({ key }: InstanceVerdict): string => JSON.stringify(key);

function findingsOf(contract: Contract, trace: Trace, labelling: LabellerOptions, options: CheckOptions): Findings {
  const labeller = new Labeller(contract, labelling);
  const standing = new Map<number, number[]>();
  const inside: LabelledEvent[] = [];
  const unmatched: SourcedEvent[] = [];
  const unconnected: SourcedEvent[] = [];
  const standingMessages = new Set(contract.standing.map(({ message }) => message));
  const rules = rulesOf(contract);
  const proven = orderOfTrace(trace.events);
  const order = typeof proven === 'string' ? null : proven;
  const labels: Label[] = [];
  trace.events.forEach((sourced, index) => {
    const drawn = labeller.label(sourced.event);
    if (labeller.isUnconnected(sourced.event)) unconnected.push(sourced);
    const label = rules === null ? drawn : rules.extend(drawn, sourced.event);
    if (order !== null) labels.push(drawn);
    const shown = label.messages.filter((message) => standingMessages.has(message));
    const { position } = positionsOf({ ...label, index, sourced }, order);
    for (const message of shown) standing.set(message, [...(standing.get(message) ?? []), position]);
    const messages = label.messages.filter((message) => !standingMessages.has(message));
    if (messages.length + label.wrongStatus.length > 0 || label.rules !== undefined)
      inside.push({ ...label, messages, index, sourced });
    else if (shown.length === 0 && labeller.isBetweenDrawn(sourced.event)) unmatched.push(sourced);
  });
  const answered = answers(contract, trace.events, withSecondAnswers(contract, inside));
  const stray = withoutPlainAnswers(contract, unmatched, { events: trace.events, inside });
  let misdirected: readonly Misdirected[] | undefined;
  const known: KnownFacts = {
    begun: trace.begun,
    complete: options.complete ?? trace.ended,
    order:
      order === null
        ? null
        : traceOrder(contract, trace.events, { proven: order, labels, statesMax: options.orderStatesMax }),
    eventAt: (index) => trace.events[index],
    standing,
    ...(contract.timings === undefined ? {} : { latest: latestTimes(trace.events) }),
    misdirected: () => (misdirected ??= misdirectedEvents(contract, unmatched)),
  };
  const family = familyOf(trace.events);
  const refusals = namelessRefusals(contract, inside);
  const judge = (isApart: boolean): Judgement =>
    judgeAll(contract, answered.inside, { known, family, isApart, refusals }, options);
  const { judged, openings, ...found } = typeof proven === 'string' ? notJudged(proven) : judgeKnowingLoss(judge);
  const { instances, reason, lent, isGuessed } = judged;
  const told = new Set(instances);
  const alignments = alignAll(found.runs, options.alignment);
  return {
    contract,
    trace,
    inside: answered.inside,
    unmatched: stray,
    standing,
    instances: [
      ...excludeOthersByProof(
        contract,
        instances,
        openings.filter(({ verdict }) => told.has(verdict)),
        order,
      ).map((verdict, index) => {
        const alignment = alignments.get(instances[index] ?? verdict);
        return alignment === undefined ? verdict : toldByAlignment(verdict, alignment, contract.drawn);
      }),
      ...notDrawn(contract, stray, answered.inside),
      ...notConnected(contract, unconnected, answered.inside),
    ],
    reason,
    failed: answered.failed,
    isGuessed: isGuessed === true,
    foreign: foreignCauses(contract.key, answered.inside),
    ignored: found.ignored,
    leftOut: found.leftOut,
    ...(lent === undefined ? {} : { lent }),
    isWhole: true,
  };
}

/** What is true of the trace, however its events are given to instances. */
type KnownFacts = Pick<TraceFacts, 'begun' | 'complete' | 'order' | 'eventAt' | 'standing' | 'latest' | 'misdirected'>;

/** The instances, and what was found on the way. */
interface Judgement {
  readonly judged: JudgedSlices;
  readonly openings: readonly InstanceOpening[];
  /** Those to be aligned with the drawing. */
  readonly runs: readonly FailedRuns[];
  readonly ignored: readonly LabelledEvent[];
  readonly leftOut: number;
  /** Some events follow from one that is not in the trace. */
  readonly hasOrphans: boolean;
}

const notJudged = (reason: string): Judgement => ({
  judged: { instances: [], reason },
  ...{ openings: [], runs: [], ignored: [], leftOut: 0, hasOrphans: false },
});

/**
 * Parents that are not in the trace may never have been recorded. Only if something is wrong otherwise, or goes unchecked, they count as lost, and what follows from them
 * is kept apart.
 */
function judgeKnowingLoss(judge: (isApart: boolean) => Judgement): Judgement {
  const found = judge(false);
  const { judged, ignored, hasOrphans } = found;
  const isClean =
    ignored.length === 0 &&
    (judged.lent?.size ?? 0) === 0 &&
    judged.instances.every(({ outcome }) => outcome === 'conforms' || outcome === 'incomplete');
  return !hasOrphans || isClean ? found : judge(true);
}

/** Events without the whole key that every instance was past, or had no use for. */
function ignoredEvents(
  { key }: Contract,
  inside: readonly LabelledEvent[],
  { accounted }: TraceFacts,
): readonly LabelledEvent[] {
  return inside.filter(
    (event) =>
      !key.every((name) => event.values.has(name)) &&
      candidatesOfEvent(event).length > 0 &&
      accounted?.has(event.index) === false,
  );
}

/** Those that failed do not pay for what others cost. */
export const alignAll = (
  groups: readonly FailedRuns[],
  bounds: AlignmentBounds | undefined,
): ReadonlyMap<InstanceVerdict, Alignment> =>
  new Map(groups.flatMap((runs) => [...alignRuns(runs, machineOf, bounds)]));

interface Judging {
  readonly known: KnownFacts;
  readonly family: Family;
  /** What follows from a lost event belongs to no other instance. */
  readonly isApart: boolean;
  readonly refusals: Refusals;
}

function judgeAll(
  contract: Contract,
  inside: readonly LabelledEvent[],
  { known, family, isApart, refusals }: Judging,
  options: CheckOptions,
): Judgement {
  const openings: InstanceOpening[] = [];
  const failed = new FailedRuns(options.alignment?.instancesMax);
  const unfinished = options.finish === true ? new FailedRuns(options.alignment?.instancesMax) : null;
  const [accounted, leftOut] = [new Set<number>(), new Set<number>()];
  const facts: TraceFacts = {
    ...known,
    ...(contract.exclusive === true ? { openings } : {}),
    ...(unfinished === null ? {} : { unfinished }),
    ...{ failed, shared: new SharedRuns(), accounted, leftOut },
  };
  const [key, events] = keyedByTrace(contract, inside);
  const { instancesMax } = options;
  const isOrdered = facts.order === null;
  const commonMax = isOrdered && !hasEach(contract) ? (options.commonMax ?? COMMON_MAX) : undefined;
  const { bound, hasOrphans, ...slices } = slice(key, events, {
    ...{ isOrdered, instancesMax, commonMax, family },
    isBegun: known.begun && isOrdered,
    isApart,
  });
  const judged = inside.length === 0 ? NOTHING_JUDGED : judgeSlices(contract, slices, facts, options);
  const reason = judged.reason ?? (bound === null || inside.length === 0 ? null : `limit exceeded: ${bound}`);
  return {
    judged: { ...judged, reason, instances: doubtRetried(judged.instances, slices.slices, refusals) },
    openings,
    runs: [failed, ...(unfinished === null ? [] : [unfinished])],
    ignored: reason === null ? ignoredEvents(contract, inside, facts) : [],
    leftOut: leftOut.size,
    hasOrphans,
  };
}

const NOTHING_JUDGED: JudgedSlices = { instances: [], reason: null };

/** The latest time that each clock shows. */
function latestTimes(events: readonly SourcedEvent[]): ReadonlyMap<string, number> {
  const latest = new Map<string, number>();
  for (const { event } of events) {
    const { domain = '', time } = event;
    if (time !== undefined && time > (latest.get(domain) ?? -Infinity)) latest.set(domain, time);
  }
  return latest;
}
