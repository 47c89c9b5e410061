/** The messages of the three drawn flows, before a control plane puts them into its own words. */

export type Who = 'user' | 'api' | 'etcd' | 'manager' | 'controller' | 'scheduler' | 'kubelet' | 'docker';
export type Verb =
  | 'create'
  | 'scale'
  | 'delete'
  | 'write'
  | 'erase'
  | 'notify'
  | 'delegate'
  | 'list'
  | 'get'
  | 'bind'
  | 'run'
  | 'make'
  | 'start'
  | 'status';

export interface Subject {
  readonly kind: 'Pod' | 'ReplicaSet' | 'Deployment';
  readonly name: string;
  readonly owner?: Subject;
}

export interface Step {
  readonly from: Who;
  readonly to: Who;
  readonly verb: Verb;
  readonly subject: Subject;
  /** A call and its reply share it. */
  readonly id: number;
  readonly type: 'request' | 'response' | 'event';
  readonly isFailed?: boolean;
}

let lastId = 0;

function about(subject: Subject) {
  const event = (from: Who, to: Who, verb: Verb): Step => ({ from, to, verb, subject, id: ++lastId, type: 'event' });
  const call = (from: Who, to: Who, verb: Verb, inner: readonly Step[] = []): Step[] => {
    const request: Step = { ...event(from, to, verb), type: 'request' };
    return [request, ...inner, { ...request, from: to, to: from, type: 'response' }];
  };
  const stored = (from: Who, verb: Verb): Step[] =>
    call(from, 'api', verb, call('api', 'etcd', verb === 'delete' ? 'erase' : 'write'));
  return { event, call, stored };
}

function start(pod: Subject): Step[] {
  const { event, call, stored } = about(pod);
  return [
    event('api', 'scheduler', 'notify'),
    ...stored('scheduler', 'bind'),
    event('api', 'kubelet', 'notify'),
    ...call('kubelet', 'docker', 'run'),
    ...stored('kubelet', 'status'),
  ];
}

function startReplica(pod: Subject): Step[] {
  const { event, call, stored } = about(pod);
  return [
    ...stored('controller', 'create'),
    event('etcd', 'scheduler', 'notify'),
    ...call('scheduler', 'api', 'get'),
    ...stored('scheduler', 'bind'),
    event('etcd', 'kubelet', 'notify'),
    ...call('kubelet', 'api', 'get').slice(0, 1),
    ...call('kubelet', 'docker', 'make'),
    ...call('kubelet', 'docker', 'start'),
    ...stored('kubelet', 'status'),
  ];
}

function change(set: Subject, verb: Verb): Step[] {
  const { event, call, stored } = about(set);
  return [
    ...stored('user', verb),
    event('etcd', 'manager', 'notify'),
    event('manager', 'controller', 'delegate'),
    ...call('controller', 'api', 'list'),
  ];
}

/** All start together, and each is a little faster than the one before it. */
const concurrently = (threads: readonly Step[][]): Step[] =>
  threads
    .flatMap((steps, thread) => steps.map((step, at) => ({ step, time: at * (1 - thread / 50) })))
    .sort((one, other) => one.time - other.time)
    .map(({ step }) => step);

const podsOf = (owner: Subject, count: number): Subject[] =>
  ['x7k2p', 'bcdfg', '0'].slice(0, count).map((suffix) => ({ kind: 'Pod', name: `${owner.name}-${suffix}`, owner }));

export function podFlow(count: number): Step[] {
  const pods = ['solo', 'delete-me', 'web-1'].slice(0, count).map((name): Subject => ({ kind: 'Pod', name }));
  return concurrently(pods.map((pod) => [...about(pod).stored('user', 'create'), ...start(pod)]));
}

/** It is then scaled to one pod. */
export function replicaSetFlow(count: number): Step[] {
  const set: Subject = { kind: 'ReplicaSet', name: 'web' };
  const pods = podsOf(set, count);
  const deletions = concurrently(pods.slice(1).map((pod) => about(pod).stored('controller', 'delete')));
  const scaling = deletions.length === 0 ? [] : [...change(set, 'scale'), ...deletions];
  return [...change(set, 'create'), ...concurrently(pods.map(startReplica)), ...scaling];
}

export function deploymentFlow(count: number): Step[] {
  const deployment: Subject = { kind: 'Deployment', name: 'web-app' };
  return [...about(deployment).stored('user', 'create'), ...concurrently(podsOf(deployment, count).map(start))];
}
