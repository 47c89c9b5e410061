/** The kinds of object that a run follows. Each owns objects of the next. */
export type Resource = 'deployments' | 'replicasets' | 'pods';

/** What an event does to its object. Only the object's earlier events can show this. */
export type Change = 'scale-up' | 'scale-down' | 'image' | 'crash' | 'restart' | 'forced' | 'on its node' | 'rebinding';

/** What an arrow can mean. `actions.ts` has the events of each. */
export type Action =
  | 'create'
  | 'update'
  | 'scale'
  | 'set image'
  | 'delete'
  | 'evict'
  | 'bind'
  | 'update status'
  | 'get'
  | 'list'
  | 'open watch'
  | 'watch'
  | 'persist'
  | 'remove'
  | 'load'
  | 'report change'
  | 'pull image'
  | 'create container'
  | 'start container'
  | 'run container'
  | 'stop container'
  | 'remove container'
  | 'container exits'
  | 'message';

/** How a run finds the events of one message among those that match it. */
export interface FlowStep {
  /** Absent for a reply, and for an arrow with its own binding entry. */
  readonly action?: Action | undefined;
  readonly resource?: Resource | 'nodes' | undefined;
  readonly change?: Change | undefined;
  /** Set for a request in a diagram about any kind of object. */
  readonly request?: RequestStep | undefined;
  /** A run follows two sets of objects: those that it found, and those that are created or scaled up. */
  readonly objects: 'old' | 'new';
  /** The situations that it is checked in, by their IDs. All must hold. */
  readonly situations?: readonly string[] | undefined;
  /** The situations of the other branches of its `alt`. A run in one of them takes that branch. */
  readonly rivals?: readonly string[] | undefined;
  /** A run outside its situations must take another branch. Otherwise that run may lack the message. */
  readonly hasAlternative?: boolean | undefined;
  /** It is the request that is refused in the situation with this ID. */
  readonly refusal?: string | undefined;
  /** It reports that a pod is not ready. */
  readonly isUnready?: boolean | undefined;
  /** A controller sends or receives it. */
  readonly isOfController?: boolean;
  /** The message is about any further object, as "create pod 2" is. */
  readonly isOfAnother?: boolean;
  /** The request or crash further up that it follows from. Absent if that is the first arrow. */
  readonly input?: number | undefined;
  /** It reacts to the first arrow, whose cause is not drawn, so an earlier event is not meant. */
  readonly isReaction?: boolean;
  /** It reports a phase that its label names, so it means the first such report. */
  readonly statesPhase?: boolean;
  /** The message of the request that this one stores or delivers. */
  readonly cause?: number | undefined;
  /** It comes from outside the control plane, so a run may end before it. */
  readonly isInput?: boolean;
  /** It is about no single object, and may have happened at any time. */
  readonly isStanding?: boolean;
  /** It changes a pod, so it cannot come after the pods have settled. */
  readonly changesPod?: boolean;
  /** A correct run may lack it. */
  readonly isOptional?: boolean;
  readonly count?: ObjectCount | undefined;
  /** The desired count that it gives its workload. */
  readonly desired?: number | undefined;
  /** The number of pods that it reports as running. */
  readonly running?: number | undefined;
  /** For a further request of the user: the counts that the arrows below it are about. */
  readonly replicas?: ReplicaCounts | undefined;
  /** For a request of the user: by how many replicas it scales. */
  readonly difference?: number | undefined;
  /** What the label of its branch says about the pods of the workload. */
  readonly guard?: Balance | undefined;
}

/** How a run chooses among the requests of an audit log that match a message. */
export interface RequestStep {
  /** The plural of its kind. Absent if it is about any kind, or has its own binding entry. */
  readonly resource: string | undefined;
  /** The effects that happen once to an object, such as `create` or `phase=ready`. The first such request is meant. */
  readonly once: readonly string[];
  /** The name that its object must have, without the name of the run's own object. */
  readonly name: string | undefined;
  /** Words such as `migration` in `create migration Job`. They select the objects that have them in their names. */
  readonly qualifiers: readonly string[];
  /** The message that creates the object which this one is about. */
  readonly follows: number | undefined;
  /** It may stand for several objects in one run. Otherwise each has a run of its own. */
  readonly isForAll: boolean;
  /** The label draws one object, so a second is undrawn. */
  readonly isSingle: boolean;
  /** Only the body of a request shows whether it is this one. */
  readonly needsBody: boolean;
  /** It is in a branch or a loop. */
  readonly isConditional: boolean;
  /** It writes a state that a controller waits for, and anyone may send it. */
  readonly isAwaited: boolean;
  /** No request is needed if the object is already as it should be, as for `ensure Service`. */
  readonly isIfNeeded: boolean;
}

/** To how many objects a message happens. */
export interface ObjectCount {
  readonly min: number;
  /** Null if there is no upper bound. */
  readonly max: number | null;
  /** The bounds are for the change, for each pod that it concerns, or for each pod of its workload. An unread amount is never checked. */
  readonly per: 'change' | 'affected pod' | 'pod' | 'unread';
}

/** The pods of a workload, compared with its desired count. */
export type Balance = 'too few' | 'too many' | 'as desired';

/** The rules by which a diagram's runs follow objects. See docs/kubernetes/vocabulary.md. */
export interface Flow {
  /** By message index. */
  readonly steps: readonly FlowStep[];
  /** The message that starts a run. Absent if no arrow is about an object. */
  readonly start: number | undefined;
  /** Each pod has its own run. Otherwise the diagram draws several pods, and the first ones are followed. */
  readonly isForEachPod: boolean;
  /** Set if a run is an object of any kind and what it owns. See docs/kubernetes/operators.md. */
  readonly isOfAnyKind?: true;
  /** What was assumed about the trace, or left unchecked. */
  readonly notes?: readonly string[];
  /** Such notes that the binding has accepted, so that `--sure` does not count them. */
  readonly accepted?: readonly string[];
  /** The entry `participants` of a binding that would confirm the assumed callers, as one line of YAML. */
  readonly confirmation?: string | undefined;
  readonly operator?: DrawnOperator;
  /** The arrows that no run has to take, with the binding's reasons. */
  readonly untested?: readonly { readonly drawn: number; readonly reason: string }[];
  /** Why no run can start, if the diagram is about a kind that only an audit log shows. */
  readonly unplayable?: string;
  /** What the trace would have to record for a pass. */
  readonly lack?: string | undefined;
  readonly situations?: readonly DrawnSituation[];
  /** The replica counts that the diagram is about, as in `replicas=3` or `scale from 3 to 5`. */
  readonly replicas?: ReplicaCounts | undefined;
  /** The loops, by fragment index, whose count is not checked because each iteration is a run of its own. */
  readonly uncounted?: readonly number[];
  /** The lines of the guards on replicas that are not checked. */
  readonly unguarded?: readonly number[];
}

/** The drawn programs that are no part of Kubernetes, as an audit log shows them. */
export interface DrawnOperator {
  /** False if only Kubernetes' own components write. */
  readonly isDrawn: boolean;
  /** Empty if it has sent no request. */
  readonly callers: readonly string[];
  /** The test is one of those callers. */
  readonly isShared: boolean;
  /** The writes that it may send anywhere. One without a resource is about any kind. */
  readonly allowed: readonly { readonly resource: string | undefined; readonly effect: string }[];
  /** The creations and updates that its arrows draw. The other diagrams of a check allow them. */
  readonly drawn?: DrawnOperator['allowed'];
  /** The binding says that the diagram leaves out writes. */
  readonly allowsUndrawn: boolean;
}

/** A situation that a diagram names, such as a rollback. */
export interface DrawnSituation {
  readonly id: string;
  readonly name: string;
  /** The line that first names it. */
  readonly line: number;
  /** What to say if no run is in it. */
  readonly lack: string;
}

/** The desired number of replicas after a request, and before it. */
export interface ReplicaCounts {
  readonly desired: number;
  readonly before?: number | undefined;
}

/** How the vocabulary read an arrow, in words. */
export interface ArrowReading {
  readonly drawn: number;
  readonly text: string;
  /** The stretches of the label, outside its brackets, that the reading leaves out. */
  readonly unread?: readonly string[];
}
