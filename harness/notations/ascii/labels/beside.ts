/** Reads the texts that stand outside the lifelines: as the labels of bare arrows, or else as notes. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Arrow } from '../arrows/arrows.ts';
import { boundsOf, type Chunk } from '../cells/canvas.ts';
import type { NoteBox } from '../lifelines/notes.ts';
import type { Setting } from '../setting.ts';
import type { Labels } from './labels.ts';
import { reportKeyword } from './local-texts.ts';

const WORDS = /^(?!.*(?:[-─=]{2}|[|│←→]|->|<-)).*(?:\p{L}|^\d{3}$)/u;
/** A step mark, or a letter of a time axis. */
const MARK = /^(?:\(.*\)|\w[.)]?)$/u;

/** The texts to the left and to the right of all lifelines. */
function marginsOf({ canvas, skeleton: { lifelines } }: Setting, row: number): readonly [Chunk[], Chunk[]] {
  const texts = canvas.chunks(row).filter((chunk) => WORDS.test(canvas.textOf([chunk])));
  return [
    texts.filter(({ to }) => lifelines.every(({ column }) => to < column)),
    texts.filter(({ from }) => lifelines.every(({ column }) => from > column)),
  ];
}

/** If most arrows have no label but a text in a margin, that is their label. Of two texts, it is the one at the tail. */
export function withLabelsBeside(setting: Setting, arrows: readonly Arrow[], labels: Labels['of']): Labels['of'] {
  const { canvas, reports } = setting;
  const alone = groupsOf(arrows, ({ row }) => row).filter(({ length }) => length === 1);
  const bare = alone.flat().filter((arrow) => labels.get(arrow)?.text === '');
  const found = bare.flatMap((arrow) => {
    const [left, right] = marginsOf(setting, arrow.row);
    const sides = arrow.leftHead === null ? [...left.toReversed(), ...right] : [...right, ...left.toReversed()];
    const [label, other] = sides.filter((chunk) => !MARK.test(canvas.textOf([chunk])));
    return label === undefined ? [] : { arrow, label, other };
  });
  if (found.length < 2 || 2 * found.length <= arrows.length) return labels;
  const result = new Map(labels);
  for (const { arrow, label, other } of found) {
    canvas.claimChunks([label], 'label');
    reports.add('ASC122', label, 'this text is next to its arrow; read as its label');
    if (other !== undefined) reports.add('ASC148', other, 'this text may be the label of its arrow; read as a note');
    result.set(arrow, { text: canvas.textOf([label]), row: label.row, column: label.from, top: label.row });
  }
  return result;
}

/** Reads the other texts in the margins as notes, except beside a self-message or an arrow without a label. */
export function readMarginNotes(setting: Setting, labels: Labels['of']): readonly NoteBox[] {
  const { canvas, skeleton, reports } = setting;
  const bare = new Set(
    [...labels].flatMap(([message, { text }]) => {
      if ('corner' in message)
        return Array.from({ length: message.bottom - message.row + 1 }, (_, at) => message.row + at);
      return text === '' ? [message.row] : [];
    }),
  );
  const rows = [...canvas.rows.keys()].slice(skeleton.bodyTop, skeleton.bodyBottom);
  const chunks = rows
    .filter((row) => !bare.has(row) && canvas.holds(row, 0, canvas.width, 'lifeline'))
    .flatMap((row) => marginsOf(setting, row).flat());
  canvas.claimChunks(chunks, 'note');
  reportKeyword(canvas, chunks, reports);
  for (const first of chunks.slice(0, 1))
    reports.add('ASC143', first, 'texts in the margin are read as notes, here and below');
  return chunks.map((chunk) => ({ ...boundsOf([chunk]), lines: [canvas.textOf([chunk])] }));
}
