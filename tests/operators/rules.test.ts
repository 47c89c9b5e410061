import { describe, expect, test } from '@jest/globals';
import { entriesOf, LATER, resultOf, rule, traceOf } from './audit-logs.ts';

const NEW = 'u create Shop/a';
const MAP = 'o create ConfigMap/x1 ^a';
const JOB = 'o create Job/x2 ^a';
const READY = 'o status Shop/a phase=Ready';
const GONE = 'u delete Shop/a';
const ALL = `${NEW}; ${MAP}; ${JOB}; ${READY}`;
const ofB = (requests: string): string => requests.replace(/\ba\b/g, 'b').replaceAll('/x', '/y');
const FLOW = 'U: create Shop; O: create ConfigMap; O: create Job; O: update status to Ready';

rule('a run is an object and what it owns', FLOW, [
  ['violates', `${NEW}; ${ofB(NEW)}; ${ofB(MAP)}; ${JOB}; ${MAP}; ${ofB(JOB)}; ${READY}; ${ofB(READY)}`],
  ['conforms', `${NEW}; ${ofB(NEW)}; ${MAP}; ${JOB}; ${ofB(MAP)}; ${READY}; ${ofB(JOB)}; ${ofB(READY)}`],
  ['violates', `${ofB(ALL)}; ${NEW}; ${JOB}; ${READY}`],
  ['violates', `${NEW}; ${ofB(ALL)}`],
  ['violates', `${ALL}; o create Job/x3 ^a`],
  ['violates', `${ALL}; ${GONE}; ${NEW}; ${JOB}; ${READY}`],
  ['conforms', `${ALL}; ${GONE}; ${ALL}`],
  ['conforms', `${NEW}; ${MAP}; o create Job/x2 ^ConfigMap/x1; ${READY}`],
  ['conforms', `${ALL}; u update Shop/a ^Job/x2`],
]);

rule('controllers repeat themselves', FLOW, [
  ['violates', `${NEW}; ${MAP}; ${READY}; ${JOB}; ${READY}`],
  ['conforms', `${NEW}; o status Shop/a phase=Pending; ${MAP}; ${JOB}; ${READY} 409; ${READY}; ${MAP} 409; ${READY}`],
  ['violates', `${NEW}; ${MAP} 403; ${JOB}; ${READY}`],
  ['conforms', `${NEW}; ${MAP} 500; ${MAP}; ${JOB}; ${READY}`],
  ['violates', `${NEW}; ${MAP}; ${JOB}; o status Shop/a phase=Pending; ${LATER}`],
  ['violates', `${NEW}; ${MAP}; ${JOB}; o status Shop/a Ready=False; ${LATER}`],
  ['conforms', `${NEW}; o status Shop/a Ready=False; ${MAP}; ${JOB}; o status Shop/a Ready=True`],
  ['conforms', `${NEW}; ${MAP}; ${JOB}; o patch Shop/a phase=Ready`],
  ['conforms', `${ALL}; u delete ConfigMap/x1; ${MAP}`],
  ['conforms', `${ALL}; u update Shop/a spec.size=3; o create Job/x3 ^a`],
  ['violates', `${NEW}; o update Shop/a spec.size=3; ${MAP}; ${READY}; ${JOB}; ${READY}`],
]);

rule('a plain status update is at its place at least once', 'U: create Shop; O: create Job; O: update Shop status', [
  ['violates', `${NEW}; ${READY}; ${JOB}`],
  ['violates', `${NEW}; ${READY}; ${JOB}; ${GONE}; o status Shop/a phase=Deleting`],
  ['conforms', `${NEW}; ${READY}; ${JOB}; ${READY}`],
]);

rule('a deletion excuses only the steps that were still to come', FLOW, [
  ['violates', `${ofB(ALL)}; ${NEW}; ${JOB}; ${GONE}`],
  ['incomplete', `${NEW}; ${MAP}; ${JOB}; ${GONE}`],
  ['conforms', `${ofB(ALL)}; ${NEW}; ${MAP}; ${GONE}`],
]);

const [ADD, REMOVE, CLEAN] = ['o update Shop/a +F', 'o patch Shop/a -F', 'o delete Job/x2'];
rule(
  'finalizers are read from the bodies',
  'U: create Shop; O: add finalizer; O: create Job; U: delete Shop; O: delete Job; O: remove finalizer',
  [
    ['violates', `${NEW}; o update Shop/a #x; ${JOB}; ${ADD}; ${GONE}; ${CLEAN}; ${REMOVE}`],
    ['violates', `${NEW}; ${ADD}; ${JOB}; ${GONE}; ${REMOVE}; ${CLEAN}`],
    ['violates', `${NEW}; ${ADD}; ${JOB}; ${GONE}; ${REMOVE}; j delete Job/x2; ${CLEAN} 404`],
    ['violates', `${NEW}; ${ADD}; ${JOB}; ${GONE}; ${CLEAN}; ${LATER}`],
    ['conforms', `${NEW}; ${ADD}; ${JOB}; ${GONE}; ${CLEAN}; ${GONE}; ${REMOVE} 409; ${CLEAN} 404; ${REMOVE}`],
    ['conforms', `${NEW}; ${ADD}; ${JOB}; ${GONE}; j delete Job/x2; ${CLEAN} 404; ${REMOVE}`],
    ['blocked', `${NEW}; ${ADD}; ${JOB}`],
    ['inconclusive.*RequestResponse', `${NEW} bare; ${ADD} bare; ${JOB}`],
  ],
);

rule('a caller is found by its name, or assumed with a note', FLOW, [
  ['violates', `${NEW}; ${MAP}; other create Job/x2 ^a; ${READY}`],
  ['conforms', ALL.replaceAll('; o ', '; shop-controller-manager ')],
  ['unsure.*assumed to be the caller "kopf"', ALL.replaceAll('; o ', '; kopf ')],
  ['unsure.*"python" and "kopf"', ALL.replaceAll('; o c', '; python c').replace('; o ', '; kopf ')],
  ['violates', `${NEW}; ${JOB}; ${MAP}; ${READY}`.replace(/\b[uo] /g, 'suite.test ')],
  ['unsure', ALL.replace(/\b[uo] /g, 'suite.test ')],
  ['inconclusive.*none of the callers', NEW],
  ['inconclusive.*none of the callers', ALL.replaceAll('; o ', '; u ')],
]);

const SECRET = 'o create Secret/a-tls bare';
rule('an object without an owner goes by its name or labels', 'U: create Shop; O: create Secret; O: create Job', [
  ['violates', `${NEW}; ${ofB(NEW)}; ${ofB(SECRET)}; ${JOB}; ${SECRET}; ${ofB(JOB)}`],
  ['conforms', `${NEW}; ${ofB(NEW)}; ${SECRET}; ${JOB}; ${ofB(SECRET)}; o create Job/z #b`],
  ['violates', `${NEW}; u create Shop/a-eu; o create Secret/a-eu-tls bare; ${JOB}; o create Job/z ^a-eu`],
  ['violates', `${NEW}; ${JOB}; o create Secret bare`],
  ['conforms', `${NEW}; o create Secret bare; ${JOB}`],
  ['blocked.*neither an owner', `${NEW}; ${ofB(NEW)}; o create Secret bare; ${JOB}; o create Secret bare; ${ofB(JOB)}`],
  ['violates.*audit policy', `${NEW}; ${JOB}`],
  ['inconclusive.*audit policy', `o watch Shop; ${NEW}; ${JOB}`],
]);

const [MIGRATE, SEED] = ['o create Job/a-migrate-k2 ^a', 'o create Job/a-seed-p9 ^a'];
rule('words tell two objects of one kind apart', 'U: create Shop; O: create migration Job; O: create seed Job', [
  ['violates', `${NEW}; ${SEED}; ${MIGRATE}`],
  ['violates', `${NEW}; ${MIGRATE}`],
  ['conforms', `${NEW}; ${MIGRATE}; ${SEED}`],
  ['blocked.*same requests', `${NEW}; ${JOB}; o create Job/x3 ^a`],
]);

const DONE = 'j status Job/x2 Complete=True';
for (const [wait, withOnePod] of [
  ['wait until the Deployment is ready', 'conforms'],
  ['wait until all replicas of the Deployment are ready', 'violates'],
  ['wait for the Deployment to have every replica available', 'violates'],
] as const) {
  const start = 'u create Shop/a; o create Deployment/d ^a spec.replicas=3; j status Deployment/d ready=1';
  const [all, report] = ['j status Deployment/d ready=3', 'o status Shop/a phase=Ready'];
  rule(`one ready pod of three: ${wait}`, `U: create Shop; O: create Deployment; O->>O: ${wait}; O: mark Ready`, [
    ['conforms', `${start}; ${all}; ${report}`],
    [withOnePod, `${start}; ${report}; ${all}`],
    [withOnePod, `${start}; ${report}; ${LATER}`],
  ]);
}

for (const wait of ['A-->>O: watch: Job succeeded', 'O->>O: wait for the Job to complete'])
  rule(wait, `U: create Shop; O: create Job; O: create ConfigMap; ${wait}; O: set phase Ready`, [
    ['violates', `${NEW}; ${JOB}; ${MAP}; ${READY}; ${DONE}`],
    ['violates', `${NEW}; ${JOB}; ${MAP}; ${READY}`],
    ['conforms', `${NEW}; ${JOB}; ${MAP}; ${DONE}; ${READY}`],
    ['conforms', `${NEW}; ${JOB}; ${DONE}; ${MAP}; ${READY}`],
  ]);

const GROW = `${ALL}; u update Shop/a spec.size=3`;
const [SET_MAP, SET_JOB] = ['o patch ConfigMap/x1 spec.v=2', 'o patch Job/x2 spec.v=2'];
rule('a write that changes nothing proves no order', 'U: update Shop spec.size; O: apply ConfigMap; O: apply Job', [
  ['violates', `${GROW}; ${SET_JOB}; ${SET_MAP}; ${SET_JOB}; ${SET_MAP}`],
  ['conforms', `${GROW}; ${SET_MAP}; ${SET_JOB}; ${SET_MAP}; u update Shop/a spec.color=red; ${SET_JOB}0; ${SET_MAP}0`],
]);

rule(
  'a run starts at the first request',
  `A-)O: watch event; O: get Shop; A-->>O: Shop; ${FLOW.replace('U: create Shop;', '')}`,
  [
    ['violates', `${NEW}; ${JOB}; ${MAP}; ${READY}`],
    ['violates', `${ofB(ALL)}; ${NEW}; ${JOB}; ${READY}`],
    ['conforms', `${ALL}; ${ofB(ALL)}; ${GONE}`],
    ['conforms', `${MAP}; ${JOB}; ${READY}`],
  ],
);

rule(
  'fragments and replies',
  'U: create Shop; O: get Job; alt absent; A-->>O: NotFound; O: create Job; A-->>O: created; else; A-->>O: Job; end; O: set status Ready',
  [
    ['violates', `${NEW}; o get Job/x2 404; ${READY}; ${JOB}`],
    ['blocked', `${NEW}; o get Job/x2 404; ${JOB}; o get Job/x2; ${READY}; o get Job/x2`],
    ['conforms', `${NEW}; ${JOB}; ${READY}`],
  ],
);

const [MAP2, JOB2] = [MAP.replace('x', 'z'), JOB.replace('x', 'z')];
rule(
  'a loop of one controller',
  'U: create Shop; loop for each shard; O: create ConfigMap; O: create Job; end; O: mark Ready',
  [
    ['violates', `${NEW}; ${MAP}; ${JOB}; ${JOB2}; ${MAP2}; ${READY}`],
    ['violates', `${NEW}; ${MAP}; ${JOB}; ${READY}; ${MAP2}; ${JOB2}`],
    ['conforms', `${NEW}; ${MAP}; ${JOB}; ${MAP2}; ${JOB2}; ${READY}`],
  ],
);

rule('a component that does not run', 'U: delete Shop; O: remove finalizer; Garbage Collector: delete Job', [
  ['violates', `${NEW}; ${ADD}; ${JOB}; ${DONE}; ${GONE}; ${REMOVE}; ${LATER}`],
  ['unsure.*envtest', `${NEW}; ${ADD}; ${JOB}; ${GONE}; ${REMOVE}`],
]);

rule('a number in words', 'U: create Shop; O: create two Jobs', [
  ['violates', `${NEW}; ${JOB}`],
  ['conforms', `${NEW}; ${JOB}; ${JOB2}`],
]);
rule('a state comes after its object', 'U: create Shop; A-->>O: Job is complete; O: create Job', [
  ['violates', `${ALL}; ${DONE}`],
]);
rule('a wrong sender excuses nothing', FLOW.replace('O: create Job', 'U: create Job'), [
  ['inconclusive.*sent by "shop-operator"', ALL],
  ['conforms', ALL.replace('o create Job', 'u create Job')],
]);
rule('only a pod is bound', `${FLOW}; O: bind ServiceAccount to a Role`, [['blocked.*not in the vocabulary', ALL]]);
rule(
  'a late request is not called missing',
  'U: create Shop; O: create ConfigMap; loop each; O: create Job; end; O: mark Ready',
  [['violates(?!.*never happened)', `${NEW}; ${JOB}; ${JOB2}; o create Job/q ^a; ${MAP}; ${READY}`]],
);
rule('the status of a read', 'U: create Shop; O: get Job; A-->>O: 200 OK; O: create Job', [
  ['violates', `${NEW}; o get Job/x2 404; ${JOB}`],
]);
rule('a read may find nothing', 'U: create Shop; O: get Job; A-->>O: result; O: create Job', [
  ['conforms', `${NEW}; o get Job/x2 404; ${JOB}`],
]);
rule('the count of a scaling', 'U: delete Shop; O: scale Job to 1', [
  ['violates', `${ALL}; ${GONE}; o patch Job/x2 spec.replicas=3; ${LATER}`],
  ['conforms', `${ALL}; ${GONE}; o patch Job/x2 spec.replicas=1`],
]);
rule('a creation or a change', 'U: create or update Shop; alt new; O: create Job; else; O: update Job; end', [
  ['violates', `${NEW}; ${JOB}; u update Shop/a spec.size=3; o get Job/x2; ${LATER}`],
  ['conforms', `${NEW}; ${JOB}; u update Shop/a spec.size=3; ${SET_JOB}`],
]);
rule('a resource is no particular object', `${FLOW}; O: delete resource`, [['blocked.*not in the vocabulary', ALL]]);
rule('an opening arrow alone proves nothing', 'U: create Shop; O: frobnicate Job', [['inconclusive', ALL]]);
rule('a kind that the log lacks starts no run', 'U: create Backup; O: create Job; O: create Secret', [
  ['vacuous', ALL],
]);
rule('an operator never talks to a kubelet', `${FLOW}; O->>K: start it`, [['violates', ALL]]);

describe.each([
  ['O: Create ConfigMap <name>-config (ownerRef, generateName)', 'o create ConfigMap/a-config ^a'],
  ['O: create config map for the Job', MAP],
  ['O: createConfigMap()', MAP],
  ['O: CreateOrUpdate ConfigMap', MAP],
  ['O: r.Create(ctx, ConfigMap)', MAP],
  ['O: Create/Update ConfigMap, owned by the Shop', MAP],
  ['O: 3. Server-side apply ConfigMap', 'o patch ConfigMap/x1 ^a 201'],
  ['O: create ConfigMap and set the owner reference', MAP],
  ['O: create Service + ConfigMap', `${MAP}; o create Service/x ^a`],
  ['O: create PVC', 'o create PersistentVolumeClaim/x ^a'],
  ['O->>ConfigMap: create', MAP],
  ['O: add entry to the registry ConfigMap', 'o patch ConfigMap/registry spec.a=1'],
  ['O: remove Shop from the registry ConfigMap', 'o patch ConfigMap/registry spec.a=1'],
  ['O: Update Shop (add finalizer)', ADD],
  ['O: patch Shop: add finalizer example.com/shop', ADD],
  ['O: Add cleanup finalizer to Shop', ADD],
  ['O: controllerutil.AddFinalizer + Update', ADD],
  ['O: Update status (phase=Provisioning)', 'o status Shop/a phase=Provisioning'],
  ['O: status.phase = Seeding', 'o status Shop/a phase=Seeding'],
  ['O: Status().Update(Ready=True)', 'o status Shop/a Ready=True'],
  ['O: Patch Shop/status: Pending -> Active', 'o status Shop/a phase=Active'],
  ['O: set condition Synced=False', 'o status Shop/a Synced=False'],
  ['O: update status with the Service URL and ready replicas', 'o status Shop/a'],
  ['O: set status.phase to Active', 'o status Shop/a phase=Active'],
  ['O: update the phase and conditions', READY],
  ['O: store the token in a Secret', SECRET],
  ['O: publish connection Secret', SECRET],
  ['O: create at least two ConfigMaps', `${MAP}; ${MAP2}; o create ConfigMap/q ^a`],
  ['O: Marks the Shop as Ready', READY],
  ['O: Stores the token in a Secret', SECRET],
  ['O: report Ready or Failed', READY],
  ['O: update status (Ready, secretName)', READY],
])('%s', (arrow, requests) => {
  const resultFor = (log: string): string =>
    resultOf(`U: kubectl apply -f shop.yaml; ${arrow}; O: create Job`, traceOf(entriesOf(log)));
  test('violates out of order, and conforms in order', () => {
    expect(resultFor(`${NEW}; ${JOB}; ${requests}`)).toMatch(/^violates/);
    expect(resultFor(`${NEW}; ${requests}; ${JOB}`)).toMatch(/^conforms/);
  });
});

const INTERNAL = 'o create Service/x1 ^a spec.type=ClusterIP';
const HEADLESS = `${INTERNAL} spec.clusterIP=None`;
const EXTERNAL = 'o create Service/x2 ^a spec.type=LoadBalancer';
rule(
  'a Service has its drawn type',
  'U: create Shop; O: create headless Service; O: create NodePort or LoadBalancer Service',
  [
    ['violates', `${NEW}; ${EXTERNAL}; ${HEADLESS}`],
    ['violates', `${NEW}; ${INTERNAL}; ${EXTERNAL}`],
    ['conforms', `${NEW}; ${HEADLESS}; ${EXTERNAL}`],
    ['inconclusive.*RequestResponse', `${NEW}; o create Service/a-web bare; o create Service/a-peers bare`],
  ],
);
rule('a name is no type', 'U: create Shop; O: create loadbalancer Service', [['conforms', `${NEW}; ${INTERNAL}`]]);

test.each([
  [100, READY, JOB, 'violates'],
  [100, JOB, READY, 'conforms'],
  [101, JOB, READY, 'inconclusive'],
])('with %i levels of owners, "%s" before "%s" gives %s', (levels, first, second, result) => {
  const chain = Array.from({ length: levels - 1 }, (_, at) => `j create Secret/s${at + 1} ^Secret/s${at}`);
  const requests = [NEW, MAP, 'j create Secret/s0 ^a', ...chain, first, second].join('; ');
  expect(resultOf(FLOW, traceOf(entriesOf(requests)))).toMatch(new RegExp(`^${result}`));
});
