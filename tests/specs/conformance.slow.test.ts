import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { arrowsOfEvents, check } from '../../harness/checking/driver/index.ts';
import { fetchTrace, toNdjson, type Contract, type SpecVerdict, type Trace } from '../../harness/index.ts';
import {
  PLAIN_START,
  loadSystem,
  play,
  readScenario,
  type Played,
  type Scenario,
} from '../../harness/control-plane/scenario-runner/index.ts';
import { caseCount } from '../../harness/testing/index.ts';
import { loadSeedContracts, SPEC_NAMES as SEED_NAMES } from './testing/load-specs.ts';
import { loadAllContracts, simulate } from './testing/simulation.ts';

const SPEC_NAMES = [...SEED_NAMES, 'pod deletion'];
const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };
const ROOT = join(import.meta.dirname, '../..');
const TIMEOUT_MS = 60_000;

/** The arrows that match no event. Step 1 of diagram 002 is unobservable, since kubectl runs on the user's machine. */
const NEVER_WITNESSED = ['002 step 1'];

async function playScenario(scenario: Scenario): Promise<Played & { readonly kind: 'played' }> {
  const system = await loadSystem(join(ROOT, 'reference-impl/system.ts'));
  if (typeof system === 'string') throw new Error(system);
  const played = await play(system, scenario);
  if (played.kind === 'failed') throw new Error(played.message);
  return played;
}

function mainScenario(): Scenario {
  const scenario = readScenario(readFileSync(join(ROOT, 'specs/conformance.scenario.json'), 'utf8'));
  if (typeof scenario === 'string') throw new Error(scenario);
  return scenario;
}

/** Counts the HTTP requests that Node reports, except those to the trace endpoint. */
function countRequests(): { readonly server: () => number; readonly client: () => number; readonly stop: () => void } {
  let [server, client] = [0, 0];
  const pathOf = (message: unknown): string => {
    const request = (message as { request: { url?: string; path?: string } }).request;
    return request.url ?? request.path ?? '';
  };
  const onServer = (message: unknown): void => void (server += pathOf(message).startsWith('/trace') ? 0 : 1);
  const onClient = (message: unknown): void => void (client += pathOf(message).startsWith('/trace') ? 0 : 1);
  subscribe('http.server.request.start', onServer);
  subscribe('http.client.request.start', onClient);
  const stop = (): void => {
    unsubscribe('http.server.request.start', onServer);
    unsubscribe('http.client.request.start', onClient);
  };
  return { server: () => server, client: () => client, stop };
}

describe('the reference control plane conforms', () => {
  const contracts = loadAllContracts();
  let trace: Trace = { events: [], begun: false, ended: false };
  let verdicts: readonly SpecVerdict[] = [];
  let requests = { server: 0, client: 0 };

  beforeAll(async () => {
    const counting = countRequests();
    // The API rules are probed after the trace has ended, so Node would count requests that it does not have.
    const { name, start, steps } = mainScenario();
    const played = await playScenario({ name, start, steps });
    counting.stop();
    requests = { server: counting.server(), client: counting.client() };
    expect(played.stuck).toBeNull();
    expect(played.broken).toEqual([]);
    expect(played.diagnostics).toEqual([]);
    ({ trace } = played);
    verdicts = contracts.map((contract) => check(contract, trace));
  }, TIMEOUT_MS);

  test.each(SPEC_NAMES.map((name, index) => [name, index] as const))(
    '%s conforms, with at least three pods',
    (_, index) => {
      const verdict = verdicts[index];
      expect(verdict?.instances.flatMap(({ violations }) => violations.map(({ text }) => text))).toEqual([]);
      expect(verdict?.outcome).toBe('conforms');
      expect(verdict?.instances.length).toBeGreaterThanOrEqual(3);
    },
  );

  test('every drawn arrow is witnessed by an event, except those that the README names', () => {
    const unwitnessed = verdicts.flatMap((verdict, index) =>
      verdict.arrows
        .filter(({ events }) => events === 0)
        .map((arrow) =>
          arrow.style === 'step'
            ? `${SPEC_NAMES[index]} step ${arrow.index + 1}`
            : `${SPEC_NAMES[index]} line ${arrow.line}`,
        ),
    );
    expect(unwitnessed).toEqual(NEVER_WITNESSED);
  });

  test('the trace has exactly the requests that Node counted', () => {
    const calls = trace.events.filter(
      ({ event }) => event.kind === 'call' && event.attributes?.['http.request.method'] !== undefined,
    );
    expect(requests.server).toBeGreaterThan(50);
    expect(calls).toHaveLength(requests.server);
    // The driver is not part of the system, so only the server counts its requests.
    expect(calls.filter(({ event }) => event.from !== 'User')).toHaveLength(requests.client);
  });

  test('the same trace, served by a process that is not the reference implementation, gets the same verdicts', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
    const file = join(folder, 'trace.ndjson');
    writeFileSync(file, toNdjson(trace));
    const server = spawn(process.execPath, [join(import.meta.dirname, '../logs/other-names/other-system.mjs'), file], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    try {
      const [url] = (await once(createInterface({ input: server.stdout }), 'line')) as [string];
      const { value, diagnostics } = await fetchTrace(url);
      expect(diagnostics).toEqual([]);
      const again = contracts.map((contract) => check(contract, value));
      const essence = (list: readonly SpecVerdict[]): unknown =>
        list.map(({ outcome, instances, arrows }) => [
          outcome,
          instances.map(({ key }) => key),
          arrows.map(({ events }) => events),
        ]);
      expect(essence(again)).toEqual(essence(verdicts));
    } finally {
      const ended = once(server, 'exit');
      server.kill('SIGTERM');
      await ended;
      rmSync(folder, { recursive: true });
    }
  });

  describe.each(SEED_NAMES.map((name, index) => [name, index] as const))('%s, without the events of', (_, index) => {
    const contract = contracts[index] as Contract;
    let trace: Trace;
    let taken: ReturnType<typeof arrowsOfEvents>;
    beforeAll(async () => {
      const kind = (['pod', 'replicaset'] as const)[index] ?? 'deployment';
      const replicas = caseCount(1, 3);
      const scaleDown =
        kind === 'replicaset' ? [{ do: 'scale', kind, name: 'a', replicas: replicas - 1 } as const] : [];
      trace = await simulate([{ do: 'create', kind, name: 'a', replicas }, { do: 'settle' }, ...scaleDown]);
      taken = arrowsOfEvents(contract, trace);
    });
    const arrows = contract.drawn.filter(
      (arrow) => !NEVER_WITNESSED.includes(`${SPEC_NAMES[index]} step ${arrow.index + 1}`),
    );

    const checkWithout = (arrow: number): SpecVerdict => {
      const events = trace.events.filter((_event, at) => taken[at]?.includes(arrow) !== true);
      expect(events.length).toBeLessThan(trace.events.length);
      return check(contract, { ...trace, events }, { alignment: NO_ALIGNMENT });
    };

    describe.each(
      arrows.map(
        (arrow) => [arrow.index, arrow.line, arrow.text || `${arrow.from} ${arrow.style} ${arrow.to}`] as const,
      ),
    )('arrow %i, line %i, "%s"', (arrow, line) => {
      let verdict: SpecVerdict;
      beforeAll(() => {
        verdict = checkWithout(arrow);
      });

      test('violates', () => {
        expect(verdict.outcome).toBe('violates');
      });

      test('is named', () => {
        const violations = verdict.instances.flatMap((instance) => instance.violations);
        const named = violations.filter(
          (violation) =>
            (violation.kind === 'missing' && violation.arrow === arrow) ||
            violation.mustFollow === arrow ||
            violation.expected.includes(arrow),
        );
        expect(named.length).toBeGreaterThan(0);
        expect(verdict.arrows[arrow]?.line).toBe(line);
        expect(violations.some(({ text }) => text.includes(`:${line})`))).toBe(true);
      });
    });
  });
});

describe('a control plane whose scheduler does not act', () => {
  test.each([
    ['000', 0],
    ['001 simple', 2],
  ] as const)(
    '%s is incomplete at "bind pod"',
    async (_, index) => {
      const kind = index === 0 ? 'pod' : 'deployment';
      const played = await playScenario({
        name: 'no scheduler',
        start: PLAIN_START,
        steps: [
          { do: 'pause', component: 'scheduler' },
          { do: 'create', kind, name: 'waiting', replicas: 1 },
          { do: 'await', kind, name: 'waiting', pods: 1, running: 0 },
        ],
      });
      const [contract] = [loadSeedContracts()[index] as Contract];
      const verdict = check(contract, played.trace, { complete: false });
      expect(verdict.outcome).toBe('incomplete');
      expect(verdict.instances.map(({ expected }) => expected.map((arrow) => verdict.arrows[arrow]?.text))).toEqual([
        ['bind pod'],
      ]);
    },
    TIMEOUT_MS,
  );
});

test.each([
  ['bound and never started', 'kubelet', 'Kubelet'],
  ['created and never bound', 'scheduler', 'Scheduler'],
])('a pod that is %s violates the 33-arrow diagram on a complete trace', async (_, component, participant) => {
  const contract = loadSeedContracts()[1]!;
  const notified = await simulate([
    { do: 'pause', component },
    { do: 'create', kind: 'replicaset', name: 'shop', replicas: 2 },
  ]);
  const neverNotified = { ...notified, events: notified.events.filter(({ event }) => event.to !== participant) };
  for (const trace of [notified, neverNotified]) {
    expect(check(contract, trace).outcome).toBe('violates');
    expect(check(contract, trace, { complete: false }).outcome).toBe('incomplete');
  }
});
