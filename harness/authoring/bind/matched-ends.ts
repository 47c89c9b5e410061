/** The names under which a contract's participants occur in a trace, including those that the check assumed. */
import type { Contract } from '../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../core/trace/index.ts';

/** A participant, by its index, and a name in the trace. */
export type End = readonly [lifeline: number, name: string];

/** The senders and receivers of the matched events. `arrows` has the arrows of each event. */
export const matchedEnds = (contract: Contract, { events }: Trace, arrows: readonly (readonly number[])[]): End[] =>
  distinctEnds(events.flatMap(({ event }, at) => endsOfEvent(contract, event, arrows[at] ?? [])));

/** Each end once. */
export const distinctEnds = (ends: readonly End[]): End[] => [
  ...new Map(ends.map((end) => [end.join(), end])).values(),
];

function endsOfEvent({ messages }: Contract, event: TraceEvent, arrows: readonly number[]): End[] {
  const { from = null, to = null } = messages.find(({ drawn }) => drawn === arrows[0]) ?? {};
  if (event.kind === 'reply' || from === null || to === null) return [];
  return [
    [from, event.from],
    [to, event.to],
  ];
}
