// Faults reach each member, each pass and each process. The expected results of the cases are model-labelled.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@jest/globals';
import * as fc from 'fast-check';
import { BUILT_CLI } from '../../harness/testing/cli/built-cli.ts';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';
import { testsTogether } from '../control-plane/testing/together.ts';

// Each grid plays several faults at once by itself.
const together = testsTogether(2);
const CASES = join(import.meta.dirname, 'testdata/fault-places');
const CONFIG = 'asdrawn.config.yaml';
const SHORT = ['--quick', '--bail', '--slow', '10ms', '--fuzz', '1'];

for (const name of readdirSync(CASES))
  together(name, () =>
    inCopyOf(join(CASES, name), async (folder) => {
      const { args, exit } = JSON.parse(readFileSync(join(folder, 'case.json'), 'utf8')) as {
        args: string[];
        exit: number | number[];
      };
      const grid = args[0] === 'conformance' ? ['--config', CONFIG, ...(args.length === 1 ? SHORT : [])] : [];
      const { code, output } = await runIn(folder, [...args, ...grid]);
      expect([exit].flat().includes(code) ? 'as expected' : `${code}: ${output}`).toBe('as expected');
    }),
  );

function withLaunched(settings: object, env: string, use: (folder: string) => Promise<void>): () => Promise<void> {
  return () =>
    inCopyOf(join(import.meta.dirname, 'testdata/nodes-launched'), (folder) => {
      const nodes = {
        Store: `${env} node store.mjs {port} {Cache.urls}`,
        Cache: { count: 2, command: `${env} node launcher.mjs cache.mjs {port} {name}`, faults: ['pause'] },
      };
      const conformance = { nodes, client: { count: 1, command: 'node client.mjs {Store.url} {run}' }, ...settings };
      writeFileSync(join(folder, CONFIG), JSON.stringify({ version: 1, specs: 'flow.mmd', conformance }));
      return use(folder);
    });
}

const isRunning = (pid: string): boolean =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
const workersIn = (folder: string): string[] =>
  readdirSync(folder).flatMap((name) => /^(\d+)\.pid$/.exec(name)?.[1] ?? []);

const numberOf = (pass: number): string => (pass === 1 ? '(?! no)' : ` no\\. ${pass}`);

const places = await fc.sample(fc.tuple(fc.integer({ min: 1, max: 2 }), fc.integer({ min: 1, max: 3 })), {
  seed: 3,
  numRuns: 2,
});

for (const [at, [member, pass]] of places.entries()) {
  const trace = at === 0 ? 'logs' : 'wire';
  together(
    `a store that gives up on cache-${member} in pass ${pass} and confirms is found there, on the ${trace}`,
    // On the wire, a hold shows the first pass before any pause does.
    withLaunched({ trace }, `GIVES_UP=${member}:${pass}`, async (folder) => {
      const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, ...SHORT, '--outage', '2s']);
      // A pause at the answer of the pass before keeps the next request waiting too.
      const arrows = `"Invalidate\\(write\\)"${numberOf(pass)}|"Invalidated\\(write\\)"${numberOf(pass - 1)}`;
      const place = `pause of cache-${member} (?:at|before) (?:${arrows})`;
      expect([code, output]).toEqual([
        1,
        expect.stringMatching(new RegExp(`smallest failure: .*(?:${place}|held for 2000)`)),
      ]);
      expect(workersIn(folder).filter(isRunning)).toEqual([]);
    }),
  );
}

for (const signal of ['SIGINT', 'SIGKILL'] as const)
  together(
    `a paused worker in a session of its own is not left after ${signal}`,
    withLaunched({}, '', async (cwd) => {
      const args = ['conformance', '--replay', 'cache=2/pause:cache-1@invalidate=60000'];
      const grid = spawn(process.execPath, [BUILT_CLI, ...args], { cwd, stdio: 'ignore' });
      const isStopped = (pid: string): boolean =>
        isRunning(pid) && /\) T /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
      while (grid.exitCode === null && !workersIn(cwd).some(isStopped)) await sleep(20);
      const paused = workersIn(cwd).filter(isStopped);
      grid.kill(signal);
      await once(grid, 'exit');
      // After SIGKILL, nothing can find a worker without our variables, unless a fault has.
      const known = signal === 'SIGKILL' ? paused : workersIn(cwd);
      for (let tries = 0; tries < 250 && known.some(isRunning); tries++) await sleep(20);
      const left = known.filter(isRunning);
      for (const pid of workersIn(cwd).filter(isRunning)) process.kill(Number(pid), 'SIGKILL');
      expect([paused.length, left]).toEqual([1, []]);
    }),
  );

const TRIAL = join(import.meta.dirname, 'testdata/fault-bugs');

for (const [claim, system, bug, args, exit, text] of [
  ['a poll is found by the ID in its response', 'printq', '', 'clients=1/hold:first@job=500', 0, '7 of 7 arrows'],
  ['work after a failed call violates', 'printq', 'done-anyway', 'clients=1/hold:first@printed=2500', 1, 'mark done'],
  [
    'a fault strikes at an answer in a line',
    'ledger',
    '',
    'backup=2/crash:primary@committed:before=300',
    3,
    'restarted',
  ],
  [
    'a retry under a new key blocks',
    'seats',
    'fresh-ref',
    'pause:inventory@post-reservations:before=1800',
    3,
    'other content',
  ],
  ['a lost call may take the drawn branch', 'saga', '', 'crash:hotels@reserve-room:before=2500', 0, 'conforms'],
  ['a lost call is no refusal', 'saga', 'timeout-is-refusal', 'crash:hotels@reserve-room:before=2500', 3, 'Sold out'],
  ['work for a resend is no further pass', 'seats', '', 'clients=1/hold:first@ticket=2500', 0, '6 of 6 arrows'],
  [
    'an early answer beside such loops violates',
    'seats',
    'confirm-anyway',
    'clients=1/hold:first@ticket=2500',
    1,
    'held',
  ],
] as const)
  together(claim, () =>
    inCopyOf(join(TRIAL, system), async (folder) => {
      const config = readFileSync(join(folder, CONFIG), 'utf8').replaceAll(/\bnode (?=\w+\.m?js)/g, `BUG=${bug} node `);
      writeFileSync(join(folder, CONFIG), config);
      const diagram = args.includes('@ticket') ? 'flow.advised.mmd' : 'flow.mmd';
      const { code, output } = await runIn(folder, ['conformance', diagram, '--config', CONFIG, '--replay', args]);
      expect([code, output]).toEqual([exit, expect.stringContaining(text)]);
    }),
  );

const WIRE_FAULTS = [
  ['', 'crash:store@invalidate:before=300', 0],
  ['', 'crash:cache-2@invalidated:before=300', 0],
  ['', 'disconnect:store@stored:before=50', 0],
  ['', 'partition:cache-1@invalidate:before=600', 0],
  ['crash', 'crash:store@invalidate:before=300', 1],
] as const;

for (const [bug, fault, exit] of WIRE_FAULTS)
  together(`on the wire, ${fault} gives ${exit} with BUG=${bug}, and so does a check of the kept files`, () =>
    inCopyOf(resolve('docs/examples/nodes'), async (folder) => {
      const config = readFileSync(join(folder, CONFIG), 'utf8');
      writeFileSync(join(folder, CONFIG), config.replace('node store.mjs', `BUG=${bug} node store.mjs`));
      const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, '--replay', `cache=2/${fault}`]);
      expect([code, output]).toEqual([exit, expect.any(String)]);
      const kept = join(folder, '.asdrawn/grid');
      for (const name of existsSync(kept) ? readdirSync(kept) : [])
        expect((await runIn(folder, ['check', 'put.mmd', '--trace', join(kept, name)])).code).toBe(exit);
    }),
  );
