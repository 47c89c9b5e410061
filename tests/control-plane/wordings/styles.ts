/** Ways in which a control plane may record its messages. */
import type { Step, Subject, Verb, Who } from './flows.ts';

export type Style = (step: Step) => object;

const WHO: readonly Who[] = ['user', 'api', 'etcd', 'manager', 'controller', 'scheduler', 'kubelet', 'docker'];
const VERBS: readonly Verb[] = [
  'create',
  'scale',
  'delete',
  'write',
  'erase',
  'notify',
  'delegate',
  'list',
  'get',
  'bind',
  'run',
  'make',
  'start',
  'status',
];

const names = (list: string) => (who: Who) => String(list.split(',')[WHO.indexOf(who)]);
const drawn = names('User,API Server,Etcd,ControllerManager,ReplicaSetController,Scheduler,Kubelet,Docker');
const binaries = names(
  'kubectl,kube-apiserver,etcd-0,kube-controller-manager,replicaset-controller,kube-scheduler,kubelet-1,dockerd',
);
const short = names('client,api,store,controller_manager,rs_controller,sched,kubelet/node-a,runtime@node-a');

const containerOf = ({ name }: Subject): string => Buffer.from(name).toString('hex');

/** The texts are in the order of `VERBS`. */
const texts =
  (...lines: string[]) =>
  ({ verb, subject }: Step) =>
    String(lines.join('|').split('|')[VERBS.indexOf(verb)])
      .replaceAll('$path', `${subject.kind === 'Pod' ? '/api' : '/apis/apps'}/v1/namespaces/default/$kinds`)
      .replaceAll('$Kind', subject.kind)
      .replaceAll('$kind', subject.kind.toLowerCase())
      .replaceAll('$name', subject.name)
      .replaceAll('$id', containerOf(subject));

const arrows = texts(
  'Create $Kind|Scale $Kind|Delete Pod|Persist $Kind object|Delete Pod object|Notify $Kind change (Event)',
  'Delegate handling ReplicaSet change|List Pods matching ReplicaSet selector|Get Pod details|Assign Node to Pod',
  'docker run|create container from pod spec|start container|update pod status with container id and status',
);
const snake = texts(
  'create_$kind|scale_$kind|delete_pod|etcd_put|etcd_delete|$kind_changed|reconcile|list_pods|get_pod|bind_pod',
  'docker_run|container_create|container_start|pod_status_update',
);
const snakeReplies = texts(
  '$kind_created|$kind_scaled|pod_deleted|put_ack|delete_ack|||pod_list|pod_object|pod_bound',
  'container_running|container_id|container_started|status_updated',
);
const http = texts(
  'POST $path|PUT $path/$name/scale|DELETE $path/$name|PUT /registry/$kinds/default/$name',
  'DELETE /registry/pods/default/$name|WATCH MODIFIED $kinds/$name|sync default/$name',
  'GET /api/v1/pods?labelSelector=app%3Dx|GET $path/$name|POST $path/$name/binding',
  'POST /containers/run?name=$name|POST /v1.43/containers/create?name=$name|POST /containers/$id/start|PATCH $path/$name/status',
);
const prose = texts(
  'create $kind $name|scale $kind $name to 1|delete excess pod $name|saving $kind "$name"|remove $name|watch event for $name',
  'handle $name|list pods of $name|fetch pod $name|bind $name -> node-1|docker run --name $name nginx:1.25',
  'docker create nginx ($name)|docker start $id ($name)|pod $name is Running',
);
const verbs = texts('create|patch|delete|put|delete|watch|sync|list|get|create|run|create|start|update');
const rpc = texts(
  '$Kind.Create|$Kind.Scale|Pod.Delete|KV.Put|KV.DeleteRange|WatchEvent|SyncReplicaSet|Pod.List|Pod.Get|Pod.Bind',
  'RuntimeService/RunContainer|RuntimeService/CreateContainer|RuntimeService/StartContainer|Pod.UpdateStatus',
);

const isReply = ({ type }: Step): boolean => type === 'response';
const codeOf = ({ verb, isFailed }: Step): number => {
  if (isFailed === true) return 503;
  return verb === 'create' ? 201 : 200;
};
const wordOf = ({ isFailed }: Step): string => (isFailed === true ? 'failed' : 'OK');
const ends = (name: (who: Who) => string, { from, to }: Step) => ({ from: name(from), to: name(to) });
const SUBRESOURCES: Partial<Record<Verb, string>> = { bind: 'binding', status: 'status', scale: 'scale' };

export const STYLES = {
  "the arrows' text": (step) => ({
    ...ends(drawn, step),
    message: isReply(step) ? wordOf(step) : arrows(step),
    [step.subject.kind]: step.subject.name,
  }),
  'snake_case types with a bare name': (step) => ({
    src: short(step.from),
    dst: short(step.to),
    type: isReply(step) ? snakeReplies(step) : snake(step),
    name: step.subject.name,
    error: step.isFailed === true ? 'disk full' : null,
  }),
  'HTTP lines with request IDs': (step) => ({
    ...ends(binaries, step),
    msg: isReply(step) ? `HTTP/1.1 ${codeOf(step)}` : http(step),
    request_id: `r${step.id}`,
    ...(step.verb === 'create' && { body: { metadata: { name: step.subject.name } } }),
    ...(step.verb === 'make' && isReply(step) && { container_id: containerOf(step.subject) }),
  }),
  'prose with the name in it': (step) => ({
    ...ends(binaries, step),
    text: isReply(step) ? `${wordOf(step)}: ${step.subject.name}` : prose(step),
  }),
  'verbs and resources': (step) => ({
    source: { component: binaries(step.from), node: 'node-1' },
    destination: { component: binaries(step.to), node: 'node-1' },
    stage: step.type,
    verb: verbs(step),
    objectRef: {
      resource: `${step.subject.kind.toLowerCase()}s`,
      name: step.subject.name,
      subresource: SUBRESOURCES[step.verb],
    },
    ...(isReply(step) && { code: codeOf(step) }),
  }),
  'RPC methods with whole objects': (step) => ({
    Caller: binaries(step.from),
    Callee: binaries(step.to),
    Kind: step.type,
    Method: rpc(step),
    OK: isReply(step) && step.isFailed !== true,
    Payload: {
      kind: step.subject.kind,
      metadata: { name: step.subject.name, namespace: 'shop', ownerReferences: [step.subject.owner ?? []].flat() },
    },
  }),
  'native fields with kind/name': (step) => ({
    ...ends(drawn, step),
    kind: { request: 'call', response: 'reply', event: 'async' }[step.type],
    label: isReply(step) ? wordOf(step) : snake(step).toUpperCase(),
    object: `${step.subject.kind}/default/${step.subject.name}`,
  }),
  'two texts, and replies with only a link': (step) =>
    isReply(step)
      ? { ...ends(short, step), id: -step.id, in_reply_to: step.id, status: codeOf(step) }
      : {
          ...ends(short, step),
          id: step.id,
          event: snake(step),
          message: prose(step),
          data: { [`${step.subject.kind}_name`]: step.subject.name },
        },
} satisfies Record<string, Style>;
