import type { InstanceVerdict, SpecVerdict, StreamedCheck } from '../../../../harness/index.ts';
import { valueOf } from '../diagram.ts';
import type { Result } from '../types.ts';

/** The outcome of a verdict, and the arrow of its first violation. */
export function resultOf({ outcome, instances, arrows }: SpecVerdict): Result {
  const [first] = instances.flatMap(({ violations }) => violations);
  return {
    outcome,
    line: arrows.find(({ index }) => index === first?.arrow)?.line,
  };
}

/** The same for a trace that also has `count` correct runs, each of which must be found and conform. */
export function resultAmong(verdict: SpecVerdict, isOther: (run: InstanceVerdict) => boolean, count: number): Result {
  const conforming = verdict.instances.filter((run) => isOther(run) && run.outcome === 'conforms').length;
  if (conforming !== count) return { ...resultOf(verdict), problem: `${conforming} of ${count} other runs conform` };
  const isFound = !verdict.instances.every(isOther);
  return isFound ? resultOf(verdict) : { ...resultOf(verdict), problem: 'the run was not found' };
}

/** The verdict of a `checkStream` with one contract. */
export function onlyVerdictOf({ verdicts, summary }: StreamedCheck): SpecVerdict {
  const [verdict] = valueOf({ value: verdicts, diagnostics: summary.diagnostics });
  if (verdict === undefined) throw new Error('a valid trace always has a verdict');
  return verdict;
}
