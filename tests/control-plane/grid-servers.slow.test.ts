// The grid assumes little of a server, and leaves it as it was.
import { expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { loadSpecs } from '../../harness/cli/input/specs.ts';
import { playGrid } from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { ACCEPT_FIXED_TIMING } from './testing/fixed-timing.ts';
import { SmallPlane, type Habits } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const FILE = 'specs/k8s-diagram-collection/diagrams.md';
const DIAGRAM = 'k8s-events-seq-simple.md';
const TWO = '--replay=deployment=2';
const IMPATIENT = '--wait-timeout=300ms';

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, ['conformance', ...args], '0'), out: io.complained() + io.printed() };
}

const grid = (plane: SmallPlane, ...flags: string[]) =>
  plane.serve((url) => cli(FILE, '--diagram', DIAGRAM, '--grid', '--target', url, '--quiet-period=50ms', ...flags));
const result = (code: number, out: RegExp) => ({ code, out: expect.stringMatching(out) });
const answering = (status: number): Habits => ({
  routes: (app) => app.post(/deployments$/, (_, response) => response.sendStatus(status)),
});
const loadContracts = async () =>
  (await loadSpecs([FILE], { diagram: DIAGRAM, vocabulary: true })).specs.map(({ contract }) => contract);

const COLUMNS = ['from', 'to', 'message', 'deployment', 'pod'];
const asTable = (events: readonly object[]): string =>
  [COLUMNS, ...events.map((event) => COLUMNS.map((name): unknown => Reflect.get(event, name)))].join('\n');
const pairsOf = (event: object): string[] => Object.entries(event).map(([key, value]) => `${key}="${value}"`);
const asLog = (events: readonly object[]): string =>
  ['small plane 1.0', ...events.map((event) => pairsOf(event).join(' '))].join('\n');

const CASES: readonly (readonly [claim: string, Habits, flags: readonly string[], code: number, output: RegExp])[] = [
  [
    'a limit above 5 replicas is found and shrunk',
    { delays: 'absent', podsFor: (count) => Math.min(count, 7) },
    [IMPATIENT],
    1,
    /smallest failure: creating a Deployment, replicas: 8, no delays/,
  ],
  [
    'without the route for delays, the grid blocks, and shows the lines to add and the line that accepts it',
    { delays: 'absent' },
    [],
    3,
    /app\.put\('\/trace\/delays'.*timing was not varied: PUT \S+ returned 404.*unplayed-scenario: \["timings"\]/s,
  ],
  [
    'pods need not be named after their owner',
    { delays: 'absent', podName: (_, number) => `pod-${number}` },
    [ACCEPT_FIXED_TIMING],
    0,
    /one at a time/,
  ],
  ['no pod at all violates', { podsFor: () => 0 }, [TWO, IMPATIENT], 1, /violates/],
  [
    'a pod too many violates',
    { podsFor: (count) => count || 1 },
    ['--replay=deployment=0', IMPATIENT],
    1,
    /for 0 pods, but the trace ends with 1/,
  ],
  ['a message that takes longer than the quiet period is waited for', { dockerMs: 1500 }, [TWO], 0, /16 of 16/],
  ['a wrong order in a table violates', { traceOf: asTable, isHasty: () => true }, [TWO, IMPATIENT], 1, /violates/],
  ['a wrong order in a log violates', { traceOf: asLog, isHasty: () => true }, [TWO, IMPATIENT], 1, /violates/],
  ['the trace may be a table', { traceOf: asTable }, [TWO], 0, /16 of 16/],
  ['the trace may be a log with a banner', { traceOf: asLog }, [TWO], 0, /16 of 16/],
  ['a short path and a flat body are found', { isFlat: true }, [TWO], 0, /16 of 16/],
  [
    'an empty trace may be null, as in Go',
    { traceOf: (events) => (events.length > 0 ? events : null) },
    [TWO],
    0,
    /16 of 16/,
  ],
  [
    'an empty list of events may be null',
    { traceOf: (events) => ({ events: events.length > 0 ? events : null }) },
    [TWO],
    0,
    /16 of 16/,
  ],
  [
    'a creation that is not offered is no pass',
    answering(404),
    [],
    4,
    /not played: creating a Deployment \(POST \S+ returned 404/,
  ],
  ['a creation that crashes violates', answering(500), [], 1, /accepts-requests.*returned 500/],
  ['a trace without the object is an error', answering(201), [IMPATIENT], 2, /none of the 0 new events.*\nhint: /],
  [
    'a trace with the newest event first is an error',
    { traceOf: (events) => events.toReversed() },
    [IMPATIENT],
    2,
    /TRC305/,
  ],
  [
    'delays cannot be replayed without their route',
    { delays: 'absent' },
    [`${TWO}/Docker:Kubelet=9`],
    2,
    /returned 404\nhint: /,
  ],
  ['a replay names a route that it could not delay', {}, [`${TWO}/Dock:Kubelet=9`], 0, /not delayed.*Dock:Kubelet/],
  ['a replay with an unknown operation is refused', {}, ['--replay=job=2'], 2, /"job=2" is not an operation/],
];

for (const [claim, habits, flags, code, output] of CASES)
  together(claim, async () => {
    expect(await grid(new SmallPlane(habits), ...flags)).toEqual(result(code, output));
  });

together(
  '0 to 5 replicas get the same schedules and only drawn requests, beside other objects and heartbeats',
  async () => {
    const plane = new SmallPlane({
      traceOf(events) {
        plane.events.push({ from: 'kubelet-1', to: 'apiserver', message: 'heartbeat' });
        return events;
      },
    });
    await plane.create('theirs', 1);
    const options = { contracts: await loadContracts(), slowMs: 5, quietMs: 50, randomSchedules: 1, generated: 0 };
    const { outcome, diagrams } = await plane.serve((url) =>
      playGrid({ ...options, system: { target: url, endpoint: url } }),
    );
    const { rows } = diagrams[0]!;
    const columns = rows.map(({ cells }) => cells.map(({ schedule }) => schedule.name));

    expect(outcome).toBe('conforms');
    expect(rows.map(({ replicas }) => replicas)).toEqual(['0', '1', '2', '3', '4', '5']);
    expect(columns[0]).toHaveLength(12);
    expect(columns[0]).toContain('slow Docker → Kubelet');
    expect(columns).toEqual(columns.map(() => columns[0]));
    expect(
      plane.requests.filter((one) => !/^POST \S+\/deployments$|^DELETE \S+\/deployments\/grid-/.test(one)),
    ).toEqual([]);
    expect([[...plane.objects], plane.delays]).toEqual([['theirs'], {}]);
  },
);

together("delays use the server's own names, and an interruption ends them and deletes the objects", async () => {
  const stop = new AbortController();
  const plane = new SmallPlane({
    traceOf(events) {
      if (plane.delays['dockerd']?.['kubelet-1'] === 77) stop.abort();
      return events;
    },
  });
  const options = { contracts: await loadContracts(), replay: 'deployment=1/Docker:Kubelet=77', signal: stop.signal };

  await expect(
    plane.serve((url) => playGrid({ ...options, system: { target: url, endpoint: url } })),
  ).rejects.toThrow();
  expect([stop.signal.aborted, plane.objects.size, plane.delays]).toEqual([true, 0, {}]);
});

test('mistakes in the flags are refused', async () => {
  expect(await cli('--seed=3')).toEqual(result(2, /--seed is an option of the grid\nhint: add --grid/));
  expect(await cli('--grid')).toEqual(result(2, /no system was given/));
  expect(await cli('--grid', '--target=nowhere')).toEqual(result(2, /KUB201/));
});

// Other tests in this process would look like a delay.
test('a route that delays nothing does not pass', async () => {
  const plane = new SmallPlane({ delays: 'ignored' });
  expect(await grid(plane, '--fuzz=1')).toEqual(result(3, /timing was not varied: PUT \S+ has no effect/));
}, 120_000);

together('a server that is still starting is waited for', async () => {
  const url = await new SmallPlane().serve((closed) => Promise.resolve(closed));
  const io = captureIo();
  let resolve = (): void => undefined;
  const waiting = new Promise<void>((done) => (resolve = done));
  const err = (text: string): void => {
    io.err(text);
    if (text.includes('the port is not open yet')) resolve();
  };
  const code = runProgram(
    { ...io, err },
    ['conformance', FILE, '--diagram', DIAGRAM, '--grid', '--target', url, TWO],
    '0',
  );
  await Promise.race([waiting, code]);
  expect(await new SmallPlane().serve(() => code, Number(new URL(url).port))).toBe(0);
});
