// A message counts even if it comes after its scenario has ended.
import { expect } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { ACCEPT_FIXED_TIMING } from './testing/fixed-timing.ts';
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
  const flags = ['--grid', '--quiet-period=50ms', '--fuzz=1', ACCEPT_FIXED_TIMING];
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
