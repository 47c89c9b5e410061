/** The JUnit XML of a search, whose test cases are not diagrams. */
import { escapeText } from '../html/markup.ts';
import type { Origin } from '../wording/origin.ts';
import { originProperties, timestampAttribute } from './junit-origin.ts';

/** The document of either kind of fuzzing. `cases` are the results of `testCase`. */
export function fuzzJunit(
  name: string,
  properties: readonly (readonly [string, string])[],
  cases: string[],
  origin?: Origin,
): string {
  const countWith = (tag: string): number => cases.filter((text) => text.includes(`<${tag} `)).length;
  const counts = `tests="${cases.length}" failures="${countWith('failure')}" errors="0"`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="asdrawn" ${counts}>
<testsuite name="${escapeText(name)}" ${counts} skipped="${countWith('skipped')}"${timestampAttribute(origin)}>
<properties>
${[...properties, ...originProperties(origin)].map(([key, value]) => `<property name="${escapeText(key)}" value="${escapeText(value)}"/>`).join('\n')}
</properties>
${cases.join('\n')}
</testsuite>
</testsuites>
`;
}

/** An element whose text is these lines. */
export const element = (tag: string, lines: readonly string[], message?: string): string =>
  `<${tag}${message === undefined ? '' : ` message="${escapeText(message)}"`}>${lines.map(escapeText).join('\n')}</${tag}>`;

/** A test case. `body` is XML, such as the result of `element`. */
export const testCase = (group: string, name: string, body: string): string =>
  `<testcase classname="fuzz.${escapeText(group)}" name="${escapeText(name)}">${body}</testcase>`;
