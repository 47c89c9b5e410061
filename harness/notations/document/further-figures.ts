/**
 * Adds the figures that are found only by cutting a document into paragraphs. They must not disturb the diagrams that
 * fill a block or a file, which bindings and locks refer to. So they are named last, and their errors are warnings,
 * unless a figure is past a limit.
 */
import { countWhile } from '../../core/base/collections/index.ts';
import { type Diagnostic, hasErrors } from '../../core/base/diagnostics/index.ts';
import type { Excerpt, Excerpts } from '../ascii/index.ts';
import type { Document, DocumentContents, DocumentDiagram } from './document.ts';
import { baseName } from './file-types.ts';
import { type LineRange, linesOf, withoutRanges } from './markup/blocks.ts';
import { isDiagramSource } from './markup/languages.ts';
import { noDiagram } from './no-diagram.ts';
import { commentLines, SOURCE_FILE, withoutCode } from './source-comments.ts';
import { UniqueNames } from './unique-names.ts';

const ARROW_HEAD = /[-─━═=~.╌┄] ?[>►▶▷]|[<◄◀◁] ?[-─━═=]|[→←]|>{4}/u;
/** Diagnostics that say that a document has no diagram. */
const NO_DIAGRAM: ReadonlySet<string> = new Set(['DOC101', 'DOC106']);
/** Diagnostics that say that a piece of text was not read. */
const NOT_READ: ReadonlySet<string> = new Set(['DOC109', 'DOC110', 'DOC301']);

/** The lines in which further figures are searched. */
export function searchedLines({ file, text, type, page }: Document): readonly string[] {
  const split = SOURCE_FILE.test(file) ? commentLines : linesOf;
  const plain = type === 'text' ? split(text) : [];
  const lines =
    page?.kind === 'page'
      ? withoutRanges(
          page.lines,
          page.blocks.filter(({ info }) => isDiagramSource(info)),
        )
      : plain;
  return lines.map((line) => line.replaceAll('&gt;', '>').replaceAll('&lt;', '<'));
}

/** A cheap test that needs no parser. */
export const mayHaveFigures = (document: Document): boolean =>
  searchedLines(document).some((line) => ARROW_HEAD.test(line));

/** Adds each figure that `contents` lacks, or a warning if it cannot be read. */
export function withFurtherFigures(
  contents: DocumentContents,
  document: Document,
  excerpts: Excerpts,
): DocumentContents {
  if (contents.diagnostics.some(({ code }) => code === 'DOC111')) return contents;
  const kept = withoutCode(contents.diagrams, document).flatMap((diagram) => withoutProse(diagram, excerpts));
  const taken = new Set(kept.flatMap((diagram) => within(excerpts.figures, extentOf(diagram))));
  const further = excerpts.figures.filter((figure) => !taken.has(figure));
  const readable = further.filter(({ diagnostics }) => !hasErrors(diagnostics));
  const names = new UniqueNames(kept.map(({ value }) => value.name));
  const diagrams = [
    ...kept.map((diagram) => ({
      ...diagram,
      diagnostics: diagram.diagnostics.filter((one) => !isOutdated(one, further)),
      caption: within(excerpts.figures, extentOf(diagram))[0]?.caption,
    })),
    ...readable.map((figure) => asDiagram(figure, names.of(nameOf(figure, document)))),
  ];
  const figuresAt = ({ code, line }: Diagnostic, figures: readonly Excerpt[]): readonly Excerpt[] =>
    NOT_READ.has(code) ? within(figures, { startLine: line, endLine: line + 1 }) : [];
  const standing = contents.diagnostics.filter((one) =>
    NO_DIAGRAM.has(one.code) ? readable.length === 0 : figuresAt(one, readable).length === 0,
  );
  const reported = new Set(standing.filter(isWarning).flatMap((one) => figuresAt(one, further)));
  const warnings = further.filter((figure) => !reported.has(figure)).flatMap(notChecked);
  const lost = diagrams.length === 0 && contents.diagrams.length > 0 ? [noDiagram(document.text, document.file)] : [];
  if (readable.length > 0) diagrams.sort((a, b) => extentOf(a).startLine - extentOf(b).startLine);
  return { diagrams, diagnostics: withWarnings([...lost, ...standing], warnings) };
}

/** A document whose figures are unreadable is not one without a diagram. */
function withWarnings(diagnostics: readonly Diagnostic[], warnings: readonly Diagnostic[]): readonly Diagnostic[] {
  if (warnings.length === 0) return diagnostics;
  const message = 'no sequence diagram in this document could be read';
  return [...diagnostics.map((one) => (one.code === 'DOC101' ? { ...one, message } : one)), ...warnings];
}

/** How many lines a title may be above its figure. */
const TITLE_REACH = 4;

/** Whether a diagram says of the text beside it that it is not read, although a further figure begins there. */
const isOutdated = ({ code, line }: Diagnostic, further: readonly Excerpt[]): boolean =>
  code === 'ASC141' && within(further, { startLine: line, endLine: line + TITLE_REACH }).length > 0;

const isWarning = ({ severity }: Diagnostic): boolean => severity === 'warning';

/** The figures that overlap a range. They are in document order. */
const within = (figures: readonly Excerpt[], range: LineRange): readonly Excerpt[] =>
  figures.slice(
    countWhile(figures, ({ endLine }) => endLine < range.startLine),
    countWhile(figures, ({ startLine }) => startLine <= range.endLine),
  );

/** The lines that a diagram accounts for: those of its names and arrows or, if it is refused, all of its text. */
function extentOf({ value, diagnostics, section }: DocumentDiagram): LineRange {
  if (section !== undefined && hasErrors(diagnostics)) return section;
  const lines = [...value.participants, ...value.messages].map(({ at }) => at.line).sort((a, b) => a - b);
  const [startLine = 0] = lines;
  return { startLine, endLine: lines.at(-1) ?? startLine };
}

/**
 * A text diagram that was refused together with the prose around it gives way to its figure. In a document with pages,
 * such a find is an accident, and all figures are further ones.
 */
function withoutProse(
  diagram: DocumentDiagram,
  { figures, proseLines, isPagedProse }: Excerpts,
): readonly DocumentDiagram[] {
  const { section, value, diagnostics } = diagram;
  if (section === undefined || !hasErrors(diagnostics)) return [diagram];
  const prose = proseLines[countWhile(proseLines, (line) => line < section.startLine)];
  const hasProse = (prose ?? Infinity) <= section.endLine;
  if (hasProse && isPagedProse) return [];
  const figure = within(figures, section).find(({ startLine }) => hasProse || startLine < section.startLine);
  if (figure === undefined) return [diagram];
  return [
    { ...diagram, value: { ...figure.value, name: value.name }, diagnostics: figure.diagnostics, section: figure },
  ];
}

function nameOf({ caption, startLine }: Excerpt, { file, page }: Document): string {
  if (caption !== undefined) return caption.text === '' ? caption.number : caption.text;
  const headings = page?.kind === 'page' ? page.captions : [];
  return headings[countWhile(headings, ({ line }) => line < startLine) - 1]?.text ?? baseName(file);
}

const asDiagram = ({ value, diagnostics, caption }: Excerpt, name: string): DocumentDiagram => ({
  value: { ...value, name },
  diagnostics,
  caption,
  isFurther: true,
});

const notChecked = ({ diagnostics }: Excerpt): readonly Diagnostic[] =>
  diagnostics
    .filter(({ severity }) => severity === 'error')
    .slice(0, 1)
    .map((error) => (error.code === PAST_LIMIT ? error : asWarning(error)));

/** The one error that does not suggest another kind of picture. */
const PAST_LIMIT = 'ASC100';

const asWarning = (error: Diagnostic): Diagnostic => ({
  ...error,
  code: 'DOC301',
  severity: 'warning',
  message: `this looks like a sequence diagram, but it was not checked: ${error.message}`,
});
