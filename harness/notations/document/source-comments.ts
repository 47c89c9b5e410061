import type { Document, DocumentDiagram } from './document.ts';
import { linesOf } from './markup/blocks.ts';

/** Source files, whose comments may contain diagrams. */
export const SOURCE_FILE =
  /\.(?:[cm]?[jt]sx?|go|rs|py|rb|java|kts?|scala|swift|c|h|cc|cpp|cxx|hh|hpp|cs|fs|hs|ex|exs|erl|clj|lisp|el|lua|php|sh|sql|proto|tex|vue)$/i;

/** The marks that open and close a comment or a docstring of several lines. */
const BLOCKS: readonly (readonly [opens: RegExp, closes: string])[] = [
  [/(?:^|\s)\/\*(?!.*\*\/)/, '*/'],
  [/^[^"]*"""(?!.*""")/, '"""'],
  [/^[^']*'''(?!.*''')/, "'''"],
  [/^\s*\(\*\*?(?:\s|$)(?!.*\*\))/, '*)'],
  [/^\s*\{-(?!.*-\})/, '-}'],
  [/^\s*--\[\[(?!.*\]\])/, ']]'],
  [/^\s*<!--(?!.*-->)/, '\n-->'],
  [/^=begin/, '=end'],
  [/^\\begin\{verbatim\}/, '\\end{verbatim}'],
];
const FENCE = '```';
const LINE_COMMENT = /^\s*(?:\/[/*]|[#;%]|--|$)/;

/** The lines of a source file, with a fence in place of each line of code, so that no figure takes code for its names. */
export function commentLines(text: string): readonly string[] {
  let closes: string | undefined;
  return linesOf(text).map((line) => {
    if (closes === undefined) {
      closes = BLOCKS.find(([opens]) => opens.test(line))?.[1];
      return LINE_COMMENT.test(line) ? line : FENCE;
    }
    if (`\n${line.trim()}`.includes(closes)) closes = undefined;
    return line;
  });
}

/** Leaves out the diagrams of a source file whose arrows are in a comment, but whose names were taken from code. */
export function withoutCode(
  diagrams: readonly DocumentDiagram[],
  { file, text }: Document,
): readonly DocumentDiagram[] {
  const lines = SOURCE_FILE.test(file) ? commentLines(text) : [];
  const isCode = ({ at }: { readonly at: { readonly line: number } }): boolean => lines[at.line - 1] === FENCE;
  return diagrams.filter(({ value }) => !value.participants.some(isCode) || value.messages.every(isCode));
}
