/** The picture of a run under a fault: every send, and the faults among them. */
import { pick } from '../../base/collections/index.ts';
import {
  placeInFaultRecord,
  type FaultEvent,
  type FaultFacts,
  type SourcedEvent,
  type Trace,
  type TraceEvent,
} from '../../trace/index.ts';
import type { Excerpt, Violation } from '../../verdict/index.ts';
import { isQuoted, quote } from '../violations/excerpt.ts';
import { placeOf } from './attempts.ts';
import { endsOf, isAt, outagesIn, stopsNode, type End, type Outage } from './outages.ts';
import { clientIdsIn, isCalm, type FaultRun } from './runs.ts';
import type { Scenario } from './scenario.ts';

/** A row with the positions of its send and its receipt. */
interface Placed {
  readonly row: Excerpt;
  readonly sent: number;
  readonly received: number;
}

/** A send, and the arrow that it counts as. */
interface Drawn {
  readonly sourced: SourcedEvent;
  readonly arrow: number | null;
}

/** What the faults of a scenario did to all of its runs. */
export interface Disturbances {
  readonly outages: readonly Outage[];
  /** By place: the sends that have no receipt, and the resends that are no events. */
  readonly others: ReadonlyMap<string, SourcedEvent>;
  readonly reads: Trace['reads'];
}

/** Finds them in a trace. */
export function disturbancesOf({ events, uncheckedSends = [], reads }: Trace, scenario: Scenario): Disturbances {
  const byPlace = (all: readonly SourcedEvent[]) => new Map(all.map((one) => [placeOf(one), one]));
  const outages = outagesIn([...byPlace([...events, ...uncheckedSends]).values()], scenario);
  return {
    outages,
    reads,
    others: byPlace([...events.filter(({ event }) => event.kind === 'lost'), ...uncheckedSends]),
  };
}

/** A message that an outage has kept waiting is received so soon after its end. */
const AFTER_END = 0.1;

/** The sends of a run, as they were recorded. */
export const sendRowsOf = (run: FaultRun, violation: Violation | undefined, faults: FaultFacts): Excerpt[] =>
  run.sends.map((sent) => sendRowOf(sent, violation, faults));

const sendRowOf = ({ sourced, arrow }: Drawn, violation: Violation | undefined, faults: FaultFacts): Excerpt =>
  withMembers({ event: quote(sourced), arrow, violating: isQuoted(sourced, violation?.event ?? null) }, faults);

/** A fault stands in the runs that may have met it, and in each that fails. */
export function timelineOf(
  run: FaultRun,
  violation: Violation | undefined,
  { outages, others, reads }: Disturbances,
  scenario: Scenario,
): Excerpt[] {
  const { faults } = scenario;
  const failedRead = reads?.reads.find((read) => read.run === run.client?.run && read.copies !== 1);
  if (isCalm(run) && (violation ?? failedRead) === undefined) return sendRowsOf(run, violation, faults);
  // The last client starts once the system has recovered.
  const latest = run.client?.turn === 'after' ? Number(run.sends[0]?.sourced.event.seq) - AFTER_END : Infinity;
  const met = outages.map((one) => ({ ...one, start: Math.min(one.start, latest), end: Math.min(one.end, latest) }));
  const all = allSendsOf(run, others);
  const sends = all.map((sent) => placedSend(sent, sendRowOf(sent, violation, faults), { all, met }, scenario));
  const marks = faults.events.flatMap((fault, number): Placed[] => {
    const position =
      met.find(({ strike }) => strike === fault)?.start ?? met.find(({ ending }) => ending === fault)?.end;
    return position === undefined
      ? []
      : [{ row: faultRowOf(fault, number, position, faults), sent: position, received: position }];
  });
  return ranked([...marks, ...sends]);
}

/** Only its client's ID says which run one of the `others` is in. A message that never arrived is no arrow. */
function allSendsOf({ client, sends }: FaultRun, others: Disturbances['others']): readonly Drawn[] {
  const places = new Set(sends.map(({ sourced }) => placeOf(sourced)));
  const arrowOf = ({ label, kind }: TraceEvent): number | null =>
    sends.find(({ sourced: { event } }) => event.label === label && event.kind === kind)?.arrow ?? null;
  const added = [...others]
    .filter(([place, { event }]) => !places.has(place) && clientIdsIn(event).includes(String(client?.run)))
    .map(([, sourced]) => ({ sourced, arrow: arrowOf(sourced.event) }));
  const own = sends.map(({ sourced, arrow }) => {
    const { kind } = (others.get(placeOf(sourced)) ?? sourced).event;
    return { sourced: { ...sourced, event: { ...sourced.event, kind } }, arrow };
  });
  return [...own, ...added].sort((one, other) => one.sourced.event.seq - other.sourced.event.seq);
}

function placedSend(
  sent: Drawn,
  row: Excerpt,
  { all, met }: { readonly all: readonly Drawn[]; readonly met: readonly Outage[] },
  scenario: Scenario,
): Placed {
  const { seq } = sent.sourced.event;
  const [, receipt] = endsOf(sent.sourced, scenario);
  const outage = receipt && met.find((one) => keepsBack(one, receipt, scenario));
  if (receipt === undefined || outage === undefined) return { row, sent: seq, received: receipt?.position ?? seq };
  if (receipt.isAssumed && isLost(sent, outage, all, scenario))
    return { row: { ...row, event: { ...row.event, kind: 'lost' } }, sent: seq, received: seq };
  return { row, sent: seq, received: outage.end + AFTER_END };
}

const keepsBack = ({ strike, start, end }: Outage, receipt: End, scenario: Scenario): boolean =>
  start < receipt.position &&
  receipt.position < end &&
  (receipt.isAssumed || stopsNode(strike)) &&
  isAt(receipt, strike.node, scenario);

/** A paused node reads its messages later. Otherwise one got through only if it was the last attempt, and its receiver went on. */
function isLost(sent: Drawn, { strike, ending }: Outage, sends: readonly Drawn[], scenario: Scenario): boolean {
  const later = sends.slice(sends.indexOf(sent) + 1);
  const isResent = later.some(
    ({ arrow, sourced }) => arrow === sent.arrow && sourced.event.to === sent.sourced.event.to,
  );
  const goesOn = later
    .flatMap(({ sourced }) => endsOf(sourced, scenario))
    .some((end) => !end.isAssumed && isAt(end, strike.node, scenario));
  return ending === undefined || (strike.kind !== 'pause' && (isResent || !goesOn));
}

/** The rows in the order of their sends, each with the places of its two ends. */
function ranked(all: readonly Placed[]): Excerpt[] {
  const rows = all.toSorted((one, other) => one.sent - other.sent);
  const positions = rows.flatMap(({ sent, received }) => [sent, Math.max(sent, received)]);
  const sorted = [...positions.entries()].sort(([, one], [, other]) => one - other).map(([end]) => end);
  return rows.map(({ row }, at) => ({ ...row, ranks: [sorted.indexOf(2 * at), sorted.indexOf(2 * at + 1)] }));
}

function faultRowOf({ kind, node }: FaultEvent, number: number, seq: number, faults: FaultFacts): Excerpt {
  const event = { seq, ...placeInFaultRecord(number), from: node, to: node, kind: 'self', label: kind };
  return withMembers({ event, arrow: null, violating: false, isFault: true }, faults);
}

function withMembers(row: Excerpt, { groups }: FaultFacts): Excerpt {
  const members = Object.values(groups).flat();
  const ends = (['from', 'to'] as const).filter((end) => members.includes(row.event[end]));
  return ends.length === 0 ? row : { ...row, members: pick(row.event, ends) };
}
