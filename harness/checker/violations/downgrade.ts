import type { InstanceVerdict, ViolationKind } from '../../verdict/index.ts';

/** What an instance with other events would not have. */
export const BY_EVENTS: readonly ViolationKind[] = ['missing', 'out-of-order', 'repeated', 'unexpected'];

/** A verdict that rests on a guess is inconclusive, and says `why`; unless something is wrong that is not of these `kinds`. */
export function downgradeToInconclusive(verdict: InstanceVerdict, why: string, kinds = BY_EVENTS): InstanceVerdict {
  const { outcome, violations } = verdict;
  const [first] = violations;
  if (outcome !== 'violates' || first === undefined || !violations.every(({ kind }) => kinds.includes(kind)))
    return verdict;
  return {
    ...verdict,
    outcome: 'inconclusive',
    reason: `${why}; with the best assignment found, ${first.text}`,
    violations: [],
  };
}
