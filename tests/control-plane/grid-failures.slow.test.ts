// The grid is a good HTTP client, and keeps its results when a server or the user ends it early.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect } from '@jest/globals';
import type { Request, RequestHandler, Response } from 'express';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { SmallPlane, type Habits } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const SPEC = ['specs/k8s-diagram-collection/diagrams.md', '--diagram=k8s-events-seq-simple.md'];
const GRID = ['conformance', ...SPEC, '--grid', '--quiet-period=50ms'];
const TWO = '--replay=deployment=2';

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.complained() + io.printed() };
}

const grid = (plane: SmallPlane, ...flags: string[]) => plane.serve((url) => cli(...GRID, '--target', url, ...flags));
const result = (code: number, out: RegExp) => ({ code, out: expect.stringMatching(out) });

/** A plane whose requests go to `answer` while `applies`. That gets the number of creations so far, this one included. */
function planeWith(
  applies: (request: Request, creations: number) => boolean,
  answer: (response: Response) => unknown,
  habits: Habits = {},
): SmallPlane {
  let creations = 0;
  const intercept: RequestHandler = (request, response, next) => {
    if (request.method === 'POST') creations++;
    if (applies(request, creations)) answer(response);
    else next();
  };
  return new SmallPlane({ delays: 'absent', ...habits, routes: (app) => app.use(intercept) });
}

for (const status of [401, 403, 409, 429])
  for (const accepted of [0, 1])
    together(`a lasting ${status} after ${accepted} creations is no violation`, async () => {
      const plane = planeWith(
        ({ method }, creations) => method === 'POST' && creations > accepted,
        (response) => response.sendStatus(status),
      );
      const found = await grid(plane);
      expect(found).toEqual(result(2, new RegExp(`POST ${plane.url}/\\S+ returned ${status}\nhint: `)));
      expect(found.out).not.toMatch(/violates|did not delete/);
    });

for (const status of [409, 429])
  together(`a creation is repeated after ${status}, which the trace may record`, async () => {
    const plane: SmallPlane = planeWith(
      ({ method }, creations) => method === 'POST' && creations === 1,
      (response) => {
        const deployment = (response.req.body as { metadata: { name: string } }).metadata.name;
        plane.events.push({ from: 'client', to: 'apiserver', message: 'create deployment', deployment });
        plane.events.push({ from: 'apiserver', to: 'client', message: String(status), deployment });
        response.sendStatus(status);
      },
    );
    expect(await grid(plane, TWO)).toEqual(result(0, /16 of 16/));
  });

for (const limited of ['POST', 'GET'])
  together(`${limited} is repeated as often as Retry-After asks`, async () => {
    let refusals = 0;
    const plane = planeWith(
      ({ method }) => method === limited && refusals++ < 6,
      (response) => response.set('retry-after', '0').sendStatus(429),
    );
    expect(await grid(plane, TWO)).toEqual(result(0, /16 of 16/));
  });

together('no connection is used twice, although the server does not confirm that it closes', async () => {
  const sockets: unknown[] = [];
  const keepOpen: RequestHandler = ({ socket }, response, next) => {
    sockets.push(socket);
    response.set('connection', 'keep-alive');
    next();
  };
  expect(await grid(new SmallPlane({ routes: (app) => app.use(keepOpen) }), TWO)).toEqual(result(0, /16 of 16/));
  expect(new Set(sockets).size).toBe(sockets.length);
});

together('the API gets --header, and the replay command has it without its secret', async () => {
  const plane = planeWith(
    ({ headers }) => headers.authorization !== 'Bearer s3cret',
    (response) => response.sendStatus(401),
    { isHasty: () => true },
  );
  const found = await grid(plane, TWO, '--header=Authorization: Bearer s3cret', '--header=X-Path: ${PATH}');
  expect(found).toEqual(result(1, /--header 'Authorization: \$\{AUTHORIZATION\}' --header 'X-Path: \$\{PATH\}'/));
  expect(found.out).not.toContain('s3cret');
});

together('an API at another address than the trace gets no --header', async () => {
  const seen = new Set<unknown>();
  const api = planeWith(
    () => true,
    (response) => {
      seen.add(response.req.headers.authorization);
      response.sendStatus(401);
    },
  );
  await new SmallPlane().serve((url) => grid(api, '--endpoint', url, '--header=Authorization: s3cret'));
  expect([...seen]).toEqual([undefined]);
});

const afterFirst = (_: Request, creations: number): boolean => creations > 1;
const crash = ({ socket }: Response): unknown => socket?.destroy();
const LEFT = /did not delete \d+ objects?, .*grid-\w+-0002/;

for (const [what, answer, message] of [
  ['crashes', crash, /POST http\S+ failed/],
  ['hangs', () => undefined, /POST http\S+ got no reply within 5 s/],
] as const)
  for (const [isHasty, code, verdict] of [
    [true, 1, /violates.*ended early, after 1 scenario.*replay: /s],
    [false, 2, /inconclusive.*ended early, after 1 scenario.*exit code 2/s],
  ] as const)
    together(`a server that ${what} keeps its result, with exit code ${code}`, async () => {
      const found = await grid(planeWith(afterFirst, answer, { isHasty: () => isHasty }), '--timeout=5s');
      for (const pattern of [verdict, message, LEFT]) expect(found).toEqual(result(code, pattern));
    });

for (const [status, isNoted] of [
  [404, false],
  [500, true],
] as const)
  together(`after a PUT of delays that returns ${status}, the advice to end them is given: ${isNoted}`, async () => {
    const plane = planeWith(
      ({ method }, creations) => method === 'PUT' && creations > 0,
      (response) => response.sendStatus(status),
      { delays: 'ignored' },
    );
    const { out } = await grid(plane);
    expect(out).toContain(`returned ${status}`);
    expect(out.includes('may still be set')).toBe(isNoted);
  });

together('a server that has gone keeps no delays', async () => {
  const plane = planeWith(
    ({ method }, creations) => method === 'PUT' && creations > 0,
    ({ socket }) => {
      (socket as unknown as { server: Server }).server.close().closeAllConnections();
    },
    { delays: 'ignored' },
  );
  expect(await grid(plane)).toEqual(result(2, /^(?!.*may still be set).*PUT \S+ failed/s));
});

together('Ctrl-C reports the violation so far, although the server hangs', async () => {
  let interrupt: (() => void) | undefined;
  const interruptOnce = (): void => {
    interrupt?.();
    interrupt = undefined;
  };
  await planeWith(afterFirst, interruptOnce, { isHasty: () => true }).serve(async (url) => {
    const child = spawn(process.execPath, ['dist/asdrawn.js', ...GRID, '--target', url]);
    interrupt = () => child.kill('SIGINT');
    const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
    expect({ code: child.exitCode, out }).toEqual(result(130, /violates.*ended early.*exit code 130/s));
    expect(err).toMatch(LEFT);
  });
});

together('a kubelet that polls does not hide the effect of delays', async () => {
  const found = await grid(new SmallPlane({ pollMs: 400 }), `${TWO}/Docker:Kubelet=9`, '--quiet-period=600ms');
  expect(found).toEqual({ code: 0, out: expect.not.stringContaining('timing was not varied') });
});

together('the smallest failure has its share of plays, and a larger one that repeats is offered too', async () => {
  let singles = 0;
  const isHasty = (replicas: number): boolean => replicas === 4 || (replicas === 1 && singles++ === 0);
  const found = await grid(new SmallPlane({ delays: 'absent', isHasty }));
  expect(found).toEqual(
    result(1, /replicas: 1, no delays \(in 1 of 3 plays.*failed in all 3 plays: [^\n]* deployment=4\n/s),
  );
});

together('nothing is sent for a diagram of another system', async () => {
  let requests = 0;
  const plane = planeWith(() => ++requests > 0, crash);
  const found = await plane.serve((url) =>
    cli('conformance', 'docs/examples/express/specs', '--grid', '--target', url),
  );
  expect(found).toEqual(result(2, /nothing was sent\nhint: .*list its nodes in the config/));
  expect(requests).toBe(0);
});
