import { EventEmitter, once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, describe, expect, test } from '@jest/globals';
import {
  play,
  readScenario,
  type PlayOptions,
  type RunningSystem,
  type Scenario,
  type SystemUnderTest,
} from './index.ts';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections();
    server.close();
  }
});

const TRACE = '{"seq":1,"from":"A","to":"B","kind":"async","label":"x"}\n{"kind":"end"}\n';
const plain: RequestListener = (request, response) => {
  const isTrace = request.url?.startsWith('/trace') === true;
  response.writeHead(200, { 'content-type': isTrace ? 'application/x-ndjson' : 'application/json' });
  response.end(isTrace ? TRACE : '{"items":[]}');
};

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const nothing = (): Promise<void> => Promise.resolve();
const never = (): Promise<never> => new Promise(() => undefined);
/** Throws a value that cannot be converted to a string. */
const throwUnprintable = (): never => {
  throw Object.create(null);
};
/** A function that counts its calls. */
function counter(): (() => Promise<void>) & { readonly calls: () => number } {
  let calls = 0;
  const count = (): Promise<void> => {
    calls++;
    return Promise.resolve();
  };
  return Object.assign(count, { calls: () => calls });
}
const boom = (): never => {
  throw new Error('boom');
};

/** A stub system with the given members replaced. */
async function systemWith(change: Partial<RunningSystem> = {}, api?: RequestListener): Promise<SystemUnderTest> {
  const traceUrl = await serve(plain);
  const apiUrl = api === undefined ? traceUrl : await serve(api);
  const running: RunningSystem = { apiUrl, traceUrl, pause: nothing, resume: nothing, finish: nothing, stop: nothing };
  return { name: 'x', start: () => Promise.resolve({ ...running, ...change }) };
}

const scenario = (...steps: object[]): Scenario => {
  const read = readScenario(JSON.stringify({ name: 's', steps }));
  if (typeof read === 'string') throw new Error(read);
  return read;
};
const PAUSE = { do: 'pause', component: 'scheduler' };
const CREATE = { do: 'create', kind: 'pod', name: 'a' };
const AWAIT = { do: 'await', kind: 'pod', name: 'a', pods: 0, running: 0 };

const SHORT = 30;
const SHORT_TIMEOUTS = { startMs: SHORT, stepMs: SHORT, requestMs: SHORT, finishMs: SHORT, stopMs: SHORT };

describe('playing a scenario', () => {
  test('a working system is played, traced and stopped', async () => {
    const counting = counter();
    const system = await systemWith({ stop: counting });
    expect(await play(system, scenario(PAUSE, CREATE, AWAIT))).toMatchObject({ kind: 'played', stuck: null });
    expect(counting.calls()).toBe(1);
  });

  test('a stuck scenario has its step, and the time without a change', async () => {
    const played = await play(await systemWith(), scenario(CREATE, { ...AWAIT, pods: 1 }), { awaitTimeoutMs: 1 });
    expect(played).toMatchObject({ stall: { step: 1, unchangedMs: expect.any(Number) } });
  });

  const started = (value: unknown): SystemUnderTest => ({
    name: 'x',
    start: () => Promise.resolve(value as RunningSystem),
  });
  test.each<[string, SystemUnderTest, RegExp]>([
    ['throws at once', { name: 'x', start: boom }, /did not start: boom/],
    ['never starts', { name: 'x', start: never }, /did not start: starting took longer than 0.03 s/],
    ['returns null from start()', started(null), /did not start: start\(\) did not return an object/],
    ['has no URL', started({}), /no string "apiUrl"/],
    ['cannot be stopped', started({ apiUrl: '', traceUrl: '', pause: 1 }), /no function "pause"/],
  ])('fails if the system %s', async (_, system, message) => {
    const played = await play(system, scenario(), { timeouts: SHORT_TIMEOUTS });
    expect(played).toMatchObject({ kind: 'failed', message: expect.stringMatching(message), hint: expect.anything() });
  });

  test.each<[string, Partial<RunningSystem>, RegExp]>([
    ['pause throws', { pause: boom }, /^x: boom$/],
    ['pause hangs', { pause: never }, /pause\("scheduler"\) took longer than 0.03 s/],
    ['finish throws an unprintable value', { finish: throwUnprintable }, /unprintable value/],
    ['finish hangs', { finish: never }, /finish\(\) took longer/],
    ['stop throws', { stop: boom }, /could not be stopped: boom/],
    ['stop hangs', { stop: never }, /could not be stopped: stop\(\) took longer/],
  ])('fails if %s', async (_, change, message) => {
    const played = await play(await systemWith(change), scenario(PAUSE), { timeouts: SHORT_TIMEOUTS });
    expect(played).toMatchObject({ kind: 'failed', message: expect.stringMatching(message) });
  });

  test.each<[string, RequestListener, RegExp]>([
    ['never replies', () => undefined, /^x: POST \S+ took longer/],
    ['hangs up', (request) => request.socket.destroy(), /^x: POST \S+ failed/],
    [
      'rejects a request',
      (_, response) => response.writeHead(409).end('no'),
      /step 1 of "s": POST \S+ returned 409: no/,
    ],
    [
      'returns HTML for a list request',
      ({ method }, response) => response.end(method === 'POST' ? '{}' : '<html>'),
      /^x: GET \S+ returned a body that is not JSON$/,
    ],
  ])('fails if the API %s', async (_, api, message) => {
    const timeouts = { ...SHORT_TIMEOUTS, requestMs: message.source.includes('longer') ? SHORT : 10_000 };
    const played = await play(await systemWith({}, api), scenario(CREATE, AWAIT), { timeouts });
    expect(played).toMatchObject({ kind: 'failed', message: expect.stringMatching(message) });
  });

  test('fails if an API response never ends', async () => {
    const system = await systemWith({}, (_, response) => {
      const chunk = Buffer.alloc(1 << 20);
      const more = (): void => {
        while (response.write(chunk));
        response.once('drain', more);
      };
      more();
    });
    const played = await play(system, scenario(CREATE));
    expect(played).toMatchObject({ kind: 'failed', message: expect.stringMatching(/more than \d+ bytes/) });
  });

  test.each(['uncaughtException', 'unhandledRejection'] as const)(
    'an %s fails the run, stops the system and removes the listener',
    async (event) => {
      const errorSource = new EventEmitter();
      const counting = counter();
      const options: PlayOptions = { errorSource };
      const system = await systemWith({
        finish: () => {
          errorSource.emit(event, new Error('late'));
          return never();
        },
        stop: counting,
      });
      const played = await play(system, scenario(), options);
      expect(played).toMatchObject({ kind: 'failed', message: 'x threw outside of any call: late' });
      expect(counting.calls()).toBe(1);
      expect(errorSource.listenerCount(event)).toBe(0);
    },
  );

  test('an interruption during start() stops the system once it has started', async () => {
    const controller = new AbortController();
    const stop = counter();
    const inner = await systemWith({ stop });
    const system: SystemUnderTest = {
      name: 'x',
      start: async (options, context) => {
        controller.abort();
        await once(context!.signal, 'abort');
        await new Promise(setImmediate);
        return inner.start(options);
      },
    };
    const played = await play(system, scenario(CREATE), { signal: controller.signal });
    expect(played).toMatchObject({ kind: 'failed', message: 'x did not start: interrupted' });
    expect(stop.calls()).toBe(1);
  });

  test('a system with an incomplete interface is still stopped', async () => {
    const stop = counter();
    expect(await play(started({ stop }), scenario())).toMatchObject({ kind: 'failed' });
    expect(stop.calls()).toBe(1);
  });

  test('faults are never dropped silently on a system that cannot inject them', async () => {
    const played = await play(await systemWith(), scenario({ do: 'fault', fault: 'write-conflict' }));
    expect(played).toMatchObject({ kind: 'failed', message: expect.stringContaining('does not support') });
  });

  test('an interruption stops the system during a step', async () => {
    const controller = new AbortController();
    const counting = counter();
    const system = await systemWith({
      pause: () => {
        controller.abort();
        return never();
      },
      stop: counting,
    });
    const played = await play(system, scenario(PAUSE), { signal: controller.signal });
    expect(played).toMatchObject({ kind: 'failed', message: 'x: interrupted' });
    expect(counting.calls()).toBe(1);
  });
});

test.each(['constructor', 'toString', 'hasOwnProperty'])('the start option "%s" is rejected', (name) => {
  expect(readScenario(`{"name":"s","start":{"${name}":1},"steps":[]}`)).toMatch(/^start\.\w+: not known/);
});
