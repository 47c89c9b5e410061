import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { Linter } from 'eslint';
import { BASELINE_FILE, hasGrown, readBaseline, shrink, type Baseline } from './baseline.ts';
import { branchLimit } from './rule.ts';

const ifs = (count: number) => 'if (a) b();'.repeat(count);
const lint = (code: string, baseline: Baseline = {}) =>
  new Linter()
    .verify(
      code,
      { plugins: { local: { rules: { limit: branchLimit(baseline) } } }, rules: { 'local/limit': 2 } },
      'a.js',
    )
    .map(({ message }) => message.split('. ')[0]);

describe('the limit on branch points', () => {
  test.each([
    'if (a) b();',
    'a ? b : c;',
    'a && b;',
    'a || b;',
    'for (;;);',
    'for (a in b);',
    'for (a of b);',
    'while (a);',
    'do; while (a);',
    'switch (a) { case 1: default: }',
    'try {} catch {}',
  ])('counts %s once', (statement) => {
    expect(lint(`function f() { ${ifs(10)} ${statement} }`)).toEqual(['f has 11 branch points, and may have 10']);
  });

  test('counts no default value, optional chain or inner function', () => {
    expect(lint(`function f(a = 1) { ${ifs(10)} a?.b ?? c; return () => { ${ifs(10)} }; }`)).toEqual([]);
  });

  test.each([
    ['g', `const g = () => { ${ifs(11)} };`],
    ['constructor', `class A { constructor() { ${ifs(11)} } }`],
    ['f', `function f() { a.map(() => { ${ifs(11)} }); }`],
    ['the top level', ifs(11)],
  ])('names %s', (name, code) => {
    expect(lint(code)).toEqual([`${name} has 11 branch points, and may have 10`]);
  });

  const baseline = { 'a.js': { f: [12] } };
  const outdated = 'The baseline allows f more branch points than it has';

  test.each([
    ['stay', `function f() { ${ifs(12)} }`, []],
    ['not grow', `function f() { ${ifs(13)} }`, ['f has 13 branch points, and may have 12']],
    ['not keep what it no longer needs', `function f() { ${ifs(11)} }`, [outdated]],
    ['not excuse another', `function g() { ${ifs(12)} }`, ['g has 12 branch points, and may have 10', outdated]],
    [
      'not excuse its callback',
      `function f() { ${ifs(12)} a(() => { ${ifs(11)} }); }`,
      ['f has 11 branch points, and may have 10'],
    ],
  ])('a function in the baseline may %s', (_, code, messages) => {
    expect(lint(code, baseline).sort()).toEqual([...messages].sort());
  });
});

describe('the baseline', () => {
  test('is lowered, but never raised or extended', () => {
    const before = { a: { f: [15, 12], g: [11], h: [12] }, gone: { f: [11] } };
    const found = { a: { f: [13], h: [20, 11], added: [11] }, other: { f: [11] } };
    expect(shrink(before, found)).toEqual({ a: { f: [13], h: [12] } });
  });

  test.each([
    [false, { moved: { renamed: [15], g: [11] } }],
    [true, { a: { f: [16] } }],
    [true, { a: { f: [15], g: [12], h: [11] } }],
  ])('has grown: %s for %j', (expected, later) => {
    expect(hasGrown({ a: { f: [15], g: [12] } }, later)).toBe(expected);
  });

  test('names only files that exist', () => {
    expect(Object.keys(readBaseline()).filter((file) => !existsSync(file))).toEqual([]);
  });

  (existsSync('.git') ? test : test.skip)('has not grown since any commit (needs a git checkout)', () => {
    const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' });
    const commits = git('log', '--format=%h', '--', BASELINE_FILE).match(/\w+/g) ?? [];
    const baselineAt = (commit: string) => JSON.parse(git('show', `${commit}:${BASELINE_FILE}`)) as Baseline;
    expect(commits.filter((commit) => hasGrown(baselineAt(commit), readBaseline()))).toEqual([]);
  });
});
