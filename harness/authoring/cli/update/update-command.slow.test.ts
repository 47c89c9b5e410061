import {
  chmodSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { applyPatch } from 'jsdiff';
import { captureIo, readShorthand } from '../../../testing/index.ts';
import { runProgram } from '../../../cli/index.ts';
import { writeChanges } from './write-changes.ts';

let folder: string;
const path = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(path(name), 'utf8');
function write(name: string, content: string | Buffer): string {
  writeFileSync(path(name), content);
  return path(name);
}

const STALE = 'sequenceDiagram\n\tWeb->>Shop: POST /orders\n\tShop->>Bank: POST /charges\n\tShop-->>Web: 200';
const FRESH = STALE.replace('200', '201');
const REQUEST = 'Web -> Shop POST /orders call=1\nShop -> Bank POST /charges\nShop -> Web 201 reply=1';
const traceOf = (events: string): string =>
  write(
    'trace.jsonl',
    readShorthand(events)
      .events.map(({ event }) => `${JSON.stringify(event)}\n`)
      .join(''),
  );

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-update-'));
  traceOf(REQUEST);
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function run(...args: string[]) {
  const io = captureIo();
  const source = args.includes('--') ? [] : ['--trace', path('trace.jsonl')];
  const code = await runProgram(io, [...args, ...source], '0');
  return { code, out: io.printed(), err: io.complained() };
}

test('without --write, standard output is a diff that applies, and no file changes', async () => {
  const before = `\ufeff${STALE.replaceAll('\n', '\r\n')}`;
  const { code, out, err } = await run('update', write('flow.mmd', before));
  expect(code).toBe(0);
  expect(applyPatch(before, out, { autoConvertLineEndings: false })).toBe(before.replace('200', '201'));
  expect(err).toContain('change the status of "200" to 201 (1 of 1 request)');
  expect(read('flow.mmd')).toBe(before);
});

test.each<[string, (text: string) => Buffer]>([
  ['CRLF and a byte order mark', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}\r\n`)],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}\n`, 'utf16le')],
  ['a missing last line break', (text) => Buffer.from(text)],
])('--write keeps %s', async (_, encode) => {
  traceOf(`${REQUEST}\nShop -> Bank POST /fees`);
  expect((await run('update', write('flow.mmd', encode(STALE)), '--write')).code).toBe(0);
  expect(readFileSync(path('flow.mmd'))).toEqual(encode(`${FRESH}\n\tShop-)Bank: POST /fees`));
});

test('--write keeps permissions and symbolic links, and leaves only a copy', async () => {
  chmodSync(write('real.mmd', STALE), 0o640);
  symlinkSync(path('real.mmd'), path('link.mmd'));
  await run('update', path('link.mmd'), '--write');
  expect(read('real.mmd')).toBe(FRESH);
  expect([lstatSync(path('link.mmd')).isSymbolicLink(), statSync(path('real.mmd')).mode & 0o777]).toEqual([
    true,
    0o640,
  ]);
  expect(readdirSync(folder).sort()).toEqual(['link.mmd', 'link.mmd.bak', 'real.mmd', 'trace.jsonl']);
});

test('--write keeps each earlier version as a copy, and names it', async () => {
  const first = `${STALE}\n\tShop-)Books: record - the regulator needs this`;
  expect((await run('update', write('flow.mmd', first), '--write')).err).toContain(`backup: ${path('flow.mmd.bak')}`);
  await run('update', write('flow.mmd', STALE), '--write');
  await run('update', path('flow.mmd'), '--write');
  expect(['flow.mmd.bak', 'flow.mmd.2.bak', 'flow.mmd'].map(read)).toEqual([first, STALE, FRESH]);
  expect(readdirSync(folder)).toHaveLength(4);
});

test('--write changes nothing if it cannot keep the copy', async () => {
  // With ".bak", the name is too long for the file system.
  const name = `${'a'.repeat(250)}.mmd`;
  const { code, err } = await run('update', write(name, STALE), '--write');
  expect([code, err.includes('CLI502'), read(name), readdirSync(folder).length]).toEqual([2, true, STALE, 2]);
});

test('no file is written if one has changed since it was read', async () => {
  const changes = [
    { file: write('flow.mmd', STALE), before: STALE, after: FRESH },
    { file: write('flow.bindings.yaml', 'retry: 2\n'), before: 'retry: 1\n', after: '' },
  ];
  expect((await writeChanges(changes))?.problem.code).toBe('CLI605');
  expect([read('flow.mmd'), read('flow.bindings.yaml'), readdirSync(folder).length]).toEqual([STALE, 'retry: 2\n', 3]);
});

test('each diagram of a document is updated, and one refusal does not hold back the others', async () => {
  const other = 'sequenceDiagram\n  Web->>Shop: GET /other';
  const page = (...diagrams: string[]) =>
    diagrams.map((text, at) => `## D${at}\n\n\`\`\`mermaid\n${text}\n\`\`\`\n`).join('\n');
  const { code, err } = await run(
    'update',
    write('flow.md', page(`${STALE}\n\tShop->>Bank: audit`, other, STALE)),
    '--write',
  );
  expect([code, read('flow.md')]).toEqual([4, page(FRESH, other, FRESH)]);
  expect(err).toContain('CLI604 "D1" was not updated');
});

test('a diagram that the config expects to fail is left alone', async () => {
  write('flow.mmd', STALE);
  const config = write(
    'config.yaml',
    'version: 1\nspecs: flow.mmd\nexpectedFailures: [{ diagram: flow.mmd, reason: a known bug }]\n',
  );
  expect(await run('update', '--config', config)).toMatchObject({ code: 0, out: '' });
  expect((await run('update', '--config', write('config.yaml', 'version: 1\nspecs: flow.mmd\n'))).out).toContain(
    '+\tShop-->>Web: 201',
  );
});

test.each([
  ['CLI601', 1, REQUEST, [], 'forbid:\n  charge: POST /charges\n'],
  ['CLI602', 1, REQUEST, ['--max-partition-events', '2'], undefined],
  ['CLI603', 3, 'Web -> Shop POST /orders call=1\nShop -> Bank POST /charges', [], undefined],
  ['CLI603', 3, 'Web -> Shop POST /orders call=1', ['--partial'], undefined],
  ['CLI604', 4, 'Web -> Shop GET /health', [], undefined],
])('%s exits with %i and changes nothing', async (diagnostic, code, events, flags, binding) => {
  traceOf(events);
  if (binding !== undefined) write('flow.bindings.yaml', binding);
  const result = await run('update', write('flow.mmd', STALE), '--write', ...flags);
  expect(result).toEqual({ code, out: '', err: expect.stringContaining(diagnostic) });
  expect(read('flow.mmd')).toBe(STALE);
});

test.each([0, 1])('a command runs once, and its trace is used only if it succeeds: exit code %i', async (exit) => {
  const spans = join(import.meta.dirname, '../../../extras/spans/testdata/tickets/bug-wrong-status.jsonl.gz');
  const diagram = readFileSync(join(spans, '../technical.mmd'), 'utf8');
  const script = `fs.appendFileSync(process.argv[1], 'x'); process.exitCode = ${exit};
    const lines = zlib.gunzipSync(fs.readFileSync(process.argv[2])).toString().trim().split('\\n');
    const body = JSON.stringify({ resourceSpans: lines.flatMap((line) => JSON.parse(line).resourceSpans) });
    const options = { method: 'POST', headers: { 'content-type': 'application/json' }, agent: false };
    http.request(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', options, (reply) => reply.resume()).end(body);`;
  const command = ['--', process.execPath, '-e', script, path('runs'), spans];
  const { code } = await run('update', write('flow.mmd', diagram), '--write', '--quiet-period', '10ms', ...command);
  expect([code, read('runs'), read('flow.mmd').includes('200 OK')]).toEqual([exit * 2, 'x', exit === 0]);
});

describe('a failed check', () => {
  const reports = (): string[] => ['--html', path('report.html'), '--markdown', path('report.md')];

  test('names the command, and its reports show the diff as text', async () => {
    const { code, out } = await run('check', write('flow.mmd', `${STALE} <b>\`\`\`</b>`), ...reports());
    expect([code, out]).toEqual([1, expect.stringContaining(`update ${path('flow.mmd')} --write --trace`)]);
    expect(read('report.md')).toMatch(/^````diff\n[^]*^\+ {4}Shop-->>Web: 201 <b>```<\/b>\n[^]*^````$/m);
    expect(read('report.html')).toMatch(/class="ok">\s*\+ {4}Shop--&gt;&gt;Web: 201 &lt;b&gt;/);
  });

  test('masks secrets in the diff', async () => {
    await run('check', write('flow.mmd', `${STALE}\n\t%% Authorization: Bearer abcDEF123456ghiJKL789`), ...reports());
    expect(read('report.md')).toContain('```diff');
    expect(read('report.md') + read('report.html')).not.toContain('abcDEF123456ghiJKL789');
  });

  test('shows no diff if update would refuse', async () => {
    write('flow.bindings.yaml', 'forbid:\n  charge: POST /charges\n');
    expect((await run('check', write('flow.mmd', STALE), ...reports())).code).toBe(1);
    expect(read('report.md') + read('report.html')).not.toContain('out of date');
  });
});
