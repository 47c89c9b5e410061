import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';

type Exceptions = Record<string, { reason: string; imports: string[] }>;

const LIST = 'tests/architecture/seam/exceptions.json';
const exceptions = JSON.parse(readFileSync(LIST, 'utf8')) as Exceptions;

/** How `file` names `target`, which is a path below `harness/`. */
const specifier = (file: string, target: string): string =>
  posix.relative(posix.dirname(file), `harness/${target}`).replace(/^(?!\.)/, './');

describe('the list of exceptions', () => {
  test.each(Object.entries(exceptions))('%s has a reason, and still needs each import', (file, { reason, imports }) => {
    const source = readFileSync(file, 'utf8');
    expect(reason).toMatch(/\w \w.*\.$/);
    expect(imports).not.toEqual([]);
    expect(imports.filter((target) => !source.includes(`'${specifier(file, target)}'`))).toEqual([]);
  });

  // Only the numbers are compared, so that a file can be renamed or moved.
  (existsSync('.git') ? test : test.skip)('has not grown since any commit (needs a git checkout)', () => {
    const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' });
    const importsOf = (list: Exceptions) => Object.values(list).flatMap(({ imports }) => imports);
    const hasGrownSince = (commit: string) => {
      const earlier = JSON.parse(git('show', `${commit}:${LIST}`)) as Exceptions;
      const hasMoreFiles = Object.keys(exceptions).length > Object.keys(earlier).length;
      return hasMoreFiles || importsOf(exceptions).length > importsOf(earlier).length;
    };
    expect((git('log', '--format=%h', '--', LIST).match(/\w+/g) ?? []).filter(hasGrownSince)).toEqual([]);
  });
});

describe('the import rules', () => {
  const STATEMENTS = {
    value: (path: string) => `export { one } from '${path}';`,
    type: (path: string) => `export type { One } from '${path}';`,
    lazy: (path: string) => `export const load = () => import('${path}');`,
  };
  const CASES = [
    ['cli/new-value.ts', 'value', 'authoring/bind/index.ts', 'one-seam'],
    ['cli/new-type.ts', 'type', 'extras/spans/receiver/index.ts', 'one-seam'],
    ['cli/new-lazy.ts', 'lazy', 'extras/calls/cli/write-lock.ts', 'one-seam'],
    ['new-folder/index.ts', 'value', 'extras/calls/index.ts', 'one-seam'],
    ['cli/actions/explain-command.ts', 'lazy', 'authoring/cli/unmatched.ts', 'one-seam'],
    ['extras/calls/cli/new.ts', 'value', 'authoring/bind/index.ts', 'extras-do-not-author'],
    ['cli/actions/check-command.ts', 'lazy', 'authoring/cli/remedies/for-check.ts', 'nothing'],
    ['cli/commands/table.ts', 'lazy', 'authoring/cli/commands/new.ts', 'nothing'],
    ['sources/table.ts', 'value', 'extras/calls/index.ts', 'nothing'],
  ] as const;

  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-seam-'));
  let violations: { from: string; rule: { name: string } }[] = [];

  function write(file: string, text: string): void {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }

  beforeAll(() => {
    write('tsconfig.json', '{}');
    for (const [file, kind, target] of CASES) {
      write(`harness/${target}`, 'export const one = 1;\nexport type One = 1;\n');
      write(`harness/${file}`, STATEMENTS[kind](specifier(`harness/${file}`, target)));
    }
    const cruiser = resolve('node_modules/dependency-cruiser/bin/dependency-cruiser.mjs');
    const args = [cruiser, '--config', resolve('.dependency-cruiser.cjs'), '--output-type', 'json', 'harness'];
    const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    ({ violations } = (JSON.parse(stdout) as { summary: { violations: typeof violations } }).summary);
  });

  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  test.each(CASES)('%s, with a %s import of %s, breaks %s', (file, _kind, _target, rule) => {
    const broken = violations.filter(({ from }) => from === `harness/${file}`).map((one) => one.rule.name);
    expect(broken).toEqual(rule === 'nothing' ? [] : [rule]);
  });
});
