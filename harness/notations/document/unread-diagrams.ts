import { type Diagnostic, hasErrors, type Severity } from '../../core/base/diagnostics/index.ts';
import type { Dialects } from './document.ts';
import type { Block } from './markup/blocks.ts';
import { languageOf } from './markup/languages.ts';

const MERMAID_MESSAGE = /^[ \t]*[^\s%][^:\n]{0,200}?-{1,2}(?:>>?|[x)])[^:\n]{0,200}:/m;
const FOREIGN_MESSAGE = /<-|[-=]>|\w\.\w+\(/;
/** The include syntax of AsciiDoc, MkDocs snippets, mdBook, Jekyll and Jinja, as the only content of a block. */
const INCLUDE =
  /^\s*(?:include::|-+8<-+ +|\{\{ ?#include +|\{%-? ?include\w* +)["']?([^\s"'[}]+)(?![^\s"'[}])[^\n]*(?:\n\s*)?$/;
const HEADER = /\bsequenceDiagram(?=\s*(?:$|;|\\n))|@startuml\b|^\s*(?:seqdiag|msc)\s*\{|\bshape:\s*sequence_diagram\b/;
/** How far below a header the first message is looked for. */
const LOOKAHEAD_LINES = 60;
const OVERLOOKED_MAX = 1_000;

/** Whether a text has the header of a sequence diagram in any notation, or an arrow that ends at a lifeline. */
export const mentionsDiagram = (text: string): boolean =>
  /sequence_?Diagram|@startuml|\bseqdiag\b|\bmsc\s*\{|[-─]{3}[>►▶] ?[|│]|[|│] ?[<◄◀][-─]{3}/i.test(text);

/** Warns about text that looks like a sequence diagram, in lines that no dialect has read. */
export function overlookedDiagrams(lines: readonly string[], file: string): readonly Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  for (const [index, line] of lines.entries()) {
    const column = line.search(HEADER) + 1;
    if (column === 0 || line.includes('`@startuml`') || diagnostics.length >= OVERLOOKED_MAX) continue;
    if (
      !lines
        .slice(index, index + LOOKAHEAD_LINES)
        .some((below) => /[-=](?:>|&gt;|\)).{1,200}(?::|\[ ?label)/.test(below))
    )
      continue;
    diagnostics.push({
      code: 'DOC301',
      severity: 'warning',
      message: 'this looks like a sequence diagram, but it was not checked',
      hint: 'to check it, move it to a mermaid or plantuml block in a document, or to a .mmd or .puml file',
      file,
      line: index + 1,
      column,
    });
  }
  return diagnostics;
}

/** A fence whose backticks have backslashes before them, so that Markdown shows it as text. */
export const ESCAPED_FENCE = /^[ \t]*\\`\\?`\\?`/m;

/** Reports each diagram between two escaped fences. `lines` are the lines outside of real code blocks. */
export function escapedDiagrams(lines: readonly string[], file: string, { ascii }: Dialects): readonly Diagnostic[] {
  const fences = lines.flatMap((line, index) => (ESCAPED_FENCE.test(line) ? [index] : []));
  const found = fences.flatMap((start, position): Diagnostic[] => {
    const text = position % 2 === 0 ? lines.slice(start + 1, fences[position + 1]).join('\n') : '';
    const isMermaid = /^\s*sequenceDiagram\b/m.test(text);
    if (!isMermaid && !text.includes('@startuml') && ascii?.hasFigure(text) !== true) return [];
    const message = 'the fence of this diagram is escaped with backslashes, so it is not a code block and was not read';
    const hint = 'remove the backslashes from both fences';
    return [
      { code: 'DOC111', severity: isMermaid ? 'error' : 'warning', message, hint, file, line: start + 1, column: 1 },
    ];
  });
  return hasErrors(found) ? found.map((one) => ({ ...one, severity: 'error' })) : found;
}

/** The file that a block includes instead of containing a diagram. */
export const includedFile = ({ text }: Block): string | undefined => INCLUDE.exec(text)?.[1];

/** Explains why a block that is tagged as a diagram was not read. */
export function unreadBlock(block: Block, file: string, { mermaid, ascii }: Dialects): readonly Diagnostic[] {
  const { info, text, startLine } = block;
  const report = (code: string, severity: Severity, message: string, hint: string): readonly Diagnostic[] => [
    { code, severity, message, hint, file, line: startLine, column: 1 },
  ];
  const language = languageOf(info);
  if (language === 'code') return [];
  if (language === 'plain')
    return ascii?.lacksHeads(text) === true
      ? report(
          'DOC110',
          'warning',
          'this diagram has lifelines but no arrowheads, so it was not checked',
          'end each arrow with > or < directly before a lifeline',
        )
      : damagedFigure(block, file, ascii);
  if (language === 'ascii')
    return report(
      'DOC109',
      'info',
      `this "${info}" block does not contain a sequence diagram`,
      'if it is meant to be one, draw at least two named lifelines and an arrow',
    );
  const included = includedFile(block);
  if (included !== undefined)
    return report(
      'DOC302',
      'warning',
      'this block includes its diagram from another file, and the include was not followed',
      `make sure that ${included} is among the files or folders that you check`,
    ).map((one) => ({ ...one, included }));
  const kind = language === 'mermaid' ? (mermaid?.otherKindOf(text) ?? null) : info;
  if (kind !== null)
    return (language !== 'mermaid' || kind === 'zenuml') && FOREIGN_MESSAGE.test(text)
      ? report(
          'DOC107',
          'warning',
          `the "${kind}" notation is not supported, so this diagram was not checked`,
          'rewrite it as a Mermaid sequenceDiagram or in PlantUML',
        )
      : [];
  const word = /\S{1,40}/.exec(text)?.[0];
  const message =
    word === undefined
      ? 'this Mermaid block is empty'
      : `this Mermaid block begins with ${JSON.stringify(word)}, which is not a diagram type`;
  return report(
    'DOC108',
    MERMAID_MESSAGE.test(text) ? 'error' : 'warning',
    message,
    'begin a sequence diagram with sequenceDiagram',
  );
}

/** Shows the first error of an untagged block that may be a diagram. It is a warning, since it may be another picture. */
function damagedFigure({ text, place }: Block, file: string, ascii: Dialects['ascii']): readonly Diagnostic[] {
  if (ascii?.isClearlyDrawn(text, 1) !== true) return [];
  const { value, diagnostics } = ascii.readAscii(text, { file, name: '', place });
  const error = diagnostics.find(({ severity }) => severity === 'error');
  // Lines without a name, and boxes that are not closed, belong to another kind of picture.
  if (error === undefined || value.messages.length === 0 || diagnostics.some(({ code }) => code === 'ASC106'))
    return [];
  const message = `this looks like a sequence diagram, but it was not checked: ${error.message}`;
  return [{ ...error, code: 'DOC301', severity: 'warning', message }];
}
