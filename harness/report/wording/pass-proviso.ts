/** What the result of a pass adds, because a reader may look at no other line. */
import { counted } from '../../core/base/text/index.ts';
import { uncheckedCount, type SpecVerdict } from '../../core/verdict/index.ts';
import { reportExitCode } from './summary.ts';
import type { ReportInput } from '../types.ts';
import { undrawnWritesOf } from './undrawn-writes.ts';

const NOT_EVERYTHING = '; not everything was checked or certain';

/** Whether a diagram passes although a note says that something was not checked. */
export const isPartialPass = (spec: SpecVerdict): boolean => spec.outcome === 'conforms' && uncheckedCount(spec) > 0;

/** `counts` is such as `, with 2 notes`. The brief report of a scenario has no notes, and counts none. */
export function resultProviso(input: ReportInput, isBrief: boolean): Record<'counts' | 'unchecked', string> {
  if (reportExitCode(input) !== 0) return { counts: '', unchecked: '' };
  const specs = input.run.specs.filter(({ outcome }) => outcome === 'conforms');
  const sum = (countOf: (spec: SpecVerdict) => number): number =>
    isBrief ? 0 : specs.reduce((total, spec) => total + countOf(spec), 0);
  const listed = Object.entries({
    warning: input.text?.warnings ?? 0,
    note: sum(({ notes }) => notes.length),
    'undrawn write': sum((spec) => undrawnWritesOf(spec, 0).more),
  })
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => counted(count, noun))
    .join(', ')
    .replace(/, (?!.*, )/, ' and ');
  const isPartial = specs.some((spec) => uncheckedCount(spec) > 0) || (input.run.notChecked ?? []).length > 0;
  return { counts: listed === '' ? '' : `, with ${listed}`, unchecked: isPartial ? NOT_EVERYTHING : '' };
}
