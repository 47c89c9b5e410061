import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { StepLimit } from '../../update/index.ts';
import { REMEDY_RULES } from '../../remedies/index.ts';
import type { RunVerdict } from '../../../core/verdict/index.ts';
import { emptyOutlines, readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { captureIo, readShorthand } from '../../../testing/index.ts';
import { projectOfTrace } from '../../testing/project-of-trace.ts';
import { updateLock } from '../../../extras/calls/cli/write-lock.ts';
import { runProgram } from '../../../cli/index.ts';
import { writeChanges } from '../update/write-changes.ts';
import { findRemedies } from './find.ts';
import { checkProject } from './project.ts';
import { SET_ASIDE } from './set-aside.ts';

let folder: string;
const path = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(path(name), 'utf8');
const write = (name: string, text: string): void => {
  writeFileSync(path(name), text);
};

const ORDER = 'sequenceDiagram\n  Web->>Shop: POST /orders\n  Shop->>Bank: POST /charges\n  Shop-->>Web: 200\n';
const HEALTH = 'sequenceDiagram\n  Web->>Shop: GET /health\n';
const EVENTS =
  'Web -> Shop POST /orders call=1\nShop -> Bank POST /charges\nShop -> Web 201 reply=1\nWeb -> Shop GET /health';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-remedies-'));
  write(
    'trace.jsonl',
    readShorthand(EVENTS)
      .events.map(({ event }) => `${JSON.stringify(event)}\n`)
      .join(''),
  );
  write('order.mmd', ORDER);
  write('health.mmd', HEALTH);
  write('config.yaml', "version: 1\nspecs: '*.mmd' # all of them\ntrace: trace.jsonl\n");
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

async function run(...args: string[]) {
  const io = captureIo();
  const code = await runProgram(io, args.includes('--config') ? args : [...args, '--config', path('config.yaml')], '0');
  return { code, out: io.printed(), err: io.complained() };
}

const remedies = async () =>
  (JSON.parse((await run('check', '--json')).out) as RunVerdict).specs.flatMap((spec) => spec.remedies ?? []);
const follow = (command: string) => run(...command.split(' ').slice(1));

test('the terminal and the JSON result have one list, and a passing diagram has none', async () => {
  const listed = await remedies();
  expect(listed.map(({ rule, arrows }) => [rule, arrows])).toEqual([
    ['edit', [2]],
    ['set-aside', [2]],
  ]);
  const { out } = await run('check');
  for (const { steps, command } of listed) for (const text of [...steps, command]) expect(out).toContain(text);
});

test.each(['edit', 'set-aside'])('the command of "%s" succeeds, and the next check passes', async (rule) => {
  const { command, files } = (await remedies()).find((one) => one.rule === rule)!;
  const before = files.map((file) => readFileSync(file, 'utf8'));
  expect([(await follow(command)).code, (await run('check')).code]).toEqual([0, 0]);
  expect(files.map((file, at) => readFileSync(file, 'utf8') === before[at])).toEqual([false]);
  expect([read('health.mmd'), read('config.yaml').includes('# all of them')]).toEqual([HEALTH, true]);
});

test('a command changes only its own diagram', async () => {
  write('other.mmd', ORDER);
  const [first] = await remedies();
  expect((await follow(first!.command)).code).toBe(0);
  expect([read('order.mmd').includes('201'), read('other.mmd')]).toEqual([true, ORDER]);
});

test('no command is printed where none would work', async () => {
  rmSync(path('health.mmd'));
  write('order.bindings.yaml', 'forbid:\n  charge: POST /charges\n');
  const { code, out } = await run('check');
  expect([code, /asdrawn (?:update|check)/.test(out), await remedies()]).toEqual([1, false, []]);
  expect(await run('update', '--remedy', 'set-aside', '--write')).toMatchObject({ code: 1, out: '' });
});

test('update never sets a diagram aside unless it is asked to', async () => {
  write('order.bindings.yaml', 'forbid:\n  charge: POST /charges\n');
  expect((await run('update', '--write')).code).toBe(1);
  expect(read('config.yaml')).not.toContain('exclude');
});

test('an unknown remedy is an error that lists the known ones', async () => {
  expect(await run('update', '--remedy', 'ignore')).toMatchObject({ code: 2, err: expect.stringContaining('accept') });
});

test('the manual has the sentence of each rule', () => {
  const manual = readFileSync(join(import.meta.dirname, '../../../../docs/reference/remedies.md'), 'utf8').replace(
    / +/g,
    ' ',
  );
  for (const { name, sentence } of [...REMEDY_RULES, SET_ASIDE])
    expect(manual).toContain(`| \`${name}\` | ${sentence}`);
});

const SMALL = 'test small\n  Desk.handle\n    Scale.weigh\n';
const HEAVY = 'test heavy\n  Desk.handle\n    Scale.weigh\n    Till.charge\n';

async function checkCalls(calls: string, updateLock = false, notRun: string[] = []) {
  const tests = notRun.map((id) => ({ id, status: 'not-run' as const }));
  const facts = { units: unitsIn(HEAVY), functions: ['handle', 'weigh', 'charge'], absent: [], gaps: [], tests };
  const options = { config: path('config.yaml'), updateLock };
  const trace = readCalls(calls, facts);
  return checkProject(projectOfTrace(trace, [path('desk.mmd')], options));
}

async function gate() {
  write(
    'desk.mmd',
    'sequenceDiagram\nClerk->>Desk: handle()\nDesk->>Scale: weigh()\nopt heavy\nDesk->>Till: charge()\nend\n',
  );
  const { loaded, verdicts } = await checkCalls(SMALL + HEAVY, true);
  await updateLock(() => undefined, { specs: loaded.specs, lock: loaded.lock! }, verdicts, []);
}

test('after the only test of a branch is deleted, the lock can forget it, and the arrow is checked again later', async () => {
  await gate();
  const [found] = await findRemedies(await checkCalls(SMALL));
  expect(found!.tried.map(({ remedy: { rule, stopsChecking, files } }) => ({ rule, stopsChecking, files }))).toEqual([
    { rule: 'untested', stopsChecking: ['"charge()"'], files: [path('asdrawn.lock')] },
  ]);
  await writeChanges(found!.tried[0]!.changes);
  expect((await checkCalls(SMALL)).run.exitCode).toBe(0);
  expect((await checkCalls(`${SMALL}${HEAVY}    Till.charge\n`)).run.exitCode).toBe(1);
});

test('a partial run gives up no call that another test makes, and a whole run does', async () => {
  await gate();
  const changed = HEAVY.replace('    Scale.weigh\n', '');
  const [partial] = await findRemedies(await checkCalls(changed, false, ['small']));
  expect(partial!.tried.map(({ remedy: { rule, warnings } }) => [rule, warnings])).toEqual([
    ['accept', ['not tried on 1 test that did not run']],
  ]);
  const project = await checkCalls(changed);
  const [whole] = await findRemedies(project, { outlines: emptyOutlines(project.trace) });
  expect(whole!.tried[0]!.remedy).toMatchObject({ steps: ['remove "weigh()"'], warnings: [] });
});

test('a partial run does not say that no test reaches the call of another test', async () => {
  await gate();
  const reasonIn = async (notRun: string[]) => (await checkCalls(SMALL, false, notRun)).run.specs[0]!.arrows[2]!.reason;
  expect(await reasonIn(['heavy'])).toBe('the tests that reach it did not run');
  expect(await reasonIn([])).toBe('no test reaches it');
});

test('a search that is out of steps says so, and offers nothing that it has not tried', async () => {
  await gate();
  expect(await findRemedies(await checkCalls(SMALL), { limit: new StepLimit(0) })).toEqual([
    { tried: [], isCut: true },
  ]);
});

test('the check that confirms a remedy counts against the limit of its search', async () => {
  await gate();
  const limit = new StepLimit(1);
  await checkProject({ ...(await checkCalls(SMALL)), limit });
  expect(limit.isReached()).toBe(true);
});
