/** One planned hold, and its part of a scenario's ID, such as `hold:last@replicate=500`. */
import { invalidId } from '../../ids.ts';
import type { Point } from '../faults/points.ts';

const MEMBERS = ['first', 'last', 'one'] as const;
const MEMBER_TEXTS = { first: '', last: ', for the last members', one: ', for one member' };

export interface Hold {
  readonly point: Point;
  /** Which members of a fan-out are held: enough of the first or the last that the rest do not suffice, or only one. */
  readonly members: (typeof MEMBERS)[number];
  readonly ms: number;
}

/** Long enough for an answer that does not wait, and short enough for most time-outs. */
export const SHORT_HOLD_MS = 500;
const HOLD_MAX_MS = 600_000;

/** `"replicate" held for 500 ms`. */
export const holdText = ({ point, members, ms }: Hold): string =>
  `"${point.label}" held for ${ms} ms${MEMBER_TEXTS[members]}`;

export const holdId = ({ point, members, ms }: Hold): string => `hold:${members}@${point.id}=${ms}`;

/** Whether a part of an ID is a hold. */
export const isHoldId = (text: string): boolean => text.startsWith('hold:');

/** Throws `FuzzError` if the diagrams have no such arrow. */
export function holdWithId(id: string, points: readonly Point[]): Hold {
  const [, name, pointId, ms] = /^hold:(\w+)@(.+)=(\d+)$/.exec(id) ?? [];
  const point = points.find((one) => one.id === pointId);
  const members = MEMBERS.find((one) => one === name);
  if (point && members && Number(ms) <= HOLD_MAX_MS) return { point, members, ms: Number(ms) };
  const arrows = points.map((one) => one.id).join(', ');
  throw invalidId(`"${id}" is no hold; write it like hold:first@replicate=500, with one of the arrows ${arrows}`);
}
