// The reader and the checker on a simulated store, in virtual time.
import { afterEach, expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';
import { readRecordOf } from '../../../harness/core/trace/index.ts';
import type { Cluster } from '../../../harness/grid/nodes/cluster.ts';
import { Reader } from '../../../harness/grid/nodes/reads/reader.ts';
import { check, compileContract, readDocument, readTraceTexts } from '../../../harness/index.ts';

const DIAGRAM = `sequenceDiagram
  Client->>Store: put(id)
  alt there is room
    Store-->>Client: stored(id)
  else
    Store-->>Client: full(id)
  end`;
const contract = compileContract(readDocument(DIAGRAM, 'put.mmd').value[0]!, []).value;

/** A refused client ends well, as curl does. One that gave up had its answer too late. */
const ENDS = ['confirmed', 'refused', 'gave up'] as const;
/** How many copies a member has at first, and once the system is quiet. */
const FATES = { kept: [1, 1], lost: [0, 0], stale: [0, 1], doubled: [2, 2] } as const;

const anyStore = fc.record({
  members: fc.integer({ min: 1, max: 4 }),
  isEventual: fc.boolean(),
  /** How often an answer repeats the ID that was asked for, and how often each copy has it. */
  echoes: fc.nat(2),
  mentions: fc.integer({ min: 1, max: 2 }),
  runs: fc.array(
    fc.record({
      end: fc.constantFrom(...ENDS),
      fate: fc.constantFrom<keyof typeof FATES>('kept', 'kept', 'lost', 'stale', 'doubled'),
      member: fc.nat(3),
    }),
    { minLength: 1, maxLength: 6 },
  ),
});

type Store = typeof anyStore extends fc.Arbitrary<infer Value> ? Value : never;

const idOf = (at: number) => `r1${90_000 + at}482`;

/** A stale member catches up `lagMs` after the system is quiet. */
async function readBack({ members, isEventual, echoes, mentions, runs }: Store, lagMs = 0) {
  let [nowMs, isQuiet] = [0, false];
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const nodes = Array.from({ length: members }, (_, at) => ({
    name: `store-${at + 1}`,
    index: at + 1,
    ports: new Map([['', 7001 + at]]),
  }));
  const cluster = {
    nodes,
    clients: [-1, ...runs.keys()].map((at) => ({ id: idOf(at) })),
    setting: { system: { read: { eventually: isEventual }, waitMs: 20_000 }, quietMs: 3000, calibrations: new Map() },
    nodesByParticipant: () => ({ Store: nodes.map(({ name }) => name) }),
    readCommand: (index: number, run: string) => `${7000 + index} ${run}`,
    wait: (ms: number) => Promise.resolve(void (nowMs += ms)),
  } as unknown as Cluster;
  const reader = new Reader(cluster, (_, command) => {
    const [port, id = ''] = command.split(' ');
    const run = runs.find((__, at) => idOf(at) === id);
    const fate = run !== undefined && 7001 + (run.member % members) === Number(port) ? run.fate : 'kept';
    const copies = run !== undefined || id === idOf(-1) ? FATES[fate][isQuiet && nowMs >= lagMs ? 1 : 0] : 0;
    return Promise.resolve({ text: `${id} `.repeat(echoes + copies * mentions) });
  });
  await reader.calibrate(idOf(-1), ['put(id)', 'stored(id)']);
  const clients = runs.map(({ end }, at) => ({
    run: idOf(at),
    exit: Number(end === 'gave up'),
    errors: '',
    endedAt: 0,
  }));
  for (const client of clients) await reader.readAtOnce(client);
  isQuiet = true;
  await reader.readQuietly(clients);
  return readRecordOf(reader.factsOf(clients, 0));
}

function logOf({ runs }: Store) {
  const events = runs.flatMap(({ end }, at) => [
    { from: 'Client', to: 'Store', label: 'put', id: idOf(at) },
    { from: 'Store', to: 'Client', label: end === 'refused' ? 'full' : 'stored', id: idOf(at) },
  ]);
  return { source: 'store.jsonl', text: events.map((event) => JSON.stringify(event)).join('\n') };
}

async function verdictOn(store: Store, lagMs?: number) {
  const { value: trace } = readTraceTexts([logOf(store), await readBack(store, lagMs)], { contracts: [contract] });
  return check(contract, trace);
}

afterEach(() => {
  jest.restoreAllMocks();
});

test('each loss, stale answer and duplicate is found, and a run that was not confirmed may be absent', () =>
  fc.assert(
    fc.property(anyStore, async (store) => {
      const verdict = await verdictOn(store);
      const confirmed = store.runs.filter(({ end }) => end === 'confirmed');
      const failures = {
        lost: confirmed.filter(({ fate }) => fate === 'lost').length,
        stale: confirmed.filter(({ fate }) => fate === 'stale' && !store.isEventual).length,
        doubled: store.runs.filter(({ fate }) => fate === 'doubled').length,
      };
      const unknown = store.runs.length - confirmed.length;
      expect(verdict.readBack).toEqual({ confirmed: confirmed.length, unknown, ...failures });
      expect(verdict.outcome === 'violates').toBe(Object.values(failures).some(Boolean));
    }),
    { seed: 20_270_109, numRuns: 150 },
  ));

test.each([
  { members: 3, isEventual: false, lagMs: 15_000, lost: 0, stale: 1 },
  { members: 3, isEventual: true, lagMs: 15_000, lost: 0, stale: 0 },
  { members: 3, isEventual: true, lagMs: 30_000, lost: 1, stale: 0 },
  { members: 1, isEventual: true, lagMs: 15_000, lost: 1, stale: 0 },
])('a member has until the time limit to catch up with one that has the run: %j', async (row) => {
  const { members, isEventual, lagMs, lost, stale } = row;
  const runs: Store['runs'] = [{ end: 'confirmed', fate: 'stale', member: 2 }];
  const verdict = await verdictOn({ members, isEventual, echoes: 0, mentions: 1, runs }, lagMs);
  expect(verdict.readBack).toMatchObject({ confirmed: 1, lost, stale });
  expect(verdict.outcome === 'violates').toBe(lost + stale > 0);
});

test.each(['{"asdrawn":"reads","v":1,"reads":[', '{"asdrawn":"reads","v":2}'])('refuses the record %s', (text) => {
  const log = { source: 'store.jsonl', text: '{"from":"Client","to":"Store","label":"put"}' };
  const { diagnostics } = readTraceTexts([log, { source: 'reads.json', text }]);
  expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'TRC134' }));
});
