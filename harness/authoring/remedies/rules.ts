/** The table of remedies. */
import type { InstanceVerdict } from '../../core/verdict/index.ts';
import { EDIT } from './edit.ts';
import { heedingNearMatches } from './near-matches.ts';
import { BINDING_RULES, RUN_RULES } from './spans/rules.ts';
import type { RemedyRule } from './types.ts';
import { UNTESTED } from './untested.ts';
import { RESENDS } from './resends.ts';

/** The lock accepts no wrong order and no repeated call, so these need no trial. */
const mayBeAPath = ({ violations: [first], isAcceptable }: InstanceVerdict): boolean =>
  isAcceptable === true || !['out-of-order', 'repeated'].includes(first?.kind ?? '');

export const ACCEPT: RemedyRule = {
  name: 'accept',
  sentence: 'Keeps the diagram, and writes the paths that the tests take now to the lock.',
  propose: ({ draft: { texts }, verdict: { isOfCalls, outcome, instances } }) =>
    isOfCalls === true && outcome !== 'inconclusive' && instances.every(mayBeAPath)
      ? { texts, steps: ['accept the paths that the tests take now'], stopsChecking: [], lock: 'add' }
      : undefined,
};

/** The most exact first. `update` applies the first that works. */
export const REMEDY_RULES: readonly RemedyRule[] = [
  ...RUN_RULES,
  EDIT,
  ...BINDING_RULES.map(heedingNearMatches),
  RESENDS,
  ACCEPT,
  UNTESTED,
];
