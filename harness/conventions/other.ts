/** Spans that follow no known convention. Only their name describes them. */
import type { Convention } from './convention.ts';

/** The fallback for all other spans. */
export const other: Convention = {
  name: 'other',
  protocol: 'other',
  peer: 'service',
  recognizes: () => true,
  labels: () => [],
};
