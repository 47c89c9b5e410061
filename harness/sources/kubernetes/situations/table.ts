/** The situations that a diagram of Kubernetes can be about. To add one, add a row, and a pair of diagrams to its test. */
import { aboutPod, request } from './causes.ts';
import { creationOf, SETTLE } from './operations.ts';
import { hasNoSurge, keepsAllAvailable } from './rollout-limits.ts';
import { phrases, refusal } from './row-parts.ts';
import type { Move, Production, Situation, Target, Workload } from './types.ts';
import { UNPLAYABLE } from './unplayable.ts';

/** The causes that excuse an arrow, unless the diagram draws their situation. */
export const NO_ROOM = 'no node had room for the pod';
export const POD_ENDED = 'the pod had ended';
export const REUSED = 'an earlier ReplicaSet was used again';

const EXIT_ON_SIGKILL = 137;
/** The container runs for long enough to be reported as running under any schedule. */
const CRASH_MS = 5_000;
const CRASH = { do: 'fault', fault: 'container-exit', ms: CRASH_MS, code: EXIT_ON_SIGKILL, skip: 0 } as const;
/** Longer than any chain of delays that a schedule has. */
const PAUSE: Move = { do: 'wait', ms: 3_000 };
/** A kubelet sends a heartbeat in this time, and its node fails on the reply. */
const HEARTBEAT: Move = { do: 'wait', ms: 11_000 };
/** A schedule has up to three nodes. */
const NODES = [0, 1, 2];

type Steps = Production['steps'];
type Named<Of extends Workload> = Pick<Target<Of>, 'kind' | 'name'>;

const withPods =
  (steps: Steps): Steps =>
  (target) =>
    target.replicas === 0 ? undefined : steps(target);

const onOwnedPod = (steps: (workload: Named<Workload>) => readonly Move[] | undefined): Steps =>
  withPods(({ kind, name }) => (kind === 'pod' ? undefined : steps({ kind, name })));

const onDeployment =
  (steps: (deployment: Named<'deployment'>) => readonly Move[]): Steps =>
  ({ kind, name }) =>
    kind === 'deployment' ? steps({ kind, name }) : undefined;

const scaling =
  (direction: 'up' | 'down'): Steps =>
  ({ kind, name, [direction]: replicas }) =>
    kind === 'pod' || replicas === undefined ? undefined : [{ do: 'scale', kind, name, replicas }];

const evictByForce = onOwnedPod((workload) => [{ do: 'evict', ...workload, force: true }]);
const onAllNodes = (verb: 'cordon' | 'uncordon'): readonly Move[] => NODES.map((node) => ({ do: verb, node }));
const secondObject = (target: Target): Extract<Move, { do: 'create' }> =>
  creationOf({ ...target, name: `other-${target.name}` });
const nodeFailure = (ms: number): Move => ({ do: 'fault', fault: 'node-failure', ms, skip: 0 });

const SCALE = { 'k8s.subresource': 'scale' };
const SCALING_CAUSES = {
  replicaset: [request('User', 'PATCH', 'replicasets', SCALE)],
  deployment: [request('User', 'PATCH', 'deployments', SCALE), request('DeploymentController', 'PATCH', 'replicasets')],
};

/** The scheduler filters nodes by their conditions, so its own steps say nothing about the pod's node. */
const aboutNode = (...list: readonly string[]): RegExp => new RegExp(`(?<!^scheduler .*)${phrases(...list).source}`);

const NODE_IS = String.raw`node(?: (?:\w|\d+))?(?: (?:is|as|was|goes|becomes|status|to|condition))*`;

/** The grid tries the rows in this order. */
export const SITUATIONS: readonly Situation[] = [
  {
    id: 'evict',
    name: 'deleting a pod of *',
    example: 'evict Pod',
    production: {
      use: 'usual',
      steps: onOwnedPod((workload) => [{ do: 'evict', ...workload }]),
      causes: { deployment: [request('User', 'DELETE', 'pods')] },
    },
  },
  {
    id: 'up',
    name: 'scaling * up',
    example: 'scale up',
    production: { use: 'usual', steps: scaling('up'), change: 'scale-up', causes: SCALING_CAUSES },
  },
  {
    id: 'down',
    name: 'scaling * down',
    example: 'scale down',
    production: {
      use: 'usual',
      steps: scaling('down'),
      change: 'scale-down',
      causes: {
        ...SCALING_CAUSES,
        deployment: [...SCALING_CAUSES.deployment, request('ReplicaSetController', 'DELETE', 'pods')],
      },
    },
  },
  {
    id: 'delete',
    name: 'deleting *',
    example: 'delete Deployment',
    production: {
      use: 'usual',
      steps: ({ kind, name }) => [{ do: 'delete', kind, name }],
      causes: {
        pod: [request('User', 'DELETE', 'pods'), request('Kubelet', 'DELETE', 'pods')],
        replicaset: [request('User', 'DELETE', 'replicasets'), request('GarbageCollector', 'DELETE', 'pods')],
        deployment: [request('User', 'DELETE', 'deployments'), request('GarbageCollector', 'DELETE', 'replicasets')],
      },
    },
  },
  {
    id: 'rollout',
    name: 'a rollout of *',
    example: 'set image (rolling update)',
    naming: { words: phrases('rolling (update|strategy)', '^rolling$', 'max (surge|unavailable)'), by: 'diagram' },
    production: {
      use: 'usual',
      steps: onDeployment((deployment) => [{ do: 'rollout', ...deployment }]),
      change: 'image',
      causes: { deployment: [request('User', 'PATCH', 'deployments')] },
    },
    evidence: {
      text: 'a strategy other than `Recreate`',
      isShownBy: ({ workload }) => workload.strategy !== 'Recreate',
    },
  },
  {
    id: 'crash',
    name: 'a crash in *',
    example: 'container exits',
    production: {
      use: 'usual',
      planted: CRASH,
      steps: withPods(() => [{ do: 'wait', ms: CRASH_MS }]),
      change: 'crash',
      causes: {
        deployment: [aboutPod('Docker', 'Kubelet', 'ContainerDied', { 'process.exit.code': EXIT_ON_SIGKILL })],
      },
    },
  },
  {
    id: 'crash-loop',
    name: 'a crash loop in *',
    example: 'status CrashLoopBackOff',
    naming: { words: phrases('crash loop'), by: 'arrow', needs: 'container exits' },
    production: { use: 'rare', planted: { ...CRASH, times: 2 }, steps: withPods(() => [{ do: 'wait', ms: CRASH_MS }]) },
    evidence: { text: 'a second crash of a pod', isShownBy: ({ episode }) => episode.isCrashLoop === true },
  },
  {
    id: 'pressure',
    name: 'node pressure on a pod of *',
    example: 'detect memory pressure',
    naming: {
      words: aboutNode(
        '(node|memory|disk|pid|resource) pressure|node (is )?under pressure',
        '(low on|runs out of) (memory|disk)',
        'eviction (threshold|manager|signal)|(memory|nodefs|imagefs) available … below|reason evicted',
      ),
      by: 'arrow',
    },
    production: {
      use: 'rare',
      // The step writes the status in place of the kubelet. The controllers must wait for the kubelet's own report.
      steps: onOwnedPod((workload) => [
        { do: 'pause', component: 'controller-manager' },
        { do: 'disrupt', ...workload, by: 'node-pressure' },
        PAUSE,
        { do: 'resume', component: 'controller-manager' },
      ]),
      causes: {
        deployment: [request('User', 'PATCH', 'pods', { 'k8s.subresource': 'status', 'k8s.pod.phase': 'Failed' })],
      },
    },
    evidence: {
      text: 'a write of the pod whose `k8s.pod.status.reason` is `Evicted`',
      isShownBy: ({ values, states: [before] }) => values.reason === 'Evicted' && before !== 'ended',
      explains: POD_ENDED,
    },
  },
  {
    id: 'relabel',
    name: 'relabelling a pod of *',
    example: 'update the labels of a Pod',
    production: {
      use: 'rare',
      steps: onOwnedPod(({ kind, name }) => (kind === 'replicaset' ? [{ do: 'relabel', kind, name }] : undefined)),
      causes: { replicaset: [request('User', 'PATCH', 'pods'), request('ReplicaSetController', 'PATCH', 'pods')] },
    },
  },
  {
    id: 'stuck-rollout',
    name: 'a rollout of * that fits on no node',
    production: {
      use: 'rare',
      steps: onDeployment((deployment) => [{ do: 'rollout', ...deployment, unschedulable: true }]),
      variantOf: 'oversized',
    },
  },
  {
    id: 'oversized',
    name: 'creating * that fits on no node',
    example: 'no node fits',
    naming: {
      words: phrases(
        '(?<!(node|spec)( \\w+){0,2} )unschedulable(?! node)|failed scheduling|scheduling fail(s|ed)|pod scheduled( condition)?( to| status)? false',
        '(no|0|zero|0 \\d+) (\\w+ )?nodes? … (fits?|available|found|feasible|room|enough|match(es)?|pass(es)?|qualif\\w+)',
        'no (feasible|suitable|matching|fitting|eligible|available) nodes?|none fits?|nothing fits|^no fit$',
        'fits (on )?no(where| node)|(does ?n o?t|does not|cannot) fit|cannot be scheduled|too (large|big)',
        '(insufficient|not enough) (cpu|memory|resources|capacity)|(all )?nodes (are )?full|cluster (is )?full',
      ),
      by: 'arrow',
    },
    production: {
      use: 'rare',
      steps: (target) => [
        { ...secondObject(target), ...(target.kind === 'deployment' ? { unschedulable: true } : { cpu: 100 }) },
      ],
      causes: { deployment: [aboutPod('Scheduler', 'Scheduler', 'FailedScheduling')] },
    },
    evidence: {
      text: "`FailedScheduling`, or the scheduler's report of a pod without a node",
      isShownBy: ({ states: [, after] }) => after === 'waiting',
      pod: 'new',
      explains: NO_ROOM,
    },
  },
  {
    id: 'full',
    name: 'a full cluster under *',
    production: { use: 'setting', steps: () => onAllNodes('cordon'), variantOf: 'oversized' },
  },
  {
    id: 'room',
    name: 'creating * that has to wait for a node',
    example: 'add a node',
    naming: {
      words: phrases(
        '(add|join|uncordon|provision|regist|free|new)\\w* … ((?<!(without|no)( an?)?( assigned)? )nodes?(?! name)|capacity|resources?)',
        '(node|capacity|resources?|room) … (added|joins?|joined|freed|frees|registered|becomes \\w+)',
        'uncordon\\w*|autoscaler|later|eventually|until|now fits|fits now',
      ),
      by: 'note',
      after: 'oversized',
    },
    production: {
      use: 'named',
      steps: (target) => [...onAllNodes('cordon'), SETTLE, secondObject(target), SETTLE, ...onAllNodes('uncordon')],
    },
    evidence: {
      text: 'the binding of a pod that fitted on no node before',
      isShownBy: ({ states: [before, after] }) => before === 'waiting' && after === 'starting',
      pod: 'new',
    },
  },
  {
    id: 'force',
    name: 'deleting * or its pod by force',
    example: 'delete Pod --force',
    production: {
      use: 'rare',
      steps: (target) =>
        target.kind === 'pod' ? [{ do: 'delete', kind: 'pod', name: target.name, force: true }] : evictByForce(target),
      change: 'forced',
      causes: { deployment: [request('User', 'DELETE', 'pods')] },
    },
  },
  {
    id: 'cordon',
    name: 'cordoning a node under *',
    production: {
      use: 'rare',
      steps: () => [{ do: 'cordon', node: 0 }, SETTLE, { do: 'uncordon', node: 0 }],
      causes: { pod: [request('User', 'PATCH', 'nodes')] },
    },
  },
  {
    id: 'recreate',
    name: 'the strategy Recreate for *',
    example: 'set image (strategy: Recreate)',
    naming: {
      words: phrases(
        '(strategy|type)( type)?( is| to)? recreate',
        'recreate (strategy|rollout|update|deployment strategy)',
        '^recreate$|(image|template|rollout|update|apply|deployment)( \\w+)* recreate$',
      ),
      by: 'diagram',
    },
    production: { use: 'setting', settings: { strategy: 'Recreate' }, steps: onDeployment(() => []) },
    evidence: {
      text: 'a write of the Deployment whose `k8s.deployment.strategy` is `Recreate`',
      isShownBy: ({ workload }) => workload.strategy === 'Recreate',
    },
  },
  {
    id: 'all-available',
    name: 'maxUnavailable 0 for *',
    example: 'set image (maxUnavailable: 0)',
    naming: { words: phrases('max unavailable( is| of)? 0'), by: 'diagram', narrows: 'rollout' },
    production: { use: 'setting', settings: { maxSurge: 1, maxUnavailable: 0 }, steps: onDeployment(() => []) },
    evidence: {
      text: 'a `k8s.deployment.max_unavailable` that comes to 0 pods, as the default does below 4 replicas',
      isShownBy: keepsAllAvailable,
    },
  },
  {
    id: 'no-surge',
    name: 'maxSurge 0 for *',
    example: 'set image (maxSurge: 0)',
    naming: { words: phrases('max surge( is| of)? 0'), by: 'diagram', narrows: 'rollout' },
    production: { use: 'setting', settings: { maxSurge: 0, maxUnavailable: 1 }, steps: onDeployment(() => []) },
    evidence: { text: 'a write of the Deployment whose `k8s.deployment.max_surge` is 0', isShownBy: hasNoSurge },
  },
  {
    id: 'rollback',
    name: 'a rollback of *',
    example: 'rollout undo',
    naming: { words: phrases('undo|roll(s|ed)? ?back|reverts?|to (the )?previous (revision|version)'), by: 'request' },
    production: {
      use: 'named',
      steps: onDeployment((deployment) => [{ do: 'rollout', ...deployment }, SETTLE, { do: 'rollout', ...deployment }]),
    },
    evidence: {
      text: 'a return to the `k8s.template.hash`, or else the image, of an existing ReplicaSet',
      isShownBy: ({ episode }) => episode.rollout === 'earlier',
      explains: REUSED,
    },
  },
  {
    id: 'restart',
    name: 'a rollout restart of *',
    example: 'rollout restart',
    naming: { words: phrases('roll(out|ing) restart|restarted at|restart (the )?deployment'), by: 'request' },
    production: {
      use: 'named',
      steps: onDeployment((deployment) => [{ do: 'rollout', ...deployment, restart: true }]),
    },
    evidence: {
      text: 'a new `k8s.template.hash` with the same image',
      isShownBy: ({ episode }) => episode.rollout === 'restart',
    },
  },
  {
    id: 'conflict',
    name: 'conflicting updates of *',
    example: 'update with a stale resourceVersion',
    naming: { words: phrases('409|conflicts?|stale|outdated|old resource version'), by: 'branch' },
    production: { use: 'named', steps: ({ kind, name }) => [{ do: 'update', kind, name }] },
    evidence: refusal(409),
  },
  {
    id: 'grace',
    name: 'a container of * that outlasts its grace period',
    example: 'grace period expires',
    naming: {
      words: phrases(
        'grace( period)?( seconds)? … (expir\\w+|elaps\\w+|exceeded|is over|ends|runs out|times? out)',
        '(still running|still alive|not stopped|not exited) … grace|ignor\\w+ sigterm|(exceeds|outlasts) (the |its )?grace',
      ),
      by: 'branch',
    },
    production: {
      use: 'setting',
      settings: { graceSeconds: 1 },
      steps: withPods(() => [{ do: 'fault', fault: 'delay', channel: 'runtime.stop', ms: 2_000, skip: 0 }]),
    },
    evidence: {
      text: 'a `ContainerDied` of a deleted pod whose `process.exit.code` is 137',
      isShownBy: ({ values, states: [before] }) => before === 'stopping' && values.exitCode === EXIT_ON_SIGKILL,
      pod: 'old',
    },
  },
  {
    id: 'reboot',
    name: 'a reboot of a node under *',
    example: 'the node reboots',
    naming: { words: phrases(`${NODE_IS} (reboot|restart)\\w*`, 'reboots? (the |a )?node'), by: 'arrow' },
    production: { use: 'named', steps: withPods(() => [nodeFailure(1_000), HEARTBEAT]) },
    evidence: { text: "the kubelet's `FoundExited`", isShownBy: ({ text }) => text.includes(' FoundExited') },
  },
  {
    id: 'lost',
    name: 'a failed node under *',
    example: 'the node fails',
    naming: {
      words: aboutNode(
        `${NODE_IS} (fail\\w*|down|dies|dead|crash\\w*|unreachable|not ready|lost|offline|unknown|loses \\w+)`,
        '(no|miss\\w*|stops?( sending)?) heartbeats?|heartbeats? (stop|miss|lost|time ?out|times out)\\w*|lease expire\\w*',
      ),
      by: 'arrow',
    },
    production: {
      use: 'named',
      // The steps mark and delete the pod in place of a node controller, which the reference does not have.
      steps: onOwnedPod((workload) => [
        nodeFailure(20_000),
        { do: 'disrupt', ...workload, by: 'lost-contact' },
        PAUSE,
        { do: 'evict', ...workload },
      ]),
    },
    evidence: {
      text: 'a write of a pod with the phase `Unknown`',
      isShownBy: ({ values, states: [before] }) => values.phase === 'Unknown' && before === 'running',
    },
  },
  ...UNPLAYABLE,
];

/** The row with this ID. */
export function situationOf(id: string): Situation {
  const row = SITUATIONS.find((one) => one.id === id);
  if (row === undefined) throw new Error(`only the IDs of the table are used, and "${id}" is none`);
  return row;
}

/** The rows that produce a situation which the diagram names. */
export const producersOf = (ids: readonly string[]): readonly Situation[] =>
  SITUATIONS.filter(({ id, production }) => production !== undefined && ids.includes(production.variantOf ?? id));
