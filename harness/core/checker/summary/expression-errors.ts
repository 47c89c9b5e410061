import { failureOf, type ExpressionProblem } from '../../contract/index.ts';
import type { Finding, InstanceVerdict, Violation } from '../../verdict/index.ts';
import type { Findings } from './findings.ts';
import type { Counted } from './counted.ts';

const FAILED: Finding = { kind: 'unused-evidence', text: 'an expression of the binding failed on some events' };

/** An expression that failed on an event left its rule unchecked, so the verdict cannot be a pass. A type mismatch is a note. */
export function withExpressionErrors<Found extends Pick<Findings, 'reason' | 'counted'>>(
  findings: Found,
  errors: readonly ExpressionProblem[],
): Found {
  if (errors.length === 0) return findings;
  return {
    ...findings,
    reason: findings.reason ?? (errors.some(({ kind }) => kind === 'failed') ? FAILED : null),
    counted: [
      ...(findings.counted ?? []),
      ...errors.map(({ text }): Counted => ({ key: text, count: 1, kind: 'unread-rule' })),
    ],
  };
}

/** An arrow whose `when` failed on an event may only seem to be missing. A run with no other violation is inconclusive. */
export function failedConditionsDoubt({
  contract,
  counted = [],
}: Findings): (run: InstanceVerdict) => Finding | undefined {
  const hasFailed = (when: string | undefined): boolean =>
    when !== undefined && counted.some(({ key }) => key.startsWith(failureOf(when)));
  const arrows = new Set<number | null>(
    contract.messages.filter(({ match }) => hasFailed(match.when)).map(({ drawn }) => drawn),
  );
  const isDoubtful = ({ kind, arrow }: Violation): boolean => kind === 'missing' && arrows.has(arrow);
  return ({ violations }) => (violations.every(isDoubtful) ? FAILED : undefined);
}
