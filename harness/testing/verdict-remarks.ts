/** Lets a test read a verdict as its JSON has it. */
import { remarksOf, uncheckedCount, type SpecVerdict } from '../core/verdict/index.ts';

/** The verdict with the fields `remarks` and `unchecked`. */
export const withRemarks = (
  verdict: SpecVerdict,
): SpecVerdict & { remarks: string[]; unchecked: number | undefined } => ({
  ...verdict,
  remarks: remarksOf(verdict),
  unchecked: uncheckedCount(verdict) || undefined,
});
