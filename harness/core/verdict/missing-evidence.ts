/** The rules for a verdict whose recording or run is unreliable. */
import type { InstanceVerdict, SpecVerdict, ViolationKind } from './types.ts';
import { decide, withFinding } from './decide.ts';
import type { Finding } from './findings.ts';

/** Violations that a single event proves, whatever else is missing. */
const SELF_EVIDENT: ReadonlySet<ViolationKind> = new Set([
  'wrong-status',
  'forbidden',
  'not-drawn',
  'no-such-connection',
]);

/** Whether the instance violates its diagram even if some of its events were not recorded. */
export const hasSelfEvidentViolation = ({ violations }: InstanceVerdict): boolean =>
  violations.some(({ kind, isDrawnElsewhere }) => SELF_EVIDENT.has(kind) && isDrawnElsewhere !== true);

/** Makes an instance that may lack events inconclusive. It is returned unchanged if one event proves a violation. */
export function instanceWithMissingEvidence(instance: InstanceVerdict, reason: string): InstanceVerdict {
  if (hasSelfEvidentViolation(instance)) return instance;
  const finding: Finding = { kind: 'missing-evidence', text: reason };
  if (instance.outcome === 'conforms') return withFinding(instance, finding);
  const { key, run, events, expected, excerpt, taken } = instance;
  return { key, run, ...decide([finding]), events, violations: [], expected, excerpt, taken };
}

/**
 * Prevents a pass for a diagram whose trace is unreliable as a whole. A violation stands, because its instance was
 * reviewed on its own.
 */
export const specWithMissingEvidence = (verdict: SpecVerdict, reason: string): SpecVerdict =>
  withFinding(verdict, { kind: 'missing-evidence', text: reason });
