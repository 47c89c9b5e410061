// Everything that the nodes did counts, and everything that the result of a grid claims was done.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../harness/testing/index.ts';
import { pasteSettlement, runIn } from '../../harness/testing/cli/cases.ts';
import { testsTogether } from '../control-plane/testing/together.ts';
import { BACK, CLIENT, FRONT, ONCE, result, withSystem, type System } from './small-system.ts';

const together = testsTogether();
const SHORT = ['--slow', '10ms', '--fuzz', '1', '--quiet-period', '400ms'];

const replayIn = (output: string): string[] => String(/--grid (.*)/.exec(output)?.[1]).split(' ');

function gives(claim: string, system: System, args: readonly string[], code: number, output: RegExp): void {
  together(
    claim,
    withSystem(system, async (run) => {
      expect(await run(...args)).toEqual(result(code, output));
    }),
  );
}

// With at most three clients at a time, this grid makes 14 requests.
const REQUESTS = 14;
const WAYS = ['hangs', 'does nothing', 'repeats', 'stops logging', 'exits'];
const anyFault = fc.tuple(fc.constantFrom<'Front' | 'Back'>('Front', 'Back'), fc.nat(REQUESTS - 1));
const faults = await fc.sample(anyFault, {
  numRuns: WAYS.length * caseCount(1, 12),
  examples: [['Front', REQUESTS - 1]],
});

for (const [at, [node, after]] of faults.entries()) {
  const way = WAYS[(at + 1) % WAYS.length];
  const command = `WAY='${way}' AFTER=${after} ${node === 'Front' ? FRONT : BACK}`;
  together(
    `case ${at}: ${node} ${way} after ${after} requests, and the grid does not pass`,
    withSystem({ [String(node)]: command, client: { command: CLIENT, count: 3 } }, async (run, folder) => {
      const [code] = await run(...SHORT, '--bail', '--wait-timeout', '6s');
      expect([existsSync(join(folder, 'went-wrong')), [1, 2, 3, 4].includes(code)]).toEqual([true, true]);
    }),
  );
}

gives('the same system passes while it is correct', { client: { command: CLIENT, count: 3 } }, SHORT, 0, /conforms/);

together(
  'a rule holds across scenarios, its failure is put down to the earlier requests, and its command replays it',
  withSystem({ Front: `WAY='counts down' ${FRONT}`, note: 'Note over Front: ticket increases\n' }, async (run) => {
    const [code, output] = await run(...SHORT, '--bail');
    expect([code, output]).toEqual(
      result(1, /smallest failure: 1 client, no delays, after 1 request \(in 2 of 2 plays/),
    );
    expect([(await run(...replayIn(output)))[0], (await run(...ONCE))[0]]).toEqual([1, 0]);
  }),
);

together(
  'a failure of several clients that needs no overlap is put down to their number, and its logs have them all',
  withSystem({ Front: `WAY=repeats AFTER=1 ${FRONT}`, client: CLIENT }, async (run, folder) => {
    expect(await run(...SHORT, '--bail')).toEqual(result(1, /fails only on used nodes, after 1 request/));
    const log = readFileSync(join(folder, '.asdrawn/grid/clients=1,after=1/back.log'), 'utf8');
    expect(log.match(/"Work"/g)).toHaveLength(2);
  }),
);

gives(
  'lines in other words get the command that binds them',
  {
    Front: `${FRONT} | sed -u 's/.*/front is busy/'`,
    Back: { command: BACK, trace: false },
    trace: 'logs',
  },
  ONCE,
  3,
  /to bind their lines: asdrawn review \S+flow.mmd --trace \S+clients=1/,
);

gives(
  'an ID may list the earlier scenarios',
  { Front: `WAY=repeats AFTER=2 ${FRONT}` },
  ['--replay', 'clients=2/front:back=5+clients=1'],
  1,
  /after 2 requests in 1 scenario/,
);

together(
  'clients that start no run block, until the printed line accepts them',
  withSystem({ client: { command: `test {index} = 2 || ${CLIENT}` } }, async (run, folder) => {
    const args = ['--replay', 'clients=1+clients=2+clients=1', '--quiet-period', '200ms'];
    const [code, output] = await run(...args);
    expect([code, output]).toEqual(result(3, /1 of 2 clients started no run/));
    pasteSettlement(folder, output);
    expect((await run(...args))[0]).toBe(0);
  }),
);

const MISTYPED = { command: BACK, trace: '{dir}/mistyped.log' };
gives('a missing log blocks a pass', { Back: MISTYPED }, ONCE, 3, /back logged no message.*buffer.*mistyped.*logs: /s);
gives('a node may be declared to have no log', { Back: { command: BACK, trace: false } }, ONCE, 0, /conforms/);
gives(
  'a buffered log blocks a violation',
  { Back: `${BACK} | sort`, note: 'Back-)Back: Tidy(job)\n' },
  ONCE,
  3,
  /back logged no message/,
);
gives('with its log, that arrow is missing', { note: 'Back-)Back: Tidy(job)\n' }, ONCE, 1, /Tidy/);

gives(
  'under round robin, clients are sent until one reaches the slow member',
  { Front: `WAY='is impatient' ${FRONT}`, Back: { command: BACK, count: '2' } },
  ['--replay', 'back=2,clients=1/front:back-1=1500'],
  1,
  /slow front → back-1/,
);

gives(
  'a slow route that no client reaches is not counted as played',
  { client: { command: CLIENT } },
  ['--replay', 'clients=6/back:back=10'],
  4,
  /not played: .*no message of \d+ clients took that route/,
);

gives(
  'a message after the last scenario counts',
  { Front: `WAY='repeats late' ${FRONT}` },
  ['--replay', 'clients=1', '--quiet-period', '3s'],
  1,
  /Answer/,
);

gives(
  'a forbidden line counts as soon as its node is ready',
  { Front: `WAY=complains ${FRONT}`, binding: 'forbid: { panic: Panic }\n' },
  ONCE,
  1,
  /Panic/,
);

gives(
  'an endpoint may have pages, or no content',
  { Front: { command: FRONT, endpoint: '{url}/trace' } },
  ['--replay', 'clients=3,after=1'],
  0,
  /conforms/,
);

gives(
  'a port that was taken is tried again',
  { Back: `mkdir tried && echo 'bind: Address already in use' && exit 1; ${BACK}` },
  ONCE,
  0,
  /conforms/,
);

gives(
  'a node that is not ready under a delay leaves that scenario undecided',
  { fresh: true, Back: 'exit 1', trace: 'logs' },
  ['--replay', 'clients=1/front:back=10'],
  3,
  /before all nodes were ready, under this delay/,
);

together(
  'a node gets SIGTERM, and has a private folder',
  withSystem({ Back: `ls -ld {dir} > mode; trap 'touch asked; exit' TERM; ${BACK} & wait` }, async (run, folder) => {
    expect((await run(...ONCE))[0]).toBe(0);
    expect([existsSync(join(folder, 'asked')), readFileSync(join(folder, 'mode'), 'utf8')]).toEqual([
      true,
      expect.stringMatching(/^drwx------/),
    ]);
  }),
);

together(
  "an error keeps the nodes' logs, and a new grid removes the old ones",
  withSystem({ client: `${CLIENT}; exit 7` }, async (run, folder) => {
    const kept = join(folder, '.asdrawn/grid');
    mkdirSync(join(kept, 'old'), { recursive: true });
    expect(await run(...SHORT)).toEqual(result(2, /the client ended with 7.*logs: /s));
    expect([readdirSync(kept), readFileSync(join(kept, 'clients=1/back.log'), 'utf8')]).toEqual([
      ['clients=1'],
      expect.stringContaining('"Done"'),
    ]);
  }),
);

together(
  'a failure is stated once, in at most 30 lines',
  withSystem({ Front: `WAY=repeats ${FRONT}` }, async (run) => {
    const [code, output] = await run(...SHORT);
    const lines = output.split('\n').filter((line) => !line.startsWith('grid: '));
    const count = (pattern: RegExp): number => lines.filter((line) => pattern.test(line)).length;
    expect([code, count(/\(line \d+\)$/), count(/logs: /), count(/replay: /), count(/3 of 3 plays/)]).toEqual([
      1, 1, 1, 1, 1,
    ]);
    expect(lines.length).toBeLessThanOrEqual(30);
  }),
);

together(
  'check refuses the empty log of a drawn sender, and only names another',
  withSystem({}, async (_, folder) => {
    const line = (event: string, peer: string, msg: string) =>
      JSON.stringify({ node: 'front', event, peer, msg, job: 1 });
    const lines = [
      line('recv', 'client', 'Ask'),
      line('send', 'back', 'Work'),
      line('recv', 'back', 'Done'),
      line('send', 'client', 'Answer'),
    ];
    for (const name of ['front', 'back', 'error'])
      writeFileSync(join(folder, `${name}.log`), name === 'front' ? `${lines.join('\n')}\n` : '');
    const checked = async (other: string) =>
      Object.values(await runIn(folder, ['check', 'flow.mmd', '--trace', 'front.log', '--trace', other]));
    expect(await checked('back.log')).toEqual(result(2, /CLI408.*empty, but back sends drawn messages/));
    expect(await checked('error.log')).toEqual(result(0, /CLI408 warning: this log is empty/));
  }),
);
