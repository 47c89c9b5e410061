import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { generalName, SITUATIONS, type Situation } from './index.ts';

const FILE = 'docs/kubernetes/situations.md';
const GENERATED = /(?<=<!-- prettier-ignore-start -->\n)[^]*?(?=<!-- prettier-ignore-end -->)/;

const rowOf = ({ id, name, example, production, evidence }: Situation): string =>
  [
    '',
    generalName({ id, name }),
    example === undefined ? '' : `\`${example}\``,
    production === undefined ? 'no' : `\`${id}\``,
    evidence?.text ?? (production === undefined ? 'nothing' : ''),
    '',
  ]
    .join(' | ')
    .trim();

test('the manual lists the rows of the table (update with npm run test:accept)', () => {
  const page = readFileSync(FILE, 'utf8');
  const head = [
    '| Situation | Selected by, for example | Played as | A trace shows it by |',
    '| --- | --- | --- | --- |',
  ];
  const expected = page.replace(GENERATED, `${[...head, ...SITUATIONS.map(rowOf)].join('\n')}\n`);
  if (process.env['REWRITE'] === '1') writeFileSync(FILE, expected);
  expect(readFileSync(FILE, 'utf8')).toBe(expected);
});
