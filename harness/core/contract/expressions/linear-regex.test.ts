import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { compileRegex } from './linear-regex.ts';

const matches = (pattern: string, text: string): boolean => {
  const compiled = compileRegex(pattern);
  if ('error' in compiled) throw new Error(compiled.error);
  return compiled.test(text);
};

/**
 * Generates all supported kinds of pattern. The alphabet is small so that they often match, and nesting is shallow
 * because the reference engine backtracks.
 */
const pattern: fc.Arbitrary<string> = fc.letrec<{ choice: string; sequence: string; atom: string }>((tie) => ({
  choice: fc.array(tie('sequence'), { minLength: 1, maxLength: 3 }).map((parts) => parts.join('|')),
  sequence: fc
    .array(
      fc.tuple(
        tie('atom'),
        fc.constantFrom('', '', '', '*', '+', '?', '*?', '+?', '??', '{2}', '{1,}', '{0,2}', '{2,3}?'),
      ),
      { maxLength: 3 },
    )
    .map((parts) => parts.map(([atom, repeat]) => (/^(\^|\$|\\b|\\B)$/.test(atom) ? atom : atom + repeat)).join('')),
  atom: fc.oneof(
    { maxDepth: 2, depthSize: 'small', withCrossShrink: true },
    fc.constantFrom(
      'a',
      'b',
      '-',
      ' ',
      '.',
      '[ab]',
      '[^a]',
      '[a-]',
      '[]',
      '[^]',
      '\\w',
      '\\W',
      '\\s',
      '\\d',
      '\\-',
      '\\x61',
      '\\u0062',
      '^',
      '$',
      '\\b',
      '\\B',
      '\\n',
      '{',
      ']',
      '{,2}',
    ),
    tie('choice').map((inner) => `(${inner})`),
    tie('choice').map((inner) => `(?:${inner})`),
  ),
})).choice;

const isJavaScript = (text: string): boolean => {
  try {
    return new RegExp(text) instanceof RegExp;
  } catch {
    return false;
  }
};

test('a pattern matches the same strings as in JavaScript', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '-', ' ', '\n', '{', ']', '1'), maxLength: 5 });
  await fc.assert(
    fc.property(pattern.filter(isJavaScript), fc.array(text, { minLength: 1, maxLength: 8 }), (source, texts) => {
      const compiled = compileRegex(source);
      if ('error' in compiled) throw new Error(`${source}: ${compiled.error}`);
      for (const one of texts)
        expect([source, one, compiled.test(one)]).toEqual([source, one, new RegExp(source).test(one)]);
    }),
    { numRuns: caseCount(100, 1_000) },
  );
});

test.each([
  ['^(a+)+$', 'a'],
  ['^(a|a)*$', 'a'],
  ['^(a|aa)+$', 'a'],
  ['^(.*)*x(.*)*$', 'a'],
  ['(a?){30}a{30}$', 'a'],
  ['\\s+\\S*\\s+$', ' '],
  ['^(\\w+\\s?)*$', 'a '],
  ['.*.*.*=.*;', 'a'],
])('%s rejects a long near match that would stall a backtracking engine', (source, unit) => {
  expect(matches(source, `${unit.repeat(20_000)}\n!`)).toBe(false);
});

describe('a pattern that needs backtracking is rejected:', () => {
  test.each([
    ['(a)\\1', /back references/],
    ['(?<x>a)\\k<x>', /back references/],
    ['(?=a)b', /look-around/],
    ['(?!a)b', /look-around/],
    ['(?<=a)b', /look-around/],
    ['(?<!a)b', /look-around/],
    ['(a{1000}){1000}', /repeat/],
    ['(((((){500}){500}){500}){500})*', /repeat/],
    ['a{999999999999}b*', /repeat/],
    [`${'('.repeat(1200)}a*${')'.repeat(1200)}`, /nest/],
    ['(', /Invalid regular expression/],
  ])('%s', (source, says) => {
    expect(compileRegex(source)).toMatchObject({ error: expect.stringMatching(says) });
  });
});

test.each([
  ['^web-[0-9]+$', 'web-12', 'web-'],
  ['^\\p{Lu}+$', 'ÄDMIN', 'Admin'],
  ['^\\pL\\z', 'é', '1'],
  ['(?i)^get', 'GET /', 'PUT /'],
  ['^[[:alpha:]\\s]+$', 'a b', 'a1'],
  ['^(?<id>\\d+)\\/$', '12/', '12'],
  ['^\\u00e9\\s.$', 'é\u00a0😀', 'e x'],
  ['^[\\w-.]+$', 'a-b.c', 'a b'],
  ['\\Q[]\\1\\E', '[]\\1', '1'],
])('%s matches %s but not %s', (source, good, bad) => {
  expect([matches(source, good), matches(source, bad)]).toEqual([true, false]);
});
