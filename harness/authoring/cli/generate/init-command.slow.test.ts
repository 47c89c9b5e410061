import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { verdictIo } from '../../../testing/index.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { runProgram } from '../../../cli/index.ts';
import { configText } from './init-config.ts';

const data = (system: string, file = '') => join(import.meta.dirname, '../../../extras/spans/testdata', system, file);
const GOOD = data('shop', 'good.jsonl.gz');
const read = (file: string) => readFileSync(file, 'utf8');

async function run(...args: string[]) {
  const io = verdictIo();
  return { code: await runProgram(io, args, '0.0.0'), out: io.printed(), err: io.complained() };
}

const home = process.cwd();
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  process.chdir(folder);
});
afterEach(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

test.each(['shop', 'quotes'])(
  'the prose diagram of %s needs review, and gives every expected verdict once bind accepts the guesses',
  async (system) => {
    cpSync(data(system, 'prose.mmd'), 'prose.mmd');
    const good = data(system, 'good.jsonl.gz');
    expect((await run('check', 'prose.mmd', '--trace', good)).out).toContain(': asdrawn bind prose.mmd');
    await run('init', '--trace', good);
    expect((await run('check')).code).toBe(3);
    await run('bind', 'prose.mmd', '--trace', good, '--force');
    const rows = read(data(system, 'expected.tsv'))
      .split('\n')
      .filter((row) => row.startsWith('prose'));
    expect(rows.length).toBeGreaterThan(5);
    for (const [, trace = '', exit, lines = ''] of rows.map((row) => row.split('\t'))) {
      const { code, out } = await run('check', 'prose.mmd', '--no-config', '--json', '--trace', data(system, trace));
      expect([trace, code]).toEqual([trace, Number(exit)]);
      const { instances, arrows } = (JSON.parse(out) as RunVerdict).specs[0]!;
      for (const { arrow } of instances.flatMap(({ violations }) => violations.slice(0, 1)))
        expect(lines.split('|')).toContain(String(arrows[arrow!]?.line));
    }
  },
);

describe('a project with a technical, a prose and an unexercised diagram', () => {
  beforeEach(() => {
    mkdirSync('docs');
    for (const file of ['prose.mmd', 'technical.mmd']) cpSync(data('shop', file), join('docs', file));
    // The shape and some words of this flow also fit the start of a checkout, but its route never occurs.
    writeFileSync(
      'docs/cancel.mmd',
      'sequenceDiagram\nUser->>Gateway: POST /cancel\nGateway->>Orders: Cancel order\nOrders->>Payments: Refund\n',
    );
  });

  test('has the empty files of a killed init filled by the next one', async () => {
    const files = ['asdrawn.config.yaml', 'docs/technical.bindings.yaml'];
    for (const file of files) writeFileSync(file, '');
    writeFileSync('docs/prose.bindings.yaml', '# mine\n{}\n');
    await run('init', '--trace', GOOD);
    expect(files.map(read)).toEqual([expect.stringContaining('specs:'), expect.stringContaining('errors:')]);
    expect(read('docs/prose.bindings.yaml')).toBe('# mine\n{}\n');
  });

  test('gets no binding while its config has an error', async () => {
    writeFileSync('asdrawn.config.yaml', 'specs: [\n');
    const { code, err } = await run('init', '--trace', GOOD);
    expect([code, existsSync('docs/technical.bindings.yaml')]).toEqual([2, false]);
    expect(err).toContain('asdrawn.config.yaml:');
    expect(read('asdrawn.config.yaml')).toBe('specs: [\n');
  });

  test('gets a gate that passes, and fails on a bug', async () => {
    expect((await run('init', '--trace', GOOD)).code).toBe(0);
    expect(parse(read('asdrawn.config.yaml'))).toMatchObject({
      specs: ['docs'],
      allowUnexercised: ['docs/cancel.mmd'],
    });
    expect(['cancel', 'prose', 'technical'].filter((name) => existsSync(`docs/${name}.bindings.yaml`))).toEqual([
      'prose',
      'technical',
    ]);
    expect(parse(readFileSync('docs/technical.bindings.yaml', 'utf8'))).toEqual({
      unawaited: 'violate',
      errors: 'violate',
      closed: 'writes',
      checked: expect.arrayContaining(['Orders -> Payments: POST /charges']),
    });
    expect((await run('check')).code).toBe(3);
    await run('bind', 'docs/prose.mmd', '--trace', GOOD, '--force');
    expect((await run('check')).code).toBe(0);
    expect((await run('check', '--trace', data('shop', 'bug-double-charge.jsonl.gz'))).code).toBe(1);
  });

  test('does not call a diagram unexercised that it could not map', async () => {
    writeFileSync('docs/cancel.mmd', read('docs/cancel.mmd').replace('POST /cancel', 'Cancel'));
    await run('init', 'docs/cancel.mmd', '--trace', GOOD);
    expect(read('asdrawn.config.yaml')).not.toMatch(/^allowUnexercised/m);
    expect((await run('check')).code).toBe(3);
  });

  test('does not get a gate that excuses a bug in the sample', async () => {
    expect((await run('init', '--trace', data('shop', 'bug-skipped-call.jsonl.gz'))).out).toContain(
      'check will return 1',
    );
    expect((await run('check', 'docs/technical.mmd')).code).toBe(1);
    expect((await run('check', 'docs/prose.mmd')).code).toBe(3);
  });

  test('gets one table, and a gate that an unreadable diagram does not block', async () => {
    const fenced = (title: string, text: string) => `# ${title}\n\n~~~mermaid\n${text}\n~~~\n\n`;
    const broken = 'sequenceDiagram\nA->>: x';
    writeFileSync('docs/broken.mmd', broken);
    writeFileSync('README.md', fenced('Good', read('docs/technical.mmd')) + fenced('Broken', broken));
    const { code, out, err } = await run('init', '--trace', GOOD);
    expect([code, err]).toEqual([0, '']);
    expect(out.match(/^[✓◐○?!✗] .*?  \S+/gmu)?.map((row) => row.replace(/ +/g, ' '))).toEqual([
      expect.stringMatching(/^✓ conforms README.md/),
      '✓ conforms docs/technical.mmd',
      '○ not exercised docs/cancel.mmd',
      '? inconclusive docs/prose.mmd',
      '! unreadable README.md#Broken',
      '! unreadable docs/broken.mmd',
    ]);
    expect(out).toMatch(/technical.mmd +9 of 9 calls checked\n/);
    expect(out).toMatch(/prose.mmd +0 of 9 calls checked; needs review: lines 9, 10, /);
    expect(out).toMatch(/broken.mmd +line 2: message has no receiver/);
    await run('bind', 'docs/prose.mmd', '--trace', GOOD, '--force');
    expect((await run('check')).code).toBe(0);
    expect((await run('check', 'README.md', '--trace', data('shop', 'bug-double-charge.jsonl.gz'))).code).toBe(1);
    expect((await run('check', 'README.md', '--diagram', 'Broken')).code).toBe(2);
    expect(JSON.parse((await run('explain', 'README.md', '--json')).out)).toMatchObject({
      specs: [{ outcome: 'conforms' }],
    });
  });

  test('learns where a diagram is stale', async () => {
    const line =
      read('docs/technical.mmd')
        .split('\n')
        .findIndex((text) => text.includes('POST /charges')) + 1;
    const { out } = await run('init', '--trace', data('shop', 'bug-double-charge.jsonl.gz'));
    expect(out).toMatch(new RegExp(`✗ violates +docs/technical.mmd +line ${line}: .*POST /charges`));
  });

  test('exits with 2 if its existing config may not exclude an unreadable diagram', async () => {
    writeFileSync('asdrawn.config.yaml', 'version: 1\n');
    writeFileSync('docs/broken.mmd', 'sequenceDiagram\nA->>: x');
    expect(await run('init', '--trace', GOOD)).toMatchObject({ code: 2, out: expect.stringContaining('! unreadable') });
  });

  test('asks for a fix, and not for a recording, if no diagram can be read', async () => {
    writeFileSync('docs/broken.mmd', 'sequenceDiagram\nA->>: x');
    const { code, err } = await run('init', 'docs/broken.mmd', '--trace', GOOD);
    expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(/Fix the errors above, and try again.\n$/) });
  });

  test('keeps its existing files', async () => {
    const files = ['asdrawn.config.yaml', 'docs/prose.bindings.yml'];
    for (const file of files) writeFileSync(file, '# mine\n');
    await run('init', '--trace', GOOD);
    expect(files.map(read)).toEqual(['# mine\n', '# mine\n']);
    expect(existsSync('docs/prose.bindings.yaml')).toBe(false);
  });

  test('gets no config without events', async () => {
    expect(await run('init')).toMatchObject({ code: 0, out: expect.stringContaining('found 3 diagrams') });
    const span = {
      traceId: 'a'.repeat(32),
      spanId: 'b'.repeat(16),
      name: 'tcp.connect',
      startTimeUnixNano: '1',
      endTimeUnixNano: '2',
    };
    writeFileSync('idle.json', JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] }));
    expect(await run('init', '--trace', 'idle.json')).toMatchObject({
      code: 2,
      err: expect.stringContaining('CLI501'),
    });
    expect(existsSync('asdrawn.config.yaml')).toBe(false);
  });
});

describe('a page with three diagrams', () => {
  beforeEach(() => {
    const good = read(data('shop', 'technical.mmd')).replace(/^ *title .*\n/mu, '');
    const sections = Object.entries({ 'Order #1': good, Copy: good, Broken: 'sequenceDiagram\nA->>: x' });
    writeFileSync('c#.md', sections.map(([name, text]) => `## ${name}\n\n~~~mermaid\n${text}\n~~~\n`).join('\n'));
  });

  test('gets a gate for the one that FILE#NAME names', async () => {
    const first = await run('init', './c#.md#Order #1', '--trace', GOOD, '--verbose');
    expect(first).toEqual({ code: 0, err: '', out: expect.stringMatching(/catches \d+ of \d+ planted faults/) });
    expect(parse(read('asdrawn.config.yaml'))).toMatchObject({
      specs: ['c#.md'],
      exclude: ['c#.md#Copy', 'c#.md#Broken'],
    });
    expect(parse(read('c#.bindings.yaml')).diagram).toBe('Order #1');
    expect(JSON.parse((await run('check', '--json')).out)).toMatchObject({
      exitCode: 0,
      specs: [{ spec: { name: 'Order #1' } }],
    });
    expect((await run('init', 'c#.md#Copy', '--trace', GOOD)).out).toMatch(/Not checked until .*: c#.md#Copy/);
  });

  test('has its names listed after a wrong one', async () => {
    expect(await run('init', 'c#.md#Cpoy', '--trace', GOOD)).toEqual({
      code: 2,
      out: '',
      err: expect.stringMatching(/CLI106[^]*Order #1, Copy, Broken/),
    });
  });

  test('gets the rules that its diagrams share once, in the config', async () => {
    expect((await run('init', '--trace', GOOD)).out).toContain('check will return 0');
    expect(parse(read('asdrawn.config.yaml'))).toMatchObject({
      unawaited: 'violate',
      errors: 'violate',
      closed: 'writes',
    });
    expect(read('c#.bindings.yaml')).not.toMatch(/^(?:unawaited|errors|closed):/mu);
  });
});

test('a project without diagrams is pointed to record', async () => {
  expect(await run('init')).toMatchObject({ code: 2, err: expect.stringContaining('asdrawn record') });
});

test('the config repeats the command, unless it contains a secret', () => {
  expect(parse(configText(['docs'], [], { command: ['run', '1', 'a: b'] })).command).toEqual(['run', '1', 'a: b']);
  expect(configText(['docs'], [], { command: ['run', 'postgres://app:FAKE@db/x'] })).not.toContain('FAKE');
});
