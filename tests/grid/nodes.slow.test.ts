import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from '@jest/globals';
import { compileContract, playGrid, readDocument } from '../../harness/index.ts';
import { BUILT_CLI } from '../../harness/testing/cli/built-cli.ts';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';
import { useExampleLogs } from './example-logs.ts';

useExampleLogs();

const EXAMPLE = resolve('docs/examples/nodes');
const CONFIG = 'asdrawn.config.yaml';
const LIMIT_MS = 120_000;

/** Plays the example, after these replacements in its config. */
function played<Result>(
  edits: readonly (readonly [string | RegExp, string])[],
  args: readonly string[],
  use: (result: { code: number; output: string }, folder: string) => Result | Promise<Result>,
): Promise<Result> {
  return inCopyOf(EXAMPLE, async (folder) => {
    const config = readFileSync(join(folder, CONFIG), 'utf8');
    writeFileSync(
      join(folder, CONFIG),
      edits.reduce((text, [from, to]) => text.replace(from, to), config),
    );
    return use(await runIn(folder, ['conformance', '--config', CONFIG, ...args]), folder);
  });
}

const withBug = (bug: string): readonly [string, string] => ['node store.mjs', `BUG=${bug} node store.mjs`];
const TWO = ['1..5', '2'] as const;
const ONE_CLIENT = [/client: (.*)/, "client: { count: 1, command: '$1' }"] as const;

describe('the grid of a system of nodes', () => {
  test(
    'passes a correct system, says what it varied, and writes its reports',
    () =>
      played([['1..5', '1..2'], ONE_CLIENT], ['--slow', '20ms', '--fuzz', '1', '--sure'], ({ code, output }) => {
        expect([code, output]).toEqual([0, expect.stringContaining('replica counts and timings varied')]);
      }),
    LIMIT_MS,
  );

  test(
    'says that a node has ended, if that explains a missing message',
    () => {
      const crash = `node -e "http.createServer(() => process.exit(9)).listen({port}, '127.0.0.1')"`;
      const cache = [/Cache: .*/, `Cache: { count: 1, command: ${JSON.stringify(crash)} }`] as const;
      return played([cache], ['--replay', 'cache=1,clients=1', '--quiet-period', '200ms'], ({ code, output }) => {
        expect([code, output]).toEqual([1, expect.stringMatching(/ended with \d in the scenario .* end of its log/)]);
      });
    },
    LIMIT_MS,
  );

  test(
    'names the slow link, keeps the log of each node, and replays',
    () =>
      played([withBug('slow'), TWO, ONE_CLIENT], ['--bail', '--slow', '400ms'], async ({ code, output }, folder) => {
        expect([code, output]).toEqual([
          1,
          expect.stringContaining('smallest failure: 2 × Cache, 1 client, slow store → cache-2 400 ms'),
        ]);
        expect(readdirSync(join(folder, '.asdrawn/grid/cache=2,clients=1_store_cache-2=400'))).toEqual([
          'cache-1.log',
          'cache-2.log',
          'store.log',
        ]);
        const html = join(folder, 'report.html');
        const again = await runIn(folder, [
          'conformance',
          '--config',
          CONFIG,
          '--html',
          html,
          '--replay',
          String(/--replay (\S+)/.exec(output)?.[1]),
        ]);
        expect([again.code, readFileSync(html, 'utf8')]).toEqual([
          1,
          expect.stringContaining('store → cache-2 400 ms'),
        ]);
      }),
    LIMIT_MS,
  );

  test(
    "reaches a node at its second port, and reads that address in a log as the node's name",
    () =>
      played(
        [
          ['{port} {Cache.urls} {dir}', `{port} {Cache.urls2} | sed -u 's/cache-1/{Cache.address2}/'`],
          ['{port} {name}', '{port2} {name} & echo up; wait'],
          ['count:', 'ready: up, count:'],
        ],
        ['--replay', 'cache=1,clients=1/store:cache=20'],
        ({ code }) => {
          expect(code).toBe(0);
        },
      ),
    LIMIT_MS,
  );

  test(
    "finds a forgotten shard in a stranger's text logs",
    () =>
      inCopyOf(join(import.meta.dirname, 'nodes-with-logs/scatter-search'), async (folder) => {
        writeFileSync(
          join(folder, CONFIG),
          readFileSync(join(folder, CONFIG), 'utf8').replace('Broker: ', 'Broker: BUG=fanout '),
        );
        const codeAt = async (shards: number): Promise<number> =>
          (await runIn(folder, ['conformance', '--config', CONFIG, '--replay', `shard=${shards},clients=1`])).code;
        expect([await codeAt(3), await codeAt(4)]).toEqual([0, 1]);
      }),
    LIMIT_MS,
  );

  test(
    'finds the bug of overlapping clients',
    () =>
      played([withBug('overlap')], ['--replay', 'cache=1,clients=6,every=40/cache:store=150'], ({ code }) => {
        expect(code).toBe(1);
      }),
    LIMIT_MS,
  );

  test(
    'blocks on a route that no proxy saw',
    () =>
      played(
        [
          ['{Cache.urls}', 'http://127.0.0.1:$(until cat {dir}/../cache-port; do sleep 0.05; done)'],
          ['1..5', '1'],
          ["'node cache", "'echo {port} > {dir}/../cache-port; node cache"],
          ONE_CLIENT,
        ],
        ['--fuzz', '1', '--verbose'],
        ({ code, output }) => {
          expect(output).toMatch(
            /not played: slow store → cache \(no proxy saw.*unplayed-scenario: \["slow store:cache"/s,
          );
          expect([code, output]).toEqual([3, expect.stringContaining('timings not varied')]);
        },
      ),
    LIMIT_MS,
  );

  test.each([
    ['an unknown placeholder', '{port} {Cache.urls}', '{prot} {Cache.urls}', /unknown placeholder \{prot\}/],
    ['an unknown node in a placeholder', '{Cache.urls}', '{Caches.urls}', /unknown placeholder \{Caches.urls\}/],
    ['an unknown participant', 'Store:', 'Shop:', /"Shop" under nodes is no participant[^]*Client, Store, Cache/],
    ['a node that exits', 'node store.mjs', 'echo no licence; exit 7;', /store ended with 7 before[^]*\| no licence/],
    [
      'a missing program',
      'node store.mjs',
      'zorbd',
      /store ended with 127 before[^]*\| .*zorbd: (?:command )?not found/,
    ],
    ['a missing module', 'node store.mjs', 'node zorb.mjs', /\| Error: Cannot find module '\S+zorb\.mjs'/],
    ['a syntax error', 'node store.mjs', `node -e 'let a = (;' --`, /\| SyntaxError: Unexpected token/],
    ['a node that never listens', 'node store.mjs', 'echo waiting; sleep 60;', /store did not listen[^]*\| waiting/],
    ['a client that fails', 'node client.mjs', 'echo refused; exit 3;', /the client ended with 3[^]*\| refused/],
    ["names that are not the nodes'", '{port} {name}', '{port} n{index}', /the logs name n1 in place of cache-1/],
    ['a range that falls', '1..5', '5..1', /the count of "Cache" is not valid/],
    ['a missing client', /client: .*/, '', /"conformance" has no "client"/],
    ['a target beside the nodes', /$/, '  target: http://127.0.0.1:1\n', /describe two systems/],
  ])(
    'reports %s',
    (_, from, to, message) =>
      played(
        [
          [from, to],
          ['1..5', '1'],
        ],
        ['--wait-timeout', '2s', '--quiet-period', '100ms'],
        ({ code, output }) => {
          expect([code, output]).toEqual([2, expect.stringMatching(message)]);
        },
      ),
    LIMIT_MS,
  );

  test(
    'is also played by playGrid, and a forgotten replica violates',
    async () => {
      const [diagram] = readDocument(readFileSync(join(EXAMPLE, 'put.mmd'), 'utf8'), 'put.mmd').value;
      const nodes = {
        Store: 'BUG=count node store.mjs {port} {Cache.urls}',
        Cache: { count: '3..4', command: 'node cache.mjs {port} {name}' },
      };
      const system = { nodes, client: 'node client.mjs {Store.url} {run}', folder: EXAMPLE };
      const { outcome, diagrams } = await playGrid({ contracts: [compileContract(diagram!, []).value], system });
      expect([outcome, diagrams[0]?.summary]).toEqual([
        'violates',
        expect.stringContaining('holds for 3 replicas, fails for 4'),
      ]);
    },
    LIMIT_MS,
  );

  test.each(['SIGINT', 'SIGKILL'] as const)(
    'leaves no process after %s',
    (signal) =>
      inCopyOf(EXAMPLE, async (cwd) => {
        const config = readFileSync(join(cwd, CONFIG), 'utf8')
          .replace('1..5', '1')
          .replace('node store.mjs', () => 'echo $$ > pid.new; mv pid.new pid; exec node store.mjs');
        writeFileSync(join(cwd, CONFIG), config);
        const grid = spawn(process.execPath, [BUILT_CLI, 'conformance'], { cwd, stdio: 'ignore' });
        while (!existsSync(join(cwd, 'pid'))) await sleep(20);
        grid.kill(signal);
        await once(grid, 'exit');
        const stat = `/proc/${readFileSync(join(cwd, 'pid'), 'utf8').trim()}/stat`;
        const isRunning = (): boolean => existsSync(stat) && !readFileSync(stat, 'utf8').includes(') Z ');
        for (let tries = 0; tries < 250 && isRunning(); tries++) await sleep(20);
        expect(isRunning()).toBe(false);
      }),
    LIMIT_MS,
  );
});
