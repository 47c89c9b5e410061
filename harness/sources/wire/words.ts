/** Compares a message with the labels of the arrows that it may be. */
import { matchTemplate } from '../../core/contract/index.ts';
import type { WireMessage } from '../../core/trace/index.ts';
import type { WireArrow } from './arrows.ts';
import { requestOf, stemsOf } from './kinds.ts';

/** Whether the arrow says exactly what its message is: by a phrase, by a request, or as a line of a log. */
export const isExact = ({ target }: WireArrow, { form }: WireMessage): boolean =>
  target.phrases.length > 0 || form === 'log' || (target.template !== undefined && form === 'http');

/** For an arrow that `isExact`. */
export function fitsExactly({ target }: WireArrow, message: WireMessage): boolean {
  const request = requestOf(message);
  if (target.phrases.length === 0 && target.template !== undefined && request !== undefined)
    return matchTemplate(target.template, ...request) !== null;
  return [...target.finders, ...target.otherForms].some(({ find }) => find(message.text) !== undefined);
}

/** How many words of the arrow's label the message has. Those that one of `others` has too say nothing. */
export function wordCount(arrow: WireArrow, message: WireMessage, others: readonly WireArrow[]): number {
  const own = others.reduce((left, other) => (other === arrow ? left : left.difference(other.stems)), arrow.stems);
  return own.intersection(stemsOf(message)).size;
}

/** The one of `arrows` of whose words the message has the most. Undefined if it has none, or as many of two. */
export function bestByWords(message: WireMessage, arrows: readonly WireArrow[]): WireArrow | undefined {
  const counts = arrows.map((arrow) => wordCount(arrow, message, arrows));
  const most = Math.max(1, ...counts);
  const best = arrows.filter((_, at) => counts[at] === most);
  return best.length === 1 ? best[0] : undefined;
}
