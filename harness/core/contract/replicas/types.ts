/** What a diagram and its binding say about replicas. docs/reference/replicas.md has the rules. */

/** A binding's entry in `groups`. */
export interface Group {
  readonly listed?: readonly string[];
  /** CEL that reads the member from an event, if all members have one traced name. */
  readonly expression?: string;
  readonly size?: number;
  /** The group of a run is the members in that run, instead of those in the trace. */
  readonly isPerRun?: true;
}

/** An operand that happens once for each member of a lifeline. It is an ordinary fragment if that has no members. */
export interface FanOut {
  readonly fragment: number;
  readonly operand: number;
  readonly lifeline: number;
  /** The label's word for a member, in the singular. */
  readonly noun: string;
  /** The lifeline that exchanges the first message with a member. */
  readonly hub: number | null;
  /** The copies do not overlap. */
  readonly isInTurn: boolean;
  /** If there are none, the arrows below wait for every copy. */
  readonly counts: readonly AnswerCount[];
}

/** How many members a label asks for. */
export interface Threshold {
  readonly needed: 'majority' | 'all' | number;
  /** Whether the waiting node counts itself, if the label says so. */
  readonly includesSelf?: boolean;
}

/** Something waits until enough members have answered. */
export interface AnswerCount extends Threshold {
  /** Any of these messages is an answer. */
  readonly messages: readonly number[];
  /** `send` only if no member answers anything. */
  readonly end: 'send' | 'receipt';
  /** The branch that waits. Without it, everything below the fan-out does. */
  readonly branch?: { readonly fragment: number; readonly operand: number };
  /** Without `branch`: only these messages wait, because another branch is drawn for too few answers. */
  readonly waiting?: readonly number[];
  /** An answer counts only if this field has this value. */
  readonly field?: { readonly name: string; readonly value: string };
}

/**
 * A text that seems to be about replicas, and is not checked. `prose` is a note or the label of an arrow. With `answer`,
 * the amount was read, but not which answer counts.
 */
export interface UnreadText {
  readonly kind: 'fan-out' | 'count' | 'answer' | 'prose';
  /** With `answer`: the label asks for values of the answers, such as `the same checksum`. */
  readonly isOfValues?: true;
  readonly text: string;
  readonly line: number;
  readonly file?: string;
}

/** The nodes that have the messages of a participant which a trace lacks by name. */
export interface Role {
  readonly lifeline: number;
  readonly nodes: readonly string[];
  /** The nodes are members. Otherwise they are the names of one node. */
  readonly isGroup: boolean;
  /** The nodes have names of their own, such as `mail` for `Bank`, so only a binding can give them this role. */
  readonly isProposed: boolean;
}

/** Why assumed roles may be wrong. */
export type RoleDoubt =
  /** One node has two roles. */
  | { readonly kind: 'double'; readonly lifeline: number; readonly other: number; readonly node: string }
  /** A node has the participant's first message, but was not assumed to be it. */
  | { readonly kind: 'unplayed'; readonly lifeline: number }
  /** Another participant has the same messages. */
  | { readonly kind: 'tied'; readonly lifeline: number }
  /** The participant is drawn as several nodes, but no fan-out says how many take part. */
  | { readonly kind: 'plural'; readonly lifeline: number }
  /** A member has no drawn message, and only a loose likeness to the others. */
  | { readonly kind: 'silent'; readonly lifeline: number; readonly node: string };

/** Who the absent participants are in one trace. */
export interface Roles {
  readonly found: readonly Role[];
  /** The names of all nodes in the trace. */
  readonly nodes: readonly string[];
  readonly doubt?: RoleDoubt | undefined;
}
