/** The lines of a diagram around a failure, with the arrows involved marked, like a compiler's code frame. */
import { displayWidth, expandTabs, printable } from '../../core/base/diagnostics/index.ts';
import type { ArrowVerdict, InstanceVerdict, SpecVerdict, ViolationKind } from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { arrowName, violationWords } from '../wording/summary.ts';
import { cut, padded } from './terminal.ts';
import type { TextContext } from './context.ts';

const SOURCE_COLUMNS = 80;
const ALTERNATIVES_MAX = 2;

/** The role of the arrow in a violation's `mustFollow`. */
const RELATED_WORDS: Partial<Readonly<Record<ViolationKind, string>>> = {
  'out-of-order': 'must come first',
  missing: 'happened without it',
  'wrong-value': 'had another value',
  'too-late': 'starts the deadline',
  'after-destruction': 'destroyed the participant',
};

interface Mark {
  readonly arrow: ArrowVerdict;
  readonly label: string;
}

/** The location of the cause's arrow and the source lines around it. Empty if the cause has no arrow. */
export function diagramFrame(spec: SpecVerdict, cause: Cause, context: TextContext): readonly string[] {
  const { arrow, outcome } = cause;
  if (arrow === undefined) return [];
  const marks = marksOf(spec, arrow, cause.instances[0]).filter((mark) => mark.arrow.file === arrow.file);
  const rows = sourceRows(spec, arrow, marks, context);
  const gutter = String(rows.at(-1)?.line).length;
  const labelAt = (line: number): string | undefined => marks.find((mark) => mark.arrow.line === line)?.label;
  const columns = Math.max(...rows.map(({ line, text }) => (labelAt(line) === undefined ? 0 : displayWidth(text))));
  const lines = rows.flatMap(({ line, text }, index) => {
    const label = labelAt(line);
    const row = `${String(line).padStart(gutter)} | ${label === undefined ? text : `${padded(text, columns)}  ← ${label}`}`;
    const gap = line > (rows[index - 1]?.line ?? line) + 1 ? [`  ${'…'.padStart(gutter)} |`] : [];
    return [...gap, line === arrow.line ? context.paint(outcome, `> ${row}`) : `  ${row}`];
  });
  return [`--> ${printable(arrow.file)}:${arrow.line}:${arrow.column}`, ...lines];
}

/** The cause's own arrow comes first. */
function marksOf({ arrows }: SpecVerdict, arrow: ArrowVerdict, instance: InstanceVerdict): readonly Mark[] {
  const mark = (index: number | null, label: string | undefined): Mark[] => {
    const other = arrows[index ?? -1];
    return other === undefined || other === arrow || label === undefined ? [] : [{ arrow: other, label }];
  };
  const alternatives = (indexes: readonly number[], label: string): Mark[] =>
    indexes.flatMap((index) => mark(index, label)).slice(0, ALTERNATIVES_MAX);
  const [violation] = instance.violations;
  if (violation === undefined)
    return [{ arrow, label: 'expected next' }, ...alternatives(instance.expected, 'or this')];
  const { kind, mustFollow, expected } = violation;
  return [
    { arrow, label: violationWords(violation) },
    ...mark(mustFollow, hadOtherStatus(instance, mustFollow) ? 'had another status' : RELATED_WORDS[kind]),
    ...(kind === 'unexpected' ? alternatives(expected, 'expected instead') : []),
  ];
}

const hadOtherStatus = ({ alignment }: InstanceVerdict, arrow: number | null): boolean =>
  alignment?.kind === 'found' && alignment.edits.some((edit) => edit.kind === 'status' && edit.arrow === arrow);

interface Row {
  readonly line: number;
  readonly text: string;
}

/** The marked lines and the arrow's neighbours, in order. Without the source text, the arrows stand in for it. */
function sourceRows(
  spec: SpecVerdict,
  arrow: ArrowVerdict,
  marks: readonly Mark[],
  { sources, detail }: TextContext,
): readonly Row[] {
  const arrows = new Map(spec.arrows.filter(({ file }) => file === arrow.file).map((one) => [one.line, one]));
  for (const mark of marks.toReversed()) arrows.set(mark.arrow.line, mark.arrow);
  // The lines before the first arrow and after the last may be outside the diagram.
  const drawn = [...arrows.keys()].sort((a, b) => a - b);
  const first = Math.max(drawn[0] ?? 0, arrow.line - detail.context);
  const last = Math.min(drawn.at(-1) ?? 0, arrow.line + detail.context);
  const near = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const numbers = [...new Set([...near, ...marks.map((mark) => mark.arrow.line)])].sort((a, b) => a - b);
  const source = sources.get(arrow.file)?.split('\n', numbers.at(-1));
  // An ASCII arrow is unreadable without the lines around it, and an arrow far to the right would be cut off.
  const isQuotable =
    source !== undefined &&
    spec.spec.dialect !== 'ascii' &&
    marks.every((mark) => mark.arrow.column < SOURCE_COLUMNS / 2);
  const rows = numbers.flatMap((line) => {
    const own = arrows.get(line);
    const text = isQuotable ? source[line - 1] : own && arrowName(own);
    return text === undefined ? [] : [{ line, text: expandTabs(text.slice(0, 10 * SOURCE_COLUMNS)).trimEnd() }];
  });
  const margin = Math.min(...rows.map(({ text }) => (text === '' ? Infinity : text.search(/\S/))));
  return rows.map(({ line, text }) => ({ line, text: cut(printable(text.slice(margin)), SOURCE_COLUMNS) }));
}
