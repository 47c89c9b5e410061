/** Finds the notes that `record` writes for a guard, such as `only if card.ok`. Each applies to the rest of its branch. */
import type { Lines } from './lines.ts';
import type { Node } from './outline.ts';

export const isGuardNote = (text: string): boolean => /^[\s>]*note right of [^:]+: (?:only if|unless) /iu.test(text);

/** The lines of the guard notes that apply to nothing once these nodes are removed. */
export function orphanedGuardNotes(lines: Lines, removed: readonly Node[]): number[] {
  const notesAbove = (line = 0): number[] =>
    isGuardNote(lines.at(line - 1)) ? [line - 1, ...notesAbove(line - 1)] : [];
  return removed
    .filter((node) => node.parent.nodes.slice(node.parent.nodes.indexOf(node)).every((one) => removed.includes(one)))
    .flatMap(({ extent }) => notesAbove(extent?.first));
}
