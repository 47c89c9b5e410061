import type { TraceEvent } from '../../core/trace/index.ts';

/** What an invariant requires, and what a system must provide for it to be checked. */
export interface InvariantRow {
  readonly requirement: string;
  /** Trace attributes or capabilities that it needs, besides the API and the requests and replies in the trace. */
  readonly needs: readonly string[];
}

/** The properties of a control plane that diagrams cannot express. See docs/kubernetes/fuzzing.md. */
export const INVARIANT_TABLE = {
  'accepts-requests': { requirement: 'The API accepts every operation of the scenario.', needs: [] },
  settles: {
    requirement: 'The system becomes idle, and no component repeats a read 100 times while nothing is written.',
    needs: ['a simulation'],
  },
  'no-lost-update': { requirement: 'Replica counts, images and counters reflect every acknowledged write.', needs: [] },
  'replicas-running': {
    requirement: 'Each workload settles with exactly the desired pods, all running the current image.',
    needs: [],
  },
  'no-orphans': { requirement: 'No deleted object remains, nor any object whose owner is gone.', needs: [] },
  'containers-match': {
    requirement: 'Each running pod has one container, on its node, and no other container runs.',
    needs: ['containers()'],
  },
  'status-accurate': {
    requirement:
      'The settled status of each workload agrees with its pods. Running pods are ready and have distinct addresses.',
    needs: ['status.observedGeneration'],
  },
  'revisions-tracked': {
    requirement:
      'A Deployment has one ReplicaSet per template. The current one has the highest revision, and the old ones are empty. The newest of them remain, up to the history limit.',
    needs: ['revision annotations'],
  },
  'matches-model': {
    requirement:
      'Every settled object has the metadata, defaults, conditions and container status that Kubernetes gives it.',
    needs: [],
  },
  'api-rules': {
    requirement: 'The API answers a fixed list of valid and invalid requests as Kubernetes does.',
    needs: ['followsKubernetes'],
  },
  'bound-once': { requirement: 'No pod has two successful bindings.', needs: [] },
  'node-fits': {
    requirement:
      'No pod is bound to a node that is cordoned, tainted against it, not selected by it, or short of what it requests.',
    needs: ['k8s.node.cpu'],
  },
  'no-extra-pods': { requirement: 'A ReplicaSet creates no more pods than the operations call for.', needs: [] },
  'replicas-bounded': {
    requirement: 'A ReplicaSet creates no pod above its desired count, and deletes none below it.',
    needs: ['k8s.replicas.desired'],
  },
  'scale-down-order': {
    requirement:
      'A ReplicaSet deletes pods in the order of Kubernetes: unscheduled, pending, unknown, not ready, on a node with more pods of its Deployment, recently ready, often restarted, new.',
    needs: ['k8s.replicas.desired', 'k8s.pod.ready'],
  },
  'rollout-available': {
    requirement: 'A Deployment keeps replicas - maxUnavailable pods available while it rolls out or scales down.',
    needs: ['k8s.replicas.desired'],
  },
  'rollout-surge': {
    requirement: 'The ReplicaSets of a Deployment ask for at most replicas + maxSurge pods.',
    needs: ['k8s.replicas.desired'],
  },
  'recreate-exclusive': {
    requirement: 'A Recreate rollout creates no pod until those of other revisions are gone.',
    needs: [],
  },
  'pause-holds': {
    requirement: 'A paused Deployment starts no rollout and continues none. A pause alone removes no pod.',
    needs: ['k8s.object.generation', 'k8s.deployment.paused'],
  },
  'retries-back-off': { requirement: 'No component repeats a failing request 10 times within 250 ms.', needs: [] },
  'on-time': {
    requirement:
      'With no fault or delay in its way, each step comes within 5 s of its cause, or of the end of its timer.',
    needs: ['a simulation'],
  },
  'generations-count': {
    requirement:
      'The generation rises with the spec and not with the status. The observed generation follows it and never goes back.',
    needs: ['k8s.object.generation'],
  },
  'owned-objects-kept': {
    requirement:
      'No component deletes an object without a reason: its owner is gone, it is an excess replica, or it is an empty revision beyond the history limit.',
    needs: [],
  },
  'live-owners-adopt': { requirement: 'A ReplicaSet that was deleted adopts no pod.', needs: [] },
  'watch-versions': {
    requirement: 'The object in a watch event has the version of the change, also for a deletion.',
    needs: ['k8s.object.resource_version'],
  },
  'watch-once': {
    requirement: 'A watch reports each change once, also when it is resumed.',
    needs: ['k8s.object.resource_version'],
  },
  'same-object': {
    requirement: 'A request for one object never changes a later object of the same name.',
    needs: ['k8s.pod.uid'],
  },
  'pod-moves-forward': {
    requirement: "A pod's phase and restart count never go back. Its node, owner, address and start time never change.",
    needs: [],
  },
  'pod-status-true': {
    requirement: "A pod's phase, readiness and restart count follow from what its container did.",
    needs: ['runtime calls'],
  },
  'one-container': {
    requirement: 'A pod runs one container at a time, on the node that it is bound to, and none once it has ended.',
    needs: ['runtime calls'],
  },
  'containers-kept': {
    requirement: 'A running container is stopped or removed only after its pod was deleted.',
    needs: ['runtime calls'],
  },
  'containers-stopped': {
    requirement:
      'A running container is stopped, with its grace period, before it or its pod is removed. A final phase during the deletion is no excuse.',
    needs: ['runtime calls'],
  },
  'restart-policy': {
    requirement: 'A container is restarted only if its policy says so, and with a back-off from the second time on.',
    needs: ['runtime calls'],
  },
  'failures-respected': {
    requirement:
      "No component acts on a call that was refused or failed, and the API server's replies agree with the store's.",
    needs: [],
  },
  'writes-match-requests': {
    requirement: 'A write goes to the key of the object that the request names, and stores the phase that it reports.',
    needs: ['calls to Etcd with a parent'],
  },
  'selector-matches': {
    requirement: "The ReplicaSet controller lists pods with its ReplicaSet's selector.",
    needs: ['labelSelector in the label or url.query'],
  },
  'counts-match': {
    requirement: 'The ReplicaSet controller acts on a replica count that its ReplicaSet has had.',
    needs: ["the controller's k8s.replicas.desired"],
  },
  'node-matches': {
    requirement: "A pod is bound to the registered node that the scheduler chose, and is run by that node's kubelet.",
    needs: ['k8s.node.name'],
  },
  'image-matches': {
    requirement: "A pod has the image of its ReplicaSet's template, and its container has the pod's image.",
    needs: ['container.image.name'],
  },
  'container-id-matches': {
    requirement: 'A kubelet starts, stops and removes only a container that it created for that pod.',
    needs: ['runtime calls', 'container.id'],
  },
  'status-names-container': {
    requirement: 'The status of a running pod has the ID of the container that was started last.',
    needs: ['runtime calls', 'container.id on writes of a pod'],
  },
} as const satisfies Record<string, InvariantRow>;

export type InvariantName = keyof typeof INVARIANT_TABLE;

/** The names of all invariants. */
export const INVARIANTS = Object.keys(INVARIANT_TABLE) as readonly InvariantName[];

/** Whether only a simulation can check the invariant, so that it is no part of a run on any other system. */
export const needsSimulation = (name: string): boolean => name === 'settles' || name === 'on-time';

/** An invariant that does not hold. In a list of them, the likely cause comes first and its symptoms follow. */
export interface BrokenInvariant {
  readonly invariant: InvariantName;
  readonly message: string;
  /** The events that show it, in trace order. The last one broke the invariant. Absent for the settled state. */
  readonly events?: readonly TraceEvent[];
}

/** A check that was skipped, because the system does not record or provide what it needs. */
export interface NotChecked {
  /** An invariant's name, or a description of a part of a spec. */
  readonly name: string;
  /** What is missing, such as `k8s.replicas.desired`. */
  readonly needs: readonly string[];
}
