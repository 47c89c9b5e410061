/** Describes an early reply that also has another status than its arrow. */
import { sentence, type ShownText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { isQuoted } from '../violations/excerpt.ts';
import { nameArrow, statusText } from '../violations/messages.ts';
import type { Consumed } from './causes.ts';

/** Error recovery takes a 400 for the drawn 201. The usual text would then say that the 201 happened. */
export function withOtherStatus(
  { drawn }: Contract,
  violation: Violation,
  consumed: () => readonly Consumed[],
): Violation {
  const { kind, arrow, mustFollow, event } = violation;
  if (event?.status === undefined || mustFollow === null) return violation;
  const reply = consumed().find((one) => isQuoted(one.event.sourced, event));
  if (reply?.event.messages.length !== 0) return violation;
  const had = sentence`the reply had status ${statusText(event.status)} instead of ${nameArrow(drawn, reply.arrow)}`;
  const texts: Partial<Record<Violation['kind'], ShownText>> = {
    missing: sentence`${nameArrow(drawn, arrow)} never happened, and ${had}`,
    'out-of-order': sentence`${had}, and came before ${nameArrow(drawn, mustFollow)}`,
  };
  return { ...violation, text: texts[kind] ?? violation.text };
}
