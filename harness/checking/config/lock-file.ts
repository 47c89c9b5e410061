/** Reads and writes the text of `asdrawn.lock`. */
import { Document, LineCounter, parseDocument } from 'yaml';
import { explainPastedYaml, type Diagnostic, type Read } from '../../base/diagnostics/index.ts';
import { PATH_KINDS, type LockedPath, type LockEntry } from '../../diagrams/contract/index.ts';

/** The entry of one diagram. `file` is relative to the lock, with forward slashes. */
export interface LockedDiagram extends LockEntry {
  readonly file: string;
  readonly name: string;
}

/** The code of the one error that rewriting the lock must not repair. */
export const NEWER_LOCK = 'CFG110';

const VERSION = 1;
const HEADER = `# The paths that the tests take through each diagram. Commit this file.
# "asdrawn check --update-lock" rewrites it, also after a merge conflict.
`;
const REPAIR = 'run "asdrawn check --update-lock", which rewrites it from the tests';
const CONFLICT = /^<{7}.*\n([^]*?)(?:^\|{7}.*\n[^]*?)?^={7}\n([^]*?)^>{7}.*(?:\n|$)/gmu;

/** The same diagrams give the same text on every machine. */
export function lockText(diagrams: readonly LockedDiagram[]): string {
  const keyOf = ({ file, name }: LockedDiagram): string => `${file}\0${name}`;
  const sorted = diagrams
    .toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
    .map(({ file, name, paths, checked = [], undrawn }) => ({
      file,
      name,
      paths,
      ...(checked.length > 0 && { checked }),
      ...(undrawn.length > 0 && { undrawn }),
    }));
  const document = new Document({ version: VERSION, diagrams: sorted }, { aliasDuplicateObjects: false });
  return HEADER + document.toString({ lineWidth: 0, blockQuote: false });
}

/** With a merge conflict, the result has an error, and the entries of both sides. */
export function readLock(source: string, file: string): Read<readonly LockedDiagram[]> {
  const text = source.replace(/\r\n?/gu, '\n');
  const marker = text.split('\n').findIndex((line) => /^(?:<{7}|={7}|>{7})(?: |$)/u.test(line));
  if (marker < 0) return readWithoutConflict(text, file);
  const sides = ['$1', '$2'].map((side) => readVersion(text.replace(CONFLICT, side), file));
  const newer = sides.flatMap(({ diagnostics }) => diagnostics).filter(({ code }) => code === NEWER_LOCK);
  const conflict = errorAt(file, marker + 1, 'CFG108', 'the lock file has a merge conflict');
  return { value: merged(sides.flatMap(({ value }) => value)), diagnostics: [conflict, ...newer.slice(0, 1)] };
}

function readWithoutConflict(text: string, file: string): Read<readonly LockedDiagram[]> {
  const { value, diagnostics } = readVersion(text, file);
  const diagnose = (corrected: string): readonly Diagnostic[] => readVersion(corrected, file).diagnostics;
  return { value, diagnostics: explainPastedYaml({ text, file, code: 'CFG109' }, diagnostics, diagnose) };
}

function readVersion(text: string, file: string): Read<readonly LockedDiagram[]> {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false });
  const invalid = (offset: number, message: string): Diagnostic =>
    errorAt(file, lineCounter.linePos(offset).line, 'CFG109', `the lock file is damaged: ${message}`);
  const [error] = document.errors;
  if (error !== undefined) return { value: [], diagnostics: [invalid(error.pos[0], error.message)] };
  const { version, diagrams } = fieldsOf(plainValueOf(document));
  if (typeof version === 'number' && version > VERSION) {
    const message = `the lock file has version ${version}, but this release reads only version ${VERSION}`;
    return { value: [], diagnostics: [errorAt(file, 1, NEWER_LOCK, message, 'upgrade asdrawn')] };
  }
  if (version !== VERSION || !Array.isArray(diagrams))
    return { value: [], diagnostics: [invalid(0, 'it needs "version: 1" and a list of "diagrams"')] };
  const entries = diagrams.map(diagramOf);
  const bad = entries.indexOf(undefined);
  const [offset] = [fieldsOf(document.getIn(['diagrams', bad], true))['range']].flat();
  const message = 'a diagram needs "file", "name" and "paths", and a path needs "run", "calls" and "tests"';
  return {
    value: merged(entries.filter((entry) => entry !== undefined)),
    diagnostics: bad < 0 ? [] : [invalid(typeof offset === 'number' ? offset : 0, message)],
  };
}

/** Undefined if the document's aliases expand beyond the parser's limit. */
function plainValueOf(document: Document): unknown {
  try {
    return document.toJS();
  } catch {
    return undefined;
  }
}

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => (typeof value === 'object' ? { ...value } : {});
const isTexts = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

function diagramOf(value: unknown): LockedDiagram | undefined {
  const { file, name, paths, checked = [], undrawn = [] } = fieldsOf(value);
  const isPath = (path: unknown): path is LockedPath => {
    const { run, calls, failed = [], tests } = fieldsOf(path);
    return PATH_KINDS.some((kind) => kind === run) && [calls, failed, tests].every(isTexts);
  };
  const isValid = typeof file === 'string' && typeof name === 'string' && Array.isArray(paths) && paths.every(isPath);
  return isValid && isTexts(checked) && isTexts(undrawn) ? { file, name, paths, checked, undrawn } : undefined;
}

/** One entry for each diagram. A merge may leave two, with or without a conflict. */
function merged(diagrams: readonly LockedDiagram[]): LockedDiagram[] {
  const byName = new Map<string, LockedDiagram>();
  for (const one of diagrams) {
    const key = `${one.file}\0${one.name}`;
    const { paths = [], checked = [], undrawn = [] } = byName.get(key) ?? {};
    const distinct = new Map([...paths, ...one.paths].map((path) => [JSON.stringify(path), path]));
    byName.set(key, {
      ...one,
      paths: [...distinct.values()],
      checked: [...checked, ...(one.checked ?? []).filter((call) => !checked.includes(call))],
      undrawn: [...new Set([...undrawn, ...one.undrawn])],
    });
  }
  return [...byName.values()];
}

function errorAt(file: string, line: number, code: string, message: string, hint = REPAIR): Diagnostic {
  return { code, message, hint, severity: 'error', file, line, column: 1 };
}
