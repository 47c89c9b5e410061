/** A scheduler or a kubelet may repeat itself or find pods on a timer. The bugs that look similar still violate. */
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readDocument, type Contract } from '../../../harness/index.ts';
import { describeTranslation, isReadAsDrawn } from '../../../harness/sources/kubernetes/own-words/index.ts';
import { CONTRACTS, traceOf, UNBOUND } from './verdicts.ts';
import { outcomeWithKinds } from '../../../harness/testing/transcripts/verdict-remarks.ts';

const stored = (from: string, text: string): string[] => [
  `${from}>api ${text}`,
  'api>etcd write',
  'etcd>api OK',
  `api>${from} OK`,
];
const PARTS: Readonly<Record<string, readonly string[]>> = {
  create: stored('user', 'create pod'),
  replica: stored('ReplicaSetController', 'create pod'),
  new: ['STORE>scheduler watch new pod'],
  list: ['scheduler>api list pods', 'api>scheduler 200 pods'],
  read: ['scheduler>api get pod', 'api>scheduler OK'],
  bind: stored('scheduler', 'bind pod'),
  bound: ['STORE>kubelet watch bound pod'],
  poll: ['kubelet>api list pods', 'api>kubelet 200 pods'],
  get: ['kubelet>api get pod', 'api>kubelet OK'],
  run: ['kubelet>docker create container', 'docker>kubelet OK', 'kubelet>docker start container', 'docker>kubelet OK'],
  status: stored('kubelet', 'update status Running'),
  unstored: ['kubelet>api update status Running', 'api>kubelet OK'],
  refused: ['kubelet>api update status Running', 'api>kubelet 500'],
  cut: ['kubelet>api update status Running'],
};
const SYNC = [
  ...stored('user', 'create ReplicaSet'),
  'etcd>ControllerManager watch event',
  'ControllerManager>ReplicaSetController sync',
  'ReplicaSetController>api list pods',
  'api>ReplicaSetController OK',
];

function eventOf(line: string, object: object): object {
  const [, from, to, message] = /(\S+)>(\S+) (.*)/.exec(line)!;
  return { from, to, message, ...object };
}

const eventsOf = (words: string, notifier: string): object[] =>
  words
    .split(' ')
    .flatMap((word) => PARTS[word]!)
    .map((line) => eventOf(line.replace('STORE', notifier), line.endsWith('pods') ? {} : { pod: 'web-1' }));
const ofPod = (words: string) => traceOf(eventsOf(`create ${words}`, 'api'));
const ofReplica = (words: string) =>
  traceOf([...SYNC.map((line) => eventOf(line, { replicaset: 'web' })), ...eventsOf(`replica ${words}`, 'etcd')]);

const OWN = `sequenceDiagram
user->>api: create pod
api->>scheduler: watch new pod
scheduler->>api: bind pod
api->>kubelet: watch bound pod
kubelet->>docker: start container
kubelet->>api: update status Running
api->>etcd: write`;
const own: Contract = compileContract(readDocument(OWN, 'own.mmd').value[0]!, [], { vocabulary: true }).value;

describe.each([
  ['the pod', CONTRACTS[0]!, ofPod],
  ['the ReplicaSet', CONTRACTS[1]!, ofReplica],
  ['the ReplicaSet without a binding', UNBOUND[0]!, ofReplica],
  ['the user', own, ofPod],
])('in the diagram of %s', (name, contract, traceFor) => {
  // A list stands in for the watch event of that diagram, so no run reaches its arrow.
  const listed = name.endsWith('without a binding') ? 'inconclusive: unreached-arrow' : 'conforms';
  test.each([
    ['new read bind bound get status run status', 'violates'],
    ['new read bind bound get run unstored', 'violates'],
    ['list read bind bound get run status', 'violates'],
    ['read bind new bound get run status', 'violates'],
    ['list read bind new get run status bound', 'violates'],
    ['new read poll get run bind bound status', 'violates'],
    ['new read read bind read bound get get run status get', 'conforms'],
    ['new read bind bound get run status bound get status status', 'conforms'],
    ['new read bind bound get run status cut', 'conforms'],
    ['new read bind bound get run refused status', 'conforms'],
    ['list read bind new read bound get run status', listed],
    ['list read new bind poll get run status bound', listed],
  ])('%s %s', (words, outcome) => {
    expect(outcomeWithKinds(check(contract, traceFor(words), { complete: true }))).toBe(outcome);
  });
});

test.each([
  ['new read bind bound run status get get', 'violates', undefined],
  ['new read bind bound get run status bound get run status', 'violates', undefined],
  ['read bind new bound get run status', 'violates', 'record "list pods"'],
  ['new read bind bound get run status get', 'conforms', 'Kubelet read a pod more often'],
  ['list read bind new bound get run status', 'conforms', 'Scheduler found a pod by listing'],
])('%s %s, with the note %s', (words, outcome, note) => {
  const verdict = check(CONTRACTS[1]!, ofReplica(words), { complete: true });
  const differences = verdict.notes.filter(({ kind }) => kind === 'difference').map(({ text }) => text);
  expect([verdict.outcome, differences[0]]).toEqual([outcome, note && expect.stringContaining(note)]);
});

test('a diagram is not matched word for word if the trace needs an allowance', () => {
  expect(isReadAsDrawn(own, ofPod('new bind bound run status'))).toBe(true);
  expect(isReadAsDrawn(own, ofPod('list bind new bound run status'))).toBe(false);
});

test("the grid's request for delays is not listed as unknown", () => {
  const probe = eventOf('client>api PUT /debug/messages/delays', {});
  expect(describeTranslation(traceOf([probe, ...eventsOf('create', 'api')]))).toHaveLength(1);
});

test.each([
  [false, 'inconclusive'],
  [true, 'violates'],
])('a sync without its notification, if the trace is complete: %s', (complete, outcome) => {
  const onTimer = SYNC.filter((line) => !line.includes('ControllerManager'));
  const events = [...onTimer.map((line) => eventOf(line, { replicaset: 'web' })), ...eventsOf('replica', 'etcd')];
  expect(check(CONTRACTS[1]!, traceOf(events), { complete }).outcome).toBe(outcome);
});
