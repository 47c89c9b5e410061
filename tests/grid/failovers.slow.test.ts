// Where any member may take over, the faults of a failover are played too.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import type { FaultFacts } from '../../harness/core/trace/index.ts';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';
import { testsTogether } from '../control-plane/testing/together.ts';

const together = testsTogether(2);
const CONFIG = 'asdrawn.config.yaml';

const play = (from: string, to: string, ...args: string[]) =>
  inCopyOf(join(import.meta.dirname, 'testdata/nodes-failover'), async (folder) => {
    writeFileSync(join(folder, CONFIG), readFileSync(join(folder, CONFIG), 'utf8').replace(from, to));
    const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, '--keep-logs', ...args]);
    const records = globSync(join(folder, '.asdrawn/grid/*/faults.json')).map((file) => ({
      file,
      ...(JSON.parse(readFileSync(file, 'utf8')) as FaultFacts),
    }));
    return { result: [code, output], records };
  });

const result = (code: number, output: RegExp) => [code, expect.stringMatching(output)];

together('on the wire, the grid plays them, and says whether a role moved', async () => {
  const played = await play('crash, partition', 'partition', '--quick', '--fuzz', '1', '--outage', '600ms');
  expect(played.result).toEqual(result(0, /role (?:moved )?to another member/));
});

together('a crash of all members strikes each of them', async () => {
  const played = await play('', '', '--replay', 'peer=3/crash:peer@append:before:all=300');
  expect(played.result).toEqual(result(0, /conforms/));
  expect(played.records[0]?.events.filter(({ kind }) => kind === 'crash')).toHaveLength(3);
});

const CUT_OFF = ['--replay', 'peer=3/partition:peer@put:before:peers=2500'];

together('a leader that is cut off from its peers still hears its clients, and may refuse them', async () => {
  const played = await play('', '', ...CUT_OFF);
  const [{ events, clients }] = played.records as [(typeof played.records)[number]];
  expect(played.result).toEqual(result(0, /conforms/));
  expect(clients.find(({ turn }) => turn === 'victim')).toMatchObject({ exit: '1' });
  expect(events.map(({ kind }) => kind)).toEqual(['partition', 'heal']);
});

together('one that confirms alone violates', async () => {
  const played = await play('node peer.mjs', 'BUG=alone node peer.mjs', ...CUT_OFF);
  expect(played.result).toEqual(result(1, /partition of Peer before "put" from its peers only/));
});
