import { expect, test } from '@jest/globals';
import { recordedLog, resultOf } from './audit-logs.ts';

const log = recordedLog('tests/operators/workloads.audit.jsonl.gz');

const SET = 'StatefulSet Controller';
const START = 'S: bind Pod; K: update Pod status to Running';
const JOB = 'U: create Job; Job Controller: create Pod';

test.each([
  ['violates', `U: create StatefulSet; ${SET}: create Pod db-1; ${SET}: create Pod db-0`],
  ['violates', `U: create StatefulSet; ${SET}: create Pod db-0; ${SET}: create Pod db-7`],
  [
    'violates',
    `U: create StatefulSet; ${SET}: create Pod db-0; ${SET}: create Pod db-1; K: update Pod db-0 status to Running`,
  ],
  ['conforms', `U: create StatefulSet db; ${SET}: create Pod db-0; ${START}; ${SET}: create Pod db-1; ${START}`],
  ['conforms', `U: create StatefulSet; ${SET}: create Pod db-0; K: Pod db-0 is Ready; ${SET}: create Pod db-1`],
  ['violates', `U: create StatefulSet; ${SET}: create Pod; ${SET}: create ControllerRevision`],
  [
    'conforms',
    `U: kubectl apply -f statefulset.yaml; ${SET}: create ControllerRevision; loop for each replica; ${SET}: create Pod; ${START}; end`,
  ],
  ['violates', `U: create StatefulSet; ${SET}: create ReplicaSet`],
  ['violates', `U: create StatefulSet; ReplicaSet Controller: create Pod`],
  ['violates', `U: scale StatefulSet down; ${SET}: delete Pod db-1; ${SET}: delete Pod db-2`],
  ['conforms', `U: scale StatefulSet down; ${SET}: delete Pod db-2; ${SET}: delete Pod db-1`],
  ['conforms', `U: scale StatefulSet from 3 to 1; ${SET}: delete Pod; K: delete Pod`],
  ['violates', `U: scale StatefulSet up; ${SET}: delete Pod`],
  ['conforms', `U: scale StatefulSet up; ${SET}: create Pod; ${START}`],
  ['violates', `U: delete Pod; ${SET}: create Pod; K: delete Pod`],
  ['conforms', `U: delete Pod; K: delete Pod; ${SET}: create Pod; ${START}`],
  ['violates', `U: delete StatefulSet; ${SET}: delete Pods`],
  ['conforms', `U: delete StatefulSet; Garbage Collector: delete Pods and ControllerRevision`],
  ['conforms', `U: delete Job; GC: delete owned objects`],
  ['violates', 'U: create DaemonSet; DaemonSet Controller: create 2 Pods'],
  ['conforms', `U: create DaemonSet; DaemonSet Controller: create 3 Pods; ${START}`],
  ['violates', `${JOB}; K: update status to Running; S: bind Pod`],
  ['violates', `${JOB}; Job Controller: mark Job Complete; K: report Pod Succeeded`],
  ['(violates|incomplete)', `${JOB}; Job Controller: update Job status (Failed)`],
  [
    'conforms',
    `${JOB}; S: bind Pod to a node; K: report Pod Succeeded; Job Controller: remove finalizer from Pod; Job Controller: mark Job Complete`,
  ],
  [
    'conforms',
    `U: POST /apis/batch/v1/namespaces/shop/jobs; A->>etcd: store Job; etcd-->>A: ok; A-->>U: 201 Created; A-)Controller Manager: Job added; Controller Manager: POST /api/v1/namespaces/{ns}/pods; A-->>Controller Manager: 201; S: POST /pods/{name}/binding; K->>Container Runtime: start container; K: PATCH /pods/{name}/status`,
  ],
  ['violates', `${JOB}; A-->>U: 201 Created`],
  ['violates', `U: create Job; A-->>U: 403 Forbidden; Job Controller: create Pod`],
  ['violates', `${JOB}; Job Controller->>S: schedule this Pod`],
  ['violates', `${JOB}; S->>etcd: write binding`],
  ['violates', 'U: create CronJob; CronJob Controller: create Pod'],
  ['conforms', `U: create CronJob; CronJob Controller: create Job; Job Controller: create Pod; ${START}`],
  ['conforms', `A-)Job Controller: new Job; Job Controller: create Pod; ${START}; Job Controller: update Job status`],
  ['violates', `A-)Job Controller: new Job; S: bind Pod; Job Controller: create Pod`],
  [
    'violates',
    'U: create Service; EndpointSlice Controller: update EndpointSlice; EndpointSlice Controller: create EndpointSlice',
  ],
  // The API server refused the loopback addresses of these pods.
  ['violates', 'U: create Service; EndpointSlice Controller: create EndpointSlice; A-)kube proxy: EndpointSlice added'],
  ['violates', 'U: create Service; Endpoints Controller: create Endpoints'],
  ['conforms', 'U: create Namespace; ServiceAccount Controller: create ServiceAccount default'],
  ['conforms', 'U: create Proxy; U: add finalizer; U: delete Proxy; U: remove finalizer'],
  ['vacuous', 'U: create Ingress; Job Controller: create Pod'],
  ['violates', 'A-)S: new Pod; K: update status to Running; S: bind Pod'],
  ['conforms', `A-)S: new Pod; ${START}`],
  ['violates', 'A-)K: Pod is terminating; K->>Runtime: stop container; K: delete Pod; K: update status'],
  ['conforms', 'A-)K: Pod is terminating; K->>Runtime: stop container; K: update status; K: delete Pod'],
  [
    'violates',
    'A-)Deployment Controller: new Deployment; ReplicaSet Controller: create Pod; Deployment Controller: create ReplicaSet',
  ],
  [
    'conforms',
    `A-)Deployment Controller: new Deployment; Deployment Controller: create ReplicaSet; A-)ReplicaSet Controller: watch event; ReplicaSet Controller: create Pod; ${START}`,
  ],
  ['conforms', `A->>etcd: persist Pod; ${START}`],
  [
    'vacuous',
    'Runtime->>K: container exits; K->>Runtime: restart container; K: update Pod status to Running; K: delete Pod',
  ],
  ['violates', 'U: create Pod; S->>etcd: write binding'],
  ['violates', 'U: create Pod; S->>K: run this Pod'],
  ['inconclusive', 'U: create Pod; S: reject Pod'],
])('on Kubernetes 1.34, this diagram %s: %s', (outcome, arrows) => {
  expect(resultOf(arrows, log)).toMatch(new RegExp(`^${outcome}`));
});
