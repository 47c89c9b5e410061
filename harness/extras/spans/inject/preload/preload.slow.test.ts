import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, test } from '@jest/globals';
import { startCapture } from '../../capture/index.ts';
import { runWithFaults, tryEveryFault } from '../../testing/fault-trial.ts';
import { startInjector, type RequestPlan } from '../index.ts';

const testdata = (name: string): string => join(process.cwd(), 'harness/extras/spans/inject/testdata', name);

describe('with real clients', () => {
  let trial: Awaited<ReturnType<typeof tryEveryFault>>;
  beforeAll(async () => {
    trial = await tryEveryFault([testdata('requests.cjs'), testdata('built-in-clients.cjs')]);
  });

  test.each([
    ['http', 'ECONNREFUSED', '503', 'ECONNRESET'],
    ['fetch', 'ECONNREFUSED', '503', 'ECONNRESET'],
    ['multiplexed', 'ECONNRESET', '503', 'ECONNRESET'],
    ['grpc', '14', '14', '14'],
  ])('each fault of a %s call has its effect, and spares concurrent requests', (name, refused, unavailable, lost) => {
    for (const lines of [trial.alone, trial.together])
      expect(lines.filter((line) => line.startsWith(`${name} `))).toEqual([
        `${name} delay: ok, 1 effects`,
        `${name} lose-reply: ${lost}, 1 effects`,
        `${name} refuse: ${refused}, 0 effects`,
        `${name} unavailable: ${unavailable}, 0 effects`,
      ]);
  });

  test('a plain TCP call can have every fault except an error reply', () => {
    expect(trial.alone.filter((line) => line.startsWith('tcp '))).toEqual([
      'tcp delay: ok, 1 effects',
      'tcp lose-reply: ECONNRESET, 1 effects',
      'tcp refuse: ECONNRESET, 0 effects',
      'tcp unavailable: impossible',
    ]);
  });

  test('on a pipelined connection, only an error reply spares the other requests', () => {
    expect(trial.together.filter((line) => line.startsWith('cache '))).toEqual([
      'cache delay: ok, 1 effects, touched others',
      'cache lose-reply: ECONNRESET, 1 effects, touched others',
      'cache refuse: ECONNRESET, 0 effects, touched others',
      'cache unavailable: unknown command, 0 effects',
    ]);
  });

  test('every request that is neither faulted nor listed as touched succeeds once', () => {
    expect(trial.unreported).toEqual([]);
  });

  test('calls are described without IDs, and idempotency keys are hashed', () => {
    const labels = new Set(trial.calls.map(({ call }) => call.label));
    expect([...labels].sort()).toEqual(['POST /items', 'PUT /items/*', 'SET item:*', 'shop.Items/Store', 'store']);
    expect(trial.calls.find(({ request }) => request.entry === 'app fetch alone')?.idempotencyKey).toMatch(/^\w{16}$/);
  });
});

test('only traced calls to loopback or to a named host are faulted, and never an export', async () => {
  const paths = ['/local', '/remote', '/allowed', '/proxied', '/v1/traces', '/untraced'];
  const plans = paths.map((path) => {
    const call = { service: 'app', protocol: 'http', label: `GET ${path}`, occurrence: 1 } as const;
    return {
      request: { entry: `app calls GET ${path}`, ordinal: 1 },
      faults: [{ kind: 'unavailable', call } as const],
    };
  });
  const run = await runWithFaults([testdata('peers.mjs')], { plans, hosts: ['192.0.2.2'] });
  expect(run.stdout.match(/\d+$/gm)).toEqual(['503', '200', '503', '200', '200', '200']);
  expect(run.plans.flat().map((result) => (result.status === 'impossible' ? result.reason : result.status))).toEqual([
    'injected',
    '192.0.2.1 is not a loopback address, and was not allowed',
    'injected',
    'example.invalid is not a loopback address, and was not allowed',
    'request-not-made',
    'request-not-made',
  ]);
});

test('under a capture, faults reach the nested calls of the planned request without any spans', async () => {
  const plan = (ordinal: number, label: string, kind: 'refuse' | 'unavailable'): RequestPlan => ({
    request: { entry: 'app calls GET /checkout', ordinal },
    faults: [{ kind, call: { service: 'app', protocol: 'http', label, occurrence: 1 } }],
  });
  const injector = startInjector({ plans: [plan(2, 'GET /charge', 'refuse'), plan(3, 'GET /debit', 'unavailable')] });
  const capture = await startCapture({ usesPreload: true, targets: [], ownUrls: [] });
  const env = injector.environment(capture.environment({ ...process.env, OTEL_SERVICE_NAME: 'app' }));
  const { stdout } = await promisify(execFile)(process.execPath, [testdata('uninstrumented.mjs')], { env });
  const { spans } = await capture.finish();
  const results = injector.result(spans).plans.flat();
  injector.close();
  expect(stdout).toBe('200\n502\n503\n200\n');
  const faulted = results.map(
    (one) => one.status === 'injected' && spans.find((it) => it.spanId === one.at.spanIds[0]),
  );
  expect(faulted).toMatchObject([
    { kind: 'client', status: 'error', attributes: { 'url.path': '/charge' } },
    { kind: 'client', attributes: { 'url.path': '/debit', 'http.response.status_code': 503 } },
  ]);
});
