import { execFileSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { shellText } from './shell.ts';

const VALUES = ['', '/my tmp/node-1', `it's "$HOME" \`a\` \\`];
const PLACES = [
  ['', ''],
  ["'", "'"],
  ['"', '"'],
  [`"it's"'"'\\'`, ''],
] as const;

test.each(PLACES)('a value stays one word behind %s', (open, close) => {
  const words = VALUES.map((value) => open + shellText(value, `printf '[%s]' ${open}`) + close);
  const prefix = open.length > 1 ? `it's"'` : '';
  expect(execFileSync('sh', ['-c', `printf '[%s]' ${words.join(' ')}`], { encoding: 'utf8' })).toBe(
    VALUES.map((value) => `[${prefix}${value}]`).join(''),
  );
});
