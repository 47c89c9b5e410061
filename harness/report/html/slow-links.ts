/** Finds the messages that a scenario has delayed. */
import type { Excerpt } from '../../core/verdict/index.ts';
import type { SlowLink } from '../types.ts';

/** The names by which a route may mean each end of a message: in the trace, in the diagram, or as a member. */
export type EndNames = Readonly<Record<'from' | 'to', readonly string[]>>;

const plain = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** The slowest of the links that the message took. */
export function slowLinkOf(
  links: readonly SlowLink[],
  { event, arrow }: Excerpt,
  names: EndNames,
): SlowLink | undefined {
  const isTaken = ({ kind = event.kind, label = event.label, heldArrows, ...ends }: SlowLink): boolean =>
    heldArrows?.includes(arrow ?? -1) !== false &&
    kind === event.kind &&
    label === event.label &&
    (['from', 'to'] as const).every((end) => ends[end].some((one) => names[end].map(plain).includes(plain(one))));
  return links.filter(isTaken).sort((one, other) => other.ms - one.ms)[0];
}

/** The mark of a message on this link. */
export function delayText({ ms, isOccasional, heldArrows }: SlowLink): string {
  if (heldArrows !== undefined) return 'held';
  return isOccasional === true ? `slow up to ${ms} ms` : `slow ${ms} ms`;
}
