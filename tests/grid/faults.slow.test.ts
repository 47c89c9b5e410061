// The grid plays faults on the nodes of the example. fault-promises.test.ts has the verdicts on their logs.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@jest/globals';
import { NodesWorkload } from '../../harness/grid/nodes/workload.ts';
import { playWorkload } from '../../harness/grid/index.ts';
import { compileContract, playGrid, readDocument } from '../../harness/index.ts';
import { BUILT_CLI } from '../../harness/testing/cli/built-cli.ts';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';
import { testsTogether } from '../control-plane/testing/together.ts';
import { useExampleLogs } from './example-logs.ts';

useExampleLogs();

// Each grid plays several faults at once by itself, and all share this thread.
const together = testsTogether(4);
const EXAMPLE = resolve('docs/examples/nodes');
const CONFIG = 'asdrawn.config.yaml';
const STORE = 'node store.mjs {port} {Cache.urls} {dir}';
const CACHE = { count: 2, command: 'node cache.mjs {port} {name}' };
const CLIENT = 'node client.mjs {Store.url} {run}';
const SHORT = ['--slow', '10ms', '--fuzz', '1', '--outage', '200ms'];

interface System {
  readonly Store?: string | object;
  readonly Cache?: object;
  readonly faults?: unknown;
}

function writeConfig(folder: string, { Store = STORE, Cache = CACHE, faults }: System): void {
  const conformance = { nodes: { Store, Cache }, client: { command: CLIENT, count: 1 }, faults };
  writeFileSync(join(folder, CONFIG), JSON.stringify({ version: 1, specs: 'put.mmd', conformance }));
}

type Run = (...args: string[]) => Promise<[code: number, output: string]>;

const withSystem = (system: System, use: (run: Run, folder: string) => Promise<void>) => () =>
  inCopyOf(EXAMPLE, (folder) => {
    writeConfig(folder, system);
    return use(async (...args) => {
      const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, ...args]);
      return [code, output];
    }, folder);
  });

const result = (code: number, output: RegExp) => [code, expect.stringMatching(output)];
const contracts = () =>
  readDocument(readFileSync(join(EXAMPLE, 'put.mmd'), 'utf8'), 'put.mmd').value.map(
    (one) => compileContract(one, []).value,
  );
const systemWith = (faults: string | string[], Cache: object = {}) => ({
  ...{ nodes: { Store: STORE, Cache: { ...CACHE, ...Cache } }, client: { command: CLIENT, count: 1 } },
  ...{ faults, folder: EXAMPLE },
});

together('the example survives each fault at each end of each arrow, and two in a row', async () => {
  const options = { contracts: contracts(), system: systemWith('all'), slowMs: 10, generated: 1, outageMs: 200 };
  const { outcome, diagrams } = await playGrid(options);
  const ids = diagrams.flatMap(({ rows }) => rows).flatMap(({ cells }) => cells.map(({ id }) => id.split('/').at(-1)));
  const ends = [
    'store@put',
    'store@invalidate',
    'store@invalidate:2',
    'cache-1@invalidate',
    'cache-2@invalidate',
    'store@invalidated',
    'cache-1@invalidated',
    'cache-2@invalidated',
    'store@stored',
  ];
  const kinds = Object.entries({ crash: 300, disconnect: 50, pause: 200, partition: 200 });
  expect([outcome, diagrams[0]?.notPlayed]).toEqual(['conforms', []]);
  expect(ids).toEqual(expect.arrayContaining(kinds.flatMap(([kind, ms]) => ends.map((end) => `${kind}:${end}=${ms}`))));
  expect(ids).toContainEqual(expect.stringMatching(/@.*,.*@/));
});

together(
  'a bug that needs a crash is found, and its replay, its kept logs and its report show it',
  withSystem({ Store: { command: `BUG=crash ${STORE}`, faults: ['crash'] } }, async (run, folder) => {
    const [code, output] = await run(...SHORT, '--bail', '--html', join(folder, 'report.html'));
    expect([code, output]).toEqual(
      result(1, /fault: crash of store at "\w+\(write\)", then store restarted\n +clients: r/),
    );
    expect(output).toMatch(/fails under a fault, in 1 of/);
    const [kept = ''] = readdirSync(join(folder, '.asdrawn/grid')).filter((name) => output.includes(name));
    const checked = await runIn(folder, ['check', 'put.mmd', '--trace', join(folder, '.asdrawn/grid', kept)]);
    expect([checked.code, checked.output]).toEqual(result(1, /the run was confirmed \(after the crash of store/));
    expect(readFileSync(join(folder, 'report.html'), 'utf8')).toContain('restart (recovery)');
    expect((await run('--replay', String(/--replay (\S+)/.exec(output)?.[1])))[0]).toBe(1);
  }),
);

together(
  'a failure that needs two faults is shrunk to those',
  withSystem(
    { Store: { command: `echo >> {dir}/starts; [ $(wc -l < {dir}/starts) -lt 3 ] && ${STORE}`, faults: 'crash' } },
    async (run) => {
      expect(await run(...SHORT)).toEqual(
        result(1, /--replay cache=2,clients=1\/crash:store@[\w:]+=300,crash:store@[\w:]+=300\n/),
      );
    },
  ),
);

together(
  'a node that does not start again has not recovered',
  withSystem({ Store: `mkdir {dir}/lock && ${STORE}` }, async (run) => {
    expect(await run('--replay', 'crash:store@put=300')).toEqual(
      result(1, /1 of \d+ \w+: the system did not recover: store ended with 1/),
    );
  }),
);

together(
  'a failure to recover that does not repeat leaves the scenario undecided',
  withSystem({ Store: `mkdir {dir}/lock || ! mkdir failed-once && ${STORE}` }, async (run) => {
    expect(await run('--replay', 'crash:store@put=300')).toEqual(result(3, /the system recovered in only one/));
  }),
);

together(
  'a node that is not ready again leaves the scenario undecided',
  withSystem({ Store: `mkdir {dir}/lock || sleep 60; ${STORE}` }, async (run) => {
    const played = await run('--replay', 'crash:store@put=300', '--wait-timeout', '8s');
    expect(played).toEqual(result(3, /after its crash, store did not listen/));
  }),
);

together(
  'a fault that does not strike is not counted as tried',
  withSystem({}, async (run, folder) => {
    const diagram = readFileSync(join(folder, 'put.mmd'), 'utf8');
    writeFileSync(join(folder, 'put.mmd'), `${diagram}  opt\n    Store->>Cache: Warm(write)\n  end\n`);
    expect(await run('--replay', 'crash:store@warm=300')).toEqual(result(3, /not played: crash of Store at "Warm/));
  }),
);

together(
  'without the key, no fault is played, and the result has the line',
  withSystem({ Cache: { ...CACHE, count: 1 } }, async (run) => {
    expect(await run(...SHORT, '--sure')).toEqual(result(0, /no fault was played; .* add "faults: all"/));
  }),
);

together('without SIGSTOP, a pause is listed as not played', async () => {
  const options = { contracts: contracts(), slowMs: 10, generated: 0, platform: 'win32' as const };
  const { diagrams } = await playWorkload(
    new NodesWorkload(systemWith(['pause'], { faults: 'none' }), options),
    options,
  );
  expect(diagrams[0]?.notPlayed).toEqual(['pause of Store (this platform has no SIGSTOP)']);
});

together(
  'an unknown fault is refused, in the config, in the library and in an ID',
  withSystem({ faults: ['crash', 'explode'] }, async (run, folder) => {
    expect(await run()).toEqual(result(2, /config.yaml:1:\d+ [^]*crash, disconnect, pause, partition/));
    await expect(playGrid({ contracts: contracts(), system: systemWith('explode') })).rejects.toThrow(
      'unknown fault "explode"',
    );
    writeConfig(folder, {});
    expect(await run('--replay', 'explode:store@put=1')).toEqual(result(2, /"explode:store@put=1" is no fault/));
    expect(await run('--replay', 'crash:store@get=1')).toEqual(
      result(2, /the arrows are put, invalidate, invalidated, stored/),
    );
  }),
);

for (const [system, bug, fault, reason] of [
  ['lockers', 'swallow-error', 'disconnect:notifier@notify-recipient=50', /"notice queued".* the run was confirmed/],
  ['flags', 'no-wal-replay', 'crash:replica@append-to-wal=300', /breaks "once per Replica and id"/],
  ['thumbs', 'no-fencing', 'pause:worker@lease-job=2500', /breaks "once per job"/],
] as const)
  together(`in the trial's system "${system}", the bug ${bug} violates`, () =>
    inCopyOf(join(import.meta.dirname, 'testdata/fault-bugs', system), async (folder) => {
      const config = readFileSync(join(folder, CONFIG), 'utf8');
      writeFileSync(join(folder, CONFIG), config.replace(/\bnode (?=\w+\.mjs)/g, `BUG=${bug} node `));
      const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, '--replay', fault]);
      expect([code, output]).toEqual(result(1, reason));
    }),
  );

for (const signal of ['SIGINT', 'SIGKILL'] as const)
  together(
    `no process is left after ${signal} while a node is paused`,
    withSystem({ Store: `echo $$ > pid.new; mv pid.new pid; exec ${STORE}` }, async (_, cwd) => {
      const grid = spawn(process.execPath, [BUILT_CLI, 'conformance', '--replay', 'pause:store@put=500000'], {
        cwd,
        stdio: 'ignore',
      });
      while (!existsSync(join(cwd, 'pid'))) await sleep(20);
      const stat = `/proc/${readFileSync(join(cwd, 'pid'), 'utf8').trim()}/stat`;
      const isIn = (states: string): boolean =>
        existsSync(stat) && new RegExp(`\\) [${states}] `).test(readFileSync(stat, 'utf8'));
      while (!isIn('T')) await sleep(20);
      grid.kill(signal);
      await once(grid, 'exit');
      for (let tries = 0; tries < 250 && isIn('RSDT'); tries++) await sleep(20);
      expect(isIn('RSDT')).toBe(false);
    }),
  );

together(
  'a saved trace is never that of a fault, which check would not know about',
  withSystem({ Cache: { ...CACHE, faults: ['disconnect'] } }, async (run, folder) => {
    const file = join(folder, 'saved.ndjson');
    const replay = ['--replay', 'cache=2/disconnect:cache@invalidate=50', '--save-trace', file];
    expect(await run(...replay)).toEqual(result(0, /saved\.ndjson was not written.*\nhint: /));
    expect(existsSync(file)).toBe(false);
    expect((await run(...SHORT, '--quick', '--save-trace', file))[0]).toBe(0);
    expect((await runIn(folder, ['check', 'put.mmd', '--trace', file, '--no-config'])).code).toBe(0);
  }),
);
