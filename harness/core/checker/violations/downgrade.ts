import { withoutViolations, type InstanceVerdict, type ViolationKind } from '../../verdict/index.ts';

/** The violation kinds that a different assignment of events to instances could remove. */
export const ASSIGNMENT_DEPENDENT_KINDS: readonly ViolationKind[] = [
  'missing',
  'out-of-order',
  'repeated',
  'unexpected',
];

/** Makes a verdict that depends on a guess inconclusive, provided that all its violations are of these `kinds`. */
export function downgradeToInconclusive(
  verdict: InstanceVerdict,
  reason: string,
  kinds = ASSIGNMENT_DEPENDENT_KINDS,
): InstanceVerdict {
  const { outcome, violations } = verdict;
  const [first] = violations;
  if (outcome !== 'violates' || first === undefined || !violations.every(({ kind }) => kinds.includes(kind)))
    return verdict;
  return withoutViolations(verdict, {
    kind: 'ambiguous',
    text: `${reason}; with the best assignment found, ${first.text}`,
  });
}
