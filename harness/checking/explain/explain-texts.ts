/** Says how each argument, condition, loop label and note is read. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { ellipsized } from '../../core/base/text/index.ts';
import { arrowsAboveExits, readTexts } from '../../core/checker/summary/drawn-texts/texts.ts';
import type { Contract } from '../../core/contract/index.ts';
import { clean, placeName } from '../../core/contract/walk-term.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { byPosition, nameOfKind, readNotes, type UncheckedText } from '../../core/verdict/index.ts';

const TEXT_MAX = 200;

/** The lines on the texts that are checked, and on the others. Only the diagram has the notes. */
export function textSections(contract: Contract, diagram: Diagram | undefined): [string, string[]][] {
  const notes = diagram === undefined ? [] : readNotes(diagram, arrowsAboveExits(contract), contract.rules);
  const texts = [...readTexts(contract), ...notes].sort(byPosition);
  const linesOf = (isChecked: boolean): string[] =>
    textLines(
      contract,
      texts.filter((text) => text.isChecked === isChecked),
    );
  return [
    ['text that is checked', linesOf(true)],
    ['text that is not checked', linesOf(false)],
  ];
}

/** One line for each text. The arguments of an arrow that are read alike share one. */
export const textLines = (contract: Pick<Contract, 'spec'>, texts: readonly UncheckedText[]): string[] =>
  groupsOf(texts, ({ kind, file, line, column, how }) => JSON.stringify([kind, file, line, column, how])).map((own) => {
    const [first] = own;
    const words = own.map(({ text }) => `"${ellipsized(clean(text), TEXT_MAX)}"`).join(', ');
    return `${placeName(contract, first)}  ${nameOfKind(first.kind, own.length)} ${words}: ${clean(first.how)}`;
  });
