/** The parts of a row in the table of situations. */
import type { Action, Change } from '../../../core/contract/index.ts';
import type { Attribute, TraceEvent } from '../../../core/trace/index.ts';

export type Kind = 'pod' | 'replicaset' | 'deployment';
export type Workload = Exclude<Kind, 'pod'>;

/** Something that happens to an object. docs/kubernetes/situations.md is generated from these rows. */
export interface Situation {
  /** Its name in the ID of a scenario. */
  readonly id: string;
  /** `*` stands for the object. */
  readonly name: string;
  /** A label that selects it. */
  readonly example?: string;
  /** Without it, the verb of an arrow selects the situation. */
  readonly naming?: Naming;
  /** Absent if no scenario can produce it. */
  readonly production?: Production;
  /** Absent if no trace can show it, or if the request of the first arrow does. */
  readonly evidence?: Evidence;
}

/** The words that name a situation. */
export interface Naming {
  /** Matches lower-case words with one space between them. */
  readonly words: RegExp;
  /**
   * The first arrow can name any situation. Further down, these texts can:
   * - `request`: a request of the user
   * - `branch`: the label of a branch
   * - `arrow`: that, or any arrow
   * - `note`: those, or a note
   * - `diagram`: those, or the title. Outside a branch, it holds for the whole diagram.
   */
  readonly by: 'request' | 'branch' | 'arrow' | 'note' | 'diagram';
  /** The words count only in this other situation. */
  readonly after?: string;
  /** It is a special case of the strategy with this ID, and takes its place in a diagram that names both. */
  readonly narrows?: string;
  /** They count only in a diagram that has an arrow with this action. */
  readonly needs?: Action;
}

/** How a scenario produces a situation. */
export interface Production {
  /**
   * - `usual`: it is tried for every diagram.
   * - `rare`: for a diagram with an arrow that the usual ones do not reach.
   * - `named`: for a diagram that names it.
   * - `setting`: for such a diagram, also before each usual one.
   */
  readonly use: 'usual' | 'rare' | 'named' | 'setting';
  /** The steps once the object's pods run. Undefined if the situation does not apply to this object. */
  readonly steps: (target: Target) => readonly Move[] | undefined;
  /** What the object is created with. */
  readonly settings?: Settings;
  /** A fault in the next container, which therefore goes before the previous request. */
  readonly planted?: Move;
  /** It is a further way to produce the situation with this ID. */
  readonly variantOf?: string;
  /** What it does to its object. The requests of scaling and of a rollout can look alike. */
  readonly change?: Change;
  /** Examples of its events, by kind of object. A diagram with an arrow for one of them gets these steps. */
  readonly causes?: Readonly<Partial<Record<Kind, readonly TraceEvent[]>>>;
}

/** How a trace shows a situation. */
export interface Evidence {
  /** For the manual, and for the verdict on a trace that lacks it. */
  readonly text: string;
  /** Whether this request or message shows it, for the change that it belongs to. */
  readonly isShownBy?: (sign: Sign) => boolean;
  /** For a request that is refused: the statuses of its reply. */
  readonly statuses?: readonly number[];
  /** It happens to a single pod, which a run finds or creates. */
  readonly pod?: 'old' | 'new';
  /** This cause is a part of the situation, so it excuses no arrow in it. */
  readonly explains?: string;
}

/** A request or message, with the state of its objects. */
export interface Sign {
  /** `sender>receiver label`. */
  readonly text: string;
  readonly isFailed: boolean;
  readonly values: Readonly<Partial<Record<'phase' | 'reason' | 'exitCode', Attribute>>>;
  /** What the topmost owner was last written with. */
  readonly workload: Readonly<Partial<Record<'strategy' | 'desired' | 'maxSurge' | 'maxUnavailable', Attribute>>>;
  /** The pod's state before the event, and after it. */
  readonly states: readonly [before: string | undefined, after: string | undefined];
  /** What the latest request did to the pod template, and whether a pod has crashed once more. */
  readonly episode: { readonly rollout?: 'new' | 'earlier' | 'restart'; readonly isCrashLoop?: boolean };
}

/** The replicas that a workload is created with, and those that it is scaled to. */
export interface Size {
  readonly replicas: number;
  readonly up?: number | undefined;
  readonly down?: number | undefined;
}

/** The object that a situation is produced on. */
export interface Target<Of extends Kind = Kind> extends Size {
  readonly kind: Of;
  readonly name: string;
}

interface Settings {
  readonly strategy?: 'Recreate';
  readonly maxSurge?: number;
  readonly maxUnavailable?: number;
  readonly graceSeconds?: number;
  readonly cpu?: number;
  readonly unschedulable?: true;
}

type On<Of extends Kind, Fields> = Readonly<Pick<Target<Of>, 'kind' | 'name'> & Fields>;
type Fault<Fields> = Readonly<{ do: 'fault'; skip: 0 } & Fields>;

/** The steps of docs/kubernetes/scenarios.md that the table uses. */
export type Move =
  | On<Kind, { do: 'create'; replicas?: number } & Settings>
  | On<Kind, { do: 'delete'; force?: true }>
  | On<Kind, { do: 'update' }>
  | On<Workload, { do: 'scale'; replicas: number }>
  | On<Workload, { do: 'evict'; force?: true }>
  | On<Workload, { do: 'disrupt'; by: 'node-pressure' | 'lost-contact' }>
  | On<'replicaset', { do: 'relabel' }>
  | On<'deployment', { do: 'rollout'; restart?: true; unschedulable?: true }>
  | { readonly do: 'cordon' | 'uncordon'; readonly node: number }
  | { readonly do: 'pause' | 'resume'; readonly component: string }
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'settle' }
  | Fault<{ fault: 'node-failure'; ms: number }>
  | Fault<{ fault: 'container-exit'; ms: number; code: number; times?: number }>
  | Fault<{ fault: 'delay'; channel: 'runtime.stop'; ms: number }>;
