/** Lets a test read the notes of a verdict. */
import { blockingNotes, remarksOf, uncheckedCount, type SpecVerdict } from '../../core/verdict/index.ts';

/** The verdict with the fields `remarks` and `unchecked`. */
export const withRemarks = (
  verdict: SpecVerdict,
): SpecVerdict & { remarks: string[]; unchecked: number | undefined } => ({
  ...verdict,
  remarks: remarksOf(verdict),
  unchecked: uncheckedCount(verdict) || undefined,
});

/** The user's outcome. One that notes block also has their kinds, as in `inconclusive: unread-value`. */
export function outcomeWithKinds(verdict: SpecVerdict): string {
  const kinds = new Set(blockingNotes(verdict).map(({ kind }) => kind));
  return verdict.settlement === undefined ? verdict.outcome : `${verdict.outcome}: ${[...kinds].join(', ')}`;
}
