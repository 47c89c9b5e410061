/** The table of remedies. */
import { EDIT } from './edit.ts';
import type { RemedyRule } from './types.ts';
import { UNTESTED } from './untested.ts';

export const ACCEPT: RemedyRule = {
  name: 'accept',
  sentence: 'Keeps the diagram, and writes the paths that the tests take now to the lock.',
  propose: ({ draft: { texts }, verdict }) =>
    verdict.isOfCalls === true
      ? { texts, steps: ['accept the paths that the tests take now'], stopsChecking: [], lock: 'add' }
      : undefined,
};

/** The most exact first. `update` applies the first that works. */
export const REMEDY_RULES: readonly RemedyRule[] = [EDIT, ACCEPT, UNTESTED];
