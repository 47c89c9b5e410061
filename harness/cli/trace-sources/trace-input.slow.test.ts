import { afterAll, describe, expect, test } from '@jest/globals';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { startReceiver } from '../../extras/spans/receiver/index.ts';
import { verdictIo } from '../../testing/index.ts';
import {
  recordedSpans,
  recordingPath,
  toJaegerJson,
  toOtlpJson,
  toOtlpProtobuf,
  toZipkinJson,
} from '../../extras/spans/testing/otlp.ts';
import { runProgram } from '../program.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function write(name: string, content: string | Buffer): string {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function check(...args: string[]) {
  const io = verdictIo();
  return { code: await runProgram(io, ['check', ...args], '0'), out: io.printed(), err: io.complained() };
}

const spec = recordingPath('quotes/technical.mmd');
const spans = recordedSpans('quotes/good');
const good = write('good.json', toOtlpJson(spans));
const talk = write('talk.mmd', 'sequenceDiagram\n  A->>B: ask\n  B-->>A: answer\n');
const ASK = '{"kind":"begin"}\n{"seq":1,"id":"1","from":"A","to":"B","kind":"call","label":"ask"}\n';
const ANSWER = '{"seq":2,"from":"B","to":"A","kind":"reply","label":"answer","replyTo":"1"}\n';
const PASS = { code: 0, out: expect.stringContaining('12 instances') };

describe('--trace', () => {
  test('joins files of different formats, given as a folder, a glob or repeated flags', async () => {
    const of = (service: string) => spans.filter(({ resource }) => resource.service === service);
    const files = [
      write('all/quotes.pb.gz', gzipSync(await toOtlpProtobuf(toOtlpJson(of('quotes'))))),
      write('all/pricing.json', toJaegerJson(of('pricing'))),
      write('all/more/others.json', toOtlpJson([...of('notifier'), ...of('mailer')])),
      write('all/idle.jsonl', ''),
    ];
    write('all/README.md', 'The files have "resourceSpans": lists.');
    write('all/settings.json', '{"retries": 3}');
    expect(await check(spec, '--trace', join(folder, 'all'))).toMatchObject({
      ...PASS,
      err: expect.stringMatching(/settings.json.*CLI402/),
    });
    expect(await check('--trace', ...files, spec)).toMatchObject(PASS);
    expect(await check(spec, ...files.flatMap((file) => ['--trace', file]))).toMatchObject(PASS);
  });

  test('reads spans from standard input', async () => {
    expect(await runProgram(verdictIo(toZipkinJson(spans)), ['check', spec, '--trace', '-'], '0')).toBe(0);
  });

  test('reads native traces that are gzipped or split over files', async () => {
    const ask = write('ask.gz', gzipSync(ASK));
    expect((await check(talk, '--trace', ask)).code).toBe(1);
    expect(await check(talk, '--trace', write('answer.ndjson', ANSWER), '--trace', ask)).toMatchObject({
      code: 0,
      err: '',
    });
  });

  test('with --partial accepts a native trace that ends inside a character', async () => {
    const file = write('cut.ndjson', Buffer.from(`${ASK}{"seq":2,"label":"é`).subarray(0, -1));
    expect([(await check(talk, '--trace', file, '--partial')).code, (await check(talk, '--trace', file)).code]).toEqual(
      [3, 2],
    );
  });

  test('may be followed by -- and the specs', async () => {
    expect(await check('--trace', good, '--', spec)).toMatchObject(PASS);
  });
});

describe('-- COMMAND', () => {
  const sender = write(
    'send.cjs',
    `for (const file of process.argv.slice(2)) {
      if (file === '--fail') process.exitCode = 7;
      else require('http')
        .request(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', { method: 'POST', headers: { 'content-type': 'application/json', ...Object.fromEntries(new URLSearchParams(process.env.OTEL_EXPORTER_OTLP_HEADERS)) } }, (reply) => reply.resume())
        .end(require('fs').readFileSync(file));
    }`,
  );
  const saved = join(folder, 'saved.jsonl.gz');
  const sending = (...args: string[]) => [
    '--quiet-period',
    '0',
    '--save-trace',
    saved,
    '--',
    process.execPath,
    sender,
    ...args,
  ];

  test.each([
    ['correct spans pass', [good], 0],
    ['a bug is a violation', [write('bug.json', toOtlpJson(recordedSpans('quotes/bug-double-publish')))], 1],
    ['a rejected request prevents a pass', [good, write('broken.json', '{')], 3],
    ['a rejected span prevents a pass', [good, write('invalid.json', toOtlpJson([{ ...spans[0]!, spanId: '' }]))], 3],
  ])('%s, also in the saved trace', async (_, files, code) => {
    expect(await check(spec, ...sending(...files))).toMatchObject({ code });
    expect(await check(spec, '--trace', saved)).toMatchObject({ code });
  });

  test('the command gets the token of --token-file', async () => {
    expect(await check(spec, '--token-file', write('odd-token', 'a+b/c=,%d\n'), ...sending(good))).toMatchObject(PASS);
  });

  test('a failing command fails the run and the report', async () => {
    const { code, out, err } = await check(spec, '--json', ...sending(good, '--fail'));
    expect([code, JSON.parse(out).exitCode]).toEqual([2, 2]);
    expect(err).toContain('CLI415 the command failed with exit code 7');
  });

  test('no spans gives a hint about SDK set-up and flushing', async () => {
    expect(await check(spec, ...sending())).toMatchObject({
      code: 2,
      err: expect.stringMatching(/CLI414.*SDK.*flush/s),
    });
  });

  test('an address in use is an error', async () => {
    const other = await startReceiver({ onSpans: () => undefined });
    const result = await check(spec, '--listen', new URL(other.url).host, ...sending()).finally(other.close);
    expect(result).toMatchObject({ code: 2, err: expect.stringMatching(/CLI411.*--listen/s) });
  });
});

test('a trace in an unknown format gets one error', async () => {
  const { code, err } = await check(spec, '--trace', write('foreign.json', '{"context": {"trace_id": "0x1"}}\n'));
  expect([code, err.match(/\b[A-Z]{3}\d{3}\b/g)]).toEqual([2, ['CLI406']]);
});

test.each([
  ['CLI401', '--trace', dirname(write('none/notes.txt', 'text'))],
  ['CLI403', '--trace', good, write('native.ndjson', ASK)],
  ['unexpected end', '--trace', write('spans.zst', Buffer.from('28b52ffd00', 'hex'))],
  ['OTLP, Jaeger, Zipkin', '--trace', write('spans.csv', '1,2,GET\n')],
  ['CLI406', '--trace', good, write('other.json', '{\n  "context": {"trace_id": "0x1"}\n}\n')],
  ['CLI101', '--trace', write('cut.gz', gzipSync(ASK).subarray(0, 30))],
  ['SPN402', '--trace', good, '--trace', dirname(write('damaged/spans.json', '{"resourceSpans":[{'))],
  ['SPN408', '--trace', good, '--max-spans', '2'],
  ['CLI410', '--listen', '0.0.0.0:0'],
  ['CLI410', '--listen', '0.0.0.0:0', '--token-file', write('token', 'abc')],
  ['CLI411', '--listen', '0', '--tls-cert', good, '--tls-key', good],
  ['CLI412', '--listen', '0', '--tls-cert', good],
  ['CLI412', '--listen', '0', '--token-file', write('empty', '\n')],
  ['CLI413', '--', join(folder, 'no-such-program')],
  ['two sources', '--trace', good, '--', 'some-command'],
  ['no command follows', '--'],
  ['no receiver is started', '--trace', good, '--save-trace', join(folder, 'unused')],
  ['SCHEME://HOST', '--listen', '0', '--cors-origin', 'localhost:3000'],
  ['HOST:PORT', '--listen', '99999'],
])('a wrong source is reported with %s', async (text, ...args) => {
  expect(await check(spec, ...args)).toMatchObject({ code: 2, err: expect.stringContaining(text) });
});
