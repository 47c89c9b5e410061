/** The diagrams of one check describe a system together. */
import { arrowIndexOf, hasContent } from '../../core/checker/planning/arrow-index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Note, SpecVerdict } from '../../core/verdict/index.ts';

/** Removes the notes on the undrawn updates and deletions that one of the other diagrams draws. */
export function withoutWritesOf(others: readonly Contract[], verdict: SpecVerdict): SpecVerdict {
  const isDrawn = (label: string): boolean =>
    others.some((other) =>
      arrowIndexOf(other).matching({ seq: 0, from: '', to: '', kind: 'call', label }, null, null).some(hasContent),
    );
  const isExcused = ({ kind, subjects: [label] = [] }: Note): boolean =>
    kind === 'undrawn-write' && label !== undefined && isDrawn(label);
  return { ...verdict, notes: verdict.notes.filter((note) => !isExcused(note)) };
}
