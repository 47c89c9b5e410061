/** Runs the table of examples at the top of docs/reference/lock.md. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { checkCalls } from '../../harness/checking/driver/index.ts';
import { wantedCalls } from '../../harness/extras/calls/checker/index.ts';
import { compileContract } from '../../harness/sources/index.ts';
import type { Contract } from '../../harness/core/contract/index.ts';
import { readDocument } from '../../harness/notations/index.ts';
import { readCalls, unitsIn } from '../../harness/extras/calls/testing/call-shorthand.ts';

const PAGE = readFileSync('docs/reference/lock.md', 'utf8');
const CONTRACT = compileContract(readDocument(PAGE, 'lock.md').value[0]!, []).value;
const FUNCTIONS = [
  'Stock.hold',
  'Stock.count',
  'Till.charge',
  'Mailer.send',
  'Stock.wrap',
  '~bus.emit',
  '~carts.delete',
];
const DRAWN = 'hold, charge, send, emit';

/** The calls of each test, by the word in the column "Test". The lock has the first two. */
const SUITES: Record<string, (calls: string) => string[]> = {
  new: (calls) => [DRAWN, DRAWN, calls],
  'new, with new code': (calls) => [DRAWN, DRAWN, calls],
  locked: (calls) => [DRAWN, calls],
  renamed: (calls) => [DRAWN, '', calls],
  both: (calls) => [calls, calls],
};

const EXAMPLES = PAGE.split(/^## /m)[0]!
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .slice(2)
  .map((row) => row.split(/ *\| */).slice(1, -1));

function shorthandOf(call: string): string {
  const qualified = call.replace(/^\w+/, (name) => FUNCTIONS.find((one) => one.endsWith(`.${name}`))!);
  return `    ${qualified.replace(' fails', ' !Error').replace(' unawaited', ' &')}`;
}

function verdictOf(suite: readonly string[], lock: NonNullable<Contract['lock']>, conditions = 1) {
  const outline = suite.flatMap((calls, at) =>
    calls === '' ? [] : [`test t${at}`, `  Shop.buy conditions=${conditions}`, ...calls.split(', ').map(shorthandOf)],
  );
  const contract = { ...CONTRACT, lock };
  const { units, drawn, declared } = wantedCalls([contract], unitsIn(`Shop.buy ${FUNCTIONS.join(' ')}`));
  const facts = { units, functions: [...drawn, ...declared], absent: [], gaps: [] };
  return checkCalls([contract], readCalls(outline.join('\n'), facts))![0]!;
}

test.each(EXAMPLES)('%s', (_rule, kind, calls, ...results) => {
  const { entry } = verdictOf([DRAWN, DRAWN], {}).paths!;
  const conditions = kind === 'new, with new code' ? 2 : 1;
  const outcomes = [false, true].map(
    (acceptsChanges) => verdictOf(SUITES[kind]!(calls), { entry, acceptsChanges }, conditions).outcome,
  );
  expect(outcomes).toEqual(results.map((result) => result.replace('passes', 'conforms')));
});
