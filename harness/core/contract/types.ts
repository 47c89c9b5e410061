/**
 * A compiled diagram and binding: message matchers, and an interaction term over them. A contract is plain JSON, so
 * expressions are stored as text and compiled when they are evaluated.
 */

import type { Diagram, FragmentKind } from '../diagram/index.ts';
import type { LockState } from './lock-types.ts';
import type { ArrowReading, Flow } from './flow-types.ts';
import type { FanOut, Group, Roles, UnreadText } from './replicas/types.ts';
import type { Rule, UnreadRule } from './rules/types.ts';
import type { CheckedValues, ValueSettings } from './values/types.ts';
import type { TextReading } from './text-readings.ts';

/** The ordering mode, which decides which messages must occur in diagram order. See docs/reference/semantics.md. */
export type Order = 'strict' | 'lifeline' | 'causal';

/** An arrow or numbered step of the diagram. `index` is its position in `Contract.drawn`. */
export interface DrawnArrow {
  readonly index: number;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly style: 'solid' | 'dashed' | 'step';
}

/** A drawn fragment; its position in `Contract.fragments` is its index in `Diagram.fragments`. */
export interface DrawnFragment {
  readonly kind: FragmentKind;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The enclosing operand, or null at the top level. */
  readonly outer: { readonly fragment: number; readonly operand: number } | null;
  readonly operands: readonly DrawnOperand[];
}

/** One branch of a fragment, with its label and the arrows directly inside it. */
export interface DrawnOperand {
  readonly text: string;
  readonly line: number;
  readonly column: number;
  readonly arrows: readonly number[];
  /** The ID of the participant whose call ends here, as a last note such as "returns here" says. */
  readonly exitOf?: string;
}

/** A reference to another diagram. `file` is set if the reference is not in the spec's own file. */
export interface DrawnReference {
  readonly line: number;
  readonly text: string;
  readonly file?: string;
}

/** A participant's name in the trace. `when` (CEL) distinguishes participants that share one name. */
export interface Selector {
  readonly name: string;
  readonly when?: string;
}

/** A participant of the diagram, with its names in the trace. */
export interface Lifeline {
  readonly id: string;
  readonly label: string;
  /** Names are compared ignoring case, spaces, `-` and `_`. */
  readonly traced: readonly Selector[];
  /** Declared as an `actor`. */
  readonly isActor?: true;
  /** The binding lists this lifeline under `participants`, so no guess may replace its traced names. */
  readonly isMapped?: true;
  /** Declared as `collections`. */
  readonly isCollection?: true;
  readonly group?: Group;
  /** Set for one trace, if the lifeline stands for these nodes in it. */
  readonly members?: readonly string[];
}

/** `POST /api/v1/pods/{pod}/binding`: `*` is one segment, `{name}` one segment captured as a parameter. */
export interface UrlTemplate {
  readonly method: string;
  readonly segments: readonly TemplateSegment[];
  /** Required query parameters. A null value matches any value. Other parameters are ignored. */
  readonly query: readonly QueryParameter[];
  /** More specific templates of other arrows: `/members/self` is not a value of `/members/{id}`. */
  readonly except?: readonly UrlTemplate[];
}

/** A required query parameter. `pattern` captures placeholders from its value, but never prevents a match. */
export interface QueryParameter {
  readonly key: string;
  readonly value: string | null;
  readonly pattern?: TemplateSegment;
}

/** One segment of a path, or one word of a label. */
export type TemplateSegment =
  | { readonly kind: 'text'; readonly text: string }
  /** `parts`: text mixed with placeholders, as in `stock:{sku}`. `many`: an ellipsis, which matches one or more path segments. */
  | { readonly kind: 'any'; readonly parts?: readonly TemplateSegment[]; readonly many?: true }
  | { readonly kind: 'capture'; readonly parameter: string };

/**
 * The status that a reply's label requires: a code (0 to 16 for gRPC), a class, any success, any error, or one of
 * several.
 */
export type StatusRule = SingleStatusRule | { readonly kind: 'anyOf'; readonly rules: readonly SingleStatusRule[] };
export type SingleStatusRule =
  | { readonly kind: 'exact'; readonly status: number }
  /** `hundreds`: the first digit of the status. */
  | { readonly kind: 'class'; readonly hundreds: number }
  | { readonly kind: 'success' }
  | { readonly kind: 'error' };

/** The statuses that may lead to a branch, as the labels of its fragment and the replies of other branches imply. */
export interface BranchCondition {
  /** The statuses allowed. Not applied to a reply without a status code of this protocol, such as a database reply. */
  readonly only?: StatusRule;
  readonly except?: StatusRule;
  /** No error leads to it, apart from 404 and `NOT_FOUND`, which are often the expected result of a lookup. */
  readonly isSuccess?: true;
}

/**
 * The conditions, other than participants, under which an event matches a message. All given conditions must hold.
 * `inside` restricts the event's cause: `caller` requires nesting in the open call to the sender, `message` requires
 * that message as the cause, and `free` allows any. `caller` accepts an event outside every call, unless the binding
 * asks for the nesting (`isBound`).
 */
export interface Matcher {
  readonly template?: UrlTemplate;
  /** The words of the event's label, case folded: `{name}` is one word captured as a parameter. */
  readonly words?: readonly TemplateSegment[];
  /** The event's label, ignoring case and spacing. */
  readonly label?: string;
  /** Other spellings that match instead of `template`, `words` or `label`, such as the label without its markup. */
  readonly also?: readonly Pick<Matcher, 'words' | 'label'>[];
  /** A second form of the message, which matches instead of the text above. `when` applies to both. */
  readonly or?: Pick<Matcher, 'template' | 'words' | 'label' | 'also' | 'when'>;
  /**
   * Set if `label` or `words` is the text of an arrow, which may hold prose around the operation's name. An event that
   * fits one of the `rivals` better belongs to that other arrow. One that fits worse than `rankMin` does not match.
   */
  readonly asDrawn?: { readonly rivals: readonly string[]; readonly rankMin?: number };
  /** The JSON fields that a server-sent event or a WebSocket message must have. Other events ignore it. */
  readonly frame?: Frame;
  readonly when?: string;
  readonly status?: StatusRule;
  /** Required of HTTP replies only. For a cache or database, `Not Found` is a successful reply. */
  readonly httpStatus?: number;
  /** For a prose reply with alternatives in other branches: the statuses that it may have. */
  readonly branch?: BranchCondition;
  /**
   * A solid arrow may also match a reply, by its label or by a status code in the arrow's text. The reply must have
   * `status` and belong to one of `calls`. If `calls` is null, only `when` decides.
   */
  readonly orReply?: { readonly calls: readonly number[] | null; readonly status?: StatusRule };
  /** A reply arrow also matches a non-reply event with this label. */
  readonly orMessage?: string;
  /** The words of a reply arrow that has placeholders, such as `PUBACK {packetId}`. A reply with them gives their values. */
  readonly replyWords?: readonly TemplateSegment[];
  /**
   * Set for one trace, if an event of it has the drawn text (`verbatim`) or has it with other arguments (`name`). An
   * event with another text is then another message.
   */
  readonly usedAs?: 'verbatim' | 'name';
  /** The folded `X` of a drawn pair `X.req` and `X.conf`. It matches in a log that does not use the drawn text. */
  readonly stem?: string | undefined;
  /** Relayed: the event is the last hop; every earlier hop must exist before it with an equal `link` attribute. */
  readonly via?: {
    readonly relays: readonly (readonly Selector[])[];
    readonly link: string;
    /** The drawn sender may also send the message directly. */
    readonly isOptional?: true;
  };
  readonly inside:
    | { readonly kind: 'caller'; readonly call: number | null; readonly isBound?: true }
    | { readonly kind: 'message'; readonly message: number }
    | { readonly kind: 'free' };
}

/**
 * The JSON that an arrow's label shows for a stream message. With `hasName`, the text before the JSON must match the
 * event's label too.
 */
export interface Frame {
  readonly fields: readonly FrameField[];
  readonly hasName: boolean;
}

/**
 * A required field, such as `.user.id` or `.2`. It must have one of the `values`, if they are given. Otherwise any
 * value matches, and `name` is the placeholder drawn for it.
 */
export interface FrameField {
  readonly path: string;
  readonly values?: readonly (string | number | boolean | null)[];
  readonly name?: string;
}

/**
 * One message. An arrow compiles to several if it uses `fold`, and so may a step. `from` and `to` index `lifelines`,
 * and are null for a found or lost message.
 */
export interface ContractMessage {
  readonly index: number;
  /** Index into `Contract.drawn`. */
  readonly drawn: number;
  readonly from: number | null;
  readonly to: number | null;
  /** `send` has no reply arrow, and matches a call, an async event or a lost event. */
  readonly kind: 'call' | 'reply' | 'send';
  /** For a reply, the message of its call. */
  readonly replyOf?: number;
  /** For a reply below an `alt` or an optional call, its other possible calls. `replyOf` is the last one. */
  readonly otherCalls?: readonly number[];
  /** The arrowhead expects no reply: `-)` or `-x`. */
  readonly oneWay?: true;
  readonly match: Matcher;
  /** The pattern that the binding gives, as it is written there. */
  readonly pattern?: string;
  /** The binding's `line`: the phrases by which a log without senders and receivers shows this message. */
  readonly phrases?: readonly string[];
  /** `free` (a crossed arrow): the message may be lost. `never`: it must be lost. By default it must be received. */
  readonly receipt?: 'free' | 'never';
  /** It may be lost only because its fan-out counts answers. Unlike a crossed arrow, its copy then stops. */
  readonly isLossUndrawn?: true;
  /** The call may be retried `max` times, after no reply or one of the statuses in `on`. */
  readonly retry?: { readonly max: number; readonly on: readonly number[] };
  /** The binding says `retry: 0`. Recorded calls may otherwise be retried. */
  readonly isNeverRetried?: true;
  /** A retry of an enclosing call may repeat this write. */
  readonly idempotent?: true;
  /** Why the caller may carry on after an injected failure of this call. */
  readonly mayFail?: string;
  /**
   * Marks an entry copy: a duplicate of message `of`, for the case in which that message is the first event inside a
   * guarded operand or a `critical` fragment. Only then must the event satisfy `guards`, and only then does it open
   * `criticals` (outermost first). A reply that decides the fragment below it also has such copies.
   */
  readonly entry?: {
    readonly of: number;
    readonly outermost: 'guard' | 'critical';
    readonly guards: readonly number[];
    readonly criticals: readonly number[];
  };
  /** Whether the message carries the last parameter of `Contract.key`, by its drawn example text or by its pattern. */
  readonly keyed: boolean;
}

/**
 * The receipt of a message that is drawn further down than its send, so that other messages may overtake it. It comes
 * after `items[after]` of its `seq` node, and after the late receipts listed before it.
 */
export interface LateReceipt {
  readonly message: number;
  readonly after: number;
}

/**
 * The interaction term: the diagram's messages and fragments as a tree. `fragment` indexes `Diagram.fragments`. `keyed`
 * is true if the node contains a message with `ContractMessage.keyed`. The items of a `seq` are ordered as
 * `Contract.order` says. `concurrent` holds endless loops that run at the same time, and that each instance passes
 * through from first to last.
 */
export type Node =
  | { readonly kind: 'message'; readonly message: number }
  | {
      readonly kind: 'seq';
      readonly items: readonly Node[];
      /** The items are iterations of one loop. Only the checker generates this. */
      readonly iterations?: true;
      /** Receipts that do not directly follow their send, from top to bottom. */
      readonly late?: readonly LateReceipt[];
    }
  | {
      readonly kind: 'alt';
      readonly operands: readonly Node[];
      /** The fragment may be skipped, because it has one operand or is `optional` in the binding. */
      readonly optional: boolean;
      readonly fragment: number;
      readonly keyed: boolean;
    }
  | { readonly kind: 'opt'; readonly body: Node; readonly fragment: number; readonly keyed: boolean }
  | {
      readonly kind: 'loop';
      readonly body: Node;
      readonly min: number;
      /** null: no upper bound. */
      readonly max: number | null;
      /** Null for a loop generated by `times`. */
      readonly fragment: number | null;
      readonly keyed: boolean;
      /** Iterations for different values of this parameter run concurrently. */
      readonly each?: string;
      /** The iterations may overlap. `min` and `max` count all of them. */
      readonly parallel?: true;
      /** For a concurrent loop: it must handle every instance that the previous loop handled. */
      readonly required?: true;
      /** Set for one trace: the body happens once for each member. An index into `Contract.fanOuts`. */
      readonly fanOut?: number;
      /** Never set. It stays so that programs which name it still compile. */
      readonly mayStop?: true;
    }
  /** An operand whose first event must satisfy a guard. */
  | { readonly kind: 'guarded'; readonly guard: number; readonly body: Node }
  /** The body, or a non-empty prefix of it followed by one option. Other messages cannot interleave with it. */
  | {
      readonly kind: 'critical';
      readonly body: Node;
      readonly options: readonly Node[];
      readonly fragment: number;
      readonly keyed: boolean;
    }
  /** An optional body that ends the enclosing loop, parallel operand or diagram. */
  | { readonly kind: 'break'; readonly body: Node; readonly fragment: number; readonly keyed: boolean }
  /** `fragment` is -1 for concurrent steps. */
  | {
      readonly kind: 'par';
      readonly operands: readonly Node[];
      readonly fragment: number;
      /** At least one operand must have an event. Only the checker generates this. */
      readonly some?: true;
    }
  | { readonly kind: 'concurrent'; readonly loops: readonly Node[] };

/** A value that varies between instances. `example` is its text in the diagram, and `from` (CEL) reads it from an event. */
export interface Parameter {
  readonly name: string;
  readonly example?: string;
  readonly from?: string;
  /** Inferred from a placeholder such as `my-pod-xxx`, instead of declared in the binding. */
  readonly guessed: boolean;
}

/** A placeholder that has one value on all of these messages. */
export interface SharedPlaceholder {
  readonly name: string;
  /** The fragment of the loop in whose iterations the value may change. Null if it holds for the entire run. */
  readonly loop: number | null;
  readonly uses: readonly PlaceholderUse[];
  /** The binding has `same: true`, so an event without a value is reported. */
  readonly isRequired?: true;
}

/** A placeholder in the path or label of a message, or else in its `query`, a `field` of its frame, or an `expression` (CEL). */
export interface PlaceholderUse {
  readonly message: number;
  readonly query?: QueryParameter;
  readonly field?: string;
  readonly expression?: string;
}

/** A guard from the binding or from a branch's label, with the fragment and operand that it applies to. */
export interface Guard {
  readonly text: string;
  readonly when: string;
  readonly fragment: number;
  /** With `reply`, an index beyond the last operand stands for skipping the fragment. */
  readonly operand: number;
  /** If set, the guard tests this message above the fragment, instead of the first event of the operand. */
  readonly reply?: number;
  /** The arrows that the guard's `of` key in the binding selects as the reply to test. */
  readonly of?: readonly number[];
  readonly status?: BranchCondition;
  /** The conditions of the other operands, of which none may be true. */
  readonly unless?: readonly string[];
}

/** A fragment that the reply above it appears to decide but does not: any result of the reply may take any branch. */
export interface UntiedFragment {
  readonly fragment: number;
  readonly reply: number;
  /** The label of the reply lists several statuses. Otherwise it is prose. */
  readonly listsStatuses: boolean;
}

/** A pattern for events that need no arrow. Null matches any participant or kind. */
export interface EventPattern {
  readonly from: readonly Selector[] | null;
  readonly to: readonly Selector[] | null;
  readonly isReply: boolean | null;
  readonly match: Matcher;
}

/** A message that must never occur. */
export interface Forbidden extends EventPattern {
  readonly name: string;
  /** It is allowed if it matches an arrow. Otherwise a branch with a wrong label would look like one that was not taken. */
  readonly unlessDrawn?: true;
  /** The binding's `line`. A line of a log that has one of these becomes an event with the label of `match`. */
  readonly phrases?: readonly string[];
}

/** Deviations that are allowed for an instance with one of the `after` events. `omit` and `repeat` list contract messages. */
export interface ContractException {
  readonly reason: string;
  readonly after: readonly EventPattern[];
  /** If present, a trigger counts only if none of these events has happened yet. */
  readonly before?: readonly EventPattern[];
  readonly stop: boolean;
  readonly omit: readonly number[];
  readonly repeat: readonly number[];
  readonly ignore?: readonly number[];
  /** Reply statuses. */
  readonly fail: readonly number[];
}

/** When a lifeline exists: from the receipt of one contract message to the end of another. */
export interface Lifetime {
  readonly lifeline: number;
  readonly created: number | null;
  readonly destroyed: number | null;
  /**
   * A loop contains the lifeline's destruction but not its creation, so each iteration is taken to have a new
   * participant.
   */
  readonly renewed: boolean;
}

/**
 * The original form of an arrow that the binding removes or replaces. If an event matches this form, the binding is out
 * of date.
 */
export interface Replaced {
  readonly drawn: number;
  readonly kind: 'absent' | 'erratum';
  readonly from: number | null;
  readonly to: number | null;
  readonly match: Matcher;
}

/** A declared difference between diagram and system, with its reason. Every verdict lists these. */
export type ContractNote =
  | { readonly kind: 'absent' | 'unobservable' | 'erratum'; readonly drawn: number; readonly reason: string }
  | { readonly kind: 'unordered'; readonly drawn: number; readonly others: readonly number[]; readonly reason: string }
  | { readonly kind: 'standing'; readonly drawn: number; readonly reason: string };

/** A diagram compiled with its binding, ready to check. */
export interface Contract {
  readonly v: 1;
  readonly spec: { readonly name: string; readonly file: string; readonly dialect: Diagram['dialect'] };
  /** The path of the binding, or null if there is none. */
  readonly binding: string | null;
  /** The binding comes with the package, so the attributes that it names are not mistyped. */
  readonly isBindingShipped?: true;
  /** It expects the events of docs/kubernetes/implementers.md, so a trace in other words is translated for it. */
  readonly isOfControlPlane?: true;
  readonly order: Order;
  readonly lifelines: readonly Lifeline[];
  /** All arrows or steps in diagram order, including absent ones. */
  readonly drawn: readonly DrawnArrow[];
  /** The arrows that have a binding entry. */
  readonly bound?: readonly number[];
  /** The arrows that the Kubernetes vocabulary read. */
  readonly readings?: readonly ArrowReading[];
  /** Set if runs follow Kubernetes objects instead of `key`. */
  readonly flow?: Flow;
  /** The diagram's fragments, if it has any. */
  readonly fragments?: readonly DrawnFragment[];
  readonly messages: readonly ContractMessage[];
  readonly term: Node;
  readonly parameters: readonly Parameter[];
  readonly valueSettings?: ValueSettings;
  /** Set for one trace, if its events have fields that the labels name. */
  readonly values?: CheckedValues;
  readonly placeholders?: readonly SharedPlaceholder[];
  /** The placeholders that would be compared if `record` had not named them. Different values give only a warning. */
  readonly uncompared?: readonly SharedPlaceholder[];
  /**
   * The parameters that identify an instance, outermost first. If empty, each trace ID is an instance, or else the
   * entire trace.
   */
  readonly key: readonly string[];
  /** Set if the binding has `instance`: whether it chose the trace ID or the parameters in `key`. */
  readonly instance?: 'traceId' | 'key';
  /** The names of the values that may join requests into runs. Default: any. */
  readonly join?: readonly string[];
  /** Only requests whose entry call returned this status are checked. */
  readonly entryStatus?: StatusRule;
  /** With recorded calls: the names of the tests to check, and of those to leave out. `*` matches any text. */
  readonly tests?: { readonly only?: readonly string[]; readonly except?: readonly string[] };
  /** With recorded calls: what the lock file says. A contract with a binding and without this allows only drawn paths. */
  readonly lock?: LockState;
  /**
   * If the binding says `needs review` or `not a call`: the contract in which those arrows keep their messages. Recorded
   * calls need them to tell what is drawn inside which call.
   */
  readonly unmarked?: Contract;
  /** The binding's `checked`: of each group of arrows with one address, at least `count` must be checked. */
  readonly checked?: readonly { readonly arrows: readonly number[]; readonly count: number }[];
  /** How to report a reply that is sent while a call without a reply arrow is still open. The default is a warning. */
  readonly unawaited?: 'violate' | 'allow';
  /** A CEL condition. Other events are ignored. */
  readonly only?: string;
  /** Pairs of messages (earlier, later) whose order in the diagram is not required. */
  readonly unordered: readonly (readonly [number, number])[];
  /** Pairs of messages (earlier, later) that the binding orders explicitly. */
  readonly ordered?: readonly (readonly [number, number])[];
  /** Pairs (earlier, later) that stay ordered because an unobservable message certainly lies between them. */
  readonly bridged: readonly (readonly [number, number])[];
  /** Preconditions. Each message must occur at some time before the message `before`. */
  readonly standing: readonly { readonly message: number; readonly before: number | null }[];
  /** Events between drawn participants that match nothing are violations. */
  readonly closed: boolean;
  /** `closed: writes`: among the unmatched events between drawn participants, only writes are violations. */
  readonly closedToWrites?: true;
  /**
   * The pairs of lifelines, smaller index first, that the document's topology connects, if it has one. A lifeline
   * outside the topology is connected to all others.
   */
  readonly connections?: readonly (readonly [number, number])[];
  readonly fanOuts?: readonly FanOut[];
  readonly unreadTexts?: readonly UnreadText[];
  /** How arguments and labels are read if events have their fields. In a contract for one trace, how they were read. */
  readonly textReadings?: readonly TextReading[];
  /** Set for one trace, if some lifeline has `members`. */
  readonly hasMembers?: true;
  /** Set for one trace, if some nodes were assumed to be a participant. */
  readonly roles?: Roles;
  readonly guards?: readonly Guard[];
  readonly untied?: readonly UntiedFragment[];
  readonly exceptions?: readonly ContractException[];
  /** The rules that the diagram states in words or its binding in `within` and `exclusive`, and the texts that may be one. */
  readonly rules?: readonly Rule[];
  readonly unreadRules?: readonly UnreadRule[];
  readonly forbidden?: readonly Forbidden[];
  /** A phrase. The lines of a log before the first one with it are left out. */
  readonly since?: string;
  /** The event that ends an instance. */
  readonly ends?: EventPattern;
  /**
   * `once`: an instance runs through the diagram only once. `found`: a source has found the run, so it lasts while any
   * arrow may follow.
   */
  readonly runs?: 'once' | 'found';
  /** An error reply whose arrow is missing or names no status is a violation instead of a note. */
  readonly errors?: 'violate';
  /** How far two clocks may differ, if the binding or the config says so. */
  readonly skewMs?: number;
  readonly lifetimes?: readonly Lifetime[];
  readonly replaced?: readonly Replaced[];
  /** The arrows and steps whose entry was written for another `text`. The diagram cannot pass until that is settled. */
  readonly outdated?: readonly { readonly drawn: number; readonly text: string }[];
  /** Unresolved references, which are not checked. */
  readonly gaps?: readonly DrawnReference[];
  /** References that were replaced by the diagram they name. */
  readonly inlined?: readonly (DrawnReference & {
    readonly name: string;
    readonly from: string;
    readonly arrows: number;
  })[];
  readonly notes: readonly ContractNote[];
  /** What the binding and the config say in so many words. It settles findings, and changes no run. */
  readonly written?: Written;
}

/** The keys that a binding or the config has, even if they only repeat a default. */
export interface Written {
  /** The binding, also if it has only `accept`. */
  readonly file?: string;
  /** Without a binding: the name by which one would select the diagram. */
  readonly diagram?: string;
  /** Each key with its value, which is empty for a list or a map. */
  readonly settings: Readonly<Record<string, string>>;
  /** By kind of finding: the subjects that it accepts. */
  readonly accept: Readonly<Record<string, readonly string[]>>;
  /** The arrows that are `untested`, as indexes into `drawn`. */
  readonly untested: readonly number[];
  /** The arrows whose `times` allows none, as indexes into `drawn`. */
  readonly optional: readonly number[];
  /** The arrows that are crossed or have `mayFail`, as indexes into `drawn`. */
  readonly fallible: readonly number[];
  /** The loops whose `times` it gives, as indexes into `fragments`. */
  readonly countedLoops: readonly number[];
  /** The numbered steps that have messages and no `drawn`, as indexes into `drawn`. */
  readonly untiedSteps?: readonly number[];
}
