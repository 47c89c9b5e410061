// A message counts even if it comes after its scenario has ended.
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { Machine } from '../../harness/control-plane/grid/nodes/machine.ts';
import { Session } from '../../harness/control-plane/grid/nodes/session.ts';
import { systemOf } from '../../harness/control-plane/grid/nodes/system.ts';
import { PLAIN } from '../../harness/control-plane/grid/schedules.ts';
import { isFailure, squareVerdict } from '../../harness/control-plane/grid/verdicts.ts';
import { compileContract, readDocument } from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { SmallPlane } from './testing/small-plane.ts';
import { testsTogether } from './testing/together.ts';

const together = testsTogether();
const DIAGRAM = ['specs/k8s-diagram-collection/diagrams.md', '--diagram', 'k8s-events-seq-simple.md'];

type Late = (pod: string) => readonly object[];

const message = (from: string, to: string, text: string, pod: string) => ({ from, to, message: text, pod });
const secondStart: Late = (pod) => [message('kubelet-1', 'dockerd', 'docker run', pod)];
const surplusPod: Late = (pod) => [message('apiserver', 'scheduler', 'new pod', `${pod}-more`)];
const heartbeat = { from: 'kubelet-1', to: 'apiserver', message: 'heartbeat' };
const status: Late = (pod) => [heartbeat, message('kubelet-1', 'apiserver', 'update pod status', pod)];
const slowDeletion: Late = (pod) => [
  message('kubelet-1', 'dockerd', 'stop container', pod),
  ...status(pod),
  message('kubelet-1', 'apiserver', 'delete pod', pod),
];

/** Plays a server that sends messages about its first pod when the second scenario begins. */
async function gridWith(late: Late, objects: 'kept' | 'deleted') {
  let creations = 0;
  const plane = new SmallPlane({
    delays: 'absent',
    routes(app) {
      if (objects === 'kept') app.delete(/deployments/, (_, response) => response.sendStatus(404));
      app.post(/deployments$/, (_, __, next) => {
        const [pod] = plane.events.flatMap((event) => ('pod' in event ? String(event.pod) : []));
        if (++creations === 2) plane.events.push(...late(String(pod)));
        next();
      });
    },
  });
  const io = captureIo();
  const flags = ['--grid', '--quiet-period=50ms', '--fuzz=1'];
  const code = await plane.serve((url) => runProgram(io, ['conformance', ...DIAGRAM, ...flags, '--target', url], '0'));
  return [code, io.printed()];
}

const CASES = [
  ['a late second start violates', secondStart, 'kept', 1, /after its scenario had ended.*--quiet-period \d+s/s],
  ['a late surplus pod violates', surplusPod, 'kept', 1, /after its scenario had ended/],
  ['a second start after the clean-up is inconclusive', secondStart, 'deleted', 3, /: 1 inconclusive, \d+ hold/],
  ['a new pod after the clean-up is inconclusive', surplusPod, 'deleted', 3, /created or started again/],
  ['a late heartbeat and status pass', status, 'kept', 0, /conforms/],
  ['a slow clean-up passes', slowDeletion, 'deleted', 0, /conforms/],
] as const;

for (const [claim, late, objects, code, output] of CASES)
  together(claim, async () => {
    expect(await gridWith(late, objects)).toEqual([code, expect.stringMatching(output)]);
  });

const PUT = 'sequenceDiagram\nClient->>Store: Put\nStore-->>Client: Stored\nopt\nStore-)Client: Audit\nend\n';
const contract = compileContract(readDocument(PUT, 'put.mmd').value[0]!, []).value;
const SQUARE = { counts: { store: 1 }, clients: 1, gapMs: 0, schedule: PLAIN };
const lineOf = (msg: string): string =>
  `${JSON.stringify({ node: 'store', event: msg === 'Put' ? 'recv' : 'send', peer: 'client', msg })}\n`;

/** Plays one scenario on a node, which then logs a further message. */
async function afterLate<Result>(late: string, use: (session: Session) => Promise<Result>): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'late-'));
  const nodes = { Store: { command: ': > store.log; echo up; sleep 60', ready: 'up', trace: 'store.log' } };
  writeFileSync(join(folder, 'run.log'), lineOf('Put') + lineOf('Stored'));
  const contracts = [contract];
  const system = systemOf({ nodes, client: 'cat run.log >> store.log', folder }, contracts, undefined);
  const machine = new Machine();
  const { signal } = new AbortController();
  const session = new Session({ system, machine, contracts, signal, trace: { contracts }, quietMs: 500 });
  try {
    await session.play(SQUARE);
    appendFileSync(join(folder, 'store.log'), lineOf(late));
    return await use(session);
  } finally {
    await session.stop();
    await machine.close();
    rmSync(folder, { recursive: true });
  }
}

test.each([
  ['Stored', true],
  ['Audit', false],
])('a late %s of a node fails the next scenario, or the last: %s', async (late, fails) => {
  const next = await afterLate(late, (session) => session.play(SQUARE));
  const last = await afterLate(late, (session) => session.lateFailure(contract));
  expect([isFailure(squareVerdict(contract, next)), last !== undefined]).toEqual([fails, fails]);
});
