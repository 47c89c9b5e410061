/** How long each step of a control plane may take. `lateness.ts` measures the time. Paths are those of Kubernetes' source. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { ClusterObject, History } from './history.ts';
import {
  awaitsAdoption,
  awaitsAvailability,
  awaitsCollection,
  awaitsPlacement,
  awaitsReadiness,
  awaitsRemoval,
  awaitsReplicas,
  awaitsRestart,
  awaitsRolloutStep,
  awaitsRoom,
  awaitsStart,
  awaitsStatus,
  awaitsStop,
  awaitsStopReply,
  type Wait,
} from './waits.ts';

/**
 * What every step gets on top of its timer. SIG Scalability's objective for pod start-up allows this much for a whole
 * chain of steps, from the creation of a pod to the report that it runs.
 */
export const REACTION_MS = 5_000;

export const DEFAULT_GRACE_SECONDS = 30;

/** A wait that doubles with each failure in a row. */
interface BackOff {
  readonly firstMs: number;
  readonly maxMs: number;
}

/** The wait after this many failures. */
export const backOffMs = ({ firstMs, maxMs }: BackOff, failures: number): number =>
  failures === 0 ? 0 : Math.min(maxMs, firstMs * 2 ** (failures - 1));

/** `backOffPeriod` and `MaxContainerBackOff` in pkg/kubelet/kubelet.go. */
const KUBELET_BACK_OFF: BackOff = { firstMs: 10_000, maxMs: 300_000 };

/** One kind of step, and the timer that Kubernetes lets it wait for. */
export interface TimeBound {
  readonly kinds: readonly ClusterObject['kind'][];
  /** Completes "pod web waited 12 s for …". */
  readonly step: string;
  readonly waits: (object: ClusterObject, history: History) => readonly Wait[];
  /** Without a timer, the step reacts to an event, and has only `REACTION_MS`. */
  readonly timer?: { readonly name: string; readonly ms: (object: ClusterObject, at: number) => number };
}

/** To bound another step, add a row, with the source of its timer. */
export const TIME_BOUNDS: readonly TimeBound[] = [
  { kinds: ['pod'], step: 'the scheduler to try it', waits: awaitsPlacement },
  {
    kinds: ['pod'],
    step: 'its binding to a node that had room',
    waits: awaitsRoom,
    // `DefaultPodMaxBackoffDuration` in the scheduler's scheduling_queue.go.
    timer: { name: "the scheduler's back-off", ms: () => 10_000 },
  },
  { kinds: ['pod'], step: 'the start of its container', waits: awaitsStart },
  {
    kinds: ['pod'],
    step: 'a restart or a final phase',
    waits: awaitsRestart,
    // The first restart is immediate.
    timer: {
      name: 'the crash-loop back-off',
      ms: ({ actions }, at) =>
        backOffMs(KUBELET_BACK_OFF, actions.filter((one) => one.action === 'start' && one.at < at).slice(1).length),
    },
  },
  { kinds: ['pod'], step: "a report of its container's state", waits: awaitsReadiness },
  { kinds: ['pod'], step: 'the kubelet to stop its container', waits: awaitsStop },
  {
    kinds: ['pod'],
    step: 'its container to be killed',
    waits: awaitsStopReply,
    // `terminationGracePeriodSeconds` in the API reference of PodSpec.
    timer: { name: 'the grace period', ms: ({ step }) => (step?.graceSeconds ?? DEFAULT_GRACE_SECONDS) * 1000 },
  },
  { kinds: ['pod'], step: 'its removal', waits: awaitsRemoval },
  { kinds: ['pod'], step: 'its adoption', waits: awaitsAdoption },
  {
    kinds: ['pod'],
    step: 'its ReplicaSet to count it as available',
    waits: awaitsAvailability,
    // `updatePod` in pkg/controller/replicaset/replica_set.go schedules a sync for that time.
    timer: { name: 'minReadySeconds', ms: ({ step }) => (step?.minReadySeconds ?? 0) * 1000 },
  },
  { kinds: ['replicaset'], step: 'the desired number of pods', waits: awaitsReplicas },
  { kinds: ['deployment'], step: 'the next step of its controller', waits: awaitsRolloutStep },
  { kinds: ['replicaset', 'deployment'], step: 'a current status', waits: awaitsStatus },
  { kinds: ['pod', 'replicaset'], step: 'the garbage collector', waits: awaitsCollection },
];

/** How long a client may rest after a failure. */
export interface RetryBound extends BackOff {
  readonly applies: (failure: TraceEvent) => boolean;
  /** The failures count as a row until none has occurred for this long. Default: until the system is idle. */
  readonly resetMs?: number;
}

/** client-go's tools/cache/reflector.go waits 0.8 to 30 s, or with jitter up to twice that. */
export const WATCH_RETRY: RetryBound = { applies: () => true, firstMs: 1_600, maxMs: 60_000, resetMs: 120_000 };

/** Informers list and watch all namespaces, so a path with a namespace belongs to a sync. */
const isOfSync = ({ attributes }: TraceEvent): boolean => String(attributes?.['url.path']).includes('/namespaces/');

/** The first row that applies counts. */
export const RETRY_BOUNDS: readonly RetryBound[] = [
  {
    applies: (failure) => failure.to === 'Kubelet' && (isOfSync(failure) || failure.from === 'Docker'),
    ...KUBELET_BACK_OFF,
  },
  // The scheduler starts at 1 s (`DefaultPodInitialBackoffDuration`). A controller starts lower, and goes up to 1000 s
  // (`DefaultControllerRateLimiter` in client-go).
  { applies: isOfSync, firstMs: 1_000, maxMs: 1_000_000 },
  WATCH_RETRY,
];
