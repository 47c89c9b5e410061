/** The words for violations that concern members. */
import { sentence, showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import type { Contract } from '../../../contract/index.ts';
import type { Violation, ViolationKind } from '../../../verdict/index.ts';
import { quote } from '../../violations/excerpt.ts';
import { nameArrow } from '../../violations/messages.ts';
import { messageAt } from './layout.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';

/** The most members that one text names. */
const NAMED_MAX = 6;

/** `a, b and 3 more`. */
export const listMembers = (members: readonly string[]): ShownText =>
  sentence`${showAsIs(members.slice(0, NAMED_MAX).join(', '))}${members.length > NAMED_MAX ? sentence` and ${members.length - NAMED_MAX} more` : ''}`;

/** Names a message in a violation. */
export const nameMessage = (contract: Contract, message: number): ShownText =>
  nameArrow(contract.drawn, messageAt(contract, message).drawn);

/** A violation of a message. `after` is the message that it had to wait for. */
export function violationOf(
  contract: Contract,
  kind: ViolationKind,
  {
    message,
    event,
    after,
  }: { readonly message: number; readonly event?: MatchedEvent; readonly after?: number | undefined },
  details: Pick<Violation, 'text' | 'members' | 'count'>,
): Violation {
  const arrow = messageAt(contract, message).drawn;
  return {
    kind,
    arrow,
    event: event === undefined ? null : quote(event.sourced),
    mustFollow: after === undefined ? null : messageAt(contract, after).drawn,
    expected: kind === 'missing' ? [arrow] : [],
    ...details,
  };
}

/** `follower-4 never got "Append"`. */
export function absenceText(
  contract: Contract,
  message: number,
  lifeline: number,
  members: readonly string[],
): ShownText {
  const { from, to } = messageAt(contract, message);
  const [arrow, names] = [nameMessage(contract, message), listMembers(members)];
  if (from !== lifeline && to === lifeline) return sentence`${names} never got ${arrow}`;
  return from === lifeline && to !== lifeline
    ? sentence`${arrow} never came from ${names}`
    : sentence`${arrow} never happened for ${names}`;
}

/** Says whose violation it is, if it is that of any member. */
export function forMembers(violation: Violation, names: readonly string[]): Violation {
  const members = [...new Set(names)];
  return members.length === 0
    ? violation
    : { ...violation, members, text: sentence`for ${listMembers(members)}, ${violation.text}` };
}
