import type { TraceEvent } from '../trace/index.ts';

/** What an invariant requires, and what a system must provide for it to be checked. */
export interface InvariantRow {
  readonly requirement: string;
  /** Trace attributes or capabilities that it needs, besides the API and the requests and replies in the trace. */
  readonly needs: readonly string[];
}

/** The properties of a control plane that diagrams cannot express. See docs/fuzzing.md. */
export const INVARIANT_TABLE = {
  'accepts-requests': { requirement: 'The API accepts every generated operation.', needs: ['a simulation'] },
  settles: { requirement: 'The system becomes idle.', needs: ['a simulation'] },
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
  'bound-once': { requirement: 'No pod has two successful bindings.', needs: [] },
  'no-extra-pods': { requirement: 'A ReplicaSet creates no more pods than the operations call for.', needs: [] },
  'owned-objects-kept': { requirement: 'The garbage collector deletes nothing of a workload that exists.', needs: [] },
} as const satisfies Record<string, InvariantRow>;

export type InvariantName = keyof typeof INVARIANT_TABLE;

/** The names of all invariants. */
export const INVARIANTS = Object.keys(INVARIANT_TABLE) as readonly InvariantName[];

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
