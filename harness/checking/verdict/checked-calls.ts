/** How much of a diagram a verdict rests on. */
import { NEEDS_REVIEW, NOT_A_CALL } from '../../diagrams/contract/arrows/unsettled.ts';
import type { Contract } from '../../diagrams/contract/index.ts';
import type { ArrowVerdict, InstanceVerdict, SpecVerdict } from './types.ts';

/** The calls among the arrows: those that are neither replies nor declared absent or `not a call`. */
export function callsAmong({ messages }: Contract, arrows: readonly ArrowVerdict[]): readonly ArrowVerdict[] {
  const replies = new Set(
    messages.flatMap(({ kind, match, drawn }) => (kind === 'reply' || match.orReply ? drawn : [])),
  );
  return arrows.filter(
    ({ index, style, status, reason }) =>
      style === 'solid' && status !== 'absent' && reason !== NOT_A_CALL && !replies.has(index),
  );
}

const isUnsettled = ({ reason }: ArrowVerdict): boolean => reason?.startsWith(NEEDS_REVIEW) === true;

/** The arrows that are not checked until somebody says what they mean. */
export const unsettledArrows = ({ arrows }: Pick<SpecVerdict, 'arrows'>): readonly ArrowVerdict[] =>
  arrows.filter(isUnsettled);

const isUnchecked = ({ status }: ArrowVerdict): boolean => status === 'unseen' || status === 'unobservable';

/** The calls between the system's own participants, so without self-arrows and the arrows of actors, and all that need review. */
export function ownCalls(contract: Contract, arrows: readonly ArrowVerdict[]): readonly ArrowVerdict[] {
  const own = new Set(contract.lifelines.flatMap(({ label, isActor }) => (isActor === true ? [] : label)));
  const isOwn = ({ from, to }: ArrowVerdict): boolean => from !== to && own.has(from) && own.has(to);
  const calls = callsAmong(contract, arrows);
  return arrows.filter((arrow) => isUnsettled(arrow) || (calls.includes(arrow) && isOwn(arrow)));
}

/** The calls between the system's own participants that were not checked. */
export const uncheckedCalls = (contract: Contract, arrows: readonly ArrowVerdict[]): readonly ArrowVerdict[] =>
  ownCalls(contract, arrows).filter(isUnchecked);

/** How many of the drawn calls were checked. Every command and report shows this count. */
export function callCountOf(arrows: readonly ArrowVerdict[]): NonNullable<SpecVerdict['calls']> {
  const statuses = arrows.flatMap(({ callStatus }) => callStatus ?? []);
  return { checked: statuses.filter((status) => status === 'checked').length, drawn: statuses.length };
}

/** The field `calls` of a verdict, which is left out if every call was checked. */
export function countCalls(arrows: readonly ArrowVerdict[]): Pick<SpecVerdict, 'calls'> {
  const calls = callCountOf(arrows);
  return calls.checked === calls.drawn ? {} : { calls };
}

/** The arrows that the binding lists as `checked`, and that this trace did not check. */
export function lostArrows(
  { checked = [] }: Pick<Contract, 'checked'>,
  arrows: readonly ArrowVerdict[],
): readonly ArrowVerdict[] {
  return checked.flatMap(({ arrows: alike, count }) => {
    // An unchecked arrow has events if its function was renamed, and only the binding is stale.
    const unchecked = arrows.filter((arrow) => alike.includes(arrow.index) && isUnchecked(arrow) && arrow.events === 0);
    return alike.length - unchecked.length < count ? unchecked : [];
  });
}

/** How the reason begins if a run has lost arrows. */
export const FEWER_ARROWS = 'this run checks fewer arrows than';

/** Whether `check --update-lock` would accept a run: it only leaves out an arrow that a conforming run takes. */
export const mayBeAccepted = (
  { isAcceptable, violations }: InstanceVerdict,
  runs: readonly InstanceVerdict[],
): boolean =>
  isAcceptable === true &&
  runs.some(({ outcome, taken }) => outcome === 'conforms' && (violations[0]?.arrow ?? -1) in taken);
