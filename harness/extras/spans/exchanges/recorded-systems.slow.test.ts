import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { runForVerdict as run, scratchFiles } from '../../../testing/cli/har.ts';

const file = scratchFiles();
const TRIALS = join(import.meta.dirname, 'testdata/recorded-systems');

const check = (trial: string, recording: string, ...flags: string[]) =>
  run('check', join(TRIALS, trial, 'diagram.mmd'), '--trace', join(TRIALS, trial, `${recording}.jsonl.gz`), ...flags);

describe('webhooks of a Go server', () => {
  const bound = ['--binding', join(TRIALS, 'uploads/bound.yaml')];

  test('the correct runs conform, and unobservable branches do not lower the coverage', async () => {
    const { code, output } = await check('uploads', 'good', ...bound);
    expect(output).toMatch(/conforms .* 5 instances +with replies: drawn 12 · checked 9/);
    expect(output).not.toMatch(/alt:/);
    expect(code).toBe(0);
  });

  test.each([
    ['bug-no-precreate', 8],
    ['bug-early-postfinish', 13],
    ['bug-dup-postfinish', 16],
    ['bug-s3-before-ack', 18],
    ['bug-no-s3', 18],
  ])('%s violates line %i in one run', async (recording, line) => {
    const { code, output } = await check('uploads', recording, ...bound);
    expect(output).toMatch(/\(1 violates?, 4 conform/);
    expect(output).toMatch(new RegExp(`--> \\S+diagram.mmd:${line}:`));
    expect(code).toBe(1);
  });

  const hookOnly = (receiver: string, arrow = 'ask for permission') =>
    file(
      'hook.mmd',
      `sequenceDiagram\nUploader->>Files: POST /files\nFiles->>${receiver}: ${arrow}\nFiles-->>Uploader: 201\n`,
    );
  const omitted = ['--trace', join(TRIALS, 'uploads/bug-no-precreate.jsonl.gz')];

  test('an omitted call to a receiver with another name does not pass, and the verdict says what to bind', async () => {
    const { code, output } = await run('check', hookOnly('Backend'), ...omitted);
    expect(output).toMatch(/Backend may have been recorded as central.*participants: \{ "Backend": /);
    expect(code).toBe(3);
  });

  test('a database is not taken for that receiver', async () => {
    expect(await run('check', hookOnly('Postgres'), ...omitted)).toMatchObject({ code: 0 });
  });

  test('a receiver that the binding names, and that got no request at all, does not pass', async () => {
    const binding = ['--binding', file('idle.yaml', 'participants: { Backend: billing }')];
    const { code, output } = await run('check', hookOnly('Backend'), ...omitted, ...binding);
    expect(output).toMatch(/no request to the receiver was recorded/);
    expect(code).toBe(3);
  });
});

describe('a relay over WebSocket', () => {
  test.each(['good', 'good-2'])('%s conforms without a binding, and identical branches count as seen', async (name) => {
    const { code, output } = await check('relay', name);
    expect(output).toMatch(/conforms .* 5 instances +with replies: drawn 8 · checked 7 · unobservable 1\n/);
    expect(output).not.toMatch(/alt:/);
    expect(code).toBe(0);
  });

  test.each([
    ['bug-no-ok', 8],
    ['bug-ok-false', 8],
    ['bug-event-after-eose', 14],
    ['bug-no-eose', 16],
    ['bug-wrong-sub', 16],
    ['bug-no-close', 17],
  ])('%s violates line %i in one run', async (recording, line) => {
    const { code, output } = await check('relay', recording);
    expect(output).toMatch(/\(1 violates?, 4 conform/);
    expect(output).toMatch(new RegExp(`--> \\S+diagram.mmd:${line}:`));
    expect(code).toBe(1);
  });

  test('the binding that bind writes still checks literals and names', async () => {
    const [diagram, binding] = [join(TRIALS, 'relay/diagram.mmd'), file('relay.yaml')];
    await run('bind', diagram, '--trace', join(TRIALS, 'relay/good.jsonl.gz'), '--out', binding);
    const codes = [];
    for (const name of ['good-2', 'bug-ok-false', 'bug-wrong-sub'])
      codes.push((await check('relay', name, '--binding', binding)).code);
    expect(codes).toEqual([0, 1, 1]);
  });
});
