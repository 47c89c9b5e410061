/** Finds out which tests of the lock ran, and whether the others still exist. */
import { readFileSync, statSync } from 'node:fs';
import { join, parse } from 'node:path';
import { readTestId, testId, titleOfTest, type TestName } from '../lock-entries/index.ts';
import type { CallsFacts, TestStatus } from '../../../core/trace/index.ts';
import { TEST_PATTERN } from './protocol.ts';
import { sourceFiles } from './source.ts';
import { TestTitles } from './test-titles.ts';

/** The test code of a project. `read` gives undefined for a file that does not exist. */
export interface TestSource {
  readonly list: () => readonly string[];
  readonly read: (file: string) => string | undefined;
}

const TEST = new RegExp(TEST_PATTERN, 'u');

/** The test code below a folder. */
export const testSourceIn = (root: string): TestSource => ({
  list: () => sourceFiles(root, { hasTests: true }).filter((file) => TEST.test(file)),
  read: (file) => {
    try {
      return statSync(join(root, file)).isFile() ? readFileSync(join(root, file), 'utf8') : undefined;
    } catch {
      return undefined;
    }
  },
});

/** What a recording says about its tests. `failed` is set if the command failed, and those tests count as not run, like the `skipped` ones. */
export function factsOfTests(
  locked: readonly string[],
  ran: ReadonlySet<string>,
  { failed, skipped }: { readonly failed: ReadonlySet<string> | undefined; readonly skipped?: readonly string[] },
  source: TestSource,
): Pick<CallsFacts, 'tests' | 'failedTests'> {
  const skippedIds = new Set(skipped);
  const statuses = statusesOfTests(locked, new Set([...ran, ...(failed ?? [])]), source).map((test): TestStatus =>
    test.status === 'gone' && isWithin(test.id, skippedIds) ? { id: test.id, status: 'not-run' } : test,
  );
  if (failed === undefined) return statuses.length > 0 ? { tests: statuses } : {};
  const isLeftOut = ({ id, status }: TestStatus): boolean => status === 'not-run' || isWithin(id, failed);
  const tests = statuses.map((test): TestStatus =>
    !ran.has(test.id) && isLeftOut(test) ? { id: test.id, status: 'not-run', mayHaveFailed: true } : test,
  );
  return { tests, failedTests: [...failed] };
}

/** A test that fails or is skipped may not get as far as to define its subtests. */
const isWithin = (id: string, tests: ReadonlySet<string>): boolean =>
  id.split(' > ').some((_, at, names) => tests.has(names.slice(0, at + 1).join(' > ')));

/** The status of each test that has the title of a test in the lock. Both lists have test IDs. */
export function statusesOfTests(locked: readonly string[], ran: ReadonlySet<string>, source: TestSource): TestStatus[] {
  const files = new TestFiles(source, ran);
  const titles = new Set(locked.map(titleOfTest));
  const known = [...ran].filter((id) => titles.has(titleOfTest(id)));
  const absent = [...new Set(locked)].filter((id) => !ran.has(id)).flatMap((id) => files.statusesOf(readTestId(id)));
  return [...known.map((id): TestStatus => ({ id, status: 'ran' })), ...absent.filter(({ id }) => !ran.has(id))];
}

/** Reads each file at most once. */
class TestFiles {
  readonly #source: TestSource;
  readonly #ran: ReadonlyMap<string | undefined, readonly TestName[]>;
  readonly #texts = new Map<string, string | undefined>();
  readonly #titles = new Map<string, TestTitles>();
  readonly #withHelpers = new Map<string, TestTitles>();
  #all: readonly string[] | undefined;

  constructor(source: TestSource, ran: ReadonlySet<string>) {
    this.#source = source;
    this.#ran = Map.groupBy([...ran].map(readTestId), ({ file }) => file);
  }

  /** A test without a file, or whose file has moved, may be in any file that shows its title. */
  statusesOf({ title, file }: TestName): TestStatus[] {
    const isInPlace = file !== undefined && this.#textOf(file) !== undefined;
    const { file: inTitle = '' } = readTestId(title);
    const places = isInPlace
      ? [file]
      : this.#list().filter((other) => other.endsWith(inTitle) && this.#titlesOf(other).shows(title));
    return places.map((place) => ({
      id: testId({ title, file: place }),
      status: this.#mayHave(place, title) ? 'not-run' : 'gone',
    }));
  }

  /** A whole run would have run some test of a file that has any. */
  #mayHave(file: string, title: string): boolean {
    const ran = (this.#ran.get(file) ?? []).map((test) => test.title);
    const own = this.#titlesOf(file);
    if (ran.length === 0) return own.hasTests;
    return own.mayHave(title, ran) || this.#titlesWithHelpers(file).mayHave(title, ran);
  }

  /** A base class or a shared suite is in test code that the file names. */
  #titlesWithHelpers(file: string): TestTitles {
    return this.#withHelpers.getOrInsertComputed(file, () => {
      const text = this.#textOf(file) ?? '';
      const words = new Set([/[\w.-]+/gu, /[\w-]+/gu].flatMap((word) => text.match(word) ?? []));
      const helpers = this.#list().filter((other) => other !== file && words.has(parse(other).name));
      return new TestTitles(file, [text, ...helpers.map((helper) => this.#textOf(helper))].join('\n'));
    });
  }

  #titlesOf(file: string): TestTitles {
    return this.#titles.getOrInsertComputed(file, () => new TestTitles(file, this.#textOf(file) ?? ''));
  }

  #textOf(file: string): string | undefined {
    return this.#texts.getOrInsertComputed(file, () => this.#source.read(file));
  }

  #list(): readonly string[] {
    this.#all ??= this.#source.list();
    return this.#all;
  }
}
