/** Wording that messages and reports share. */

/** `1 instance`, `3 instances`. */
export const counted = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

/** The first `max` texts and, if there are others, one more that stands for them. */
export const firstOf = (
  texts: readonly string[],
  max: number,
  more = (count: number) => `and ${count} more`,
): string[] => (texts.length <= max ? [...texts] : [...texts.slice(0, max), more(texts.length - max)]);

/** `a, b, …`. */
export const someOf = (texts: readonly string[], max: number): string => firstOf(texts, max, () => '…').join(', ');

/** `a, b and 3 more`. */
export const someAndMore = (texts: readonly string[], max: number): string =>
  texts.slice(0, max).join(', ') + (texts.length > max ? ` and ${texts.length - max} more` : '');

/** A text of at most `max` characters, which ends with an ellipsis if it was cut. */
export const ellipsized = (text: string, max: number): string =>
  text.length > max ? `${text.slice(0, max - 1)}…` : text;

/** A diagram's name, and the one that users may have stored: releases up to 0.5 dropped the underscores of a heading. */
export const withFormerName = (name: string): string[] => [
  name,
  name.replace(/^.*?(?= > |$)/u, (heading) => heading.replaceAll('_', '')),
];
export { eventPlace } from './event-place.ts';
export { withoutByteOrderMark } from './byte-order-mark.ts';
