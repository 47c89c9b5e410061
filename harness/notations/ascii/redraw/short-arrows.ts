/** Extends the arrows that stand free between two lifelines, so that a label beside one becomes an inline label. */
import type { Row } from '../cells/canvas.ts';
import { cellsIn } from '../text-columns.ts';

const GAP_MAX = 120;
const LABEL = String.raw`(?<label>[^-─=\s<>|│\\'+](?:(?![-─=]{2}|[-─]>|<[-─]| {3})[^|│])*?)`;

/**
 * `ping -->`, `--> ` and `-- ping -->`, and the same leftwards. An arrow from a lifeline that stops far short may be a lost
 * message, and one that points at a text may be a local step, so those are left alone.
 */
const FORMS = [
  { ends: ['━', '>'], pattern: new RegExp(`^ *${LABEL} {0,40}[-─=]+[>►▶→] *$`, 'du') },
  { ends: ['━', '>'], pattern: new RegExp(`^ +[-─=]{2,}(?: *${LABEL} {0,40}[-─=]+)?[>►▶→] +$`, 'du') },
  { ends: ['<', '━'], pattern: new RegExp(`^ *[<◄◀←][-─=]+ *${LABEL} *$`, 'du') },
  { ends: ['<', '━'], pattern: new RegExp(`^ +[<◄◀←][-─=]+(?: *${LABEL} {0,40}[-─=]+)?[-─=] +$`, 'du') },
  { ends: ['━', '>'], pattern: new RegExp(`^[-─=]+ *${LABEL} ?[-─=]{2,}[>►▶→] {2,4}$`, 'du') },
  { ends: ['<', '━'], pattern: new RegExp(`^ {2,4}[<◄◀←][-─=]{2,} *${LABEL} ?[-─=]+$`, 'du') },
] as const;

/** A row of the body in which each such arrow fills its gap. */
export function withLongArrows(row: Row, columns: readonly number[]): Row {
  const cells = cellsIn(row);
  const glyphs = [...row.glyphs];
  for (const [index, right] of columns.entries()) {
    const left = columns[index - 1];
    if (left === undefined || right - left > GAP_MAX || !isClosed(cells, left, right)) continue;
    glyphs.splice(left + 1, right - left - 1, ...filled(glyphs.slice(left + 1, right), cells.slice(left + 1, right)));
  }
  return { ...row, glyphs };
}

/** Both lifelines are visible, and no line goes on beyond them. */
const isClosed = (cells: string, left: number, right: number): boolean =>
  /^[^-─=][|│]{2}[^-─=]?$/u.test(` ${cells}`.slice(left, left + 2) + cells.slice(right, right + 2));

function filled(glyphs: readonly string[], gap: string): readonly string[] {
  for (const { ends, pattern } of FORMS) {
    const match = pattern.exec(gap);
    if (match === null) continue;
    const label = glyphs.slice(...(match.indices?.groups?.['label'] ?? [0, 0]));
    const room = glyphs.length - label.length - ends.length;
    if (room >= 2) return [ends[0], '━', ...label, ...Array<string>(room - 1).fill('━'), ends[1]];
  }
  return glyphs;
}
