/** The tests of an outermost call. A recording keeps one of each set of equal call trees. */
import type { RecordedCall } from './call.ts';

/** A test, and how often it made a call. Without a test runner, it has no title. */
export interface TestOfCall {
  readonly title: string | undefined;
  readonly file: string | undefined;
  readonly count: number;
}

type TestFields = Pick<RecordedCall, 'test' | 'testFile' | 'repeats'>;

/** The fields for a call that these tests made. `test` and `testFile` name the first. */
export function writeTests(tests: readonly TestOfCall[]): TestFields {
  const [first] = tests;
  const isSingle = tests.length === 1 && first?.count === 1;
  const rows = tests.map(({ title, file, count }) => [count, title, file]);
  return { test: first?.title, testFile: first?.file, repeats: isSingle ? undefined : JSON.stringify(rows) };
}

/** The tests that made an outermost call. There is at least one. */
export function testsOf({ test, testFile, repeats }: TestFields): TestOfCall[] {
  const tests = repeats === undefined ? [] : rowsOf(repeats);
  return tests.length > 0 ? tests : [{ title: test, file: testFile, count: 1 }];
}

const textOf = (value: unknown): string | undefined => (typeof value === 'string' && value !== '' ? value : undefined);

/** Like any other attribute of the wrong type, a damaged list is ignored. */
function rowsOf(text: string): TestOfCall[] {
  try {
    const rows = JSON.parse(text) as unknown[][];
    return rows.map(([count, title, file]) => ({
      title: textOf(title),
      file: textOf(file),
      count: Number(count) || 1,
    }));
  } catch {
    return [];
  }
}
