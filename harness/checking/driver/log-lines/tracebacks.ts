/** Shortens a record of several lines to those that say what failed, and where. */
import { MASK, replaceLineSecrets } from '../../../core/base/secrets/index.ts';

const ERROR = /^(?:Caused by: )?[\w.$]*(?:Error|Exception)\b/;
const PYTHON_FRAME = /^File ".*", line \d/;
const OTHER_FRAME = /^at \S/;
const LIBRARY = /site-packages|\/lib\/python|node_modules|\bnode:|^at (?:java|jdk|sun)\./;
const FOLDERS = /(?<=["( ])(?:file:\/\/)?\/(?:[^/\s]+\/){1,30}(?=[^/\s]+\/[^/\s]+(?:\s|$))/;

/** Keeps its ends, its last error, and its innermost frame in the program. A secret is masked first, since its name may be cut out. */
export const shortTraceback = (text: string): string =>
  replaceLineSecrets(text.trimEnd(), () => MASK).replace(/\n[^]*\n/, (middle) =>
    ['', ...cluesIn(middle), ''].join(' … '),
  );

/** Python prints the innermost frame last, and other languages print it first. */
function cluesIn(middle: string): readonly string[] {
  const lines = middle.split('\n').map((line) => line.trim());
  const own = lines.filter((line) => !LIBRARY.test(line));
  const clues = new Set([
    lines.findLast((line) => ERROR.test(line)),
    own.findLast((line) => PYTHON_FRAME.test(line)),
    own.find((line) => OTHER_FRAME.test(line)),
  ]);
  return [...new Set(lines)].filter((line) => clues.has(line)).map((line) => line.replace(FOLDERS, ''));
}
