import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { runProgram } from '../program.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Checks one call whose reply has one of these labels. Returns the exit codes without and with `--sure`, then the output. */
async function checkReply(labels: string[], reply: object, { binding = 'closed: false', padding = 0 } = {}) {
  const [spec, trace] = [join(folder, 'd.mmd'), join(folder, 't.ndjson')];
  const replies = labels.map((label) => `B-->>A: ${label}`).join('\nelse b\n');
  writeFileSync(spec, `sequenceDiagram\nA->>B: get\n${labels.length > 1 ? `alt a\n${replies}\nend` : replies}`);
  writeFileSync(join(folder, 'd.bindings.yaml'), binding);
  const events = [
    { from: 'A', to: 'B', kind: 'call', label: 'get', id: 'c', attributes: { n: 3, text: '-3', flag: true } },
    { from: 'B', to: 'A', kind: 'reply', replyTo: 'c', ...reply },
    ...Array.from({ length: padding }, () => ({ from: 'X', to: 'Y', kind: 'async', label: 'ping' })),
  ];
  writeFileSync(trace, events.map((event) => JSON.stringify(event)).join('\n'));
  const io = captureIo();
  const args = ['check', spec, '--trace', trace];
  return `${await runProgram(io, args, '0')} ${await runProgram(io, [...args, '--sure'], '0')} ${io.printed()}`;
}

const forbid = (when: string) => `forbid:\n  f:\n    match: 'A -> B: get'\n    when: '${when}'`;

test.each<[string[], object, RegExp]>([
  [['Done'], { status: 200 }, /^0 0/],
  [['Done'], { status: 500 }, /^3 3.*got an error reply/s],
  [['Done', '404'], { status: 404 }, /^0 0/],
  [['Done', '404'], { status: 500 }, /^3 3/],
  [['201', 'sorry'], { status: 500 }, /^0 0/],
  [['Done', 'declined'], { status: 402 }, /^0 0/],
  [['Not Found'], { status: 200 }, /^1 1.*wrong status/s],
  [['Not Found'], { status: 500 }, /^1 1/],
  [['Not Found'], { status: 404 }, /^0 0/],
  [['Not Found'], { status: 0 }, /^0 0/],
  [['Not Found'], { status: 200, attributes: { 'rpc.grpc.status_code': 5 } }, /^0 0/],
  [['Not Found'], {}, /^0 0/],
  [['user not found'], { status: 200 }, /^3 3.*matched a successful HTTP reply/s],
  [['user not found'], { status: 404 }, /^0 0/],
  [['user or not found'], { status: 200 }, /^0 0/],
  [['user', 'not found'], { status: 200 }, /^0 0/],
  [['Locked'], { status: 200 }, /^0 0/],
])('the reply arrows %j and the reply %j give %s', async (labels, reply, expected) => {
  expect(await checkReply(labels, reply)).toMatch(expected);
});

test.each([
  ['n == "3"', /^3 3.*`n` is a number.*remove the quotes/s],
  ['"3" != n', /^1 1.*type mismatch/s],
  ['text in [-3, 4]', /^3 3.*put the literal in quotes/s],
  ['flag == "true"', /^3 3.*is a boolean/s],
  ['n == "4"', /^0 0/],
  ['type(n) == string && n == "3"', /^0 0/],
  ['n == "3" || n == 3', /^1 1(?!.*mismatch)/s],
  ['string(n) == "3"', /^1 1(?!.*mismatch)/s],
])('forbidding %s gives %s', async (when, expected) => {
  expect(await checkReply(['Done'], {}, { binding: forbid(when) })).toMatch(expected);
});

describe('a large trace', () => {
  test.each([
    ['Done', 500],
    ['not found', 200],
  ])('has the same warnings for %s with status %i', async (label, status) => {
    const binding = forbid('n == "3"');
    expect(await checkReply([label], { status }, { binding, padding: 5_000 })).toMatch(/^3 3.*inconclusive: .*also: /s);
  });
});
