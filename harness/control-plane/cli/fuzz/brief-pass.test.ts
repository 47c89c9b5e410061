import { expect, test } from '@jest/globals';
import { briefPassText } from './brief-pass.ts';
import type { Summary } from './summary.ts';

test('a pass on a cluster takes four lines, and does not count an untested invariant as held', () => {
  const paths = [3, 0].map((instances) => ({ kind: 'arrow', instances }));
  const summary = {
    outcome: 'conforms',
    invariants: ['bound-once', 'one-container', 'no-extra-pods'],
    untested: ['no-extra-pods'],
    notChecked: [
      { name: 'settles', needs: ['a simulation'] },
      { name: 'containers-match', needs: ['the container runtime'] },
      { name: 'node-matches', needs: ['k8s.node.name on bindings', 'the creation of the nodes'] },
      { name: 'replicas-bounded', needs: ['k8s.replicas.desired'] },
      { name: 'counts-match', needs: ["the controller's k8s.replicas.desired"] },
    ],
    explored: {
      runs: 9,
      events: 80,
      ranges: { replicas: { min: 0, max: 4 } },
      counts: {},
      specs: [{ paths }, { paths }],
    },
  } as unknown as Summary;
  expect(briefPassText(summary, {}).trimEnd().split('\n')).toEqual([
    'replicas: 0 to 4',
    '2 of 4 arrows checked in 2 diagrams; 2 invariants held, and 1 more not put to the test',
    'not checked: 4 rules that need more than this run provides, such as the trace attributes k8s.replicas.desired and k8s.node.name; --verbose has the list',
    'conforms: 9 runs, 80 events; --verbose shows more',
  ]);
});
