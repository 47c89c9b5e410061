import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Review } from '../../review/index.ts';
import { runCli } from '../../../testing/cli/warm-cli.ts';

const FILES = {
  'flow.mmd': `sequenceDiagram
  actor Guest
  Guest->>Front: Asks for a room
  Front->>Inventory: Assign a room
  Front->>Front: Marks the guest as arrived
  Front->>Locks: Get token: door
`,
  'desk.mjs': `export class Desk {
  constructor(rooms, bus) { Object.assign(this, { rooms, bus }); }
  checkIn(guest) {
    const room = this.rooms.assignRoom(guest);
    if (!process.env.BUG) this.bus.call('Keys:getToken', room);
    return room;
  }
}
`,
  'rooms.mjs': 'export class Rooms {\n  assignRoom() {\n    return 12;\n  }\n  clean() {}\n}\n',
  'desk.test.mjs': `import { appendFileSync } from 'node:fs';
import { mock, test } from 'node:test';
import { Desk } from './desk.mjs';
import { Rooms } from './rooms.mjs';
test('gives the guest a room', () => {
  appendFileSync('runs.log', 'x');
  new Desk(new Rooms(), { call: mock.fn() }).checkIn('Ada');
});
`,
};
const ANSWERS = `  Asks for a room: Desk.checkIn
  Assign a room: Rooms.assignRoom
  Marks the guest as arrived: not a call
  "Get token: door": bus.call('Keys:getToken')
`;

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-review-'));
const base = mkdtempSync(join(scratch, 'base-'));
let initSaid = '';

function at(cwd: string) {
  const run = (args: string | readonly string[], env = {}) => {
    const words = typeof args === 'string' ? args.split(' ') : args;
    const options = { cwd, env: { ...process.env, ...env } };
    const { status, stdout, stderr } = runCli(words, options);
    return { status, stdout, said: stdout + stderr };
  };
  const append = (file: string, text: string) => {
    appendFileSync(join(cwd, file), text);
  };
  const write = (file: string, text: string) => {
    writeFileSync(join(cwd, file), text);
  };
  return { run, append, write, read: (file: string) => readFileSync(join(cwd, file), 'utf8') };
}

function afterInit() {
  const cwd = mkdtempSync(join(scratch, 'copy-'));
  cpSync(base, cwd, { recursive: true });
  return at(cwd);
}

beforeAll(() => {
  for (const [file, text] of Object.entries(FILES)) writeFileSync(join(base, file), text);
  initSaid = at(base).run('init -- node --test').said;
});
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

test('init writes no guess, excuses nothing, and says what check returns', () => {
  const { run, read } = afterInit();
  expect(initSaid).toMatch(/inconclusive +flow.mmd +0 of 4 calls checked; needs review: lines 3, 4, 5, 6/u);
  expect(initSaid).toContain('check will return 3');
  expect(read('flow.bindings.yaml')).not.toMatch(/assignRoom|checkIn|checked/u);
  expect(read('asdrawn.config.yaml')).not.toContain('allowUnexercised');
  expect(read('.asdrawn/.gitignore')).toBe('*\n');
  expect(run('check')).toMatchObject({ status: 3, said: expect.stringContaining('asdrawn review') });
  // The smaller recording of that check has not replaced the first.
  expect(run('review').said).not.toContain('warning');
});

test('review offers each right call without running the tests, and its answers make a gate', () => {
  const { run, read } = afterInit();
  const { diagrams } = JSON.parse(run('review --json').stdout) as Review;
  const arrows = diagrams[0]!.arrows;
  expect(arrows[1]!.candidates[0]).toMatchObject({
    call: 'rooms.assignRoom(guest)',
    location: 'desk.mjs:4',
    tests: ['gives the guest a room'],
  });
  expect(run('review').stdout).toContain(' review --answer 3=N 4=N 5=N 6=N\n');
  const lock = read('asdrawn.lock');
  const answered = run('review --answer 3=1 4=1 5=0 6=1').said;
  expect(answered).toMatch(
    /^answered: line 3, Asks for a room: Desk.checkIn\n[^]*: conforms;[^]*review --update-lock\n$/u,
  );
  expect(read('flow.bindings.yaml')).toContain(ANSWERS);
  expect(read('asdrawn.lock')).toBe(lock);
  expect(run('review -u').said).toMatch(
    /conforms;[^]*written: asdrawn.lock\ncheck will return 0.*\nnext: .* check\n$/u,
  );
  expect(read('runs.log')).toBe('x');
  const passed = run('check');
  expect([passed.status, passed.stdout.split('\n\n')[0]]).toEqual([0, expect.stringMatching(/^✓ conforms .*$/u)]);
  expect(run('check', { BUG: '1' })).toMatchObject({ status: 1, said: expect.stringContaining('line 6') });
});

test('any recorded call can be found, and given as an answer', () => {
  const { run, read } = afterInit();
  expect(run(['review', '--find', 'keys TOKEN']).stdout).toMatch(
    /^1 recorded call:\n {2}bus.call\('Keys:getToken'\) {2}# .*desk.mjs:5/u,
  );
  expect(run('review --find nothing').stdout).toContain('No recorded call has "nothing"');
  expect(run(['review', '--answer', "flow.mmd:5=bus.call('Keys:getToken')"]).status).toBe(0);
  expect(read('flow.bindings.yaml')).toContain(`Marks the guest as arrived: bus.call('Keys:getToken')`);
});

test('one wrong answer is an error, and no answer is written', () => {
  const { run, read } = afterInit();
  const binding = read('flow.bindings.yaml');
  for (const wrong of ['9=1', '4={fold: 3}'])
    expect(run(['review', '--answer', '3=1', wrong])).toMatchObject({
      status: 2,
      said: expect.stringContaining('CLI512'),
    });
  expect(read('flow.bindings.yaml')).toBe(binding);
});

test('review and exclude take the printed name of a section', () => {
  const { run, append, write, read } = afterInit();
  append('flow.mmd', '  Note over Guest: Pay / leave\n  Guest->>Front: Pays the bill\n');
  write('flow.bindings.yaml', `scenario: Asks for a room\nmessages:\n${ANSWERS}---\nscenario: Pay / leave\n`);
  const name = /^flow.mmd#.*leave(?=: )/mu.exec(run('review').stdout)![0];
  expect(run(['review', name]).stdout.match(/^flow.mmd#.*?(?=: )/gmu)).toEqual([name]);
  expect(run('review flow.mmd#other')).toMatchObject({ status: 2, said: expect.stringContaining('CLI106') });
  run('review -u');
  write('asdrawn.config.yaml', `${read('asdrawn.config.yaml')}exclude: ['flow.mmd#flow.mmd > Asks for a room']\n`);
  const { said } = run('check --trace .asdrawn/recording.jsonl.gz');
  expect(said).toContain('Pay / leave');
  expect(said).not.toMatch(/Asks for a room|CFG111/u);
});

test('a diagram can be set aside, unless it is the last', () => {
  const { run, write, read } = afterInit();
  expect(run('review --set-aside')).toMatchObject({ status: 2, said: expect.stringContaining('another diagram') });
  write('gone.mmd', 'sequenceDiagram\n  Clerk->>Ledger: Books the refund\n');
  write('asdrawn.config.yaml', read('asdrawn.config.yaml').replace('  - flow.mmd', '$&\n  - gone.mmd'));
  expect(run('review --set-aside')).toMatchObject({ status: 2, said: expect.stringContaining('it takes one diagram') });
  expect(run('review gone.mmd#gone.mmd --set-aside').stdout).toMatch(
    /^no longer checked: gone.mmd#gone.mmd\nbackup: .*\.bak\nwritten: /u,
  );
  expect(run('review').stdout).not.toContain('gone.mmd');
});

test('the text and the JSON have the remedies of check, and their command works', () => {
  const { run, append, write, read } = afterInit();
  append('flow.bindings.yaml', ANSWERS);
  write('flow.mmd', read('flow.mmd').replace(/(.*Assign.*\n)([^]*)/u, '$2$1'));
  const [diagram] = (JSON.parse(run('review --json').stdout) as Review).diagrams;
  const { steps, stopsChecking, command } = diagram!.remedies![0]!;
  const lines = [`remedy: ${steps[0]}`, `no longer checked: ${stopsChecking[0]}`, `${command}\n`];
  for (const name of ['review', 'check']) expect(run(name).stdout).toMatch(new RegExp(lines.join('\n +'), 'u'));
  expect(run(command.replace(/^.*? (?=update)/u, '')).status).toBe(0);
  expect(run('review').stdout).toContain('check will return 0');
});

test('review says why an answered arrow is still unchecked, and a gate repeats it', () => {
  const { run, append } = afterInit();
  append('flow.mmd', '  opt dirty\n  Front->>Inventory: Clean the room\n  end\n');
  append('flow.bindings.yaml', `${ANSWERS}  Clean the room: Rooms.clean\n`);
  const { stdout } = run('review -- node --test');
  expect(stdout).toContain('3 of 4 calls checked');
  expect(stdout).toMatch(/Clean the room \(known as Rooms.clean, but not checked/u);
  expect(stdout).toContain('next: the binding names a call that is not checked');
  const [diagram] = (JSON.parse(run('review --json').stdout) as Review).diagrams;
  expect(diagram!.calls).toEqual({ checked: 3, drawn: 4 });
  expect(diagram!.arrows.at(-1)!.callStatus).toBe('not-reached');
  expect(run('check').stdout).toMatch(/\(3 of 4 calls checked\)[^]*line 8 \(no test reaches it\)/u);
});

test('a check of function calls prints no other count than that of its calls', () => {
  const { run, append } = afterInit();
  append('flow.bindings.yaml', ANSWERS.replace(/.*not a call\n/u, ''));
  expect(run('check').stdout).toMatch(/\(\d of \d calls checked\) .* runs?$/mu);
});

test('after a change in the code, review warns and leaves the lock alone', () => {
  const { run, read, append } = afterInit();
  const lock = read('asdrawn.lock');
  append('flow.bindings.yaml', ANSWERS);
  append('rooms.mjs', '// changed\n');
  expect(run('review').said).toMatch(
    /changed since the recording \(rooms.mjs\)[^]*--update-lock --calls -- node --test\n$/u,
  );
  expect(run('review -u').said).toContain('asdrawn.lock was not updated');
  expect(read('asdrawn.lock')).toBe(lock);
  expect(run('review -u -- node --test').said).toContain('written: asdrawn.lock');
});

test('review does not accept a lost call', () => {
  const { run, read, append } = afterInit();
  append('flow.bindings.yaml', ANSWERS);
  run('review -u');
  const lock = read('asdrawn.lock');
  expect(run('review -- env BUG=1 node --test').said).toContain('check will return 1');
  expect(read('asdrawn.lock')).toBe(lock);
});

test('a damaged cache is recorded again, and a missing command is an error with a hint', () => {
  const { run, append } = afterInit();
  append('.asdrawn/recording.json', '}');
  expect(run('review --no-config')).toMatchObject({ status: 2, said: expect.stringContaining('CLI510') });
  expect(run('review')).toMatchObject({ status: 0, said: expect.stringContaining('Rooms.assignRoom') });
});

test('a call that the recording may have missed is not reported as missing', () => {
  const { run, append } = afterInit();
  append('flow.bindings.yaml', ANSWERS.replace('Rooms.assignRoom', 'structuredClone'));
  const { said } = run('review');
  expect(said).toContain('without structuredClone; record them again');
  expect(said).toMatch(/review --calls -- node --test\ncheck will return 3/u);
});

test('review asks for a new recording also if another arrow violates', () => {
  const { run, append } = afterInit();
  const swapped = ANSWERS.replace(/bus.*/u, 'assignRoom').replace('Rooms.assignRoom', "bus.call('Keys:getToken')");
  append('flow.bindings.yaml', swapped.replace('not a call', 'structuredClone'));
  expect(run('review').said).toMatch(/to record again: .*\ncheck will return 1/u);
});

test('a handled error violates, until its arrow has the mayFail that check suggests', () => {
  const { run, append, read, write } = afterInit();
  write('rooms.mjs', read('rooms.mjs').replace('return 12', "throw new Error('full')"));
  write('desk.mjs', read('desk.mjs').replace(/const (room = .*)/u, 'let room; try { $1 } catch {}'));
  append('flow.bindings.yaml', ANSWERS);
  expect(run('check')).toMatchObject({ status: 1, said: expect.stringContaining('"{ mayFail: REASON }"') });
  const binding = read('flow.bindings.yaml').replace('Rooms.assignRoom', '{ match: assignRoom, mayFail: sold out }');
  write('flow.bindings.yaml', binding);
  expect(run('check').status).toBe(0);
});

test('a function of the project that the run does not call is missing', () => {
  const { run, append } = afterInit();
  append('flow.bindings.yaml', ANSWERS.replace('Rooms.assignRoom', 'Rooms.clean'));
  expect(run('review').said).toContain('check will return 1');
});
