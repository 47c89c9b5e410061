import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { rowsOf } from './compare.ts';
import { differencesTable } from './differences-table.ts';
import { DIFFERENCES } from './differences.ts';
import { TABLE } from './table/index.ts';
import type { Fault } from './types.ts';

/** What some diagram must have, as a pattern for its text. */
const SYNTAX = [
  ...[/\w->>\w/, /\w->Depot: pack/, /\w-->>\w/, /\w-->\w/, /\w-\)\w/, /\w-x\w/, /\w<<->>\w/, /Shop->>Shop/],
  ...[/Shop->>Bank.*\s+Bank->>Ledger/, /timeout/, /pressure/, /: .* if /],
  ...['alt', 'else', 'opt', 'par', 'break', 'critical', 'option', 'rect', 'create', 'destroy', 'ref'].map(
    (keyword) => new RegExp(`^ *${keyword}\\b`, 'm'),
  ),
  ...[/loop while/, /loop 3 times/, /loop up to/, /loop 1 or more/, /for each/, /at a time/, /until a majority/],
  ...[/loop[^]*break/, /loop[^]*alt/, /opt[^]*loop/, /opt[^]*break/, /par\b[^]*critical/],
];

/** The diagrams in which each fault is possible. */
const APPLIES_TO: Record<Fault, RegExp> = {
  missing: /./,
  doubled: /./,
  swapped: /./,
  'wrong count': /loop .*times/,
  'after break': /break/,
  'wrong status': /-->>?\w+: \d{3}/,
  // In a loop, the second branch is the next iteration.
  'two branches': /^(?![^]*loop)[^]*else/,
};

test.each(SYNTAX)('some diagram has %s', (pattern) => {
  expect(TABLE.filter(({ diagram }) => pattern.test(diagram))).not.toEqual([]);
});

test.each(TABLE)('"$construct" has a run for each fault that is possible in it', ({ diagram, violates }) => {
  const possible = Object.entries(APPLIES_TO).flatMap(([fault, pattern]) => (pattern.test(diagram) ? fault : []));
  expect(new Set(violates.map(({ fault }) => fault))).toEqual(new Set(possible));
});

test('no two rows have the same construct and run', () => {
  const names = TABLE.flatMap((meaning) => rowsOf(meaning).map(({ run }) => `${meaning.construct}: ${run}`));
  expect(names).toEqual([...new Set(names)]);
});

test.each(Object.entries(DIFFERENCES))('the difference "%s" changes the outcome of its rows', (name, difference) => {
  const outcomes = TABLE.filter(({ notIn }) => !difference.forms.some((form) => notIn?.forms.includes(form)))
    .flatMap(rowsOf)
    .filter(({ differences = [] }) => differences.some((one) => one === name))
    .map((row) => ('fault' in row ? 'violates' : 'conforms'));
  expect(outcomes).not.toEqual([]);
  expect(outcomes).not.toContain(difference.outcome);
});

test('the semantics page lists the intended differences', () => {
  const page = 'docs/reference/semantics.md';
  const block =
    /(?<=<!-- generated: differences -->\n<!-- prettier-ignore-start -->\n)[^]*?(?=<!-- prettier-ignore-end)/;
  if (process.env['REWRITE'] === '1') writeFileSync(page, readFileSync(page, 'utf8').replace(block, differencesTable));
  expect(block.exec(readFileSync(page, 'utf8'))?.[0]).toBe(differencesTable());
});
