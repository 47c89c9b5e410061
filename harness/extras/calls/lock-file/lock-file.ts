/** Reads `asdrawn.lock`, in any version. */
import { LineCounter, parseDocument, type Document } from 'yaml';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { explainPastedYaml, type Diagnostic, type Read } from '../../../core/base/diagnostics/index.ts';
import { keyOfPath, migrateEntry, PATH_KINDS } from '../lock-entries/index.ts';
import type { LockedPath } from '../../../core/contract/index.ts';
import { END_MARKER, END_PROMISE, fieldsOf, isTexts, VERSION, type LockedDiagram } from './lock-layout.ts';
import { readVersion2 } from './lock-version-2.ts';

/** The code of the one error that rewriting the lock must not repair. */
export const NEWER_LOCK = 'CFG110';

const REPAIR = 'run "asdrawn check --update-lock", which rewrites it from the tests';
const CONFLICT = /^<{7}.*\n([^]*?)(?:^\|{7}.*\n[^]*?)?^={7}\n([^]*?)^>{7}.*(?:\n|$)/gmu;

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
  if (diagnostics.length === 0) return { value, diagnostics: truncationOf(text, file) };
  const diagnose = (corrected: string): readonly Diagnostic[] => readVersion(corrected, file).diagnostics;
  return { value, diagnostics: explainPastedYaml({ text, file, code: 'CFG109' }, diagnostics, diagnose) };
}

/** A merge may leave new tests below the marker. */
function truncationOf(text: string, file: string): Diagnostic[] {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => line.trim());
  if (!lines.includes(END_PROMISE) || lines.includes(END_MARKER)) return [];
  const message = `the lock file is damaged: the line "${END_MARKER}" is missing, so the file may have been cut`;
  return [errorAt(file, lines.length, 'CFG109', message, `restore it from version control, or ${REPAIR}`)];
}

function readVersion(text: string, file: string): Read<readonly LockedDiagram[]> {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, prettyErrors: false, uniqueKeys: /^version: 1$/mu.test(text) });
  const invalid = (offset: number, message: string): Diagnostic =>
    errorAt(file, lineCounter.linePos(offset).line, 'CFG109', `the lock file is damaged: ${message}`);
  const conflicting = (offset: number, message: string): Diagnostic =>
    errorAt(file, lineCounter.linePos(offset).line, 'CFG108', `the lock file has a merge conflict: ${message}`);
  const [error] = document.errors;
  if (error !== undefined) return { value: [], diagnostics: [invalid(error.pos[0], error.message)] };
  const { version, diagrams, tests } = fieldsOf(plainValueOf(document));
  if (typeof version === 'number' && version > VERSION) {
    const message = `the lock file has version ${version}, but this release reads only versions up to ${VERSION}`;
    return { value: [], diagnostics: [errorAt(file, 1, NEWER_LOCK, message, 'upgrade asdrawn')] };
  }
  const isWhole = version === 1 || ((version === 2 || version === VERSION) && tests instanceof Object);
  if (!isWhole || !Array.isArray(diagrams))
    return { value: [], diagnostics: [invalid(0, 'it needs a "version", a list of "diagrams", and their "tests"')] };
  const read = version === 1 ? { diagrams, flaws: [] } : readVersion2(document);
  const entries = read.diagrams.map((one) => diagramOf({ version, ...fieldsOf(one) }));
  const offsetOf = (node: unknown): number => Number([fieldsOf(node)['range'] ?? 0].flat()[0]);
  const message = 'a diagram needs "file", "name" and "paths", and a path needs its kind, its calls and its tests';
  const diagnostics = [
    ...entries.flatMap((entry, at) =>
      entry ? [] : invalid(offsetOf(document.getIn(['diagrams', at], true)), message),
    ),
    ...read.flaws.map(({ node, message: flaw, isConflict }) =>
      (isConflict ? conflicting : invalid)(offsetOf(node), flaw),
    ),
  ];
  return { value: merged(entries.filter((entry) => entry !== undefined)), diagnostics: diagnostics.slice(0, 1) };
}

/** Undefined if the document's aliases expand beyond the parser's limit. */
function plainValueOf(document: Document): unknown {
  try {
    return document.toJS();
  } catch {
    return undefined;
  }
}

function diagramOf(value: unknown): LockedDiagram | undefined {
  const { version, file, name, paths, checked = [], undrawn = [], drawn, unchecked, varying, shared } = fieldsOf(value);
  const { reads, conditions, digests, handled, oversized } = fieldsOf(value);
  const lists = { checked, undrawn, drawn, unchecked, varying, shared, reads, conditions, digests, handled, oversized };
  const isPath = (path: unknown): path is LockedPath => {
    const { run, calls, failed = [], tests } = fieldsOf(path);
    return PATH_KINDS.some((kind) => kind === run) && [calls, failed, tests].every(isTexts);
  };
  const isValid = typeof file === 'string' && typeof name === 'string' && Array.isArray(paths) && paths.every(isPath);
  const hasLists = Object.values(lists).every((list = []) => isTexts(list));
  return isValid && hasLists
    ? ({ file, name, ...(version === 2 && { version }), paths, ...lists } as LockedDiagram)
    : undefined;
}

/** One migrated entry for each diagram. A merge may leave two, with or without a conflict. */
function merged(diagrams: readonly LockedDiagram[]): LockedDiagram[] {
  const byName = new Map<string, LockedDiagram>();
  for (const one of diagrams) {
    const key = `${one.file}\0${one.name}`;
    const other = byName.get(key) ?? { ...one, paths: [], checked: [], undrawn: [] };
    const { paths, checked = [], undrawn } = other;
    const alike = groupsOf([...paths, ...one.paths], keyOfPath);
    byName.set(key, {
      ...one,
      paths: alike.map((same) => ({ ...same[0], tests: [...new Set(same.flatMap(({ tests }) => tests))] })),
      varying: [...new Set([...varyingIn(other, one), ...varyingIn(one, other)])],
      checked: [...checked, ...(one.checked ?? []).filter((call) => !checked.includes(call))],
      undrawn: [...new Set([...undrawn, ...one.undrawn])],
    });
  }
  return [...byName.values()].map(migrateEntry);
}

/** A test stays marked unless the other side has it without the mark. */
const varyingIn = ({ varying = [] }: LockedDiagram, { paths, varying: marked = [] }: LockedDiagram): string[] =>
  varying.filter((test) => marked.includes(test) || !paths.some(({ tests }) => tests.includes(test)));

function errorAt(file: string, line: number, code: string, message: string, hint = REPAIR): Diagnostic {
  return { code, message, hint, severity: 'error', file, line, column: 1 };
}
