/** The change that gives a participant a further name in the trace. */
import { arrowsOfEvents } from '../../../checking/driver/index.ts';
import { compare, withMembers } from '../../../core/checker/index.ts';
import { foldName, isFannedOut, type Contract, type ContractMessage } from '../../../core/contract/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { distinctEnds, isLasting, matchedEnds, uniqueName, type End } from '../../bind/index.ts';
import { setInBinding, type Draft } from '../../update/index.ts';
import type { Change, Move } from './change.ts';

/** A missing call happens, but one of its ends has a name that no participant has. */
export const addServices: Move = ({ draft, verdict, trace, runs }) => {
  const { contract } = draft;
  const isMissing = ({ drawn }: ContractMessage): boolean =>
    verdict.arrows[drawn]?.status === 'unseen' || runs.some(({ missing }) => missing.includes(drawn));
  const missing = contract.messages.filter((one) => one.kind !== 'reply' && hasPattern(one) && isMissing(one));
  if (missing.length === 0) return [];
  const arrows = arrowsOfEvents(contract, trace);
  const known = matchedEnds(contract, trace, arrows);
  const others = trace.events
    .filter(({ event }, at) => event.kind !== 'reply' && arrows[at]?.length === 0)
    .flatMap(({ event }) => missing.flatMap((message) => otherEnds(contract, message, event)));
  const { lifelines } = withMembers(contract, trace.events);
  // A further name would make one node of a group.
  return distinctEnds(others)
    .filter(([index]) => !isFannedOut(contract, index) && lifelines[index]?.members === undefined)
    .filter(([, name]) => isLasting(name) && known.every(([, taken]) => taken !== name))
    .flatMap((end) => changesFor(draft, end, known));
};

const hasPattern = ({ match }: ContractMessage): boolean =>
  (match.template ?? match.words ?? match.label) !== undefined;

/** The end in which the event differs from the message, if it differs in nothing else. */
function otherEnds(contract: Contract, message: ContractMessage, event: TraceEvent): End[] {
  const difference = compare(contract, message, event).join();
  if (difference === 'sender' && message.from !== null) return [[message.from, event.from]];
  return difference === 'receiver' && message.to !== null ? [[message.to, event.to]] : [];
}

function changesFor(draft: Draft, [index, name]: End, known: readonly End[]): Change[] {
  const lifeline = draft.contract.lifelines[index];
  if (lifeline === undefined) return [];
  const spellings = [lifeline.id, lifeline.label].map(foldName);
  const entries = Object.entries(draft.binding?.content.participants ?? {});
  const seen = known.flatMap(([owner, one]) => (owner === index ? one : []));
  const [key = uniqueName(draft.contract, lifeline), old = seen] =
    entries.find(([one]) => spellings.includes(foldName(one))) ?? [];
  const names = [old, name].flat();
  const listed = names.map((one) => (typeof one === 'string' ? one : one.is)).join(' or ');
  return [
    {
      summary: `add the service "${name}" to the participant "${lifeline.label}"`,
      arrows: [],
      rebind: (text) => setInBinding(draft, text, ['participants', key], names),
      stopsChecking: names.length > 1 ? [`which service is "${lifeline.label}" in each call: ${listed}`] : [],
    },
  ];
}
