/** A doubt about a trace withdraws only the violations that rest on it. */
import type { Contract } from '../../core/contract/index.ts';
import {
  withoutViolations,
  worstOf,
  type ArrowVerdict,
  type InstanceVerdict,
  type SpecVerdict,
  type Violation,
} from '../../core/verdict/index.ts';

/** Whether a violation of this run stands in spite of some doubt. */
export type IsProven = (violation: Violation, run: InstanceVerdict) => boolean;

/** A forbidden line is wrong whoever gets it. */
export const isForbidden: IsProven = ({ kind }) => kind === 'forbidden';

/** `once per` only counts. It needs no order, unless the order says which run or which of two equal arrows an event is. */
export const breaksCount =
  ({ drawn }: Contract): IsProven =>
  ({ kind, rule, arrow }, { key }) =>
    kind === 'repeated' &&
    rule !== undefined &&
    Object.keys(key).length > 0 &&
    drawn.filter(({ text }) => text === drawn[Number(arrow)]?.text).length === 1;

/** The verdict with only its proven violations, and `doubt` as the reason of its other failing runs. Undefined if none is proven. */
export function provenPartOf(verdict: SpecVerdict, isProven: IsProven, doubt: string): SpecVerdict | undefined {
  const instances = verdict.instances.map((run) => {
    const violations = run.violations.filter((violation) => isProven(violation, run));
    if (violations.length === run.violations.length) return run;
    return violations.length > 0
      ? { ...run, violations }
      : withoutViolations(run, { kind: 'missing-evidence', text: doubt });
  });
  return instances.some(({ violations }) => violations.length > 0) ? withRuns(verdict, instances) : undefined;
}

/** The verdict after its runs have lost violations. */
export function withRuns(verdict: SpecVerdict, instances: readonly InstanceVerdict[]): SpecVerdict {
  const left = instances.flatMap(({ violations }) => violations);
  const arrows = verdict.arrows.map((arrow): ArrowVerdict => {
    const violations = left.filter((one) => one.arrow === arrow.index).length;
    return {
      ...arrow,
      violations,
      status: arrow.status === 'violates' && violations === 0 ? 'conforms' : arrow.status,
    };
  });
  return { ...verdict, instances, arrows, outcome: worstOf(instances.map((run) => run.outcome)) };
}
