/** Separates the runs of an instance that the monitor would take for one. */
import { messagesIn, type Contract } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { perContract } from '../../matching/per-contract.ts';
import { fanOutsOf } from './layout.ts';
import { memberOn } from './nodes.ts';

/** The lifeline that sends the first arrow, if it is one of many. */
export const starterOf = perContract((contract): { readonly lifeline: number | null } => {
  const [first = 0] = messagesIn(contract.term);
  const from = contract.messages[first]?.from ?? null;
  const isFannedOut = fanOutsOf(contract).some(({ lifeline }) => lifeline === from);
  return { lifeline: isFannedOut || contract.lifelines[from ?? -1]?.members === undefined ? null : from };
});

/** Each node that sends the first arrow has its own runs. An event without that node follows its cause. */
export function splitByStarter(
  contract: Contract,
  events: readonly MatchedEvent[],
): readonly (readonly MatchedEvent[])[] {
  const { lifeline } = starterOf(contract);
  if (lifeline === null) return [events];
  const own = events.map((event) => certainMember(contract, event, lifeline));
  const byCause = new Map<string | number | undefined, string>();
  const byReceiver = new Map<string, string>();
  let latest = own.find((starter) => starter !== undefined) ?? '';
  const starters = events.map((event, at) => {
    const { from, to, id } = event.sourced.event;
    latest = own[at] ?? byCause.get(causeOf(event)) ?? byReceiver.get(from) ?? latest;
    byCause.set(event.index, latest).set(id ?? event.index, latest);
    byReceiver.set(to, latest);
    return { event, starter: latest };
  });
  return groupsOf(starters, ({ starter }) => starter).map((group) => group.map(({ event }) => event));
}

/** The member that an event has on a lifeline, whichever of its messages it is. */
function certainMember(contract: Contract, event: MatchedEvent, lifeline: number): string | undefined {
  const [first, ...others] = candidatesOfEvent(event).map((message) => memberOn(contract, event, message, lifeline));
  return others.every((other) => other === first) ? first : undefined;
}

/** The ID or the index of the call that an event replies to or is nested in. */
const causeOf = ({ call, closes, answers, sourced: { event } }: MatchedEvent): string | number | undefined =>
  call ?? event.replyTo ?? event.parent ?? closes ?? answers?.at(-1);
