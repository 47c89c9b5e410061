// `read` and `Disk` on a store that keeps its writes in a different way for each test.
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { diskPlanOf } from '../../../harness/grid/nodes/disk/disks.ts';
import { systemOf } from '../../../harness/grid/nodes/system.ts';
import { compileContract, readDocument } from '../../../harness/index.ts';
import { linuxProcesses, procFile } from '../../../harness/processes/process-group.ts';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';
import { testsTogether } from '../../control-plane/testing/together.ts';
import { result } from '../small-system.ts';

const together = testsTogether(3);
const hasStrace = spawnSync('strace', ['-o', '/dev/null', 'true']).status === 0;
const withStrace: typeof together = hasStrace ? together : test.skip;

const PUT = 'Client->>Store: put\nStore-->>Client: stored';
const SYNCED = 'Client->>Store: put\nStore->>Disk: fsync\nDisk-->>Store: done\nStore-->>Client: stored';
const COPIED = `${PUT}\nStore-)Copy: copy`;
const GET = 'node ask.mjs {Store.url}/get/{run}';

interface Store {
  readonly env?: string;
  readonly arrows?: string;
  readonly read?: string | object;
  readonly trace?: 'logs';
}

type Run = (...args: string[]) => Promise<[number, string]>;

function withStore<Result>(
  { env = '', arrows = PUT, ...keys }: Store,
  use: (run: Run, folder: string) => Promise<Result>,
) {
  const command = `${env} node store.mjs {port} {dir}`;
  const nodes = arrows.includes('Copy') ? { Store: `${command} {Copy.url}`, Copy: command } : { Store: command };
  const conformance = { nodes, client: 'node ask.mjs {Store.url}/put/{run}', ...keys };
  return inCopyOf(join(import.meta.dirname, 'store'), (folder) => {
    writeFileSync(join(folder, 'asdrawn.config.yaml'), JSON.stringify({ version: 1, specs: 'put.mmd', conformance }));
    writeFileSync(join(folder, 'put.mmd'), `sequenceDiagram\n${arrows}\n`);
    return use(async (...args) => {
      const { code, output } = await runIn(folder, args);
      return [code, output];
    }, folder);
  });
}

const GRID = ['conformance', '--config', 'asdrawn.config.yaml'];
const play = (store: Store, ...args: string[]) => withStore(store, (run) => run(...GRID, ...args));
const replay = (store: Store, id: string, ...args: string[]) => play(store, '--replay', id, ...args);

const CRASH = 'clients=1/crash:store@stored:after=300';

together('a write that is only in memory is lost in a crash, and the kept files say so too', () =>
  withStore({ env: 'MODE=memory', read: GET }, async (run, folder) => {
    const lost =
      /a confirmed write was lost: r\d+ was confirmed .* before the crash of store at "stored", but .* later store did not have it/;
    const played = await run(...GRID, '--replay', CRASH, '--html', join(folder, 'report.html'));
    expect(played).toEqual(result(1, lost));
    expect(played[1]).toMatch(/runs read back: \d confirmed, \d unknown, [12] lost, 0 stale, 0 doubled/);
    expect(played[1]).toMatch(/· crash of store[^]*✗ Store → Client +not found/);
    expect(played[1]).not.toContain('accept:');
    expect(readFileSync(join(folder, 'report.html'), 'utf8')).toContain('not found');
    const [kept = ''] = globSync(join(folder, '.asdrawn/grid/*'));
    expect(await run('check', join(folder, 'put.mmd'), '--trace', kept)).toEqual(result(1, lost));
  }),
);

together('with logs, it is lost too, and a saved result of that does not pass', () =>
  withStore({ env: 'MODE=memory LOG=1', read: GET, trace: 'logs' }, async (run, folder) => {
    const lost = result(1, /a confirmed write was lost/);
    expect(await run(...GRID, '--replay', 'clients=1/crash:store@stored=300')).toEqual(lost);
    const [kept = ''] = globSync(join(folder, '.asdrawn/grid/*'));
    const saved = join(folder, 'result.json');
    expect(await run('check', join(folder, 'put.mmd'), '--trace', kept, '--save-result', saved)).toEqual(lost);
    expect(await run('merge', saved)).toEqual(result(3, /which a result does not keep/));
  }),
);

together('a store that keeps its writes passes, although a crash stops a run', async () => {
  const played = await replay({ read: GET }, 'clients=1/crash:store@put:before=300');
  expect(played).toEqual(result(0, /runs read back: \d confirmed, [12] unknown, 0 lost/));
});

together('a write that is there twice after a restart is doubled', async () => {
  const played = await replay({ env: 'MODE=twice', read: GET }, CRASH);
  expect(played).toEqual(result(1, /a write was doubled: .* store had it more than once/));
});

const AT_COPY = 'node ask.mjs {Copy.url}/get/{run}';

together('a copy that is read while its arrow is held is stale', async () => {
  const played = await replay({ arrows: COPIED, read: AT_COPY }, 'clients=1/hold:one@copy=2500');
  expect(played).toEqual(result(1, /a read was stale: .* copy did not have it yet \("copy" was held for copy\)/));
});

together('with logs, it is stale behind a slow link', async () => {
  const store = { env: 'LOG=1', arrows: COPIED, read: AT_COPY, trace: 'logs' } as const;
  expect(await replay(store, 'clients=1/store:copy=2000')).toEqual(result(1, /a read was stale/));
});

together('with "eventually", it may lag, but a crash of the store loses it', async () => {
  const store = { arrows: COPIED, read: { command: AT_COPY, eventually: true } };
  expect(await replay(store, 'clients=1/hold:one@copy=500')).toEqual(result(0, /1 confirmed, 0 unknown, 0 lost/));
  const played = await replay(store, 'clients=1/crash:store@put:before:long=600', '--quiet-period', '500ms');
  expect(played).toEqual(result(1, /a confirmed write was lost: .* copy did not have it/));
});

together('a read that takes all runs at once needs "eventually"', async () => {
  const command = 'node ask.mjs {Store.url}/take';
  expect(await replay({ read: command }, 'clients=1')).toEqual(result(2, /found a confirmed run only once/));
  const played = await replay({ read: { command, eventually: true } }, 'clients=5');
  expect(played).toEqual(result(0, /5 confirmed, 0 unknown, 0 lost, 0 stale, 0 doubled/));
});

const MARK = `read-back-${process.pid}`;

for (const [name, read, error] of [
  ['hangs', 'sleep 600', /"read" did not end within 5 s for an ID that was never written/],
  ['prints without end', 'yes {run}', /"read" printed more than 16 MiB/],
  ['only repeats the ID', 'echo {run}', /cannot tell a confirmed run from an ID that was never written/],
  ['fails if it finds nothing', `${GET} | grep {run}`, /"read" ended with 1 for an ID that was never written/],
] as const)
  together(`a read that ${name} is an error, and leaves no process`, async () => {
    const mark = `MARK=${MARK}-${name.length}`;
    const played = await replay({ read: `export ${mark}; ${read}` }, 'clients=1', '--wait-timeout', '5s');
    expect(played).toEqual(result(2, error));
    expect(linuxProcesses()?.filter(({ pid }) => procFile(pid, 'environ').includes(`${mark}\0`)) ?? []).toEqual([]);
  });

for (const [mode, id, code] of [
  ['background', 'clients=1,after=4', 1],
  ['sync-first', 'clients=1', 1],
  ['dsync', 'clients=1,after=4', 0],
  ['group', 'clients=5', 0],
  ['sync', 'clients=1/pause:store@put:before=300', 0],
  ['sync', CRASH, 0],
] as const)
  withStrace(`with the mode ${mode}, the arrow to the disk gives ${code} in ${id}`, async () => {
    const played = await replay({ env: `MODE=${mode}`, arrows: SYNCED, read: GET }, id, '--quiet-period', '1s');
    expect(played).toEqual(result(code, code === 0 ? /4 of 4 arrows checked/ : /"fsync" \(Store → Disk\)/));
  });

withStrace('an answer waits for a sync that is drawn without a reply', async () => {
  const arrows = SYNCED.replace('Disk-->>Store: done\n', '');
  expect(await replay({ arrows }, 'clients=1')).toEqual(result(0, /3 of 3 arrows checked/));
  expect(await replay({ arrows, env: 'MODE=background' }, 'clients=1')).toEqual(result(1, /sent before "fsync"/));
});

withStrace('a request need not wait for the sync in a run that has lost its answer, but the answer must', async () => {
  const arrows = PUT.replace('\n', '\nStore->>Disk: fsync\nStore->>Copy: copy\nCopy-->>Store: copied\n');
  const played = await replay(
    { arrows, env: 'MODE=copy-meanwhile', read: GET },
    'clients=1/disconnect:store@copied:before=50',
  );
  expect(played).toEqual(result(0, /1 unknown/));
  expect(await replay({ arrows, env: 'MODE=copy-only' }, 'clients=1')).toEqual(result(1, /"fsync" \(Store → Disk\)/));
});

withStrace('of a write and a sync in a row, the sync is the one that is missing', async () => {
  const arrows = SYNCED.replace('Store->>Disk', 'Store->>Disk: write\n$&');
  expect(await replay({ arrows }, 'clients=1')).toEqual(result(0, /5 of 5 arrows checked/));
  const played = await replay({ arrows, env: 'MODE=write' }, 'clients=1', '--quiet-period', '500ms', '--verbose');
  expect(played).toEqual(result(1, /assumed, since a write .*: "write"[^]*"fsync" \(Store → Disk\) is missing/));
  expect(played).not.toEqual(result(1, /seen as a sync/));
});

for (const fragment of ['opt if durable', 'loop until it is durable'])
  withStrace(`a sync that stands alone in "${fragment}" is looked for, and may be absent`, async () => {
    const arrows = SYNCED.replace(/Store->>Disk[^]*done/, `${fragment}\nStore->>Disk: write\n$&\nend`);
    expect(await replay({ arrows }, 'clients=1')).toEqual(result(0, /5 of 5 arrows checked/));
    expect(await replay({ arrows, env: 'MODE=write' }, 'clients=1')).toEqual(result(0, /1 of 3 calls checked/));
    expect(await replay({ arrows, env: 'MODE=background' }, 'clients=1')).toEqual(result(0, /1 holds/));
  });

withStrace('a node that may not be traced blocks its arrow', () =>
  withStore({ arrows: SYNCED }, (_, folder) => {
    writeFileSync(join(folder, 'strace'), '#!/bin/sh\necho "Operation not permitted" >&2; exit 1', { mode: 0o755 });
    const env = { ...process.env, PATH: `${folder}:${process.env['PATH']}` };
    const cli = join(import.meta.dirname, '../../../dist/asdrawn.js');
    const { status, stdout } = spawnSync('node', [cli, ...GRID, '--replay', 'clients=1'], { cwd: folder, env });
    expect([status, String(stdout)]).toEqual(
      result(3, /"fsync" was not found: strace does not work here \(Operation not/),
    );
    return Promise.resolve();
  }),
);

test.each([
  [PUT, { Store: 'store' }],
  [SYNCED, { Store: 'store', Disk: 'disk' }],
])('no node is traced without an arrow to the disk, or if a node has that name', (arrows, nodes) => {
  const contracts = [compileContract(readDocument(`sequenceDiagram\n${arrows}`, 'put.mmd').value[0]!, []).value];
  expect(diskPlanOf(contracts, systemOf({ nodes, client: 'client' }, contracts))).toEqual({ roles: [] });
});
