/** Writes `asdrawn.lock`. Each path and each test has one line, so git may merge two locks by keeping the lines of both. */
import { Document } from 'yaml';
import { append } from '../../../core/base/collections/index.ts';
import { asStored, keyOfPath, stepsOfPath, readTestId } from '../lock-entries/index.ts';
import type { LockedPath } from '../../../core/contract/index.ts';
import {
  ELSEWHERE,
  END_MARKER,
  END_PROMISE,
  NO_FILE,
  shortNames,
  VARIES,
  VERSION,
  type LockedDiagram,
} from './lock-layout.ts';

const HEADER = `# The paths that the tests take through each diagram. Commit this file.
# "asdrawn check --update-lock" rewrites it, also after a merge conflict.
${END_PROMISE}
`;
const STYLE = {
  lineWidth: 0,
  blockQuote: false,
  doubleQuotedAsJSON: true,
  singleQuote: false,
  flowCollectionPadding: false,
};
const ROWS_PER_LINE = 8;

/** The same diagrams give the same text on every machine. */
export function lockText(diagrams: readonly LockedDiagram[]): string {
  const writer = new Writer();
  const sorted = diagrams.toSorted((one, other) => (addressOf(one) < addressOf(other) ? -1 : 1));
  const contents = {
    version: VERSION,
    diagrams: sorted.map((one) => writer.diagram(asStored(one))),
    tests: writer.tests(),
  };
  const body = new Document(contents, { aliasDuplicateObjects: false }).toString(STYLE);
  return `${HEADER}${body}${END_MARKER}\n`;
}

const addressOf = ({ file, name }: LockedDiagram): string => `${file}\0${name}`;
const listed = (items: readonly string[] = []): readonly string[] | undefined => (items.length > 0 ? items : undefined);
const onOneLine = (value: unknown): unknown => new Document().createNode(value, { flow: true });

class Writer {
  readonly #ids = new Set<string>();
  readonly #byTest = new Map<string, string[]>();

  diagram(diagram: LockedDiagram): object {
    const { file, name, version, drawn, unchecked, checked, undrawn, varying = [], shared = [] } = diagram;
    const labels = new Map(shortNames(drawn));
    const short = (step: string): string => labels.get(step) ?? step;
    const fieldsOf = (path: LockedPath): object => ({
      inside: path.inside && short(path.inside),
      [path.run]: stepsOfPath(path).map(short),
      failed: listed(path.failed?.map(short)),
    });
    const paths = new Map(
      diagram.paths.map((path) => [
        this.#add(path.id ?? idOf(addressOf(diagram) + keyOfPath(path)), path.tests),
        onOneLine(fieldsOf(path)),
      ]),
    );
    if (shared.length > 0) paths.set(this.#add(idOf(addressOf(diagram)), shared), ELSEWHERE);
    for (const test of varying) append(this.#byTest, test, VARIES);
    return {
      file,
      name,
      version,
      drawn,
      unchecked: listed(unchecked),
      checked: listed(checked),
      undrawn: listed(undrawn),
      reads: listed(diagram.reads),
      conditions: listed(diagram.conditions) && onOneLine(diagram.conditions),
      digests: diagram.digests && onOneLine(diagram.digests),
      handled: listed(diagram.handled) && onOneLine(diagram.handled),
      oversized: listed(diagram.oversized),
      paths,
    };
  }

  /** By file and title. The rows of a table are grouped by their paths. */
  tests(): Map<string, unknown> {
    const tests = [...this.#byTest.keys()].sort().map((id) => ({
      ...partsOf(id),
      paths: [...new Set(this.#byTest.get(id))].sort().join(' '),
    }));
    const valueOf = (same: typeof tests): unknown => (same[0]?.row === undefined ? same[0]?.paths : linesOfRows(same));
    const byTitle = (own: typeof tests): unknown =>
      new Map([...Map.groupBy(own, ({ title }) => title)].map(([title, same]) => [title, valueOf(same)]));
    return new Map([...Map.groupBy(tests, ({ file }) => file)].map(([file, own]) => [file, byTitle(own)]));
  }

  #add(id: string, tests: readonly string[]): string {
    if (this.#ids.has(id)) return this.#add(`${id}x`, tests);
    this.#ids.add(id);
    for (const test of tests) append(this.#byTest, test, id);
    return id;
  }
}

/** A title of pytest keeps the `::` that follows its file. */
function partsOf(id: string): { readonly file: string; readonly title: string; readonly row: string | undefined } {
  const { file = NO_FILE } = readTestId(id);
  const title = file === NO_FILE ? id : id.slice(file.length).replace(/^#(?!::|#)/u, '');
  const [, table, row] = /^([^[]*)\[(.*)\]$/su.exec(title) ?? [];
  return { file, title: table === undefined ? title : `${table}[]`, row };
}

function linesOfRows(rows: readonly { readonly row: string | undefined; readonly paths: string }[]): object[] {
  return [...Map.groupBy(rows, ({ paths }) => paths)].flatMap(([paths, same]) =>
    Array.from({ length: Math.ceil(same.length / ROWS_PER_LINE) }, () => ({
      [paths]: onOneLine(same.splice(0, ROWS_PER_LINE).map(({ row }) => row)),
    })),
  );
}

/** Two branches that find the same path give it the same name. The hash is FNV-1a. */
function idOf(text: string): string {
  const hash = text.split('').reduce((sum, char) => Math.imul(sum ^ char.charCodeAt(0), 0x01_00_01_93), 0x81_1c_9d_c5);
  return `p${(hash >>> 12).toString(16).padStart(5, '0')}`;
}
