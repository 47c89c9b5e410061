/** Names a test so that it has the same name in every run, and no test in another file has it. */
import { maskText } from '../../../core/base/secrets/index.ts';

/** A test's title has its suites, as the runner prints them. */
export interface TestName {
  readonly title: string;
  readonly file?: string | undefined;
}

/** The parts of a title that differ from run to run. A date or a number alone is usually written in the test. */
const VOLATILE: readonly (readonly [RegExp, string])[] = [
  [/(?<![\w./-])(?:(?:\/private)?\/(?:tmp|var\/folders|var\/tmp)\/|[A-Z]:\\\S*?\\Temp\\)[^\s'"\])]+/gu, '{tmp}'],
  [/(?<![\da-f])[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![\da-f])/giu, '{uuid}'],
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)?/gu, '{time}'],
  [/\w{3} \w{3} \d\d \d{4} \d\d:\d\d:\d\d GMT[+-]\d{4}(?: \([^)]*\))?/gu, '{time}'],
  [/(?<![\d.])(?:1[6-9]|2\d)\d{8}(?:\d{3}|\.\d+)(?!\d)/gu, '{time}'],
];

const WITH_FILE = /^([^#]+\.(?:[cm]?[jt]sx?|py|java))#(.*)$/su;
/** pytest's title begins with the file. */
const NODE_ID = /^([^:#]+\.py)::/u;

/** A title without its secrets, and with placeholders for its UUIDs, times and temporary paths. */
export const stableTitle = (title: string): string =>
  maskText(VOLATILE.reduce((text, [pattern, placeholder]) => text.replace(pattern, placeholder), title));

/** The name of a test in the lock: `FILE#TITLE`, or its title if that says as much. */
export function testId({ title, file }: TestName): string {
  const stable = stableTitle(title);
  const id = `${file}#${stable}`;
  return WITH_FILE.test(id) && NODE_ID.exec(title)?.[1] !== file ? id : stable;
}

/** The inverse of `testId`. An ID may be only a title. */
export function readTestId(id: string): TestName {
  const [, file = NODE_ID.exec(id)?.[1], title = id] = WITH_FILE.exec(id) ?? [];
  return { title, file };
}

/** A test's title without its file, its class and its suites. */
export const ownTitleOf = (id: string): string => {
  const { title, file = '' } = readTestId(id);
  return title.replace(/\.(?:py|java)$/u.test(file) ? /^[^[(]*[:.]/u : /^.* > /su, '');
};

/** The position of a row in its table: `test_lend[loan2]`, `test_lend_2`, `lends, case 2`. */
const ROW_NUMBER = /(?=\d)(?:(?<=\[.*[a-z_])\d+(?=[-\]])|(?<=\b(?:case|row) | #)\d+\b|(?<=_)\d+$)/giu;

/** The name that the numbered rows of a table share. Any other test keeps its name. */
export const tableOfTest = (id: string): string => id.replace(ROW_NUMBER, '#');

/** A test as messages name it. */
export const titleOfTest = (id: string): string => readTestId(id).title;
