// Where a system needs a setting, the grid says which, and says so early. Each test plays one or two scenarios.
import { expect, test } from '@jest/globals';
import { pasteSettlement } from '../../harness/testing/cli/cases.ts';
import { BACK, CLIENT, FRONT, ONCE, result, withSystem, type System } from './small-system.ts';

const LIMIT_MS = 120_000;
const replay = (id: string): string[] => ONCE.with(1, id);

const gives = (system: System, args: readonly string[], code: number, output: RegExp) =>
  withSystem({ trace: 'logs', ...system }, async (run) => {
    expect(await run(...args)).toEqual(result(code, output));
  });

const TWO_BACKS = { command: BACK, count: 2 };
const shards = (front: string, binding = 'participants: { Back: [east, west] }'): System => ({
  Front: `${front} | sed -u 's/back-1/east/; s/back-2/west/'`,
  Back: TWO_BACKS,
  binding,
});

test.each(['participants', 'groups'])(
  'a list in %s names the nodes',
  (key) => gives(shards(FRONT, `${key}: { Back: [east, west] }`), replay('clients=2/front:west=10'), 0, /conforms/)(),
  LIMIT_MS,
);

test(
  'a listed node may violate',
  gives(shards(`WAY='is impatient' ${FRONT}`), replay('clients=1/front:west=1500'), 1, /slow front → west/),
  LIMIT_MS,
);

/** The front logs `Work r100 back-1`, and the backs log nothing. */
const inLines = (work: string): System => ({
  Front: String.raw`${FRONT} | sed -uE 's/.*"peer":"(.*)","msg":"(.*)","job":"(\w*)".*/\2 \3 \1/'`,
  Back: { ...TWO_BACKS, trace: false },
  trace: 'logs',
  binding: `messages:
  Ask: { line: 'Ask {job}' }
  Work: { line: '${work}' }
  Done: { line: 'Done {job}${work.includes('{receiver}') ? ' {sender}' : ''}' }
  Answer: { line: 'Answer {job}' }
`,
});

test(
  'with faults, the first scenario asks for the member of a line, until the printed line accepts that',
  withSystem({ ...inLines('Work {job}'), faults: 'all' }, async (run, folder) => {
    const [code, output] = await run(...ONCE);
    expect([code, output]).toEqual(result(3, /put \{receiver\} into its "line"/));
    pasteSettlement(folder, output);
    expect(await run(...ONCE)).toEqual(result(0, /conforms/));
  }),
  LIMIT_MS,
);

test.each<[string, System]>([
  ['its lines name it', { ...inLines('Work {job} {receiver}'), faults: 'all' }],
  ['no fault will be played', inLines('Work {job}')],
])('the member is not asked for if %s', (_, system) => gives(system, ONCE, 0, /conforms/)(), LIMIT_MS);

const RETRYING = `WAY=retries ${FRONT}`;
const TOO_SLOW = [...replay('clients=1/back:front=160'), '--wait-timeout', '8s'];

test(
  'the verdict on a retry under a delay names the setting that allows it',
  gives(
    { Front: `WAY=repeats ${FRONT}` },
    replay('clients=1/front:back=10'),
    1,
    /retry after a time-out.*duplicates: allow.*run's ID/s,
  ),
  LIMIT_MS,
);

test(
  'a system that retries for as long as a delay lasts gets to its end',
  gives({ Front: RETRYING, binding: 'duplicates: allow' }, TOO_SLOW, 0, /conforms/),
  LIMIT_MS,
);

test(
  'one that hangs without the delay too is still undecided',
  gives(
    { Back: `WAY=hangs ${BACK}` },
    [...replay('clients=1/front:back=10'), '--wait-timeout', '4s'],
    3,
    /did not end within/,
  ),
  LIMIT_MS,
);

test(
  'a setup ends although delayed heartbeats never let the links rest',
  gives(
    { Front: `WAY=polls ${FRONT}`, fresh: true, setup: 'sleep 1' },
    [...replay('clients=1/front:back=500'), '--wait-timeout', '5s'],
    0,
    /conforms/,
  ),
  LIMIT_MS,
);

const SECOND_FAILS = { command: `${CLIENT}; test {index} = 1 || { echo refused >&2; exit 7; }` };

test(
  'a client that fails after the first scenario leaves only its own undecided',
  gives(
    { client: SECOND_FAILS },
    replay('clients=1+clients=2'),
    3,
    /the client ended with 7.*client: \| refused.*logs: /s,
  ),
  LIMIT_MS,
);

test(
  'in the first scenario, it is a mistake in the config',
  gives({ client: SECOND_FAILS }, replay('clients=2'), 2, /the client ended with 7/),
  LIMIT_MS,
);
