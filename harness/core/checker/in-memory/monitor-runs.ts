/** Checks all runs of a trace in memory. `harness/core/check.ts` describes this step. */
import { ExpressionErrors } from '../../contract/index.ts';
import type { FoundRuns } from '../../source.ts';
import { hasSeveralLogs, isComplete, type Trace } from '../../trace/index.ts';
import { TIMELINES_MAX, withoutTimeline } from '../results/result-builder.ts';
import { withExpressionErrors } from '../summary/expression-errors.ts';
import type { Findings } from '../summary/findings.ts';
import { checkPartition } from './check-partition.ts';
import type { CheckOptions } from './options.ts';

/** The result of each run, with a note for each expression that could not be evaluated. */
export function monitorRuns(found: FoundRuns, trace: Omit<Trace, 'events'>, options: CheckOptions): Findings {
  const surroundings = {
    begun: trace.begun,
    complete: isComplete(trace, options.complete),
    isMerged: hasSeveralLogs(trace.merge),
  };
  const errors = new ExpressionErrors();
  const findings = errors.collect(() => checkPartition(found, surroundings, options));
  return withExpressionErrors(withFewTimelines(findings), errors.remarks());
}

/** A report draws only the first runs that conform. */
function withFewTimelines(findings: Findings): Findings {
  let conforming = 0;
  const instances = findings.instances.map((one) =>
    one.outcome === 'conforms' && ++conforming > TIMELINES_MAX ? withoutTimeline(one) : one,
  );
  return { ...findings, instances };
}
