import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { verdictIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

const home = process.cwd();
const SYSTEM = [join(home, 'specs/create-pod'), '--system', join(home, 'reference-impl/simulation/index.ts')];
const CHECK = ['check', 'flow.mmd', '--trace', 'trace.ndjson'];
const SEND = ['--', process.execPath, 'send.mjs'];
const MINE = 'export const work = "of a whole day";\n';

/** Sends one trace, in which a token from a reply comes back in a header and in a path. */
const SENDER = `
const text = (key, stringValue) => ({ key, value: { stringValue } });
const span = (at, name, attributes) => ({
  traceId: '1'.repeat(32), spanId: String(at).repeat(16), name, kind: 3, attributes: [text('peer.service', 'B'), ...attributes],
  startTimeUnixNano: at + '000000000', endTimeUnixNano: at + '500000000',
});
const spans = [
  span(1, 'first', [text('access_token', 'FAKE1a2b3c'), text('db.password', 'FAKEword'), text('card', '4111')]),
  span(2, 'second', [text('authorization', 'Bearer FAKE1a2b3c'), text('link', '/reset/FAKE1a2b3c')]),
];
const body = JSON.stringify({ resourceSpans: [{ resource: { attributes: [text('service.name', 'A')] }, scopeSpans: [{ spans }] }] });
await fetch(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', { method: 'POST', headers: { 'content-type': 'application/json' }, body });
`;

beforeEach(() => {
  process.chdir(mkdtempSync(join(tmpdir(), 'asdrawn-test-')));
  mkdirSync('out');
  writeFileSync('flow.mmd', 'sequenceDiagram\n  A->>B: first\n  A->>B: second\n');
  const events = ['first', 'second'].map((label, at) => ({ seq: at + 1, from: 'A', to: 'B', kind: 'async', label }));
  writeFileSync('trace.ndjson', events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  writeFileSync('send.mjs', SENDER);
});
afterEach(() => {
  const folder = process.cwd();
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

const run = (...args: string[]): Promise<number> => runProgram(verdictIo(), args, '0');
const read = (file: string): string => readFileSync(file, 'utf8');
const textsIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((one) => (one.isFile() ? read(join(folder, one.name)) : []));

const REPORTS = ['html', 'junit', 'sarif', 'markdown', 'badge', 'svg'];
const FUZZ = ['fuzz', ...SYSTEM, '--runs=1', '--seed=1', '--out=out'];
const FAULTS = ['fuzz', 'flow.mmd', '--out=out'];

test.each([
  ...[...REPORTS, 'save-result'].map((flag) => ['out/mine.svg', [...CHECK, `--${flag}=out/mine.svg`]] as const),
  ['out/flow.svg', [...CHECK, '--svg=out']],
  ['out/mine.mjs', ['check', 'flow.mmd', '--save-trace=out/mine.mjs', ...SEND]],
  ['out/mine.jsonl', ['check', 'flow.mmd', '--save-trace=out/mine.jsonl', ...SEND]],
  ['out/mine.mjs', ['conformance', ...SYSTEM, '--save-trace=out/mine.mjs']],
  ['out/mine.mjs', ['conformance', ...SYSTEM, '--grid', '--quick', '--replay=pod', '--save-trace=out/mine.mjs']],
  ['out/mine.mjs', [...FUZZ, '--html=out/mine.mjs']],
  ['out/mine.mjs', [...FUZZ, '--junit=out/mine.mjs']],
  ['out/traces/1.ndjson', [...FUZZ, '--keep-traces']],
  ['out/mine.mjs', [...FAULTS, '--html=out/mine.mjs', ...SEND]],
  ['out/mine.mjs', [...FAULTS, '--junit=out/mine.mjs', ...SEND]],
  ['out/latest.log', [...FAULTS, ...SEND]],
  ['out/mine.mjs', ['bind', 'flow.mmd', '--trace=trace.ndjson', '--force', '--out=out/mine.mjs']],
  ['out/first.mmd', ['record', '--trace=trace.ndjson', '--force', '--out=out']],
])("%s is the user's, and case %# does not lose it", async (file, args) => {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, MINE);
  await run(...args);
  expect(textsIn(dirname(file))).toContain(MINE);
  // Otherwise the command may have failed before it wrote anything.
  expect(read(file) === MINE).toBe(args.includes('--svg=out'));
});

describe.each(REPORTS)('--%s', (flag) => {
  const args = [...CHECK, `--${flag}=out/report.svg`];

  test('replaces its own report without a copy', async () => {
    await run(...args);
    appendFileSync('flow.mmd', '  A->>B: third\n');
    await run(...args);
    expect(readdirSync('out')).toEqual(['report.svg']);
  });

  test.each([[[]], [['--no-such-flag']]])('keeps a copy of a report that was edited, with %j', async (more) => {
    await run(...args);
    const edited = read('out/report.svg').replace(/$/, 'reviewed\n');
    writeFileSync('out/report.svg', edited);
    await run(...args, ...more);
    expect(read('out/report.svg.bak')).toBe(edited);
  });
});

test('--svg FOLDER neither deletes nor loses an SVG that was edited', async () => {
  await run(...CHECK, '--svg=out');
  const edited = read('out/flow.svg').replace('first', 'FIRST');
  for (const name of ['flow', 'slide']) writeFileSync(`out/${name}.svg`, edited);
  expect(await run(...CHECK, '--svg=out')).toBe(0);
  expect([read('out/slide.svg'), read('out/flow.svg.bak')]).toEqual([edited, edited]);
});

test('an SVG whose line ends git has converted counts as unchanged', async () => {
  await run(...CHECK, '--svg=out');
  writeFileSync('out/flow.svg', read('out/flow.svg').replaceAll('\n', '\r\n'));
  await run(...CHECK, '--svg=out');
  expect(readdirSync('out')).toEqual(['flow.svg']);
});

describe('a saved trace', () => {
  const modeOf = (file: string): number => (process.platform === 'win32' ? 0o600 : statSync(file).mode & 0o777);

  test('of spans is private, has equal placeholders for equal secrets, and replays', async () => {
    writeFileSync('out/t.jsonl.gz', '', { mode: 0o644 });
    for (let count = 0; count < 2; count++)
      expect(await run('check', 'flow.mmd', '--save-trace=out/t.jsonl.gz', ...SEND)).toBe(0);
    const text = gunzipSync(readFileSync('out/t.jsonl.gz')).toString();
    const [token, password, ...repeats] = text.match(/hashed-\w+/g) ?? [];
    expect([text.includes('FAKE'), text.includes('4111'), token === password]).toEqual([false, true, false]);
    expect([repeats, modeOf('out/t.jsonl.gz'), readdirSync('out')]).toEqual([[token, token], 0o600, ['t.jsonl.gz']]);
    expect(await run('check', 'flow.mmd', '--trace=out/t.jsonl.gz')).toBe(0);
  });

  test('of a control plane is private, and replays', async () => {
    expect(await run('conformance', ...SYSTEM, '--save-trace=out/t.ndjson')).toBe(0);
    expect(modeOf('out/t.ndjson')).toBe(0o600);
    expect(await run('check', SYSTEM[0]!, '--trace=out/t.ndjson')).toBe(0);
  });
});
