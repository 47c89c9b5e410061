import { expect, test } from '@jest/globals';
import { openedWatches } from './watches.ts';

const lineOf = (from: string, to: string, msg: string) => ({ text: JSON.stringify({ from, to, msg }) });

const OPENINGS = [
  lineOf('scheduler', 'apiserver', 'watch Pods'),
  lineOf('controller-manager', 'apiserver', 'watch ReplicaSets'),
  lineOf('kubelet', 'apiserver', 'GET /api/v1/pods?watch=true'),
];
const OTHERS = [
  lineOf('apiserver', 'scheduler', 'watch event: Pod added'),
  lineOf('scheduler', 'apiserver', 'bind Pod'),
];

test("a watch is kept, also if it was opened in the server's own words", () => {
  expect(openedWatches([...OPENINGS, ...OTHERS], {})).toEqual(OPENINGS);
  expect(openedWatches(OPENINGS, {})).toEqual(OPENINGS);
});

test("a scheduler's list is kept once, and a controller's is not", () => {
  const lists = ['scheduler', 'scheduler', 'replicaset-controller'].map((from) =>
    lineOf(from, 'apiserver', 'list pods'),
  );
  expect(openedWatches(lists, {})).toEqual(lists.slice(0, 1));
});

test('a notification does not stand in for a watch that was never opened', () => {
  expect(openedWatches(OTHERS, {})).toEqual([]);
  expect(openedWatches([], {})).toEqual([]);
});
