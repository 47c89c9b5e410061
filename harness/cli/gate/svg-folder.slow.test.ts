import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { captureIo, readShorthand } from '../../testing/index.ts';
import { runProgram } from '../index.ts';
import { svgNames } from './svg-folder.ts';

describe('the name of an SVG', () => {
  const namesOf = (...specs: readonly (readonly [file: string, name: string])[]) =>
    svgNames(specs.map(([file, name]) => ({ spec: { file, name, dialect: 'mermaid' }, binding: null })));

  test.each([
    ['docs/checkout.md', 'Refund, in part', 'docs-checkout--refund-in-part.svg'],
    ['docs/login.mmd', 'login.mmd', 'docs-login.svg'],
    ['docs/a.md', '../../etc/x\\..\0:*', 'docs-a--etc-x.svg'],
    ['docs/a.md', '注文 Größe', 'docs-a--注文-größe.svg'],
    ['docs/a.md', 'GET /x?api_key=hunter2', 'docs-a--get-x-api-key.svg'],
    ['node_modules/asdrawn/specs/pod/diagram.mmd', 'diagram.mmd', 'asdrawn-specs-pod-diagram.svg'],
    ['_.md', '???', 'diagram.svg'],
  ])('of %s, case %#', (file, name, expected) => {
    expect(namesOf([file, name])).toEqual([expected]);
  });

  test('ends with a hash if it would collide, whatever the order of the diagrams', () => {
    const specs = [
      ['a/b.md', 'Pay'],
      ['a/b.md', 'PAY!'],
      ['a-b.md', 'Pay'],
      ['a.md', 'Pay'],
    ] as const;
    const names = namesOf(...specs);
    expect(new Set(names).size).toBe(4);
    expect(names.at(-1)).toBe('a--pay.svg');
    expect(namesOf(...specs.toReversed())).toEqual(names.toReversed());
    expect(new Set(namesOf(specs[0], specs[0])).size).toBe(2);
  });

  test('is short enough for a file system', () => {
    const names = namesOf(['a.md', `${'𠮷'.repeat(300)}a`], ['a.md', `${'𠮷'.repeat(300)}b`]);
    expect(new Set(names).size).toBe(2);
    for (const name of names) expect(Buffer.byteLength(name)).toBeLessThan(220);
  });
});

describe('--svg and --badge', () => {
  let folder = '';
  const path = (name: string): string => join(folder, name);
  const read = (name: string): string => readFileSync(path(name), 'utf8');
  const page = (...names: string[]): string =>
    names.map((name) => `# ${name}\n\n\`\`\`mermaid\nsequenceDiagram\nA-)B: buy\nB-)C: pay\n\`\`\`\n`).join('\n');

  function writeTrace(name: string, shorthand: string): void {
    const events = readShorthand(shorthand).events.map(({ event }) => event);
    const lines = [{ v: 1, kind: 'begin' }, ...events, { v: 1, kind: 'end' }].map((line) => JSON.stringify(line));
    writeFileSync(path(name), `${lines.join('\n')}\n`);
  }

  async function run(...args: string[]): Promise<string> {
    const io = captureIo();
    return `exit ${await runProgram(io, args, '0')}\n${io.complained()}`;
  }
  const check = (...flags: string[]): Promise<string> =>
    run('check', '--config', path('asdrawn.config.yaml'), ...flags);

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'asdrawn-svg-'));
    for (const name of ['.git', 'docs/out']) mkdirSync(path(name), { recursive: true });
    writeFileSync(path('docs/shop.md'), page('Buy', 'Again'));
    writeTrace('good.ndjson', 'A -> B  buy\nB -> C  pay');
    writeTrace('bad.ndjson', 'A -> B  buy');
    const reports = '{ svg: docs/out, badge: docs/out/badge.svg, markdown: docs/summary.md }';
    writeFileSync(path('asdrawn.config.yaml'), `version: 1\nspecs: [docs]\ntrace: good.ndjson\nreports: ${reports}\n`);
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  test('replace the files of an earlier run, and leave other files alone', async () => {
    writeFileSync(path('docs/out/logo.svg'), '<svg/>');
    expect(await check('--trace', path('bad.ndjson'))).toMatch(/^exit 1/);
    expect(readdirSync(path('docs/out'))).toEqual([
      'badge.svg',
      'docs-shop--again.svg',
      'docs-shop--buy.svg',
      'logo.svg',
    ]);
    expect(read('docs/out/docs-shop--buy.svg')).toContain('✗ violates');
    expect(read('docs/out/badge.svg')).toContain('failing: violates');
    writeFileSync(path('docs/shop.md'), page('Buy'));
    expect(await check()).toMatch(/^exit 0/);
    expect(readdirSync(path('docs/out'))).toEqual(['badge.svg', 'docs-shop--buy.svg', 'logo.svg']);
    expect(read('docs/out/badge.svg')).toContain('2 of 2 arrows checked');
  });

  test('the Mermaid in a summary is not checked as a diagram', async () => {
    await check('--trace', path('bad.ndjson'));
    expect(read('docs/summary.md')).toContain('```mermaid');
    expect(await run('check', path('docs'), '--trace', path('good.ndjson'), '--svg', path('all.svg'))).toMatch(
      /^exit 0/,
    );
    expect(read('all.svg').match(/class="name"/g)).toHaveLength(2);
  });

  test.each([
    ['a missing trace', () => check('--trace', path('missing.ndjson'))],
    ['a wrong flag', () => check('--no-such-flag')],
    [
      'a wrong flag without a config',
      () => run('check', '--svg', path('docs/out'), `--badge=${path('docs/out/badge.svg')}`, '-?'),
    ],
  ])('leave no pass behind after %s', async (_, fail) => {
    await check();
    expect(await fail()).toMatch(/^exit 2/);
    expect(readdirSync(path('docs/out'))).toEqual(['badge.svg']);
    expect(read('docs/out/badge.svg')).toContain('failing: error');
  });

  test("refuse to replace a user's file in the folder", async () => {
    writeFileSync(path('docs/out/docs-shop--again.svg'), '<svg/>');
    expect(await check()).toMatch(/^exit 2\n.*docs-shop--again.svg.* CLI109/);
    expect(read('docs/out/docs-shop--again.svg')).toBe('<svg/>');
    expect(existsSync(path('docs/out/docs-shop--buy.svg'))).toBe(false);
  });

  test('follow no link out of the folder', async () => {
    await check('--svg', path('all.svg'));
    const before = read('all.svg');
    symlinkSync(path('all.svg'), path('docs/out/docs-shop--buy.svg'));
    expect(await check()).toMatch(/^exit 2\n.* CLI109/);
    expect(read('all.svg')).toBe(before);
  });

  test.each([
    ['--svg', 'docs/shop.md', 'CLI102'],
    ['--badge', 'docs/shop.md', 'CLI109'],
    ['--badge', 'docs', 'CLI102'],
  ])('%s %s is the error %s', async (flag, name, code) => {
    expect(await check(flag, path(name))).toMatch(new RegExp(`^exit 2\\n.* ${code} `));
    expect(read('docs/shop.md')).toBe(page('Buy', 'Again'));
  });

  test('merge writes the same files as check', async () => {
    await check('--save-result', path('result.json'));
    const flags = ['--no-config', '--svg', path('merged'), '--badge', path('merged/badge.svg')];
    expect(await run('merge', path('result.json'), ...flags)).toMatch(/^exit 0/);
    const contentsOf = (name: string) => readdirSync(path(name)).map((file) => [file, read(join(name, file))]);
    expect(contentsOf('merged')).toEqual(contentsOf('docs/out'));
  });
});
