/** Classifies single lines of a document, to find where its figures begin and end. */
import { hasLetter } from '../cells/glyphs.ts';

/** The patterns see only so much of a line, which keeps them cheap. */
const ROW_LENGTH_MAX = 400;

/** The head of an arrow with the end of its line. `a->b`, `x => y` and `<!--` are code. */
export const ARROW =
  /[-─━═=~.╌┄_]{2} ?[>►▶▷→]|[<◄◀◁←] ?[-─━═=~.╌┄_]{2}|[-─] [-─] ?[>►▶]|[<◄◀] ?[-─] [-─]|[-─\\][>►▶] ?[|│]|[|│] ?[<◄◀][-─/]|(?: {2}|[|│] ?)(?:->|<-|→|←)(?: |$)| (?:->|<-|→|←)(?: {2}|$)|>{4} ?[|│]|[|│] ?<{4}|-- .*\w ?->|<-.*--/u;
/** A row of lifelines, or of the sides of boxes. */
export const BARS = /[|│┃║├┤┼┆┊].+[|│┃║├┤┼┆┊]|^\s*[|│]|\s[|│]$/u;
/** A row that has only lifelines. */
export const BARE_LIFELINES = /^(?:\s*[|│]){2,}$/u;
/** The upper or lower border of a box. */
export const BOX_EDGE = /[┌╭┏╔└╰┗╚+,.'`][-─━═=┬┴+]{3,}[┐╮┓╗┘╯┛╝+.']/gu;

const CAPTION =
  /^[\s*_]*((?:Figure|Fig\.?|Diagram) ?(?:[A-Z][.-]?)?\d+(?:[.-]\d+)*[a-z]?)(?:(?:[:.]|\s+[-–—]+|\s(?=\s|\p{Lu}))\s*(.*?))?[\s*_.]*$/u;
/** A fence, a tag, a heading, a directive or a legend. No figure continues past one. */
const BOUNDARY =
  /^\s*(?:```|~~~+\s*\w+$|~{3,4}$|"""|'''|\/\*+$|\*+\/$|<\/?(?:pre|code|artwork)\b|[@\\](?:end)?(?:code|verbatim)|\.\. [\w-]+::|(?:Legend|LEGEND|Key|Notation)s?(?::|$))|^(?:#{1,6} \S|(?:\d+|[A-Z])(?:\.\d+)+\.? {1,3}\p{L}[^|│<>]*$|[-.]{4}$)/u;
const NAME = /^[[(<"'*_]{0,2}[\p{L}\p{N}\p{Emoji_Presentation}][^|│=;{}]{0,39}(?<![,]|\p{Ll}{5}\.)$/u;
const PROSE_WORDS_MIN = 8;

/** `names` may be a header, `drawn` has a piece of a line, and `text` may be a label or a title. */
export type RowKind = 'boundary' | 'prose' | 'arrow' | 'drawn' | 'names' | 'text';

/** The first rule that fits decides. */
const RULES: readonly (readonly [RowKind, (line: string) => boolean])[] = [
  ['boundary', (line) => BOUNDARY.test(line) || CAPTION.test(line)],
  ['prose', isSentence],
  ['arrow', (line) => ARROW.test(line)],
  ['drawn', (line) => BARS.test(line) || line.search(BOX_EDGE) >= 0],
  ['names', areNames],
];

/** Classifies a line that has no trailing spaces. */
export function kindOfRow(line: string): RowKind {
  if (line.length > ROW_LENGTH_MAX && !WIDE_DRAWING.test(line)) return 'prose';
  const part = shortened(line);
  return RULES.find(([, fits]) => fits(part))?.[0] ?? 'text';
}

/** A long line is prose or data, unless it has a gap or a shaft. */
const WIDE_DRAWING = / {3}|[-─━═]{3}/u;

/** A long line with shorter gaps and shafts, around its first arrowhead. */
export function shortened(line: string): string {
  if (line.length <= ROW_LENGTH_MAX) return line;
  const squeezed = line.replace(/ {9,}|[-─━═=.]{9,}/gu, (run) => run.slice(0, 8));
  const start = Math.max(0, squeezed.search(/[<>►▶◄◀]/u) - ROW_LENGTH_MAX / 2);
  return squeezed.slice(start, start + ROW_LENGTH_MAX);
}

/** The texts of a line that wide gaps separate. */
export const textsOf = (line: string): readonly string[] => line.trim().split(/\s{2,}|\t/);

function areNames(line: string): boolean {
  const texts = textsOf(line.replace(/^\s*(?:\(?\w[.)]|o)\s/, ''));
  return /\S(?:\s{3}|\s*\t)/.test(line) && texts.length > 1 && texts.every((text) => NAME.test(text));
}

function isSentence(line: string): boolean {
  const text = line.trim();
  if (/\s{3}|\t|[-─=]{3}|^[|│<]|[|│>]$|^[-=]+>/u.test(text)) return false;
  return text.split(/\s+/).filter(hasLetter).length >= PROSE_WORDS_MIN || /^\S+ \S+ .*:$|[。：]$/u.test(text);
}

/** A caption such as `Figure 3: Log in`. Its `number` is `Figure 3`, and its `text` may be empty. */
export interface FigureCaption {
  readonly number: string;
  readonly text: string;
}

/** Parses a line that is a caption. */
export function captionOn(line: string): FigureCaption | undefined {
  const [, number, text = ''] = CAPTION.exec(line.slice(0, ROW_LENGTH_MAX).replace(/\s+/g, ' ')) ?? [];
  return number === undefined ? undefined : { number, text };
}

/** The rule below a table's head, `| name | value |`. */
export const isTableRule = (line: string, above = ''): boolean =>
  /^ *[|├+](?:[-─=: ]{3,}[|┼┤+]){2,}$/u.test(line) &&
  !/[|+] +[|+]/.test(line) &&
  /^ *[|│](?: *[^|│ ][^|│]*[|│]){2,}$/u.test(above);
