import type { ExpressionProblem } from '../../contract/index.ts';
import type { Finding } from '../../verdict/index.ts';
import type { Findings } from './findings.ts';

const FAILED: Finding = { kind: 'unused-evidence', text: 'an expression of the binding failed on some events' };

/** An expression that failed on an event left its rule unchecked, so the verdict cannot be a pass. A type mismatch only warns. */
export function withExpressionErrors<Found extends Pick<Findings, 'reason' | 'counted'>>(
  findings: Found,
  errors: readonly ExpressionProblem[],
): Found {
  if (errors.length === 0) return findings;
  return {
    ...findings,
    reason: findings.reason ?? (errors.some(({ kind }) => kind === 'failed') ? FAILED : null),
    counted: [...(findings.counted ?? []), ...errors.map(({ text }) => ({ key: text, count: 1, isUnchecked: true }))],
  };
}
