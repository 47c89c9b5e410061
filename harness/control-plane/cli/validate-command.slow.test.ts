import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../../cli/index.ts';
import type { Validation } from './validate-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
const [spec, trace] = [join(folder, 'd.mmd'), join(folder, 'trace.ndjson')];
writeFileSync(
  spec,
  'sequenceDiagram\nUser->>Api: POST /jobs\nApi->>Db: save\nDb-->>Api: OK\nApi-->>User: 201\nDb-)Worker: notify\n',
);
writeFileSync(
  join(folder, 'd.bindings.yaml'),
  `only: has(tenant.id) && !has(job.parent)
instance: job
parameters: { job: job.id }
messages:
  notify: { via: Api, when: watch.type == "ADDED" }
`,
);
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const attributes = { 'tenant.id': 't', 'job.id': 'j', 'etcd.revision': 7, 'watch.type': 'ADDED' };
const EVENTS = {
  post: { from: 'User', to: 'Api', kind: 'call', label: 'POST /jobs' },
  save: { from: 'Api', to: 'Db', kind: 'call', label: 'save', parent: 'post' },
  saved: { from: 'Db', to: 'Api', kind: 'reply', label: 'OK', status: 200, replyTo: 'save' },
  posted: { from: 'Api', to: 'User', kind: 'reply', status: 201, replyTo: 'post' },
  hop: { from: 'Db', to: 'Api', kind: 'async', label: 'watch' },
  notify: { from: 'Api', to: 'Worker', kind: 'async', label: 'watch' },
};
const without = (name: string) => ({ attributes: { ...attributes, [name]: undefined } });

async function validate(changes: Record<string, object>, ...flags: string[]) {
  const events = Object.entries(EVENTS).map(([id, event]) => ({ id, attributes, ...event, ...changes[id] }));
  writeFileSync(trace, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const io = captureIo();
  const code = await runProgram(io, ['validate', spec, '--trace', trace, ...flags], '0');
  return { code, text: io.complained() + io.printed() };
}

test('a trace with an event for every arrow is valid', async () => {
  expect(await validate({})).toEqual({ code: 0, text: expect.stringContaining('5 of 5 events found') });
});

test('a trace without any parent is valid, because the checker infers them', async () => {
  expect((await validate({ save: { parent: undefined } })).code).toBe(0);
});

test.each<[Record<string, object>, number, string]>([
  [{ notify: { to: 'Runner' } }, 6, 'the trace has no participant named Worker'],
  [{ notify: { from: 'User' } }, 6, 'no event goes from Api to Worker'],
  [{ post: { kind: 'async' } }, 2, 'has this kind; found "async"'],
  [{ save: { label: 'insert' } }, 3, 'no event has the label "save"; found "insert"'],
  [{ saved: without('tenant.id') }, 4, 'has the attribute tenant.id'],
  [{ notify: { attributes: {} } }, 6, 'has the attributes tenant.id, watch.type, etcd.revision'],
  [{ notify: { attributes: { ...attributes, 'watch.type': 'added' } } }, 6, 'satisfies watch.type == "ADDED"'],
  [
    { hop: without('etcd.revision'), saved: without('etcd.revision') },
    6,
    'no earlier event from Db to Api has the same etcd.revision',
  ],
  [{ posted: { status: 200 } }, 5, 'and the status 201'],
  [{ saved: { replyTo: 'post' } }, 4, 'the id of a call of line 3 as its replyTo'],
  [{ save: { parent: undefined }, notify: { parent: 'hop' } }, 3, 'the id of an event of line 2 as its parent'],
  [{ notify: without('job.id') }, 6, 'job.id, or a parent with it, so its instance is unknown'],
])('%j is the only problem, at line %i: %s', async (changes, line, problem) => {
  const { code, text } = await validate(changes, '--json');
  expect(code).toBe(3);
  expect((JSON.parse(text.slice(text.indexOf('{\n'))) as Validation).specs[0]!.missing).toMatchObject([
    { line, problem: expect.stringContaining(problem) },
  ]);
});

test('the text names the arrow, the closest event and the attribute, and stays inert', async () => {
  const { text } = await validate({ notify: { ...without('watch.type'), label: 'watch\u001b[2J' } });
  expect(text).toMatch(/line 6: Api → Worker.*\n.*watch\.type\n +closest: .*trace\.ndjson:6 watch/);
  expect(text).toContain('missing attributes: watch.type');
  expect(text).not.toContain('\u001b');
});

test('an event in the wrong format is an error with its line', async () => {
  expect(await validate({ save: { from: undefined } })).toEqual({
    code: 2,
    text: expect.stringMatching(/ndjson:2.* TRC/),
  });
});
