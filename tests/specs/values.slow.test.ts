import { beforeAll, expect, test } from '@jest/globals';
import { check, type Trace, type TraceEvent } from '../../harness/index.ts';
import { checkHistory, type Step } from '../../harness/control-plane/scenario-runner/index.ts';
import { loadAllContracts, simulate } from './testing/simulation.ts';

type Edit = (event: TraceEvent, call: TraceEvent) => Partial<TraceEvent> | false;

const STEPS: Step[] = [
  { do: 'create', kind: 'pod', name: 'bare' },
  { do: 'create', kind: 'replicaset', name: 'shop', replicas: 2 },
  { do: 'create', kind: 'deployment', name: 'front' },
  { do: 'settle' },
  { do: 'delete', kind: 'pod', name: 'bare' },
  { do: 'settle' },
];

let trace: Trace;
beforeAll(async () => {
  trace = await simulate(STEPS);
});

function edited(edit: Edit): Trace {
  const byId = new Map(trace.events.map(({ event }) => [event.id, event]));
  const events = trace.events.map((sourced) => {
    const { event } = sourced;
    return { ...sourced, event: { ...event, ...edit(event, byId.get(event.replyTo ?? event.id) ?? event) } };
  });
  return { ...trace, events };
}

const matches = (pattern: RegExp, { from, label }: TraceEvent): boolean => pattern.test(`${from} ${label}`);
const refuse =
  (pattern: RegExp, status = 403): Edit =>
  (event, call) =>
    event.kind === 'reply' && matches(pattern, call) && { status };
const set =
  (pattern: RegExp, name: string, value: string | number): Edit =>
  (event) =>
    matches(pattern, event) &&
    event.attributes?.[name] !== undefined && { attributes: { ...event.attributes, [name]: value } };
const omit =
  (name: string): Edit =>
  ({ attributes = {} }) => ({
    attributes: Object.fromEntries(Object.entries(attributes).filter(([key]) => key !== name)),
  });

test.each<[string, RegExp, Edit]>([
  ['failures-respected', /^Scheduler sent POST .*binding, although .* its GET .* with 403/, refuse(/^Scheduler GET/)],
  ['failures-respected', /^Kubelet sent PullImage, although .* with 500/, refuse(/^Kubelet GET/, 500)],
  ['failures-respected', /^ReplicaSetController sent POST/, refuse(/^ReplicaSetController GET/)],
  ['failures-respected', /^Kubelet sent CreateContainer, .* PullImage/, refuse(/PullImage/, 500)],
  ['failures-respected', /^Kubelet sent StartContainer, .* CreateContainer/, refuse(/CreateContainer/, 500)],
  ['failures-respected', /with 201, although Etcd had answered PUT .* with 500/, refuse(/PUT .*bare/, 500)],
  ['failures-respected', /with 403, although Etcd had answered PUT .* with 200/, refuse(/^Kubelet PATCH .*pods/)],
  ['failures-respected', /although ApiServer had answered User's POST/, refuse(/^User POST .*pods$|PUT .*bare/)],
  ['selector-matches', /selector app=other, but/, set(/^ReplicaSetC.* GET/, 'url.query', 'labelSelector=app%3Dother')],
  ['selector-matches', /selector "", but/, set(/^ReplicaSetC.* GET/, 'url.query', 'labelSelector=')],
  ['selector-matches', /selector "", but/, set(/^ReplicaSetC.* GET/, 'url.query', '')],
  ['counts-match', /count of 7, but/, set(/^ReplicaSetController POST/, 'k8s.replicas.desired', 7)],
  ['node-matches', /but Scheduler chose node-9/, set(/binding$/, 'k8s.node.name', 'node-9')],
  ['node-matches', /bound to node-9, but the registered/, set(/pods|Image|Container/, 'k8s.node.name', 'node-9')],
  ['node-matches', /PullImage to Docker for the node node-9/, set(/PullImage/, 'k8s.node.name', 'node-9')],
  ['image-matches', /CreateContainer for the image other/, set(/CreateContainer/, 'container.image.name', 'other')],
  ['image-matches', /but the template of .* has other/, set(/PUT .*replicasets/, 'container.image.name', 'other')],
  ['container-id-matches', /StartContainer for the container x, but/, set(/StartContainer/, 'container.id', 'x')],
  ['container-id-matches', /RemoveContainer for the container x, but/, set(/RemoveContainer/, 'container.id', 'x')],
  ['status-names-container', /with the container x, but it last started/, set(/PUT/, 'container.id', 'x')],
  ['writes-match-requests', /stored the phase Pending, but/, set(/PUT/, 'k8s.pod.phase', 'Pending')],
  [
    'writes-match-requests',
    /wrote to pods\/other\/bare, but/,
    ({ label }) => ({ label: label.replace('/registry/pods/default/', '/registry/pods/other/') }),
  ],
])('%s finds %s', (invariant, message, edit) => {
  expect(checkHistory(STEPS, edited(edit)).broken).toContainEqual(
    expect.objectContaining({ invariant, message: expect.stringMatching(message) }),
  );
});

test.each<[string, Edit]>([
  [
    'a set-based selector',
    ({ attributes = {} }) =>
      attributes['url.query'] === 'labelSelector=app%3Dshop' && {
        attributes: { ...attributes, 'url.query': 'labelSelector=app+in+(shop)' },
      },
  ],
  ['a full image name', set(/PullImage/, 'container.image.name', 'docker.io/library/pause:latest')],
])('%s is the same value', (_, edit) => {
  expect(edited(edit)).not.toEqual(trace);
  expect(checkHistory(STEPS, edited(edit))).toEqual({ broken: [], notChecked: [] });
});

test.each([
  ['container.id', ['container-id-matches', 'status-names-container']],
  ['container.image.name', ['image-matches']],
  ['k8s.node.name', ['node-matches']],
  ['url.query', ['selector-matches']],
])('without %s, its comparisons are not checked', (name, skipped) => {
  const { broken, notChecked } = checkHistory(STEPS, edited(omit(name)));
  expect({ broken, skipped: notChecked.map((one) => one.name) }).toEqual({ broken: [], skipped });
});

test('the diagrams alone reject a refusal where they draw a reply', () => {
  const [pod, replicaSet] = loadAllContracts();
  expect(check(pod!, edited(refuse(/binding$/))).outcome).toBe('violates');
  expect(check(replicaSet!, edited(refuse(/^Scheduler GET/))).outcome).toBe('violates');
});
