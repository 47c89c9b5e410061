/** What retries, relists and deletions may do to any flow of a control plane. */
import type { EventBinding } from '../../../core/contract/binding/binding.ts';
import type { Sources } from '../../../core/contract/compile/sources.ts';
import { eventPattern } from '../../../core/contract/patterns/event-pattern.ts';
import type { ContractException, ContractMessage } from '../../../core/contract/types.ts';
import { NO_ROOM } from '../situations/index.ts';
import { usualNameOf } from './names.ts';

/** An exception whose arrows are patterns over `sender>receiver pattern`. It applies to a diagram that has `needs`. */
interface Row {
  readonly needs: RegExp;
  readonly after: readonly EventBinding[];
  readonly stop?: true;
  readonly omit?: readonly RegExp[];
  readonly repeat?: readonly RegExp[];
  readonly fail?: readonly number[];
}

const ANY = /./;
const watchOf = (watcher: string): RegExp => new RegExp(`^(apiserver|etcd)>${watcher} `);
const SCHEDULER_READ = /^scheduler>.*GET \S+\/pods\//;
const KUBELET_READ = /^kubelet>.*GET \S+\/pods\//;
const STATUS = /^kubelet>.*\/status/;
const PULL = / PullImage/;
const CREATE = / CreateContainer/;
const START = / StartContainer/;
const NEW_DEPLOYMENT = /^user>.*POST \S+\/deployments/;
const DEPLOYMENT_REMOVED = 'ApiServer -> Etcd: DELETE /registry/deployments/*/{deployment}';
const DEPLOYMENT_STORED = 'ApiServer -> Etcd: PUT /registry/deployments/*/{deployment}';
const BY_LISTING = 'by listing, after a restart or an expired watch';

const OF_EVERY_DIAGRAM: Readonly<Record<string, Row>> = {
  'the container was created and started by one call, as drawn': {
    needs: / StartContainer docker run/,
    after: ['Kubelet -> Docker: docker run'],
    omit: [CREATE],
  },
  [NO_ROOM]: {
    needs: /^scheduler>|PullImage|(Create|Start)Container|"(Running|ADDED)"|(POST|PATCH) /,
    after: ['Scheduler -> Scheduler: FailedScheduling'],
    stop: true,
    repeat: [SCHEDULER_READ],
  },
  [`the scheduler found the pod ${BY_LISTING}`]: {
    needs: watchOf('scheduler'),
    after: ['Scheduler -> Scheduler: FoundByList'],
    omit: [watchOf('scheduler')],
    repeat: [SCHEDULER_READ],
  },
  [`the kubelet found the pod ${BY_LISTING}`]: {
    needs: /kubelet/,
    after: ['Kubelet -> Kubelet: FoundByList'],
    omit: [watchOf('kubelet')],
    // It may replace a container that was never started, but no other.
    repeat: [KUBELET_READ, PULL, CREATE, STATUS],
  },
  [`the controller found the deployment ${BY_LISTING}`]: {
    needs: watchOf('deploymentcontroller'),
    after: ['DeploymentController -> DeploymentController: FoundByList'],
    omit: [watchOf('deploymentcontroller')],
  },
};

/** With `instance`, every matching event counts, so each repetition and failure needs a cause. */
const OF_KEYED_DIAGRAMS: Readonly<Record<string, Row>> = {
  'the pod was deleted before it ran': {
    needs: /^scheduler>|CreateContainer|"Running"/,
    after: [
      'ApiServer -> Etcd: DELETE /registry/pods/*/{pod}',
      'ApiServer -> Etcd: has(k8s.deletion.started)',
      'http.request.method == "DELETE" && status == 200 && has(k8s.pod.name)',
    ],
    stop: true,
    fail: [404, 409],
  },
  'a request failed before it took effect': { needs: ANY, after: ['status == 429 || status == 500'], fail: [429, 500] },
  'the scheduler lost a reply, or its request failed': {
    needs: SCHEDULER_READ,
    after: ['Scheduler -> Scheduler: ConnectionFailed', 'ApiServer --> Scheduler: status == 429 || status == 500'],
    repeat: [SCHEDULER_READ],
  },
  'the kubelet lost a reply': {
    needs: STATUS,
    after: ['Kubelet -> Kubelet: ConnectionFailed'],
    repeat: [KUBELET_READ, STATUS],
  },
  'the kubelet could not read the pod': {
    needs: KUBELET_READ,
    after: ['ApiServer --> Kubelet: http.request.method == "GET" && (status == 429 || status == 500)'],
    repeat: [KUBELET_READ],
  },
  'the runtime failed': { needs: CREATE, after: ['Docker --> Kubelet: status == 500'], repeat: [PULL, CREATE, STATUS] },
  'the container exited and was restarted': {
    needs: CREATE,
    after: ['Docker -x Kubelet: ContainerDied', 'Kubelet -> Kubelet: FoundExited'],
    repeat: [CREATE, START, STATUS, STATUS],
  },
  'another client ended the pod, or marked it as Unknown': {
    needs: STATUS,
    // The kubelet reports the pod again for each version with that phase.
    after: [
      'User -> ApiServer: PATCH /api/v1/namespaces/*/pods/{pod}/status',
      'ApiServer -x Kubelet: k8s.pod.phase == "Unknown"',
    ],
    stop: true,
    repeat: [STATUS],
  },
  'the deployment never needed a pod': {
    needs: NEW_DEPLOYMENT,
    after: [
      DEPLOYMENT_REMOVED,
      {
        match: DEPLOYMENT_STORED,
        when: 'k8s.replicas.desired == 0 || has(k8s.deployment.paused) && k8s.deployment.paused',
      },
      {
        match: 'ApiServer -> Etcd: PUT /registry/apps/deployments/*/{deployment}',
        when: '!has(k8s.replicas.desired) || k8s.replicas.desired == 0',
      },
    ],
    stop: true,
  },
  'the deployment may never have needed a pod': {
    needs: NEW_DEPLOYMENT,
    after: [{ match: DEPLOYMENT_STORED, when: '!has(k8s.replicas.desired)' }],
    stop: true,
  },
  'the name of the deployment was used again': {
    needs: NEW_DEPLOYMENT,
    after: [DEPLOYMENT_REMOVED],
    repeat: [NEW_DEPLOYMENT, watchOf('deploymentcontroller')],
  },
};

const CONTROLLER_WATCH = watchOf(String.raw`(\w*controller\w*|garbagecollector)`);

/** For a run that follows objects, the history of those objects shows retries and deletions. */
const OF_FLOWS: Readonly<Record<string, Row>> = {
  [`a controller found the change ${BY_LISTING}`]: {
    needs: CONTROLLER_WATCH,
    after: ['ControllerManager -> ControllerManager: FoundByList'],
    omit: [CONTROLLER_WATCH],
  },
  'the container had exited while its kubelet was down': {
    needs: / StopContainer/,
    after: ['Kubelet -> Kubelet: FoundExited'],
    omit: [/ StopContainer/],
  },
  'the container exited by itself before it was stopped': {
    needs: / StopContainer/,
    // 143 is the result of SIGTERM, so somebody did stop that container.
    after: [{ match: 'Docker -x Kubelet: ContainerDied', when: 'has(process.exit.code) && process.exit.code != 143' }],
    omit: [/ StopContainer/],
  },
  'the pod was removed at once, by force': {
    needs: /kubelet|\/registry\/pods/,
    after: [
      'User -> ApiServer: k8s.deletion.grace_seconds == 0',
      'User -> ApiServer: DELETE /api/v1/namespaces/*/pods/*?gracePeriodSeconds=0',
      'Kubelet -> Docker: k8s.deletion.grace_seconds == 0',
    ],
    omit: [/kubelet/, /\/registry\/pods/],
  },
};

/** The exceptions that concern these messages. One of the same name in the diagram's own binding replaces it. */
export function sharedExceptions(messages: readonly ContractMessage[], sources: Sources): readonly ContractException[] {
  const { instance, exceptions = {} } = sources.content;
  const texts = messages.map((message) => describe(message, sources));
  const select = (patterns: readonly RegExp[] = []): number[] =>
    patterns.flatMap((pattern) =>
      [...texts.entries()].filter(([, text]) => pattern.test(text)).map(([index]) => index),
    );
  return Object.entries({ ...(instance === undefined ? OF_FLOWS : OF_KEYED_DIAGRAMS), ...OF_EVERY_DIAGRAM })
    .filter(([reason, { needs }]) => !Object.hasOwn(exceptions, reason) && select([needs]).length > 0)
    .map(([reason, { after, stop = false, omit, repeat, fail = [] }]) => ({
      reason,
      // The triggers have the names of the trace, whatever the diagram's participants stand for.
      after: after.map((event) =>
        eventPattern(
          withDeclaredNames(event, sources),
          ['vocabulary'],
          instance === undefined ? { ...sources, lifelines: [] } : sources,
        ),
      ),
      stop,
      omit: select(omit),
      repeat: select(repeat),
      fail,
    }));
}

function describe({ kind, from, to, pattern, drawn, match }: ContractMessage, { lifelines, drawing }: Sources): string {
  const nameAt = (end: number | null): string =>
    lifelines
      .filter((_, at) => at === end)
      .map(usualNameOf)
      .join();
  const parts = [`${nameAt(from)}>${nameAt(to)}`, pattern ?? drawing.drawn[drawn]?.text, match.or?.label, match.when];
  return kind === 'reply' ? '' : parts.join(' ');
}

function withDeclaredNames(event: EventBinding, { parameters }: Sources): EventBinding {
  const { match = '', ...rest } = typeof event === 'string' ? { match: event } : event;
  return {
    ...rest,
    match: match.replace(/\{(\w+)\}/, (whole, name: string) => (parameters.get(name) === undefined ? '*' : whole)),
  };
}
