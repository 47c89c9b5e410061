import type { DrawnArrow } from '../contract/index.ts';

/** Whether two arrows have the same sender and the same receiver. */
export const isOnRouteOf = (one: Pick<DrawnArrow, 'from' | 'to'> | undefined, other: typeof one): boolean =>
  one !== undefined && one.from === other?.from && one.to === other.to;
