import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import type { Diagram, TextSource } from '../../core/diagram/index.ts';
import { isClearlyDrawn } from './meant-as.ts';
import { hasArrowsOnLifelines, looksLikeAscii, readAscii } from './read-ascii.ts';
import { CATALOGUE } from './reports.ts';
import { type Section, sectionsOf } from './sections.ts';

/** Whether a text has a sequence diagram, possibly with errors, in any of its sections. */
export const hasFigure = (text: string): boolean =>
  looksLikeAscii(text) || sectionsOf(text).some((section) => hasArrowsOnLifelines(section.text));

/** A diagram, with the lines of the document that it was read from. */
interface Figure extends Read<Diagram> {
  readonly section: { readonly startLine: number; readonly endLine: number };
}

/** Reads each diagram of a text separately, so that an error in one does not affect the others. */
export function readFigures(text: string, source: TextSource): readonly Figure[] {
  const sections = sectionsOf(text);
  const drawn = sections.filter(
    (one) =>
      sections.length > 1 && [hasArrowsOnLifelines, looksLikeAscii, isClearlyDrawn].some((test) => test(one.text)),
  );
  const figures = new Set(drawn.length > 0 ? drawn : sections.length > 1 ? [{ start: 0, text }] : sections);
  const skipped = sections
    .filter((section) => drawn.length > 0 && !figures.has(section))
    .map((section) => notRead(section, source));
  return [...figures].map(({ start, text: figure }, index) => {
    const place: TextSource['place'] = (line, column) => source.place(start + line, column);
    const { value, diagnostics } = readAscii(figure, { ...source, place });
    const name = figures.size > 1 ? (value.title ?? value.name) : value.name;
    const section = { startLine: place(1, 1).line, endLine: place(figure.split('\n').length, 1).line };
    return {
      value: { ...value, name },
      section,
      diagnostics: [...(index === 0 ? skipped : []), ...firstCauses(diagnostics)],
    };
  });
}

function notRead({ start, text }: Section, { file, place }: TextSource): Diagnostic {
  const [, hint] = CATALOGUE.ASC141;
  const hasArrow = /[-─]{2}[>►▶→]|[<◄◀←][-─]{2}/u.test(text);
  const message = 'this part of the text is not a sequence diagram, and is not read';
  return { code: 'ASC141', severity: hasArrow ? 'warning' : 'info', message, hint, file, ...place(start + 1, 1) };
}

/** Errors about the participants or the alignment, from which errors on many other rows can follow. */
const CAUSES = new Set(['ASC105', 'ASC106', 'ASC113', 'ASC130', 'ASC132']);
const ERRORS_MAX = 3;

/** Reduces the diagnostics of a refused diagram to its first few errors, at most one for each line. */
function firstCauses(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  if (errors.length === 0) return diagnostics;
  const causes = errors.filter(({ code }) => CAUSES.has(code));
  const lines = (causes.length > 0 ? causes : errors).filter(({ line }, index, all) => line !== all[index - 1]?.line);
  const shown = lines.slice(0, ERRORS_MAX);
  const hidden = errors.length - shown.length;
  const more = `; ${hidden} more ${hidden === 1 ? 'error' : 'errors'} in this diagram may follow from it`;
  return shown.map((error, index) => (index === 0 && hidden > 0 ? { ...error, message: error.message + more } : error));
}
