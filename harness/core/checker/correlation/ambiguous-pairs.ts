/** The search chooses the call of a reply, and the send of a receipt, within one instance. Between instances, they stay as guessed. */
import { callsOfReply, type Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { contentOf, flightsOf, isPairedInOrder, type Flight } from '../monitor/search/flights.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { violates } from './trial.ts';
import { CONTESTED_REASON } from '../matching/contested-stretches.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import { isSentBeforeReceipt, type TraceEvent } from '../../trace/index.ts';

const OVERTAKING_REASON = 'equal messages of several runs were on their way at once (record the ID of the run on them)';

interface Matched {
  readonly contract: Contract;
  readonly matched: readonly MatchedEvent[];
  readonly facts: TraceFacts;
}

interface Checked {
  readonly instances: readonly InstanceVerdict[];
  /** The events that no instance consumed. */
  readonly ignored?: readonly MatchedEvent[];
}

/** A violation is inconclusive if it concerns such messages without a key. */
export function downgradeAmbiguousPairs(
  { contract, matched, facts }: Matched,
  { instances, ignored = [] }: Checked,
): readonly InstanceVerdict[] {
  if (facts.search === undefined || !instances.some(violates)) return instances;
  const keyless = (instances.length < 2 ? [] : matched).filter(({ values }) =>
    contract.key.some((name) => !values.has(name)),
  );
  const byEvent = flightsOf(keyless, facts.search.isMerged ? (event) => earliestCallOf(event, facts) : undefined);
  const flights = [...new Set(byEvent.values())].filter(({ length }) => length > 1);
  const haveRivals = keyless.some(({ answers = [] }) => answers.length > 1);
  const replies = haveRivals ? facts.search.openReplies().contested() : [];
  const crossing = facts.search.isMerged
    ? [
        ...facts.search.openReplies().contestedSpares(),
        ...matched.filter((one) => hasSeveralCalls(contract, one)),
      ].filter(({ sourced }) => isPairedInOrder(sourced.event))
    : [];
  // An event that seemed too early for every run is reported as missing.
  const early = ignored.filter(({ sourced }) => flights.some((flight) => isDuring(sourced, flight)));
  return instances.map((run) => {
    const [first] = run.violations;
    if (first === undefined) return run;
    const overtaken = crossing
      .filter((reply) => !waitsForAll(contract, first, reply))
      .filter((reply) => !precedesOwnCall(contract, first, reply))
      .filter((reply) => mayBeOvertaken(reply, first, { contract, matched, facts }));
    if (concerns(contract, first, [...replies, ...overtaken])) return downgradeToInconclusive(run, CONTESTED_REASON);
    const mayOvertake = flights.some((flight) => isDuring(first, flight) && concerns(contract, first, flight));
    return mayOvertake || concerns(contract, first, early) ? downgradeToInconclusive(run, OVERTAKING_REASON) : run;
  });
}

/** Merged logs do not show what was on its way at once, so a reply may have been since its call. */
const earliestCallOf = ({ index, answers = [], sourced }: MatchedEvent, facts: TraceFacts): TraceEvent =>
  (facts.eventAt?.(Math.min(index, ...answers)) ?? sourced).event;

/** Whether a reply fits the arrows of several calls. */
const hasSeveralCalls = (contract: Contract, { messages }: MatchedEvent): boolean =>
  new Set(messages.flatMap((message) => messageAt(contract, message).replyOf ?? [])).size > 1;

/** An arrow below a `par` waits for each of the replies in it, so it is early whichever of them has arrived. */
function waitsForAll(contract: Contract, { arrow, mustFollow }: Violation, { messages }: MatchedEvent): boolean {
  const replies = messages.map((message) => messageAt(contract, message).drawn);
  const pars = (contract.fragments ?? []).filter(({ kind }) => kind === 'par' && contract.unordered.length === 0);
  return pars
    .map(({ operands }) => operands.flatMap(({ arrows }) => arrows))
    .some(
      (arrows) =>
        [mustFollow, ...replies].every((one) => arrows.includes(one ?? -1)) &&
        !arrows.includes(arrow ?? -1) &&
        replies.length > 1,
    );
}

/** One of the drawn replies was sent before its call arrived, so it is early in whichever order they were received. */
function precedesOwnCall(contract: Contract, { arrow, mustFollow }: Violation, reply: MatchedEvent): boolean {
  const calls = reply.messages
    .map((message) => messageAt(contract, message))
    .filter(({ drawn }) => drawn === arrow)
    .flatMap(callsOfReply);
  return hasSeveralCalls(contract, reply) && calls.some((call) => messageAt(contract, call).drawn === mustFollow);
}

/** Whether the violation lies between the receipt of a reply and that of the next equal one, which was already due. */
function mayBeOvertaken(
  { sourced: { event: reply } }: MatchedEvent,
  { event }: Violation,
  { matched, facts }: Matched,
): boolean {
  const { seq, receivedSeq = seq } = reply;
  if (event === null || event.seq < receivedSeq) return false;
  const next = matched.find(
    ({ sourced: { event: other } }) =>
      other.seq > seq && other.label === reply.label && contentOf(other) === contentOf(reply),
  );
  if (next === undefined || !isDueBefore(next, reply, facts)) return false;
  const end = next.sourced.event.receivedSeq;
  return end !== undefined && event.seq < end;
}

/** A reply without a call, or whose call was sent after the other reply's receipt, cannot have arrived in its place. */
function isDueBefore({ closes, answers = [] }: MatchedEvent, reply: TraceEvent, facts: TraceFacts): boolean {
  const indexes = closes === undefined ? answers : [closes];
  const calls = indexes.flatMap((index) => facts.eventAt?.(index) ?? []);
  return calls.some(({ event }) => isSentBeforeReceipt(event, reply));
}

const concerns = (
  contract: Contract,
  { arrow, mustFollow, expected }: Violation,
  events: readonly MatchedEvent[],
): boolean =>
  events.some(({ messages }) =>
    messages.some((message) => [arrow, mustFollow, ...expected].includes(messageAt(contract, message).drawn)),
  );

function isDuring({ event }: { readonly event: { readonly seq: number } | null }, flight: Flight): boolean {
  if (event === null || event.seq < flight[0].sourced.event.seq) return false;
  return flight.some(({ sourced }) => event.seq < (sourced.event.receivedSeq ?? sourced.event.seq));
}
