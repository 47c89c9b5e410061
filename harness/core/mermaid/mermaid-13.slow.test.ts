import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../testing/jest/case-count.ts';
import { printMermaid, wholeFile } from '../diagram/index.ts';
import { readMermaid } from './index.ts';
import { arbitraryDiagram } from './testing/arbitrary-diagram.ts';
import { editedText, mermaidText } from './testing/arbitrary-text.ts';
import { differenceFrom } from './testing/comparable.ts';
import { askMermaid13 } from './testing/mermaid-13.ts';

const BODY = 'sequenceDiagram\nA->>B: x\n';
const read = (text: string) => readMermaid(text, wholeFile('a.mmd', 'a'));
const codesOf = (text: string) => read(text).diagnostics.map(({ line, code }) => `${line} ${code}`);

const sampled = { numRuns: caseCount(100, 1000), seed: 13 };
const probes = readFileSync(new URL('testdata/probes.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => (JSON.parse(line) as { input: string }).input);

/** Of several pending `create` and `destroy` statements, Mermaid 13 applies one per message. We apply all, as 11 does. */
const hasCompetingLifetimes = (text: string) => (text.match(/\b(?:create|destroy)\b/giu) ?? []).length > 1;

/** Mermaid 13 reads a mistyped directive above the header as a comment. We report it, as 11 does. */
const MISTYPED_DIRECTIVE = /%%%\{|%%\{%/u;

function differencesOf(text: string) {
  const difference = differenceFrom(text, askMermaid13(text));
  if (difference === null) return [];
  const isKnown = difference.kind === 'content' && difference.part === 'lifetimes' && hasCompetingLifetimes(text);
  return isKnown ? [] : [{ text, difference }];
}

test.each([
  ['probes', () => probes],
  ['generated texts', async () => (await fc.sample(mermaidText, sampled)).map(({ text }) => text)],
  ['randomly edited texts', () => fc.sample(editedText, sampled)],
])('the %s that Mermaid 13 accepts are read as it reads them', async (_, texts) => {
  const accepted = (await texts()).filter((text) => askMermaid13(text).ok && !MISTYPED_DIRECTIVE.test(text));
  expect(accepted.length).toBeGreaterThan(15);
  expect(accepted.flatMap(differencesOf).slice(0, 3)).toEqual([]);
});

test('the probes that Mermaid 13 rejects are errors, except one that Mermaid 11 accepts', () => {
  const rejected = probes.filter((text) => !askMermaid13(text).ok);
  expect(rejected.flatMap(differencesOf).map(({ text }) => text)).toEqual(['sequenceDiagram\nlink \nA: L @ u\n']);
});

test('Mermaid 13 reads the diagrams that we print', async () => {
  const printed = (await fc.sample(arbitraryDiagram, sampled)).map((diagram) => printMermaid(diagram));
  expect(printed.flatMap(differencesOf).slice(0, 3)).toEqual([]);
});

test.each([
  ['\n---\ntitle: T\n---\n', 'T', 2],
  ['%% why\n\n%%{wrap}%%\n---\ntitle: T\n---\n', 'T', 4],
  ['---\n---\n', undefined, 1],
  ['  ---\ntitle: T\n---\n', undefined, 1],
])('the front matter %j is accepted, with a warning about Mermaid 11', (front, title, line) => {
  expect(askMermaid13(front + BODY).ok).toBe(true);
  expect(read(front + BODY).value.title).toBe(title);
  expect(codesOf(front + BODY)).toEqual([`${line} MER171`]);
});

test('an error below late front matter, or in it, has its own line', () => {
  expect(codesOf(`\n\n---\ntitle: T\n---\n${BODY}A->>: y`)).toEqual(['3 MER171', expect.stringMatching(/^8 /u)]);
  expect(codesOf(`\n\n---\na: 1\na: 2\n---\n${BODY}`)).toEqual(['3 MER171', '5 MER123']);
});

// Mermaid's grammar ignores the header's case, but Mermaid selects that grammar only for the exact spelling.
test.each([BODY.toLowerCase(), `text\n---\ntitle: T\n---\n${BODY}`, `---\ntitle: T\n${BODY}`])(
  '%j is an error, as in Mermaid 13',
  (text) => {
    expect(askMermaid13(text).ok).toBe(false);
    expect(codesOf(text)).toEqual(['1 MER101']);
  },
);
