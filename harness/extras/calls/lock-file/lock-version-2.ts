/** Reads versions 2 and 3 of the lock file into the shape of version 1. After a merge, a key may occur twice. */
import { isMap, isNode, isSeq, type Document, type Node } from 'yaml';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { isWriteStep, PATH_KINDS } from '../lock-entries/index.ts';
import { ELSEWHERE, fieldsOf, isTexts, NO_FILE, shortNames, VARIES } from './lock-layout.ts';

/** A key with its value: a test with the names of its paths, or the name of a path with its steps. */
interface Line {
  readonly key: string;
  readonly value: string;
  readonly node: unknown;
}

/** A place where the lock contradicts itself, after a merge or otherwise. */
export interface Flaw {
  readonly node: unknown;
  readonly message: string;
  readonly isConflict?: true;
}

const plain = (node: unknown): unknown => (isNode(node) ? (node as Node & { toJSON(): unknown }).toJSON() : undefined);
const itemsOf = (node: unknown): unknown[] => (isSeq(node) ? node.items : []);
const pairsOf = (node: unknown): (readonly [string, unknown])[] =>
  isMap(node) ? node.items.map(({ key, value }) => [String(key), value]) : [];

/** The diagrams are not validated yet. */
export function readVersion2(document: Document): { readonly diagrams: unknown[]; readonly flaws: Flaw[] } {
  const tests = pairsOf(document.get('tests')).flatMap(([file, titles]) =>
    pairsOf(titles).flatMap(([title, node]) => linesOf(idOf(file, title), node)),
  );
  const uses = tests.flatMap((line) => line.value.split(' ').map((id) => ({ ...line, id })));
  const byId = Map.groupBy(uses, ({ id }) => id);
  // A mark that one branch has removed must not come back with the line of the other.
  const steady = new Set(tests.filter(({ value }) => !value.split(' ').includes(VARIES)).map(({ key }) => key));
  const testsOf = (id: string): string[] =>
    [...new Set(byId.get(id)?.map(({ key }) => key))].filter((test) => id !== VARIES || !steady.has(test)).sort();
  const diagrams = itemsOf(document.get('diagrams'));
  const paths = diagrams.flatMap(pathLinesOf);
  const known = new Set([VARIES, ...paths.map(({ key }) => key)]);
  // An entry without `drawn` is of version 1, whose paths need no tests.
  const untaken = diagrams
    .filter(hasDrawn)
    .flatMap(pathLinesOf)
    .filter(({ key }) => !byId.has(key));
  const flaws = [
    ...conflictsIn(tests, 'test'),
    ...conflictsIn(paths, 'path'),
    ...uses
      .filter(({ id }) => !known.has(id))
      .map(({ id, node }) => ({ node, message: `no diagram has the path "${id}"` })),
    ...untaken.map(({ key, node }) => ({
      node,
      message: `no test has the path "${key}", so the file may have been cut`,
    })),
  ];
  return { diagrams: diagrams.map((node) => diagramOf(node, testsOf)), flaws };
}

const hasDrawn = (diagram: unknown): boolean => isMap(diagram) && diagram.has('drawn');

const pathLinesOf = (diagram: unknown): Line[] =>
  pairsOf(isMap(diagram) && diagram.get('paths')).map(([key, node]) => ({
    key,
    value: JSON.stringify(plain(node)),
    node,
  }));

/** A merge that keeps the lines of both sides leaves an old value beside a new one. */
const conflictsIn = (lines: readonly Line[], kind: string): Flaw[] =>
  groupsOf(lines, ({ key }) => key)
    .flatMap(([first, ...others]) => others.filter(({ value }) => value !== first.value))
    .map(({ key, node }) => ({ node, message: `the ${kind} "${key}" has two different values`, isConflict: true }));

function idOf(file: string, title: string): string {
  if (file === NO_FILE) return title;
  return /^(?:::|#)/u.test(title) ? file + title : `${file}#${title}`;
}

function linesOf(test: string, node: unknown): Line[] {
  const lineOf = (key: string, ids: string, place: unknown): Line => ({
    key,
    value: ids.split(/\s+/u).sort().join(' '),
    node: place,
  });
  if (!isSeq(node)) return [lineOf(test, String(node), node)];
  return node.items
    .flatMap(pairsOf)
    .flatMap(([ids, rows]) => itemsOf(rows).map((row) => lineOf(`${test.slice(0, -1)}${String(row)}]`, ids, row)));
}

function diagramOf(node: unknown, testsOf: (id: string) => string[]): unknown {
  if (!isMap(node) || !isMap(node.get('paths'))) return undefined;
  const fields = fieldsOf(plain(node));
  const names = new Map(shortNames([fields['drawn']].find(isTexts)).map(([name, label]) => [label, name]));
  const lines = pairsOf(node.get('paths')).map(([id, value]) => ({ id, value: plain(value), tests: testsOf(id) }));
  const own = lines.filter(({ value }) => value !== ELSEWHERE);
  return {
    ...fields,
    paths: own.map(({ value, ...line }) => ({ ...line, ...pathOf(value, (label) => names.get(label) ?? label) })),
    shared: lines.filter(({ value }) => value === ELSEWHERE).flatMap(({ tests }) => tests),
    varying: testsOf(VARIES),
  };
}

function pathOf(value: unknown, nameOf: (label: string) => string): object {
  const fields = fieldsOf(value);
  const run = PATH_KINDS.find((kind) => kind in fields);
  const { [String(run)]: labels, failed = [], inside } = fields;
  if (!isTexts(labels) || !isTexts(failed)) return {};
  const steps = labels.map(nameOf);
  return {
    run,
    calls: steps.filter((step) => !isWriteStep(step)),
    failed: failed.map(nameOf),
    ...(steps.some(isWriteStep) && { steps }),
    ...(typeof inside === 'string' && { inside: nameOf(inside) }),
  };
}
