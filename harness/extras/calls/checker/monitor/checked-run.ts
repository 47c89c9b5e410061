/** The result of the third stage. */
import type { PathKind } from '../../../../core/contract/index.ts';
import {
  EMPTY_RUN,
  withFinding,
  withViolations,
  type Finding,
  type InstanceVerdict,
  type Violation,
} from '../../../../core/verdict/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { quote } from '../../../../core/checker/violations/excerpt.ts';
import { callSiteOf, startOf, type CallNode } from '../call-tree.ts';
import type { Demands } from '../cut/demands.ts';
import type { DrawnCall, Run } from '../cut/run.ts';

/** A run, and how it relates to its diagram. */
export interface CheckedRun {
  readonly run: Run;
  readonly kind: PathKind;
  /** Undefined if the run stopped with an undrawn error, or with nothing to check. */
  readonly instance: InstanceVerdict | undefined;
  /** For a run that stops: the result of the calls that it did make. */
  readonly prefix?: InstanceVerdict | undefined;
  readonly demands: Demands;
  /** The message of each call that an arrow consumed. */
  readonly taken: ReadonlyMap<DrawnCall, number>;
  /** The drawn calls that failed although the diagram draws no error for them. */
  readonly undrawnFailures: readonly DrawnCall[];
  readonly wrongStatus?: TakenPath['wrongStatus'];
  readonly guessedHandlers?: TakenPath['guessedHandlers'];
}

/** A run without events. */
export const emptyRun = (outcome: InstanceVerdict['outcome']): InstanceVerdict => ({ ...EMPTY_RUN, outcome });

/** The verdict of a run that could not be checked. */
export const inconclusive = (finding: Finding): InstanceVerdict => withFinding(EMPTY_RUN, finding);

/** What is wrong with one call. */
export type Fault = Pick<Violation, 'kind' | 'arrow' | 'text' | 'topic' | 'isUnawaited'>;

/** The verdict of a run whose only violation is this call. */
export function violatedAt(node: CallNode, fault: Fault, instance = EMPTY_RUN): InstanceVerdict {
  const { callerFile: source = node.start.source, callerLine: line = node.start.line } = node.call;
  const event = quote({ ...node.start, source, line });
  const site = callSiteOf(node);
  return {
    ...withViolations({ ...instance, violations: [] }, [{ ...fault, event, mustFollow: null, expected: [] }]),
    excerpt: [{ event, arrow: fault.arrow, violating: true }],
    ...(site && { codeSites: [site] }),
  };
}

/** The position of the last of these calls. */
export const lastStartOf = (calls: Iterable<DrawnCall>): number =>
  [...calls].reduce((last, { node }) => Math.max(last, startOf(node)), 0);

/** The message that a call was taken as, or else the one that it is certain to be. */
export const messageOf = ({ taken }: Pick<CheckedRun, 'taken'>, call: DrawnCall): number | undefined =>
  taken.get(call) ?? (call.isOptional ? undefined : call.messages[0]);
