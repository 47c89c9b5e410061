/** The search chooses the call of a reply, and the send of a receipt, within one instance. Between instances, they stay as guessed. */
import type { Contract } from '../../contract/index.ts';
import type { InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { flightsOf, type Flight } from '../monitor/search/flights.ts';
import { messageAt } from '../monitor/members/layout.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { crossingAt, equalRepliesOf } from './crossing-replies.ts';
import { violates } from './trial.ts';
import { CONTESTED_REASON } from '../matching/contested-stretches.ts';
import type { TraceFacts } from '../monitor/trace-facts.ts';
import type { TraceEvent } from '../../trace/index.ts';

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
  const equalReplies = facts.search.isMerged ? equalRepliesOf(matched, facts) : [];
  // An event that seemed too early for every run is reported as missing.
  const early = ignored.filter(({ sourced }) => flights.some((flight) => isDuring(sourced, flight)));
  return instances.map((run) => {
    const [first] = run.violations;
    if (first === undefined) return run;
    const overtaken = equalReplies.flatMap((equal) => crossingAt(contract, first, equal));
    if (concerns(contract, first, [...replies, ...overtaken])) return downgradeToInconclusive(run, CONTESTED_REASON);
    const mayOvertake = flights.some((flight) => isDuring(first, flight) && concerns(contract, first, flight));
    return mayOvertake || concerns(contract, first, early) ? downgradeToInconclusive(run, OVERTAKING_REASON) : run;
  });
}

/** Merged logs do not show what was on its way at once, so a reply may have been since its call. */
const earliestCallOf = ({ index, answers = [], sourced }: MatchedEvent, facts: TraceFacts): TraceEvent =>
  (facts.eventAt?.(Math.min(index, ...answers)) ?? sourced).event;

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
