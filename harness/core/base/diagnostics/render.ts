import { maskKeepingLength, maskText } from '../secrets/index.ts';
import { displayWidth, expandTabs, printable } from './display-width.ts';
import type { Diagnostic } from './types.ts';

/** The width of a code frame, in columns. A longer line is cut to a window around the diagnostic's position. */
const FRAME_COLUMNS = 120;

/**
 * Formats a diagnostic for a terminal: `file:line:col CODE message`, a code frame if the source text is given, and
 * the hint. The severity is printed unless it is an error. `mask` must keep the length of the frame's line.
 */
export function renderDiagnostic(diagnostic: Diagnostic, sourceText?: string, mask = maskKeepingLength): string {
  const lines = [headLine(diagnostic)];
  if (sourceText !== undefined) lines.push(...codeFrame(diagnostic, sourceText, mask));
  if (diagnostic.hint !== '') lines.push(`hint: ${printable(maskText(diagnostic.hint))}`);
  return lines.join('\n');
}

function headLine({ file, line, column, code, severity, message }: Diagnostic): string {
  const said = severity === 'error' ? message : `${severity}: ${message}`;
  return `${printable(maskText(file))}:${line}:${column} ${code} ${printable(maskText(said))}`;
}

function codeFrame(diagnostic: Diagnostic, sourceText: string, mask: typeof maskKeepingLength): readonly string[] {
  const bounds = boundsOfLine(sourceText, diagnostic.line);
  if (bounds === undefined) return [];
  const part = partAround(sourceText, bounds, bounds[0] + diagnostic.column - 1);
  const line = mask(sourceText.slice(...part)).replace(/\r$/, '');
  const shift = part[0] - bounds[0];
  const start = Math.min(Math.max(diagnostic.column - 1 - shift, 0), line.length);
  const wanted = (diagnostic.endColumn ?? diagnostic.column + 1) - 1 - shift;
  const end = Math.max(start, Math.min(wanted, line.length));
  const before = columnsUpTo(line, start);
  const marked = Math.max(1, columnsUpTo(line, end) - before);
  const cut = { before: part[0] > bounds[0], after: part[1] < bounds[1] };
  const [text, hidden] = windowAround(shownLine(line), before, cut);
  const gutter = String(diagnostic.line);
  const caret = ' '.repeat(Math.max(0, before - hidden)) + '^'.repeat(Math.min(marked, FRAME_COLUMNS));
  return [` ${gutter} | ${text}`.trimEnd(), ` ${' '.repeat(gutter.length)} | ${caret}`];
}

type Bounds = readonly [start: number, end: number];

/** The start and end offset of a 1-based line. It avoids splitting the file, which may have a million lines. */
function boundsOfLine(sourceText: string, line: number): Bounds | undefined {
  let from = 0;
  for (let current = 1; current < line; current++) {
    const newline = sourceText.indexOf('\n', from);
    if (newline < 0) return undefined;
    from = newline + 1;
  }
  const newline = sourceText.indexOf('\n', from);
  return [from, newline < 0 ? sourceText.length : newline];
}

/**
 * How many code units of a line are measured. This is enough to fill a code frame, and bounds the work on huge lines.
 */
const PART_MAX = 4_000;

/** The part of a line to measure: all of it, or the text around an offset. It never splits a surrogate pair. */
function partAround(text: string, [start, end]: Bounds, place: number): Bounds {
  if (end - start <= PART_MAX) return [start, end];
  const from = Math.max(start, Math.min(place, end) - PART_MAX / 2);
  const to = Math.min(end, from + PART_MAX);
  const isLow = (at: number): boolean => /[\udc00-\udfff]/.test(text.charAt(at));
  return [from > start && isLow(from) ? from + 1 : from, to < end && isLow(to) ? to - 1 : to];
}

const shownLine = (line: string): string => printable(expandTabs(line));

const columnsUpTo = (line: string, offset: number): number => displayWidth(shownLine(line.slice(0, offset)));

/** The part of a long line around a column, and by how many columns it was shifted to the left. */
function windowAround(
  text: string,
  column: number,
  cut: { readonly before: boolean; readonly after: boolean },
): readonly [string, number] {
  if (displayWidth(text) <= FRAME_COLUMNS && !cut.before && !cut.after) return [text, 0];
  const from = Math.max(0, column - FRAME_COLUMNS / 2);
  const isCutBefore = from > 0 || cut.before;
  let out = isCutBefore ? '…' : '';
  let columns = 0;
  let firstShown: number | null = null;
  for (const character of text) {
    if (columns >= from && columns < from + FRAME_COLUMNS) {
      firstShown ??= columns;
      out += character;
    }
    columns += displayWidth(character);
  }
  if (columns > from + FRAME_COLUMNS || cut.after) out += '…';
  return [out, (firstShown ?? 0) - (isCutBefore ? 1 : 0)];
}
