/** The state of a workload and its dependents while a trace is read. */
import type { Attribute } from '../../../core/trace/index.ts';
import type { Sign } from '../situations/index.ts';
import type { Values } from './exchanges.ts';

/** Each kind owns objects of the next. */
export const KINDS = ['deployment', 'replicaset', 'pod'] as const;

/** The names of an object and its owners. */
export type Names = Readonly<Partial<Record<(typeof KINDS)[number], string>>>;

/** The time from an outside change of a family at rest until the next such change. */
export interface Episode {
  /** Why any of its flows may end early. */
  excuse?: string;
  /** It may have the events of several changes from outside, because one came before the family was at rest. */
  isMixed?: boolean;
  /** Its Deployment was paused when it began, or when a further change came. */
  isPaused?: boolean;
  /** A container crashed, and so may have been restarted. */
  hasCrash?: boolean;
  /** The pod of that container had crashed before. */
  isCrashLoop?: boolean;
  /** The components that had a failure or lost their state, each with the pod that this concerned. */
  readonly setbacks: Set<string>;
  /** A ReplicaSet was created, which is the last step for a workload with 0 replicas. */
  hasNewReplicaSet?: boolean;
  /** What the latest request did to the pod template. */
  rollout?: NonNullable<Sign['episode']['rollout']>;
  /** The workload returned to the template of an existing ReplicaSet. */
  isRollback?: boolean;
  /** A write says whether a pod is ready. */
  recordsReadiness?: boolean;
  /** The situations that it shows, by ID, each with the pods that it happened to. */
  readonly situations: Map<string, Set<string | undefined>>;
  /** The desired count of the workload before and after the user's request. */
  replicas?: { readonly before: number; readonly desired: number; readonly isDeletion: boolean } | undefined;
  readonly runningBefore: number;
  /** The most pods that ran at one time. */
  runningMax: number;
  readonly createdPods: Names[];
  /** By pod: why it may lack steps. */
  readonly podExcuses: Map<string | undefined, string>;
  /** By pod: the index of its creation (`new`), and of the first request to delete it (`old`). */
  readonly decidedAt: Readonly<Record<'old' | 'new', Map<string | undefined, number>>>;
  /** The ReplicaSets whose pods were written. */
  readonly active: Set<string | undefined>;
}

/** A pod is `waiting` if the scheduler has found no node for it. */
export type PodState = 'starting' | 'waiting' | 'running' | 'crashed' | 'stopping' | 'ended' | 'gone';

export interface Pod {
  readonly state: PodState;
  readonly values: Values;
  readonly since: Episode;
}

export interface Family {
  episode: Episode;
  readonly specs: Map<string, Values>;
  /** By the key of a spec: the generation that its controller has reported on. NaN before the first report. */
  readonly observed: Map<string, number>;
  readonly pods: Map<string, Pod>;
  /** The pods that something has happened to since their creation, other than their start. */
  readonly disturbedPods: Set<string | undefined>;
  readonly crashedPods: Set<Attribute | undefined>;
  /** By pod: the episode in which it began to wait for a node. */
  readonly waitingSince: Map<string | undefined, Episode>;
  runningCount: number;
  /** By pod and container name: the IDs of the containers that were created, in order. */
  readonly containers: Map<string, Attribute[]>;
}

export const HELD = 'a finalizer delayed a deletion';
/** The cause that `Episode.isMixed` stands for. */
export const OVERLAP = 'another change overlapped it';

export const namesIn = (values: Values): Names =>
  Object.fromEntries(KINDS.filter((kind) => kind in values).map((kind) => [kind, String(values[kind])]));

export const newEpisode = (runningBefore: number): Episode => ({
  runningBefore,
  runningMax: runningBefore,
  createdPods: [],
  podExcuses: new Map(),
  decidedAt: { old: new Map(), new: new Map() },
  situations: new Map(),
  setbacks: new Set(),
  active: new Set(),
});
