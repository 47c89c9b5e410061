/** A trace that lacks an attribute is not blamed on the system or the diagram, and does not hide the system's bugs. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { withAttributeCauses } from '../../harness/control-plane/cli/target/unrecorded-attributes.ts';
import { uncheckedParts, type StartOptions, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { fuzz } from '../../harness/control-plane/scenario-search/index.ts';
import { check, type Trace, type TraceEvent } from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { toNdjson } from '../../harness/core/trace/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { loadAllContracts, simulate } from '../specs/testing/simulation.ts';
import { withRemarks } from '../../harness/testing/transcripts/verdict-remarks.ts';

const STEPS: readonly Step[] = [
  { do: 'create', kind: 'pod', name: 'bare' },
  { do: 'create', kind: 'replicaset', name: 'shop', replicas: 2 },
  { do: 'create', kind: 'deployment', name: 'front', replicas: 1 },
  { do: 'settle' },
  { do: 'scale', kind: 'replicaset', name: 'shop', replicas: 1 },
  { do: 'settle' },
];
const STARTED = 'k8s.deletion.started';

const contracts = loadAllContracts();
const folder = mkdtempSync(join(tmpdir(), 'unrecorded-'));
let correct: Trace;
beforeAll(async () => {
  correct = await simulate(STEPS);
}, 60_000);
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const without = (name: string, trace: Trace): Trace => ({
  ...trace,
  events: trace.events.map((sourced) => {
    const attributes = Object.entries(sourced.event.attributes ?? {}).filter(([key]) => key !== name);
    return { ...sourced, event: { ...sourced.event, attributes: Object.fromEntries(attributes) } };
  }),
});

function dropped(isDropped: (event: TraceEvent) => boolean, trace: Trace): Trace {
  const ids = new Set(trace.events.flatMap(({ event }) => (isDropped(event) ? (event.id ?? []) : [])));
  return { ...trace, events: trace.events.filter(({ event }) => !ids.has(event.replyTo ?? event.id ?? '')) };
}

/** The verdicts of the diagrams that do not conform. */
const failures = (trace: Trace) =>
  withAttributeCauses(
    contracts.map((contract) => check(contract, trace)),
    contracts,
    uncheckedParts(contracts, trace).unrecorded,
    trace,
  ).filter(({ outcome }) => outcome !== 'conforms');

async function checked(trace: Trace) {
  const [io, file] = [captureIo(), join(folder, 'run.ndjson')];
  writeFileSync(file, toNdjson(trace));
  return { code: await runProgram(io, ['check', 'specs', '--trace', file], '0'), out: io.printed() };
}

test.each([
  'k8s.pod.name',
  'k8s.replicaset.name',
  'k8s.deployment.name',
  'k8s.resource',
  'k8s.watch.type',
  'etcd.revision',
  'k8s.replicas.desired',
  STARTED,
])('without %s, a correct run is inconclusive and the attribute is the reason', (name) => {
  const found = failures(without(name, correct));
  expect(found).not.toEqual([]);
  for (const verdict of found)
    expect(verdict).toMatchObject({ outcome: 'inconclusive', reason: expect.stringContaining(`attribute ${name},`) });
});

/** The correct trace, with some fields replaced in the events that match. */
const edited = (pattern: RegExp, fields: object, trace = correct): Trace => ({
  ...trace,
  events: trace.events.map((sourced) => {
    const { from, label } = sourced.event;
    return pattern.test(`${from} ${label}`) ? { ...sourced, event: { ...sourced.event, ...fields } } : sourced;
  }),
});

test.each([
  [/^ApiServer PUT .*replicasets/, { parent: undefined }, 'has no `parent`'],
  [/^ApiServer PUT/, { parent: undefined }, 'has no `parent`'],
  [/^ApiServer PUT/, { parent: 'unknown' }, "has a `parent` that is no event's `id`"],
  [/^ReplicaSetController GET/, { parent: undefined }, 'has no `parent`'],
  [/./, { status: undefined }, 'lacks the field status'],
])('if the events %s have %p, the reason is "%s"', (pattern, fields, reason) => {
  const found = failures(edited(pattern, fields));
  expect(found).not.toEqual([]);
  for (const verdict of found)
    expect([verdict.outcome, verdict.reason]).toEqual(['inconclusive', expect.stringContaining(reason)]);
});

test('without `replyTo`, the monitor pairs the replies, and a missing call still does not pass', () => {
  const unlinked = (trace: Trace): Trace => edited(/./, { replyTo: undefined }, trace);
  expect(failures(unlinked(correct))).toEqual([]);
  expect(failures(unlinked(dropped(({ label }) => label === 'StartContainer', correct)))).not.toEqual([]);
});

test('a missing write, and a bug at another arrow of a trace without parents, still fail', () => {
  const unwritten = dropped(({ label }) => label.startsWith('PUT /registry/pods/default/bare'), correct);
  const unstarted = dropped(({ label }) => label === 'StartContainer', edited(/./, { parent: undefined }));
  for (const trace of [unwritten, unstarted])
    expect(failures(trace).map(({ reason, outcome }) => reason ?? outcome)[0]).toBe('violates');
});

test('a missing field is not said to occur instead of itself', () => {
  const { remarks } = withRemarks(
    check({ ...contracts[1]!, isBindingShipped: true }, edited(/./, { status: undefined })),
  );
  expect(remarks.join()).toMatch(/`status` .* does not occur in this trace; record it as a field/);
});

test('a system that sends no watch events does not merely lack their attributes', () => {
  const silent = dropped(({ kind, from }) => kind === 'async' && from === 'ApiServer', correct);
  expect(new Set(failures(silent).map(({ outcome }) => outcome))).toEqual(new Set(['violates']));
});

test('a system that marks a pod for deletion, but does not tell its kubelet, violates the diagram', () => {
  const untold = dropped(({ to, attributes = {} }) => to === 'Kubelet' && STARTED in attributes, correct);
  expect(failures(untold)).toMatchObject([{ outcome: 'violates', spec: { file: expect.stringMatching(/deletion/) } }]);
});

test('a bug in a diagram that does not need the attribute still fails', () => {
  const unstarted = dropped(({ label }) => label === 'StartContainer', without(STARTED, correct));
  expect(failures(unstarted).filter(({ outcome }) => outcome === 'violates').length).toBeGreaterThanOrEqual(3);
});

test('check names the attribute, and advises no change to the code, the diagram or the binding', async () => {
  const { code, out } = await checked(without(STARTED, correct));
  expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining(`lacks the attribute ${STARTED}`) });
  expect(out).not.toMatch(/fix the code|asdrawn update|binding entry/);
}, 60_000);

test('an invariant still finds a container that was not stopped', async () => {
  const unstopped = dropped(
    ({ label }) => /^(?:StopContainer|RemoveContainer|ContainerDied)$/.test(label),
    without(STARTED, correct),
  );
  expect(await checked(unstopped)).toEqual({ code: 1, out: expect.stringContaining('containers-stopped') });
}, 60_000);

test('fuzz stops at the first run, and names the attribute', async () => {
  const start = async (options: StartOptions) => {
    const running = await system.start(options);
    const readTrace = async (signal: AbortSignal) => {
      const read = await running.readTrace!(signal);
      return { ...read, value: without('k8s.watch.type', read.value) };
    };
    return { ...running, readTrace };
  };
  const examples = [{ name: 'plain', steps: STEPS }];
  await expect(fuzz({ contracts, system: { ...system, start }, examples, runs: 1, faults: false })).rejects.toThrow(
    'lacks the attribute k8s.watch.type',
  );
}, 60_000);
