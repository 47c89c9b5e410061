/** A diagram without a binding is read by the vocabulary, which excuses some arrows while two changes overlap. */
import { expect, test } from '@jest/globals';
import { check } from '../../../harness/index.ts';
import { replicaSetFlow, type Step } from './flows.ts';
import { STYLES } from './styles.ts';
import { traceOf, UNBOUND } from './verdicts.ts';

const [KEPT, DELETED] = ['web-x7k2p', 'web-bcdfg'];

const verdictOf = (steps: readonly Step[]) =>
  check(UNBOUND[0]!, traceOf(steps.map(STYLES["the arrows' text"])), { complete: true });

/** Moves the steps with these IDs before another. */
function moved(steps: readonly Step[], ids: readonly number[], before: Step): Step[] {
  const others = steps.filter(({ id }) => !ids.includes(id));
  return others.toSpliced(others.indexOf(before), 0, ...steps.filter(({ id }) => ids.includes(id)));
}

const firstOf = (steps: readonly Step[], pod: string, what: string): Step =>
  steps.find(({ subject, from, verb }) => subject.name === pod && `${from} ${verb}` === what)!;

/** The IDs of a request and of its write, which is made first. */
const withWrite = ({ id }: Step): number[] => [id - 1, id];

/** The user scales down before any pod is scheduled, and the controller reacts when all run. */
function overlapping(): Step[] {
  const steps = replicaSetFlow(2);
  return moved(steps, withWrite(firstOf(steps, 'web', 'user scale')), firstOf(steps, DELETED, 'etcd notify'));
}

test('pods that keep their order conform while changes overlap', () => {
  expect(verdictOf(overlapping()).outcome).toBe('conforms');
});

test.each([KEPT, DELETED])('an overlap does not excuse that %s is reported before it starts', (pod) => {
  const steps = overlapping();
  const early = moved(steps, withWrite(firstOf(steps, pod, 'kubelet status')), firstOf(steps, pod, 'kubelet make'));
  expect(verdictOf(early).outcome).toBe('violates');
});

test.each([
  ['scheduler get', 'kubelet make'],
  ['etcd notify', 'kubelet make'],
  ['kubelet get', 'kubelet status'],
  ['kubelet make', 'kubelet status'],
])('an overlap does not excuse that "%s" is as late as "%s"', (late, before) => {
  const steps = overlapping();
  expect(verdictOf(moved(steps, [firstOf(steps, KEPT, late).id], firstOf(steps, KEPT, before))).outcome).toBe(
    'violates',
  );
});

test('a pod that an overlapping change deletes need not report its start', () => {
  const steps = overlapping();
  const report = withWrite(firstOf(steps, DELETED, 'kubelet status'));
  expect(verdictOf(steps.filter(({ id }) => !report.includes(id))).outcome).toBe('conforms');
});

test('each pod has a run, although the diagram also draws a deletion in another branch', () => {
  const steps = replicaSetFlow(3);
  const start = firstOf(steps, DELETED, 'kubelet start');
  expect(verdictOf(steps).instances.map(({ outcome }) => outcome)).toEqual(['conforms', 'conforms', 'conforms']);
  expect(verdictOf(steps.filter(({ id }) => id !== start.id)).outcome).toBe('violates');
});
