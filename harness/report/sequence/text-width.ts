/**
 * Text widths are estimated without a browser, from Helvetica's widths for printable ASCII (in thousandths of the font
 * size). Other characters count as narrow or wide. System fonts differ by a few percent, so the sum is multiplied by
 * this factor to keep labels from overlapping.
 */
const WIDENED = 1.12;
const ASCII_WIDTHS: readonly number[] = [
  278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556,
  556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833,
  722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556,
  556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334,
  260, 334, 584,
];
const FIRST_PRINTABLE = 0x20;
/** East Asian characters and emoji start about here. */
const FIRST_WIDE = 0x2600;

export function textWidth(text: string, fontSize: number): number {
  let thousandths = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    thousandths += ASCII_WIDTHS[code - FIRST_PRINTABLE] ?? (code < FIRST_WIDE ? 620 : 1_000);
  }
  return (thousandths * fontSize * WIDENED) / 1000;
}

/** A line break in a label, with the spaces around it. */
export const LINE_BREAK = / ?(?:<br ?\/?>|\r?\n) ?/i;

/**
 * Wraps a text to `widthMax` pixels: at its line breaks, at spaces, else after a slash or another separator, else
 * anywhere. Text beyond `linesMax` lines is replaced by `…`.
 */
export function wrapText(text: string, fontSize: number, widthMax: number, linesMax: number): readonly string[] {
  const lines = text
    .slice(0, CHARACTERS_MAX)
    .split(LINE_BREAK)
    .flatMap((line) => [...wrapLine(line, fontSize, widthMax)]);
  return lines.length <= linesMax ? lines : [...lines.slice(0, linesMax - 1), `${lines[linesMax - 1] ?? ''}…`];
}

function* wrapLine(text: string, fontSize: number, widthMax: number): Generator<string> {
  let line = '';
  for (const piece of piecesOf(text, fontSize, widthMax)) {
    if (textWidth((line + piece).trimEnd(), fontSize) > widthMax && line !== '') {
      yield line.trim();
      line = '';
    }
    line += piece;
  }
  if (line.trim() !== '') yield line.trim();
}

/** The longest text that is laid out. More could never be shown. */
const CHARACTERS_MAX = 2_000;

function* piecesOf(text: string, fontSize: number, widthMax: number): Generator<string> {
  for (const [word] of text.matchAll(/\S+\s*|\s+/g)) {
    if (textWidth(word.trimEnd(), fontSize) <= widthMax) {
      yield word;
      continue;
    }
    for (const [part] of word.matchAll(/[^/?&=.,:;_-]*[/?&=.,:;_-]?\s*/g)) yield* slices(part, fontSize, widthMax);
  }
}

function* slices(part: string, fontSize: number, widthMax: number): Generator<string> {
  let slice = '';
  for (const character of part) {
    if (slice !== '' && textWidth((slice + character).trimEnd(), fontSize) > widthMax) {
      yield slice;
      slice = '';
    }
    slice += character;
  }
  if (slice !== '') yield slice;
}
