import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { counted, someOf } from '../../core/base/text/index.ts';
import { loadDocument, mentionsDiagram, overlookedDiagrams, SOURCE_FILE } from '../../notations/lazy.ts';
import { warning } from '../files/files.ts';
import { readStart } from './file-start.ts';

/** Documents and diagram sources in formats that we do not read. */
const OTHER_DOCUMENT = /\.(?:ipynb|org|textile|wiki|mediawiki|typ|dox|mdoc|svx|astro|d2|diag|seqdiag|msc|uml)$/i;

/** Limits on the number of source files that are scanned, and on the bytes read from each. */
const SOURCES_MAX = 500;
const SOURCE_BYTES_MAX = 64 * 1024;
const DOCUMENT_BYTES_MAX = 16 * 1024 * 1024;

/** Longer lines are not rows of a diagram. The limit also keeps the regular expressions below cheap. */
const ROW_MAX = 400;
const COMMENT = /^\s*(?:\/\/|#|\*|;;|--|%)/u;
const ARROW = /[-─═]{2}[>►▶→]|[<◄◀←][-─═]{2}/u;
const LIFELINES = /[|│┆┊].*[|│┆┊]/u;

const LISTED_FILES_MAX = 3;

/** Warns about diagrams in those files of a folder that are not read as documents. */
export async function diagramsInOtherFiles(folder: string, files: readonly string[]): Promise<readonly Diagnostic[]> {
  const diagnostics: Diagnostic[] = [];
  for (const file of files.filter((name) => OTHER_DOCUMENT.test(name))) {
    const text = (await readStart(file, DOCUMENT_BYTES_MAX)).toString();
    if (mentionsDiagram(text)) diagnostics.push(...overlookedDiagrams(text.split('\n'), file));
  }
  const withAscii: string[] = [];
  for (const file of files.filter((name) => SOURCE_FILE.test(name)).slice(0, SOURCES_MAX)) {
    const text = (await readStart(file, SOURCE_BYTES_MAX)).toString();
    if (mentionsDiagram(text))
      diagnostics.push(
        ...overlookedDiagrams(
          text.split('\n').map((line) => (COMMENT.test(line) ? line : '')),
          file,
        ),
      );
    if (
      mayHoldDrawing(text) &&
      (await loadDocument(text, file)).diagrams.some(({ value }) => value.messages.length > 1)
    )
      withAscii.push(file);
  }
  return withAscii.length === 0 ? diagnostics : [...diagnostics, unreadSources(folder, withAscii)];
}

const unreadSources = (folder: string, files: readonly string[]): Diagnostic =>
  warning(
    'CLI111',
    folder,
    `diagrams in the comments of ${counted(files.length, 'source file')} were not checked: ${someOf(files, LISTED_FILES_MAX)}`,
    'to check a source file, pass its path',
  );

/** A cheap test for arrows and lifelines in comments, before the file is parsed. */
function mayHoldDrawing(text: string): boolean {
  const rows = text.split('\n').filter((line) => line.length <= ROW_MAX && COMMENT.test(line));
  return rows.some((row) => LIFELINES.test(row)) && rows.filter((row) => ARROW.test(row)).length > 1;
}
