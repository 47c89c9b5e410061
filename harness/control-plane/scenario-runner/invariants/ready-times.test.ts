import { expect, test } from '@jest/globals';
import type { Step } from '../scenario.ts';
import { changedReadyTimes } from './ready-times.ts';

const SETTLE: Step = { do: 'settle' };
const LOST: Step = { do: 'disrupt', kind: 'replicaset', name: 'shop', by: 'lost-contact' };

const pod = (since: string, containerID: string) => ({
  metadata: { name: 'web', uid: 'u1' },
  status: {
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: since }],
    containerStatuses: [{ containerID, restartCount: 0 }],
  },
});

test.each<[string, object, Step[], number]>([
  ['is wrong for the same container', pod('10:05', 'c1'), [], 1],
  ['is right for a new container', pod('10:05', 'c2'), [], 0],
  ['is right after a lost contact', pod('10:05', 'c1'), [LOST], 0],
  ['is not reported if there is none', pod('10:00', 'c1'), [], 0],
])('a later ready time %s', (_, now, between, count) => {
  const objects = { pod: [now], replicaset: [], deployment: [] };
  const snapshot = {
    objects,
    earlierPods: [pod('10:00', 'c1')],
    nodes: [],
    images: ['a', 'b'] as const,
    containers: [],
  };
  expect(changedReadyTimes([SETTLE, ...between, SETTLE], snapshot)).toHaveLength(count);
});
