// The keys that real clusters need, on three peers that compare addresses and know each other by ID.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from '@jest/globals';
import { compileContract, playGrid, readBinding, readDocument } from '../../harness/index.ts';
import { inCopyOf, runIn, testCases } from '../../harness/testing/cli/cases.ts';
import { testsTogether } from '../control-plane/testing/together.ts';

const together = testsTogether();
const CONFIG = 'asdrawn.config.yaml';
const PEERS = join(import.meta.dirname, 'nodes-peers');
const COMMAND = 'node peer.mjs {name} {port} {dir} {peers}';
const PEER = {
  count: 3,
  roles: ['Leader', 'Follower'],
  alias: 'my ID is {alias}',
  ready: 'joined',
  command: COMMAND,
};
const SYSTEM = {
  fresh: true,
  addresses: 'shared',
  lists: { peers: { of: 'Peer', item: '{name}={url}', join: ' ' } },
  client: { command: 'true', count: 1 },
} as const;
const QUIET = ['--quiet-period', '300ms'];
const ONCE = ['--replay', 'peer=3', ...QUIET];

interface Changes {
  readonly peer?: object;
  readonly system?: object;
}

/** The exit code and the output, and then the text of each file that the nodes have written. */
const played = ({ peer, system }: Changes, args: readonly string[]): Promise<string> =>
  inCopyOf(PEERS, async (folder) => {
    const conformance = { ...SYSTEM, nodes: { Peer: { ...PEER, ...peer } }, ...system };
    writeFileSync(join(folder, CONFIG), JSON.stringify({ version: 1, specs: 'flow.mmd', conformance }, null, 1));
    const { code, output } = await runIn(folder, ['conformance', '--config', CONFIG, ...args]);
    const written = readdirSync(folder).filter((file) => file.endsWith('.txt'));
    return [`exit ${code}`, output, ...written.map((file) => readFileSync(join(folder, file), 'utf8'))].join('\n');
  });

function gives(claim: string, changes: Changes, args: readonly string[], result: RegExp): void {
  together(claim, async () => {
    expect(await played(changes, args)).toMatch(result);
  });
}

/** Plays a grid without random scenarios. The result has its outcome, its reason, what it has not played, and its advice. */
function gridGives(claim: string, { peer, system }: Changes, result: RegExp): void {
  together(claim, async () => {
    const read = (file: string): string => readFileSync(join(PEERS, file), 'utf8');
    const [diagram] = readDocument(read('flow.mmd'), 'flow.mmd').value;
    const binding = readBinding(read('flow.bindings.yaml'), 'flow.bindings.yaml').value;
    const { diagrams, advice } = await playGrid({
      contracts: [compileContract(diagram!, binding).value],
      system: { ...SYSTEM, nodes: { Peer: { ...PEER, ...peer } }, folder: PEERS, ...system },
      ...{ generated: 0, slowMs: 10, outageMs: 400, quietMs: 300 },
    });
    const [{ verdict, notPlayed }] = diagrams as [(typeof diagrams)[number]];
    expect([verdict.outcome, verdict.reason, notPlayed, advice].join('\n')).toMatch(result);
  });
}

const withEnvironment = (variables: string): object => ({ command: `${variables} ${COMMAND}` });
const CRASH = ['--replay', 'peer=3/crash:peer@no.arrow=400', ...QUIET];

describe('a fault between clients', () => {
  gives(
    'strikes the leader, and finds a second one in its term',
    { peer: { ...withEnvironment('BUG=same-term'), faults: 'crash' } },
    CRASH,
    /^exit 1[^]*once per term[^]*fault: crash of peer-3 at "no arrow"/,
  );
  gives(
    'passes a correct failover, and repeats neither "before" nor "files" at the restart',
    {
      peer: {
        ready: { command: 'test -f {dir}/joined' },
        files: { 'conf/starts': 'of {name}:' },
        before: 'echo {name} >> before.txt; sleep 0.0$((4 - {index})); echo done >> before.txt',
        command: `printf ' start' >> {dir}/conf/starts; cp {dir}/conf/starts starts-{index}.txt; ${COMMAND}`,
      },
    },
    CRASH,
    /^exit 0[^]*\npeer-1\ndone\npeer-2\ndone\npeer-3\ndone\n\nof peer-1: start\nof peer-2: start\nof peer-3: start start$/,
  );
  gridGives(
    'is played for a diagram that no client starts',
    { peer: { ...withEnvironment('LEADER=peer-1'), faults: 'crash' }, system: { fresh: false } },
    /^conforms/,
  );
});

describe('shared addresses', () => {
  const SEPARATE = { addresses: undefined };
  gridGives(
    'are advised if only they let the first scenario pass',
    { system: SEPARATE },
    /^inconclusive[^]*add "addresses: shared"/,
  );
  gridGives('excuse no bug', { system: SEPARATE, peer: withEnvironment('BUG=never-serves') }, /^violates/);
  gives(
    'are implied by {public.url}, and each sender is still delayed by itself',
    { system: SEPARATE, peer: { command: `: {public.url}; ${COMMAND}` } },
    ['--replay', 'peer=3/peer-3:peer-1=20', ...QUIET],
    /^exit 0(?![^]*not played)/,
  );
  gridGives(
    'delay by receiver, and list partitions as not played, if the sender is no descendant of a node',
    { peer: { command: `(${COMMAND} &); sleep 60`, faults: 'partition' } },
    /^conforms(?=[^]*partition of Peer \(the sender of a shared address is unknown)[^]*delayed by receiver/,
  );
});

together('a node starts after those that its "after" names are ready', async () => {
  const [diagram] = readDocument('sequenceDiagram\n  A-)B: go\n', 'flow.mmd').value;
  await inCopyOf(PEERS, async (folder) => {
    const nodes = {
      A: { after: 'B', ready: 'up', command: 'test -f b && echo up && sleep 60' },
      B: { ready: 'up', command: 'sleep 0.2; touch b; echo up; sleep 60' },
    };
    const play = (A: typeof nodes.A | Omit<typeof nodes.A, 'after'>) =>
      playGrid({
        contracts: [compileContract(diagram!, []).value],
        system: { nodes: { ...nodes, A }, client: 'true', folder },
        ...{ replay: 'clients=1', quietMs: 1 },
      });
    await expect(play({ ready: 'up', command: nodes.A.command })).rejects.toThrow('a ended with 1 before all nodes');
    await expect(play(nodes.A)).resolves.toMatchObject({ diagrams: [{ rows: [{ operation: '1 client' }] }] });
  });
});

const list = (item: string, of = 'Peer', name = 'peers'): Changes => ({ system: { lists: { [name]: { of, item } } } });
/** It is ready at once. */
const saying = (text: string): object => ({ ready: 'ID', command: `echo my ID is ${text}; sleep 60`, count: 2 });

const MISTAKES: readonly [Changes, string][] = [
  [{ system: { addresses: 'own' } }, 'CFG103 "conformance.addresses" has an invalid value'],
  [{ system: { lists: { peers: { of: 'Peer' } } } }, '"conformance.lists.peers" has no "item"'],
  [list('{url}', 'Pear'), '"lists.peers.of" names "Pear", which is no key of "nodes"'],
  [list('{url}', 'Peer', 'port'), '"lists.port" cannot be the name of a list'],
  [list('{url2}'), 'unknown placeholder {url2} in "lists.peers.item"'],
  [{ peer: { command: ': {public.url2}' } }, 'unknown placeholder {public.url2}'],
  [{ peer: { files: { a: 1 } } }, '"conformance.nodes.Peer.files.a" has an invalid value'],
  [{ peer: { files: { '../a': '' } } }, `"nodes.Peer.files" has "../a", which is no file in the node's folder`],
  [{ peer: { files: { a: '', 'a/b': '' } } }, `"nodes.Peer.files" has "a", which is no file in the node's folder`],
  [{ peer: { files: { a: 'x\nlisten {adress}\ny' } } }, 'unknown placeholder {adress} in: listen {adress}\n'],
  [{ peer: { before: ['a'] } }, '"conformance.nodes.Peer.before" has an invalid value'],
  [{ peer: { before: 'echo no space; exit 7' } }, 'the "before" of peer-1 ended with 7'],
  [{ peer: { before: 'sleep 60' } }, 'peer-1 did not finish its "before" within 0.3 s'],
  [{ peer: { after: 'Pear' } }, '"nodes.Peer.after" names "Pear", which is no key of "nodes"'],
  [{ peer: { after: 'Peer' } }, '"nodes.Peer.after" makes Peer wait for itself'],
  [{ peer: { ready: { phrase: 'up' } } }, '"conformance.nodes.Peer.ready" has no "command"'],
  [{ peer: { ...saying('x'), ready: { command: 'sleep 60' } } }, 'did not pass its "ready" command within 0.3 s'],
  [{ peer: { roles: 'Leader' } }, '"conformance.nodes.Peer.roles" has an invalid value'],
  [{ peer: { roles: ['Leader', 'Voter'] } }, '"Voter" under "nodes.Peer.roles" is no participant'],
  [{ peer: { roles: undefined } }, 'or list those that its members may be as "roles"'],
  [{ system: { nodes: { Peer: PEER, Leader: 'true' } } }, '"nodes.Peer.roles" has "Leader", which other nodes are'],
  [{ peer: { alias: 'my ID is' } }, '"nodes.Peer.alias" has no {alias}'],
  [{ peer: { ...saying('x'), alias: 'I am {alias}' } }, 'did not log "I am {alias}" within 0.3 s'],
  [{ peer: saying('{index}') }, 'which is so short that other values may equal it'],
  [{ peer: saying('c0ffee') }, '"nodes.Peer.alias" finds the same value in the logs of'],
];

for (const [changes, message] of MISTAKES)
  together(`a wrong value gives: ${message}`, async () => {
    const waitsForLimit = message.endsWith('0.3 s') ? ['--wait-timeout', '300ms'] : [];
    const result = await played(changes, [...ONCE, ...waitsForLimit]);
    expect([result.slice(0, 6), result]).toEqual(['exit 2', expect.stringContaining(message)]);
  });

describe('members in logs', () => {
  testCases(join(import.meta.dirname, 'members'));
});
