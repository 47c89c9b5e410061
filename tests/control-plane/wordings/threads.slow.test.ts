/** A control plane with threads and timers passes, and the bugs that look similar do not. */
import { describe, expect, test } from '@jest/globals';
import type { CompileOptions } from '../../../harness/core/contract/index.ts';
import { check, compileContract, readBinding, readDocument, type Contract } from '../../../harness/index.ts';
import { translateControlPlane } from '../../../harness/sources/kubernetes/own-words/index.ts';
import { deploymentFlow, podFlow, replicaSetFlow, type Step } from './flows.ts';
import { STYLES } from './styles.ts';
import { CONTRACTS, traceOf, UNBOUND } from './verdicts.ts';

const verdictOf = (contract: Contract, steps: readonly Step[]) =>
  check(contract, traceOf(steps.map(STYLES["the arrows' text"])), { complete: true });
const differencesOf = (contract: Contract, steps: readonly Step[]) =>
  verdictOf(contract, steps)
    .notes.filter(({ kind }) => kind === 'difference')
    .map(({ text }) => text);
const find = (steps: readonly Step[], what: string): Step =>
  steps.find(({ from, to, verb }) => `${from}>${to} ${verb}` === what)!;

/** Moves the first step of each description to the end. */
function late(steps: readonly Step[], ...whats: string[]): Step[] {
  const moved = whats.map((what) => find(steps, what));
  return [...steps.filter((step) => !moved.includes(step)), ...moved];
}

function compiled(lines: readonly string[], options: CompileOptions = {}, binding = 'vocabulary: kubernetes') {
  const [diagram] = readDocument(['sequenceDiagram', ...lines].join('\n'), 'flow.mmd').value;
  return compileContract(diagram!, readBinding(binding, 'flow.yaml').value, options).value;
}

describe.each([
  ['the pod', CONTRACTS[0]!, podFlow(1)],
  ['the ReplicaSet', CONTRACTS[1]!, replicaSetFlow(1)],
  ['the Deployment', CONTRACTS[2]!, deploymentFlow(2)],
  ['the ReplicaSet without a binding', UNBOUND[0]!, replicaSetFlow(1)],
  ['the Deployment without a binding', UNBOUND[1]!, deploymentFlow(2)],
])('in the diagram of %s', (_, contract, steps) => {
  test.each([
    ['the write', ['api>etcd write', 'etcd>api write', 'api>user create']],
    ["the store's reply, if the user is answered first", ['etcd>api write']],
  ])('nothing may overtake %s', (_what, moved) => {
    expect(verdictOf(contract, late(steps, ...moved)).outcome).toBe('violates');
  });

  test.each(['api>user create', 'api>scheduler bind'])('watchers may overtake the reply %s, with a note', (reply) => {
    expect(differencesOf(contract, late(steps, reply))).toEqual([expect.stringContaining('a watcher overtook')]);
  });

  test('a trace in the drawn order gets no note', () => {
    expect(differencesOf(contract, steps)).toEqual([]);
  });
});

test("only a notification from the store may overtake the store's reply", () => {
  const replies = ['etcd>api write', 'api>user create'];
  expect(verdictOf(CONTRACTS[0]!, late(podFlow(1), ...replies)).outcome).toBe('violates');
  expect(verdictOf(CONTRACTS[1]!, late(replicaSetFlow(1), ...replies)).outcome).toBe('conforms');
});

test.each([
  ['ack created bound ack', 'violates'],
  ['ack created ack bound', 'conforms'],
  ['ack bound ack created', 'conforms'],
])('two overlapping writes of a pod that end with "%s": %s', (ending, outcome) => {
  const steps = replicaSetFlow(1);
  const created = find(steps, 'api>controller create');
  const bound = find(steps, 'api>scheduler bind');
  const acks = [created, bound].map((reply) => steps[steps.indexOf(reply) - 1]!);
  const before = steps.slice(0, steps.indexOf(bound)).filter((step) => ![created, ...acks].includes(step));
  const replies = ending.split(' ').map((word) => ({ created, bound })[word] ?? acks[0]!);
  const after = steps.slice(steps.indexOf(bound) + 1);
  expect(verdictOf(CONTRACTS[1]!, [...before, ...replies, ...after]).outcome).toBe(outcome);
});

const [CREATE, REPLY, STORE] = [
  'User->>API server: create Pod',
  'API server-->>User: OK',
  'API server->>etcd: store Pod',
];
const BIND = 'Scheduler->>API server: bind Pod';

test('an order that the user gives wins, and so does --no-errata', () => {
  const lines = [CREATE, REPLY, 'API server-)Scheduler: new Pod', BIND];
  const outcomeOf = (contract: Contract) => verdictOf(contract, late(podFlow(1), 'api>user create')).outcome;
  expect(outcomeOf(compiled(lines, { order: 'lifeline' }))).toBe('violates');
  expect(outcomeOf(compiled(lines, { errata: false }))).toBe('violates');
  expect(outcomeOf(compiled(lines, {}, 'vocabulary: kubernetes\norder: lifeline'))).toBe('violates');
  expect(outcomeOf(compiled(lines))).toBe('conforms');
});

/** Each letter is a part of a ReplicaSet's flow: create, notify, hand over, list, start pods, scale, delete a pod. */
function syncs(letters: string): Step[] {
  const steps = replicaSetFlow(2);
  const parts: Readonly<Record<string, Step[]>> = {
    C: steps.slice(0, 4),
    N: steps.slice(4, 5),
    H: steps.slice(5, 6),
    L: steps.slice(6, 8),
    l: steps.slice(6, 7),
    P: steps.slice(8, -12),
    S: steps.slice(-12, -8),
    D: steps.slice(-4),
  };
  return letters.match(/\w/g)!.flatMap((letter) => parts[letter]!);
}

describe('a controller with a timer', () => {
  test.each([
    ['never gets a notification', 'C HLP HL'],
    ['gets no notification of the scaling', 'C HLP NHL S HLD HL'],
    ['is never handed its notification', 'C LP N L'],
    ['never lists', 'C NHP H'],
    ['lists only after it has acted', 'C NHPL HL'],
  ])('violates if it %s', (_, letters) => {
    expect(verdictOf(CONTRACTS[1]!, syncs(letters)).outcome).toBe('violates');
  });

  test.each([
    ['C NH P', 'violates'],
    ['C NH LP', 'conforms'],
  ])('that lists the ReplicaSets in %s %s', (letters, outcome) => {
    const list = { from: 'ReplicaSetController', to: 'API Server', message: 'list replicasets' };
    const events: object[] = syncs(letters).map(STYLES["the arrows' text"]);
    events.splice(6, 0, list, { from: list.to, to: list.from, message: 'OK' });
    expect(check(CONTRACTS[1]!, traceOf(events), { complete: true }).outcome).toBe(outcome);
  });

  test('violates a diagram without a binding if it never gets a notification', () => {
    expect(verdictOf(UNBOUND[0]!, syncs('C HLP HL')).outcome).toBe('violates');
  });

  describe.each([CONTRACTS[1]!, UNBOUND[0]!])('with the binding $binding', (contract) => {
    test.each([
      ['finds nothing to do', 'C HL NHLP HL HL S NHLD HL'],
      ['lists without a hand-over', 'C L NHLP L L'],
      ['acts before its notification', 'C HLP NHL S HLD NHL'],
      ['does so without a hand-over', 'C LP NHL S LD NHL'],
      ['is notified while it acts', 'C HL NH P L'],
      ['has hand-overs in a queue', 'C NH H LP H L'],
      ['is syncing when the trace ends', 'C NHLP Hl'],
    ])('conforms with a note if it %s', (_, letters) => {
      expect(
        verdictOf(contract, syncs(letters)).instances.flatMap(({ violations }) => violations.map(({ text }) => text)),
      ).toEqual([]);
      expect(differencesOf(contract, syncs(letters))).toEqual([expect.stringContaining('as on a timer')]);
    });
  });
});

test("a later request's write does not count for an earlier request", () => {
  expect(verdictOf(compiled([CREATE, REPLY, STORE]), podFlow(1)).outcome).toBe('violates');
  expect(verdictOf(compiled([CREATE, STORE]), podFlow(1).toSpliced(1, 2)).outcome).toBe('violates');
  expect(verdictOf(compiled([CREATE, STORE, REPLY]), podFlow(1)).outcome).toBe('conforms');
});

test('that also holds for standard events without a parent', () => {
  const trace = translateControlPlane(traceOf(podFlow(1).map(STYLES["the arrows' text"])));
  for (const { event } of trace.events) Reflect.deleteProperty(event, 'parent');
  expect(check(compiled([CREATE, REPLY, STORE]), trace, { complete: true }).outcome).toBe('violates');
  expect(check(compiled([CREATE, STORE, REPLY]), trace, { complete: true }).outcome).toBe('conforms');
});

test.each(['check for memory pressure', 'monitor disk pressure', 'memory pressure check', 'watch for node failure'])(
  'the arrows below "%s" are checked',
  (step) => {
    const contract = compiled([CREATE, `Kubelet->>Kubelet: ${step}`, BIND, 'Kubelet->>Docker: docker run']);
    expect(verdictOf(contract, late(podFlow(1), 'scheduler>api bind', 'api>scheduler bind')).outcome).toBe('violates');
    expect(verdictOf(contract, podFlow(1)).outcome).toBe('conforms');
  },
);

test.each([
  [0, 'violates'],
  [2, 'violates'],
  [3, 'conforms'],
])('a loop over the missing pods with %i of 3 %s', (count, outcome) => {
  const loop = ['loop Create missing Pods', 'ReplicaSet controller->>API server: create Pod', 'end'];
  const creation = replicaSetFlow(count).slice(0, count > 1 ? -4 * (count + 1) : undefined);
  const events = creation.map((step, at) => ({
    ...STYLES["the arrows' text"](step),
    ...(at === 0 && { replicas: 3 }),
  }));
  const contract = compiled(['User->>API server: create ReplicaSet', ...loop]);
  expect(check(contract, traceOf(events), { complete: true }).outcome).toBe(outcome);
});
