/** Lets a test read the notes of a verdict, or look past them. */
import { remarksOf, uncheckedCount, type SpecVerdict } from '../core/verdict/index.ts';

/** The verdict with the fields `remarks` and `unchecked`. */
export const withRemarks = (
  verdict: SpecVerdict,
): SpecVerdict & { remarks: string[]; unchecked: number | undefined } => ({
  ...verdict,
  remarks: remarksOf(verdict),
  unchecked: uncheckedCount(verdict) || undefined,
});

/** The outcome as it is once the notes that block are settled. */
export const outcomeOfRuns = ({ outcome, settlement }: SpecVerdict): SpecVerdict['outcome'] =>
  settlement === undefined ? outcome : 'conforms';
