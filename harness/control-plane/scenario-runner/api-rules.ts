/** A declarative model of the API: requests, and the replies that Kubernetes gives. Its pods are never scheduled. */
import { ABSENT, oneOf, Rule, sameAs, TEXT, TIME, type Fields, type Shape } from './shape.ts';
import { fieldAt } from './field-at.ts';
import { type UserClient } from './user-client.ts';

/** One request and its reply. A body that is a string is sent as it is. */
export interface ApiRule {
  readonly claim: string;
  readonly request: readonly [method: string, path: string, body?: unknown, mediaType?: string | undefined];
  readonly status: number;
  readonly reply?: Shape;
}

/** Each rule gets its reply back, so that later ones can refer to it. */
type Rules = Generator<ApiRule, void, unknown>;

const REASONS: Readonly<Record<number, string>> = {
  400: 'BadRequest',
  404: 'NotFound',
  405: 'MethodNotAllowed',
  409: 'Conflict',
  415: 'UnsupportedMediaType',
  422: 'Invalid',
};
const JSON_PATCH = 'application/json-patch+json';
const STRATEGIC_PATCH = 'application/strategic-merge-patch+json';
const SPEC = { schedulerName: 'nobody', containers: [{ name: 'main', image: 'pause:2' }] };
const [A, B, C] = ['probe-a', 'probe-b', 'probe-c'];

const accepts = (claim: string, request: ApiRule['request'], reply?: Shape): ApiRule => ({
  claim,
  request,
  status: request[0] === 'POST' ? 201 : 200,
  reply,
});

function refuses(what: string, request: ApiRule['request'], status: number, more?: Fields): ApiRule {
  const reply = {
    kind: 'Status',
    apiVersion: 'v1',
    status: 'Failure',
    code: status,
    reason: REASONS[status],
    message: TEXT,
    ...more,
  };
  return { claim: `the API must refuse ${what}`, request, status, reply };
}

const pod = (name: string, metadata?: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { probe: name }, ...metadata },
  spec: SPEC,
});
const named = (...names: readonly string[]): Shape => names.map((name) => ({ metadata: { name } }));
const versionOf = (object: unknown): string => String(fieldAt(object, 'metadata', 'resourceVersion'));
const other = (value: unknown): Rule =>
  new Rule(`other than "${String(value)}"`, (one) => TEXT.accepts(one) && one !== value);
const invalid = (field: string): Fields => ({
  message: new RegExp(`is invalid: .*${field}`),
  details: {
    causes: new Rule(`a list that names ${field}`, (causes) =>
      JSON.stringify(causes ?? []).includes(`"field":"${field}`),
    ),
  },
});

/** The rules, in the order in which they must be tried. They remove the objects that they create. */
export function* apiRules(client: UserClient): Rules {
  const pods = client.path('pod');
  const before = yield accepts('a list has a version', ['GET', `${pods}?labelSelector=probe`], {
    kind: 'PodList',
    apiVersion: 'v1',
    metadata: { resourceVersion: TEXT },
    items: [],
  });
  yield* creationRules(pods, client.namespace);
  yield* listRules(pods);
  yield* updateRules(`${pods}/${A}`);
  yield* deletionRules(pods);
  const watch = `${pods}?watch=true&timeoutSeconds=1&resourceVersion=${versionOf(before)}&labelSelector=probe%3D${C}`;
  yield accepts(
    'a watch resumes after its version, and follows its selector',
    ['GET', watch],
    ['ADDED', 'MODIFIED', 'DELETED'].map((type) => ({ type, object: { kind: 'Pod', metadata: { name: C } } })),
  );
  yield* workloadRules(client.path('deployment'));
}

/** Removes the pods that the rules leave if they end early. One has a finalizer, and one is bound to no real node. */
export const cleanUpRequests = (client: UserClient): readonly ApiRule['request'][] => [
  ['PATCH', client.path('pod', C), { metadata: { finalizers: null } }],
  ['DELETE', client.path('pod', A), { gracePeriodSeconds: 0 }],
];

function* creationRules(pods: string, namespace: string): Rules {
  const post = (body: unknown, type?: string): ApiRule['request'] => ['POST', pods, body, type];
  yield accepts(
    'the server assigns the identity and the status',
    post({ ...pod(A, { uid: 'mine' }), status: { phase: 'Running' } }),
    {
      kind: 'Pod',
      apiVersion: 'v1',
      metadata: { name: A, namespace, uid: other('mine'), resourceVersion: TEXT, creationTimestamp: TIME },
      spec: { restartPolicy: 'Always', containers: { main: { imagePullPolicy: oneOf('IfNotPresent', 'Always') } } },
      status: { phase: 'Pending' },
    },
  );
  yield accepts('a body may name its namespace', post(pod(B, { namespace })));
  yield accepts('a finalizer is kept', post(pod(C, { finalizers: ['example.com/probe'] })), {
    metadata: { finalizers: ['example.com/probe'] },
  });
  yield refuses('a name that is taken', post(pod(A)), 409, {
    reason: 'AlreadyExists',
    message: `pods "${A}" already exists`,
    details: { name: A, kind: 'pods', group: ABSENT },
  });
  yield refuses('an invalid name', post(pod('probe-x', { name: 'No_Name' })), 422, invalid('metadata.name'));
  yield refuses('a pod without a name', post({ ...pod(A), metadata: {} }), 422, invalid('metadata.name'));
  yield refuses(
    'a pod without containers',
    post({ ...pod('probe-x'), spec: { containers: [] } }),
    422,
    invalid('spec.containers'),
  );
  yield refuses('a body for another namespace', post(pod('probe-x', { namespace: 'other' })), 400, {
    message: /namespace .* does not match/,
  });
  yield refuses('a body of another kind', post({ ...pod('probe-x'), kind: 'Node' }), 400);
  yield refuses('a body of another version', post({ ...pod('probe-x'), apiVersion: 'apps/v1' }), 400);
  yield refuses('malformed metadata', post({ ...pod('probe-x'), metadata: 'text' }), 400);
  yield refuses('malformed JSON', post('{"kind":'), 400);
  yield refuses('a body that is no object', post('[]'), 400);
  yield refuses('an unknown media type', post(pod('probe-x'), 'text/plain'), 415, {
    message: /unknown format.*application\/json/,
  });
  yield refuses('a missing namespace', ['POST', `/api/v1/namespaces/${namespace}-missing/pods`, pod('probe-x')], 404, {
    message: `namespaces "${namespace}-missing" not found`,
  });
  yield refuses('a missing object', ['GET', `${pods}/probe-x`], 404, {
    message: 'pods "probe-x" not found',
    details: { name: 'probe-x', kind: 'pods' },
  });
  yield refuses('an unknown resource', ['GET', `/api/v1/namespaces/${namespace}/probes`], 404, {
    message: /could not find the requested resource/,
  });
  yield refuses('an unknown method', ['PUT', pods, pod(A)], 405, { message: /does not allow this method/ });
}

function* listRules(pods: string): Rules {
  const list = (query: Record<string, string>): ApiRule['request'] => [
    'GET',
    `${pods}?${new URLSearchParams({ labelSelector: 'probe', ...query }).toString()}`,
  ];
  yield accepts('a set selects by label', list({ labelSelector: `probe in (${A},${C})` }), { items: named(A, C) });
  yield accepts(
    'all terms must hold',
    list({ labelSelector: `probe,probe!=${A}`, fieldSelector: `metadata.name!=${C}` }),
    { items: named(B) },
  );
  const page = yield accepts('a limit cuts the list', list({ limit: '2' }), {
    items: named(A, B),
    metadata: { continue: TEXT },
  });
  yield accepts('a later write succeeds', ['DELETE', `${pods}/${C}`], { metadata: { deletionTimestamp: TIME } });
  const earlier = { metadata: { name: C, deletionTimestamp: ABSENT } };
  const metadata = { resourceVersion: versionOf(page), continue: '' };
  const token = String(fieldAt(page, 'metadata', 'continue'));
  yield accepts('the next page has the same version', list({ limit: '2', continue: token }), {
    items: [earlier],
    metadata,
  });
  const exact = { resourceVersion: versionOf(page), resourceVersionMatch: 'Exact' };
  yield accepts('an exact version shows the past', list(exact), { items: [{}, {}, earlier], metadata });
  const present = [{}, {}, { metadata: { deletionTimestamp: TIME } }];
  yield accepts(
    'any other version is a lower bound',
    list({ resourceVersion: versionOf(yield accepts('a list succeeds', list({}))) }),
    { items: present },
  );
  yield refuses('an invalid continue token', list({ limit: '2', continue: 'probe' }), 400, { message: /continue/ });
  yield refuses('an invalid label selector', list({ labelSelector: 'probe in' }), 400);
  yield refuses('an invalid limit', list({ limit: 'x1' }), 400);
}

function* updateRules(path: string): Rules {
  const first = yield accepts('an object can be read', ['GET', path], { kind: 'Pod', metadata: { name: A } });
  const [uid, creationTimestamp] = ['uid', 'creationTimestamp'].map((key) => sameAs(first, 'metadata', key));
  const edited = (metadata: object, phase = 'Failed'): object => ({
    ...(first as object),
    metadata: { name: A, labels: { probe: A, put: 'yes' }, ...metadata },
    status: { phase, message: 'probe' },
  });
  const stale = { resourceVersion: versionOf(first) };
  const second = yield accepts('an update keeps the identity and the status', ['PUT', path, edited(stale)], {
    metadata: { uid, creationTimestamp, labels: { put: 'yes' }, resourceVersion: other(versionOf(first)) },
    status: { phase: 'Pending' },
  });
  const modified = {
    message: new RegExp(`^Operation cannot be fulfilled on pods "${A}": the object has been modified`),
    details: { name: A, kind: 'pods' },
  };
  yield refuses('an update of an old version', ['PUT', path, edited(stale)], 409, modified);
  yield refuses('a patch of an old version', ['PATCH', path, { metadata: stale }], 409, modified);
  yield refuses('a status of an old version', ['PUT', `${path}/status`, edited(stale)], 409, modified);
  yield refuses('an update for another UID', ['PUT', path, edited({ uid: 'other' })], 409, {
    message: /Precondition failed: UID/,
  });
  yield refuses('an update with another name', ['PUT', path, edited({ name: B })], 400, {
    message: /name of the object.* does not match/,
  });
  yield refuses('a patch of a missing object', ['PATCH', `${path}x`, {}], 404);
  yield refuses(
    "a change of a pod's spec",
    ['PATCH', path, { spec: { restartPolicy: 'Never' } }],
    422,
    invalid('spec'),
  );
  yield refuses('an unknown kind of patch', ['PATCH', path, {}, 'application/json'], 415);
  yield refuses('a JSON patch that is no list', ['PATCH', path, {}, JSON_PATCH], 400);
  yield refuses(
    'a JSON patch whose test fails',
    ['PATCH', path, [{ op: 'test', path: '/kind', value: 'Node' }], JSON_PATCH],
    422,
  );
  yield accepts('a patch without effect writes nothing', ['PATCH', path, {}], {
    metadata: { resourceVersion: versionOf(second) },
  });
  yield accepts('a JSON patch applies', ['PATCH', path, [{ op: 'remove', path: '/metadata/labels/put' }], JSON_PATCH], {
    metadata: { labels: { probe: A, put: ABSENT } },
  });
  yield accepts('a status can be replaced', ['PUT', `${path}/status`, edited({}, 'Pending')], {
    status: { message: 'probe' },
  });
  for (const type of ['One', 'Two']) {
    const patch = { spec: { restartPolicy: 'Never' }, status: { conditions: [{ type, status: 'True' }] } };
    yield accepts(
      'a status patch merges conditions, and leaves the spec',
      ['PATCH', `${path}/status`, patch, STRATEGIC_PATCH],
      {
        spec: { restartPolicy: 'Always' },
        status: { conditions: { One: { status: 'True' }, [type]: { status: 'True' } } },
      },
    );
  }
}

function* deletionRules(pods: string): Rules {
  const path = `${pods}/${A}`;
  const bind = (name: string, metadata?: object): ApiRule['request'] => [
    'POST',
    `${pods}/${name}/binding`,
    { apiVersion: 'v1', kind: 'Binding', metadata: { name, ...metadata }, target: { kind: 'Node', name: 'probe' } },
  ];
  yield refuses('a binding for another UID', bind(A, { uid: 'other' }), 409);
  yield refuses('a binding for another name', bind(A, { name: B }), 400);
  yield refuses('a binding of a deleted pod', bind(C), 409, { message: /pods\/binding.* is being deleted/ });
  yield accepts('a pod can be bound', bind(A), { kind: 'Status', apiVersion: 'v1', status: 'Success', code: 201 });
  yield refuses('a second binding', bind(A), 409, { message: /is already assigned to node "probe"/ });
  const bound = yield accepts('a binding sets the node and its condition', ['GET', path], {
    spec: { nodeName: 'probe' },
    status: { conditions: { One: { status: 'True' }, PodScheduled: { status: 'True' } } },
  });
  for (const key of ['uid', 'resourceVersion'])
    yield refuses(`a deletion for another ${key}`, ['DELETE', path, { preconditions: { [key]: '1' } }], 409, {
      message: /precondition/i,
    });
  const createdMs = Date.parse(String(fieldAt(bound, 'metadata', 'creationTimestamp')));
  const later = new Rule('at least 30 s after the creation', (time) => Date.parse(String(time)) >= createdMs + 30_000);
  const grace = (seconds: number, deletionTimestamp: Shape = TIME): Shape => ({
    kind: 'Pod',
    metadata: { deletionGracePeriodSeconds: seconds, deletionTimestamp },
  });
  yield accepts('a bound pod gets its grace period, even before it runs', ['DELETE', path], grace(30, later));
  yield accepts('a grace period can be shortened', ['DELETE', `${path}?gracePeriodSeconds=20`], grace(20));
  yield accepts('a grace period cannot be extended', ['DELETE', path, { gracePeriodSeconds: 25 }], grace(20));
  yield accepts('a pod can be deleted by force', ['DELETE', path, { gracePeriodSeconds: 0 }]);
  const watch = `${pods}?watch=1&timeoutSeconds=1&labelSelector=probe`;
  yield accepts(
    'a new watch starts with the existing objects',
    ['GET', watch],
    [B, C].map((name) => ({ type: 'ADDED', object: { metadata: { name } } })),
  );
  yield accepts('an unbound pod is deleted at once', ['DELETE', `${pods}/${B}`], { kind: 'Pod' });
  yield accepts('a finalizer can be removed', ['PATCH', `${pods}/${C}`, { metadata: { finalizers: null } }]);
  yield accepts('deleted pods are gone', ['GET', `${pods}?labelSelector=probe`], { items: [] });
}

function* workloadRules(deployments: string): Rules {
  const path = `${deployments}/${A}`;
  const labels = { probe: A };
  const spec = { paused: true, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: SPEC } };
  const post = (change: object): ApiRule['request'] => [
    'POST',
    deployments,
    { metadata: { name: A }, spec: { ...spec, ...change }, status: { replicas: 9 } },
  ];
  yield refuses(
    'a selector that misses its template',
    post({ selector: { matchLabels: { probe: B } } }),
    422,
    invalid('spec.template.metadata.labels'),
  );
  const created = yield accepts('a deployment gets defaults', post({}), {
    kind: 'Deployment',
    apiVersion: 'apps/v1',
    metadata: { generation: 1 },
    spec: { replicas: 1 },
    status: { replicas: 0 },
  });
  const [uid, namespace] = ['uid', 'namespace'].map((key) => sameAs(created, 'metadata', key));
  const scale = (replicas: number): Fields => ({
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name: A },
    spec: { replicas },
  });
  yield accepts('a scale describes its workload', ['GET', `${path}/scale`], {
    ...scale(1),
    metadata: { name: A, namespace, uid, resourceVersion: TEXT, creationTimestamp: TIME },
    status: { selector: `probe=${A}` },
  });
  yield accepts('a scale can be replaced', ['PUT', `${path}/scale`, scale(2)], scale(2));
  yield accepts('a scale can be patched', ['PATCH', `${path}/scale`, { spec: { replicas: 2 } }], scale(2));
  yield refuses('a negative replica count', ['PUT', `${path}/scale`, scale(-1)], 422, invalid('spec.replicas'));
  yield refuses(
    'a scale of an old version',
    ['PATCH', `${path}/scale`, { metadata: { resourceVersion: versionOf(created) }, spec: { replicas: 3 } }],
    409,
  );
  yield accepts(
    'only a change of the spec counts as a generation',
    ['PATCH', path, { metadata: { labels }, status: { collisionCount: 7 } }],
    { metadata: { generation: 2 }, status: { collisionCount: ABSENT } },
  );
  yield accepts('a status can be patched', ['PATCH', `${path}/status`, { status: { collisionCount: 7 } }]);
  yield accepts('an update keeps the status', ['PATCH', path, { spec: { replicas: 0 } }], {
    metadata: { generation: 3 },
    status: { collisionCount: 7 },
  });
  const details = { name: A, group: 'apps', kind: 'deployments' };
  yield accepts('a deletion is confirmed', ['DELETE', path], {
    kind: 'Status',
    status: 'Success',
    code: oneOf(200, undefined),
    details: { ...details, uid },
  });
  yield refuses('a deleted workload', ['GET', path], 404, { message: `deployments.apps "${A}" not found`, details });
}
