/** `check` divides a trace into families of objects. The invariants must come out as they do on the undivided trace. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import {
  checkHistory,
  checkRecording,
  EVERY_ATTRIBUTE,
  play,
  type InvariantResults,
  type Scenario,
} from '../../harness/control-plane/scenario-runner/index.ts';
import type { Trace, TraceEvent } from '../../harness/index.ts';
import { indexBytes, indexEvents } from '../../harness/large-traces/indexing/index.ts';
import { toNdjson } from '../../harness/core/trace/index.ts';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { readCaughtMutants } from './testing/caught-mutants.ts';
import { simulate } from './testing/simulation.ts';

type Options = Parameters<typeof checkRecording>[1];
type Events = readonly TraceEvent[];

const MUTANTS = readCaughtMutants();
const SHOP = { kind: 'replicaset', name: 'shop' } as const;

let correct: Events;
/** A run in which the ReplicaSet controller creates one pod too many. */
let wrong: Events;
beforeAll(async () => {
  const steps = [{ do: 'create', ...SHOP, replicas: 2 }, { do: 'settle' }] as const;
  correct = eventsOf(await simulate([...steps, { do: 'scale', ...SHOP, replicas: 1 }, { do: 'settle' }]));
  wrong = await played({ ...MUTANTS['create-one-too-many']!.scenario, steps });
}, 60_000);

const eventsOf = ({ events }: Trace): Events => events.map(({ event }) => event);
const traceOf = (events: Events): Trace => ({
  events: events.map((event, at) => ({ event, source: 'run', line: at + 2 })),
  begun: true,
  ended: true,
});

async function played(scenario: Scenario): Promise<Events> {
  const run = await play(system, scenario, { areStepsValid: true });
  if (run.kind === 'failed') throw new Error(run.message);
  return eventsOf(run.trace);
}

const inMemory = (events: Events, options?: Options) =>
  checkRecording(indexEvents(traceOf(events).events, EVERY_ATTRIBUTE), options);

async function streamed(events: Events, chunkBytes: number, options?: Options) {
  const all = Buffer.from(toNdjson(traceOf(events)));
  async function* bytes() {
    for (let at = 0; at < all.length; at += chunkBytes) yield await Promise.resolve(all.subarray(at, at + chunkBytes));
  }
  const limits = { eventsMax: Infinity, sortMax: 0, onProgress: () => undefined };
  const { index, summary } = await indexBytes({ name: 'run', bytes }, { projection: EVERY_ATTRIBUTE, ...limits });
  expect(summary.diagnostics).toEqual([]);
  return checkRecording(index, options);
}

const findings = ({ broken }: Pick<InvariantResults, 'broken'>) =>
  broken.map(({ invariant, message, events = [] }) => ({ invariant, message, ids: events.map(({ id }) => id) }));
const names = (results: Pick<InvariantResults, 'broken'>) => findings(results).map(({ invariant }) => invariant);

/** A copy of a run with other IDs, and with a text replaced everywhere. */
function copyOf(events: Events, copy: string, from: string | RegExp, to: string): Events {
  const text = JSON.stringify(events).replace(/"(id|parent|replyTo)":"/g, `$&${copy}:`);
  return JSON.parse(text.replaceAll(from, to)) as Events;
}

/** Runs one after another, on one clock. */
function inSequence(runs: readonly Events[]): Events {
  return runs.flatMap((run, at) =>
    run.map(({ seq, receivedSeq, ...event }) => ({
      ...event,
      seq: seq + at * 1e6,
      ...(receivedSeq !== undefined && { receivedSeq: receivedSeq + at * 1e6 }),
    })),
  );
}

/** Each has its own workload and nodes. */
const correctRuns = (count: number): Events[] =>
  Array.from({ length: count }, (_, copy) => copyOf(correct, String(copy), /shop|node-/g, `$&${copy}x`));

test.each(Object.entries(MUTANTS))(
  'the trace of %s has one result, however it is divided and wherever it stands',
  async (_, { scenario }) => {
    const events = await played(scenario);
    const whole = checkHistory(undefined, traceOf(events));
    for (const result of [inMemory(events, { batchEvents: 1 }), await streamed(events, 997)]) {
      expect(findings(result)).toEqual(findings(whole));
      expect(result.notChecked).toEqual(expect.arrayContaining([...whole.notChecked]));
      expect(result.held.filter((name) => whole.notChecked.some((one) => one.name === name))).toEqual([]);
    }
    const late = inMemory(inSequence([...correctRuns(2), events]));
    expect(findings(late).map(({ invariant, ids }) => [invariant, ids])).toEqual(
      findings(whole).map(({ invariant, ids }) => [invariant, ids]),
    );
  },
  60_000,
);

test('a bug at the end of a large trace is found, with the line of its event', async () => {
  const events = inSequence([...correctRuns(200), wrong]);
  const result = await streamed(events, 2 ** 16, { partitionEventsMax: 1000 });
  expect(events.length).toBeGreaterThan(20_000);
  expect(names(result)).toContain('replicas-bounded');
  expect(findings(result)).toEqual(findings(inMemory(wrong)));
  expect(result.notChecked).toEqual(inMemory(correct).notChecked);
  for (const { event, line } of result.quoted) expect(event).toEqual(events[line - 2]);
}, 60_000);

test('objects of one name in two namespaces are checked separately', () => {
  const twice = (second: Events) => inSequence([correct, copyOf(second, 'b', 'default', 'other')]);
  expect(names(inMemory(twice(correct)))).toEqual([]);
  expect(names(inMemory(twice(wrong)))).toContain('replicas-bounded');
  expect(inMemory(twice(wrong), { isLeftOut: (name) => name === 'other' })).toMatchObject({
    broken: [],
    held: inMemory(correct).held,
  });
});

test('an object that is older than the trace does not hide a bug in another workload', () => {
  const [old = []] = correctRuns(1);
  const cut = old.slice(old.findIndex(({ label }) => label.endsWith('/scale')));
  const result = inMemory(inSequence([cut, wrong]));
  expect(names(result)).toEqual(names(inMemory(wrong)));
  expect(result.held).toEqual([]);
  expect(result.notChecked).toContainEqual({
    name: 'bound-once',
    needs: ['a trace that has the creation of each object'],
  });
});

test('a workload with too many events is named as not checked, with the flag', () => {
  const { held, notChecked } = inMemory(correct, { partitionEventsMax: 50 });
  expect(held).toEqual([]);
  expect(notChecked).toContainEqual({ name: 'bound-once', needs: [expect.stringContaining('--max-partition-events')] });
});

const failingLists = (gapMs: number): Events =>
  Array.from({ length: 10 }, (_, at): Events => {
    const [id, time] = [`list-${at}`, 1e12 + at * gapMs];
    return [
      { seq: 2 * at, id, time, from: 'Scheduler', to: 'ApiServer', kind: 'call', label: 'GET /api/v1/pods' },
      { seq: 2 * at + 1, replyTo: id, time, from: 'ApiServer', to: 'Scheduler', kind: 'reply', label: '', status: 500 },
    ];
  }).flat();

test.each([
  [1, ['retries-back-off']],
  [100, []],
])('a list that fails every %i ms breaks %j, in parts of any size', (gapMs, expected) => {
  for (const batchEvents of [1, 7, 1000])
    expect(names(inMemory(failingLists(gapMs), { batchEvents }))).toEqual(expected);
});

test('`check` gives the invariants the events that concern no diagram', async () => {
  const text = toNdjson(traceOf(inSequence([...correctRuns(3), failingLists(1)])));
  const io = captureIo(text);
  expect(await runProgram(io, ['check', 'specs', '--trace', '-'], '0')).toBe(1);
  expect(io.printed()).toContain('retries-back-off');
  expect(io.printed()).toContain('5 diagrams: 3 vacuous, 2 conform');
}, 60_000);

test('`merge` fails a shard that breaks an invariant, although its diagrams pass', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
  const result = join(folder, 'result.json');
  const mergeOf = async (events: Events) => {
    const args = ['check', 'specs/create-pod', '--trace', '-', '--save-result', result];
    const checked = await runProgram(captureIo(toNdjson(traceOf(events))), args, '0');
    const io = captureIo();
    const codes = [checked, await runProgram(io, ['merge', result], '0')];
    return [codes, io.printed().includes('retries-back-off'), readFileSync(result, 'utf8').slice(0, 6)];
  };
  const pod = await simulate([{ do: 'create', kind: 'pod', name: 'bare' }, { do: 'settle' }]);
  const events = eventsOf(pod);
  try {
    expect(await mergeOf(inSequence([events, failingLists(1)]))).toEqual([[1, 1], true, '{"v":4']);
    expect(await mergeOf(events)).toEqual([[0, 0], false, '{"v":3']);
  } finally {
    rmSync(folder, { recursive: true });
  }
}, 60_000);

test("a kubelet's restart excuses a restart count that it forgot, although its list names no pod", async () => {
  const crashes = await simulate([
    { do: 'fault', fault: 'container-exit', ms: 100, times: 1, skip: 0 },
    { do: 'create', kind: 'pod', name: 'bare' },
    { do: 'settle' },
  ]);
  const forgotten = copyOf(eventsOf(crashes), 'a', '"k8s.pod.restarts":1', '"k8s.pod.restarts":0');
  const at = forgotten.findLastIndex(({ label }) => label === 'CreateContainer');
  const list: TraceEvent = { seq: 0, from: 'Kubelet', to: 'Docker', kind: 'call', label: 'ListContainers' };
  expect(names(inMemory(forgotten))).toEqual(['pod-status-true']);
  expect(names(inMemory(forgotten.toSpliced(at, 0, list)))).toEqual([]);
});
