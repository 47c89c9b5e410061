import assert from 'node:assert';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readScenario, type Scenario } from '../scenario-runner/index.ts';
import { readShorthand } from '../../testing/index.ts';
import { toNdjson } from '../../core/trace/index.ts';
import { DEFAULT_RUNS } from './fuzz.ts';
import { createTarget } from './run.ts';
import { Steering } from './steering.ts';
import type { Target } from './target.ts';
import { fuzz, type CustomSystem, type FuzzOptions } from './index.ts';

const contracts = [
  compileContract(readDocument('sequenceDiagram\nA->>B: first\nA->>B: second\n', 'd.mmd').value[0]!, []).value,
];
const GOOD = readShorthand('begin\nA -> B first\nA -> B second\nend');
const BAD = readShorthand('begin\nA -> B second\nA -> B first\nend');

/** By default the system misbehaves from 42 on. */
function search(system: Partial<CustomSystem<number>>, options: Partial<FuzzOptions<number>> = {}) {
  const play = (size: number) => ({ trace: size >= 42 ? BAD : GOOD });
  return fuzz({ contracts, system: { name: 'test', quietMs: 1, scenarios: fc.nat(100), play, ...system }, ...options });
}

test('a violation is shrunk to the smallest scenario', async () => {
  expect(await search({})).toMatchObject({
    outcome: 'violates',
    failure: { scenario: 42, isMinimal: true, isReproduced: true, findings: [{ kind: 'spec' }] },
  });
});

test('play may return the bare array of its events', async () => {
  const play = (size: number) => (size >= 42 ? BAD : GOOD).events.map(({ event }) => event);
  expect(await search({ play })).toMatchObject({ outcome: 'violates', failure: { scenario: 42 } });
});

test('a pass reports the ranges explored', async () => {
  expect(await search({ scenarios: (given) => given.nat(2) })).toMatchObject({
    outcome: 'conforms',
    explored: { runs: 20, instances: 20, ranges: { scenario: { min: 0, max: 2 } } },
  });
});

test('examples run first, and an exhausted shrink limit is reported', async () => {
  expect(await search({}, { examples: [77], shrinkRunsMax: 0 })).toMatchObject({
    explored: { runs: 1 },
    failure: { scenario: 77, isMinimal: false },
  });
});

test('a search that had no time to run is not a pass', async () => {
  expect(await search({}, { timeMs: 0 })).toMatchObject({ outcome: 'vacuous', explored: { runs: 0 } });
});

test('inconclusive instances fail the search unless they are tolerated', async () => {
  const play = () => ({ trace: { ...GOOD, losses: ['spans were dropped'] } });
  expect(await search({ play })).toMatchObject({ outcome: 'inconclusive', explored: { inconclusive: 20 } });
  expect(await search({ play }, { inconclusivePercentMax: 100 })).toMatchObject({ outcome: 'conforms' });
});

test('a failure that does not recur is still reported', async () => {
  let calls = 0;
  expect(await search({ play: () => ({ trace: calls++ === 0 ? BAD : GOOD }) })).toMatchObject({
    outcome: 'violates',
    failure: { isReproduced: false },
  });
});

test('a breakdown during shrinking does not lose the failure', async () => {
  let calls = 0;
  const play = () => (calls++ === 0 ? { trace: BAD } : Promise.reject(new Error('down')));
  expect(await search({ play }, { examples: [77] })).toMatchObject({
    outcome: 'violates',
    failure: { isMinimal: false, shrinkError: expect.stringContaining('down') },
  });
});

test('a failed assertion is a finding', async () => {
  const play = (size: number) => {
    assert.ok(size < 7, 'too large');
    return { trace: GOOD };
  };
  expect((await search({ play })).failure).toMatchObject({
    scenario: 7,
    findings: [{ name: 'assertions', message: 'too large' }],
  });
});

test('events can come from an endpoint', async () => {
  let trace = GOOD;
  const server = createServer((_, response) =>
    response.setHeader('content-type', 'application/x-ndjson').end(toNdjson(trace)),
  );
  const { failure } = await search({
    start: () => once(server.listen(0, '127.0.0.1'), 'listening'),
    play: (size) => {
      trace = size >= 3 ? BAD : GOOD;
      return { endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
    },
    stop: () => server.close(),
  });
  expect(failure?.scenario).toBe(3);
});

test('the OTEL variables point to the receiver only during the search, and no spans is not a pass', async () => {
  const endpoint = () => process.env['OTEL_EXPORTER_OTLP_ENDPOINT'];
  const before = endpoint();
  const result = await search(
    {
      play: (_, { otlpUrl }) => {
        assert.equal(endpoint(), otlpUrl);
      },
    },
    { runs: 1 },
  );
  expect(result).toMatchObject({ outcome: 'vacuous', explored: { vacuousRuns: 1 } });
  expect(endpoint()).toBe(before);
});

test('an interruption during start() stops the system after it has started', async () => {
  const controller = new AbortController();
  const calls: string[] = [];
  const start = async () => {
    controller.abort();
    await new Promise(setImmediate);
    calls.push('started');
  };
  const { outcome } = await search({ start, stop: () => calls.push('stopped') }, { signal: controller.signal });
  expect([outcome, ...calls]).toEqual(['incomplete', 'started', 'stopped']);
});

test.each<[string, Partial<CustomSystem<number>>]>([
  ['play() failed: boom', { play: () => Promise.reject(new Error('boom')) }],
  ['play() failed: it took longer', { play: (_, { signal }) => once(signal, 'abort') }],
  ['start() failed: boom', { start: () => Promise.reject(new Error('boom')) }],
  ['cannot be saved as JSON', { scenarios: fc.constant(NaN) }],
  ['`system.quietMs` must be a number', { quietMs: '1s' as never }],
  ['`system.scenarios` must be', { scenarios: undefined as never }],
  ['`trace` must be an array', { play: () => ({ trace: { events: [{ from: 'A' }] } }) }],
  ['<trace returned by play()>:1 TRC', { play: () => ({ trace: [{ from: 'A' }] }) }],
  ['is not an arbitrary', { scenarios: [] as never }],
])('a broken system module is an error, not a finding: %s', async (message, system) => {
  await expect(search(system, { waitTimeoutMs: 20 })).rejects.toThrow(message);
});

const messages = (...labels: string[]) => labels.map((label) => ({ from: 'A', to: 'B', kind: 'call', label }));

test.each<[string, (size: number) => unknown]>([
  ['false', (size) => size < 42 && { trace: GOOD }],
  ['NDJSON text', (size) => ({ trace: toNdjson(size < 42 ? GOOD : BAD) })],
  [
    'a log as text',
    (size) =>
      (size < 42 ? messages('first', 'second') : messages('first')).map((one) => JSON.stringify(one)).join('\n'),
  ],
  ['a complete list of events', (size) => ({ trace: size < 42 ? messages('first', 'second') : messages('first') })],
  ['no events for some scenarios', (size) => ({ trace: size < 42 ? [] : BAD })],
])('play() can return %s', async (_, play) => {
  expect(await search({ play })).toMatchObject({ outcome: 'violates', failure: { scenario: 42 } });
});

test('text without events is no log', async () => {
  expect(await search({ play: () => 'ok' }, { runs: 1 })).toMatchObject({ outcome: 'vacuous' });
});

describe('the groups that play() states', () => {
  const text = 'sequenceDiagram\nloop for each follower\nLeader-)Follower: append\nend\n';
  const fanOut = { contracts: [compileContract(readDocument(text, 'd.mmd').value[0]!, []).value] };
  const names = (count: number) => Array.from({ length: count }, (_, at) => `follower-${at + 1}`);
  /** The leader forgets every follower after the third. */
  const replicate = (groupsOf: (size: number) => unknown) =>
    search(
      {
        scenarios: fc.integer({ min: 1, max: 9 }),
        play: (size) => ({
          trace: names(Math.min(size, 3)).map((to) => ({ from: 'Leader', to, message: 'append' })),
          groups: groupsOf(size),
        }),
      },
      fanOut,
    );

  test.each([
    ['members', names],
    ['size', (size: number) => size],
  ])('show a forgotten replica by their %s', async (_, stated) => {
    expect(await replicate((size) => ({ Follower: stated(size) }))).toMatchObject({
      outcome: 'violates',
      failure: { scenario: 4 },
    });
    expect(await replicate((size) => ({ Follower: stated(Math.min(size, 3)) }))).toMatchObject({ outcome: 'conforms' });
  });

  test('must be drawn, and be names or a number', async () => {
    await expect(replicate(() => ({ Replica: 2 }))).rejects.toThrow('no diagram has this participant');
    await expect(replicate(() => ({ Follower: 'two' }))).rejects.toThrow('must be a list of names');
  });
});

test('a system that goes silent does not pass', async () => {
  let calls = 0;
  await expect(search({ play: () => ({ trace: calls++ < 2 ? GOOD : [] }) })).rejects.toThrow('stopped sending events');
});

test('background traffic that stops is not mistaken for a silent system', async () => {
  const traces = [[{ from: 'Probe', to: 'C', kind: 'call', label: 'health' }], [], []];
  expect((await search({ play: () => ({ trace: traces.shift() ?? GOOD }) })).outcome).toBe('conforms');
});

test('a trace that is never cleared is an error', async () => {
  let trace: object[] = [];
  const play = () => ({ trace: (trace = [...trace, ...messages('first', 'second')]) });
  await expect(search({ play })).rejects.toThrow('events of earlier scenarios');
});

test('spans that arrive after the last scenario was checked are an error', async () => {
  const send = (digit: string) => {
    const span = {
      traceId: 'a'.repeat(32),
      spanId: digit.repeat(16),
      name: 'x',
      startTimeUnixNano: '1',
      endTimeUnixNano: '2',
    };
    return fetch(`${process.env['OTEL_EXPORTER_OTLP_ENDPOINT']!}/v1/traces`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] }),
    });
  };
  await expect(search({ play: () => send('1'), stop: () => send('2') }, { runs: 1 })).rejects.toThrow(
    'raise `quietMs`',
  );
});

test('a scenario that fails reliably is preferred to a smaller one that fails sometimes', async () => {
  let calls = 0;
  const { failure } = await search({
    play: (size) => ({ trace: size > 42 || (size === 42 && calls++ < 2) ? BAD : GOOD }),
  });
  expect(failure).toMatchObject({ isReproduced: true, isMinimal: false });
  expect(failure?.scenario).toBeGreaterThan(42);
});

test('a violation does not shrink to an incomplete run', async () => {
  const play = (size: number) => ({ trace: size < 42 ? readShorthand('begin\nA -> B first') : BAD });
  expect(await search({ play }, { examples: [77] })).toMatchObject({ outcome: 'violates', failure: { scenario: 42 } });
});

test('the boundaries of a wide range are generated', async () => {
  const play = (size: number) => ({ trace: size > 999_950 ? BAD : GOOD });
  expect((await search({ scenarios: fc.nat(1_000_000), play }, { runs: 100 })).outcome).toBe('violates');
});

test('an invalid option is rejected by name', async () => {
  await expect(search({}, { inconclusivePercentMax: NaN })).rejects.toThrow('`inconclusivePercentMax` must be');
});

describe('control plane scenarios', () => {
  const start = () => Promise.reject(new Error('not started'));
  const targetOf = (system: object) => createTarget({ contracts: [], system: { name: 'plane', start, ...system } });
  const sample = (target: Target, count: number) =>
    Array.from({ length: count }, (_, index) => {
      const theme = target.fixedTheme?.(index) ?? target.themes?.[(index >> 1) % target.themes.length];
      return target.generate(index, theme) as Scenario;
    });
  const replicasOf = (scenarios: Scenario[]) =>
    scenarios.flatMap(({ steps }) => steps.flatMap((step) => ('replicas' in step ? [Number(step.replicas)] : [])));

  test('are valid and mostly small, and have every operation and fault', () => {
    const scenarios = sample(targetOf({ simulated: true }), 400);
    expect(scenarios.map((one) => readScenario(JSON.stringify(one)))).toEqual(JSON.parse(JSON.stringify(scenarios)));
    const steps = scenarios.flatMap((one) => one.steps);
    const replicas = replicasOf(scenarios).sort((a, b) => a - b);
    expect([replicas[0], replicas[replicas.length >> 1]]).toEqual([0, 2]);
    expect(new Set(scenarios.map(({ start }) => start.nodes)).size).toBe(10);
    expect(new Set(steps.flatMap((step) => ('kind' in step || 'node' in step ? [step.do] : []))).size).toBe(12);
    expect(new Set(steps.flatMap((step) => ('fault' in step ? [step.fault] : []))).size).toBe(12);
  });

  const timesOf = (scenarios: Scenario[], kind: string) =>
    scenarios.flatMap(({ steps }) =>
      steps.flatMap((step) => ('ms' in step && ('fault' in step ? step.fault : step.do) === kind ? [step.ms] : [])),
    );

  test('have delays of every order of magnitude about equally often', () => {
    const digits = timesOf(sample(targetOf({ simulated: true }), 200), 'delay').map((ms) => String(ms).length);
    for (const length of [1, 2, 3, 4, 5])
      expect(digits.filter((one) => one === length).length).toBeGreaterThan(digits.length / 10);
  });

  test('on a real clock, wait at most 200 ms', () => {
    expect(Math.max(...timesOf(sample(targetOf({ external: true }), 100), 'wait'))).toBe(200);
  });

  test('reach more than 50 replicas within the default number of runs', () => {
    expect(Math.max(...replicasOf(sample(targetOf({ simulated: true }), DEFAULT_RUNS)))).toBeGreaterThan(50);
  });

  test('for an external cluster, change no node and use no setting', () => {
    const fields = sample(targetOf({ external: true }), 100).flatMap(({ steps }) => steps.flatMap(Object.keys));
    expect(new Set(fields)).toEqual(new Set(['do', 'kind', 'name', 'replicas', 'ms']));
  });
});

describe('steering', () => {
  const picksOf = (steering: Steering) => Array.from({ length: 8 }, (_, index) => steering.pick(index, 0));

  test('varies the scenario that reached a rare goal, and takes the themes in turn in between', () => {
    const steering = new Steering(['common', 'rare']);
    for (let seed = 1; seed <= 10; seed++) steering.add({ theme: 'common' }, seed, { goals: ['a'] });
    steering.add({ theme: 'rare', ancestors: [11] }, 12, { goals: ['a', 'b'] });
    expect(picksOf(steering).filter(({ ancestors }) => ancestors)).toEqual([]);
    steering.update();
    const variation = { theme: 'rare', ancestors: [11, 12] };
    const round = [{ theme: 'common' }, variation, { theme: 'rare' }, variation];
    expect(picksOf(steering)).toEqual([...round, ...round]);
  });

  test('varies a scenario that showed new pairs of events, for a few runs, and none that showed only known ones', () => {
    const steering = new Steering(['one', 'two']);
    steering.add({ theme: 'one' }, 1, { goals: [], pairs: ['a b', 'b c'] });
    steering.add({ theme: 'two' }, 2, { goals: [], pairs: ['b c'] });
    steering.update();
    const variations = [...picksOf(steering), ...picksOf(steering)].filter(({ ancestors }) => ancestors);
    expect(variations).toEqual(Array(2).fill({ theme: 'one', ancestors: [1] }));
  });

  test('looks for a goal that was never reached near the one before it', () => {
    const steering = new Steering(['one', 'two'], ['a', 'unreached', 'b']);
    for (let seed = 1; seed <= 10; seed++) steering.add({ theme: 'one' }, seed, { goals: ['a'] });
    for (let seed = 1; seed <= 5; seed++) steering.add({ theme: 'two' }, seed, { goals: ['b'] });
    steering.update();
    expect(steering.pick(1, 0)).toEqual({ theme: 'one', ancestors: [7] });
  });
});
