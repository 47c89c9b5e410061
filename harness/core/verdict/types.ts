import type { Contract, DrawnArrow, LockEntry, Order, RuleText } from '../contract/index.ts';
import type { CodeSite, Attribute, SourcedEvent } from '../trace/index.ts';
import type { EditedDiagram, Remedy } from './remedy.ts';
import type { Finding, Note } from './findings.ts';
import type { Outcome } from './kinds.ts';
import type { RawText, UsedNames, ShownText } from '../base/secrets/index.ts';

export type { Outcome };

/** The ways in which a trace can violate a diagram or its binding. */
export type ViolationKind =
  /** The event occurred before `mustFollow`. */
  | 'out-of-order'
  /** `arrow` never occurred. */
  | 'missing'
  /** The arrow had already occurred and may not repeat here. */
  | 'repeated'
  /** The arrow is no longer possible: another branch was chosen, or the run had ended. */
  | 'unexpected'
  /** The reply has the wrong status. */
  | 'wrong-status'
  /** A placeholder has another value than it had in `mustFollow`. */
  | 'wrong-value'
  /** With `closed`, a message between participants of the diagram matches no arrow. */
  | 'not-drawn'
  /** The document's topology does not connect the sender and the receiver. */
  | 'no-such-connection'
  /** The event entered a branch whose guard in the binding is false. */
  | 'wrong-branch'
  /** The participant had been destroyed. */
  | 'after-destruction'
  /** The arrow missed the binding's deadline, which is measured from `mustFollow`. */
  | 'too-late'
  /** The binding forbids this message. */
  | 'forbidden'
  /** The arrow never occurred. `event` resembles it but has a different sender or receiver. */
  | 'wrong-participant';

/** A trace event quoted in a verdict. `source` and `line` give its location in the trace. */
export interface QuotedEvent {
  readonly seq: number;
  readonly source: string;
  readonly line: number;
  /** Present if an earlier event is on the same line. */
  readonly column?: number;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly label: RawText;
  /** The label with the values of the drawn fields, as in `charge(orderId=2, amount=500)`. */
  readonly shown?: string;
  readonly status?: number;
  readonly time?: number;
  /** These fields are copied from the trace event. */
  readonly receivedTime?: number;
  readonly id?: string;
  readonly replyTo?: string;
  readonly traceId?: string;
  readonly attributes?: Readonly<Record<string, Attribute>>;
}

/** One difference between the trace and the diagram. Arrow numbers are indexes into `SpecVerdict.arrows`. */
export interface Violation {
  /** For a difference from the lock: a short form of `text`. */
  readonly change?: string;
  readonly kind: ViolationKind;
  /** The arrow that is wrong or missing; null where the event matches none. */
  readonly arrow: number | null;
  readonly event: QuotedEvent | null;
  /** For `out-of-order`, the arrow that must come first. For `missing`, an arrow that occurred without it. */
  readonly mustFollow: number | null;
  /** The arrows allowed at this point. For `wrong-status`, the replies that another status would match. */
  readonly expected: readonly number[];
  /** For `wrong-status`: the status is drawn for another arrow of the same request, so a lost event could explain it. */
  readonly isDrawnElsewhere?: true;
  /** The sentence of the diagram that it breaks. */
  readonly rule?: RuleText;
  /** For `out-of-order`: the arrow's caller went on without waiting for it. */
  readonly isUnawaited?: true;
  /** The members of a group that it is about: those at fault, or those that had answered. */
  readonly members?: readonly string[];
  /** For a count that fell short. All three include the waiting node if it counts itself. */
  readonly count?: { readonly answered: number; readonly needed: number; readonly size: number };
  /**
   * Set if later stages treat it specially. Left out of JSON. `retry`: it is about the attempts of one call.
   * `ignored-error`: the run went on after an undrawn error. `open-iteration`: the previous iteration had not finished.
   * `overlap-hint`: the text already says how to let iterations overlap. `pod-count`: it is that of a `countRun`.
   * `shards`: two runs of different shards break a rule. `hold`: the text says which arrow the grid was holding.
   * `recovery`: a node or a client failed after a fault had healed. `lost`, `stale`, `doubled`: a run was read back so.
   */
  readonly topic?:
    | 'retry'
    | 'ignored-error'
    | 'open-iteration'
    | 'overlap-hint'
    | 'pod-count'
    | 'shards'
    | 'hold'
    | 'recovery'
    | 'lost'
    | 'stale'
    | 'doubled'
    | undefined;
  /** A readable description. Its wording may change between releases. */
  readonly text: ShownText;
}

/** An event and the arrow that consumed it in this instance, or null if none did. */
export interface Excerpt {
  readonly event: QuotedEvent;
  readonly arrow: number | null;
  readonly violating: boolean;
  /** The members at the two ends, where those are on lifelines with members. */
  readonly members?: { readonly from?: string; readonly to?: string };
  /** With a rule between runs: the event is of the other run. */
  readonly isOfOtherRun?: true;
  /** Only in a timeline: it is no message, but a fault that the grid played, or its end. */
  readonly isFault?: true;
  /** An answer that had arrived when a count fell short. */
  readonly isCounted?: true;
  /** Only in a timeline whose messages overlap: the places of its send and its receipt among those of all rows. */
  readonly ranks?: readonly [sent: number, received: number];
  /** Only in a timeline: the earlier hops of a relayed message. */
  readonly hops?: readonly QuotedEvent[];
}

/** A line of a run in a log that is no arrow. Its event has only a place and the text of the line. */
export interface OtherLine extends Excerpt {
  /** Each line with these words was written while a failing run lasted. */
  readonly isUnusual: boolean;
  /** It has the level or the words of an error. */
  readonly isAlarming: boolean;
}

/**
 * One edit to a trace. `skip` removes an event that resembles `arrow`. `missing` inserts the message of `arrow`, at
 * the latest just before the event `before` (null: at the end). The other kinds accept an event although its `status`
 * is wrong, its branch's `guard` is false, or it was `received` when it must be lost.
 */
export type AlignmentEdit =
  | { readonly kind: 'skip' | 'status' | 'guard' | 'received'; readonly event: QuotedEvent; readonly arrow: number }
  | { readonly kind: 'missing'; readonly arrow: number; readonly before: QuotedEvent | null };

/**
 * The fewest edits that make a failed run conform, or the limit that stopped the search. A message's send and receipt
 * count as one edit. `cost` is the number of edits; at most 20 are listed, in trace order.
 */
export type Alignment =
  | { readonly kind: 'found'; readonly cost: number; readonly edits: readonly AlignmentEdit[] }
  | { readonly kind: 'not-computed'; readonly reason: string };

/** The result for one run through the diagram, such as one request. */
export interface InstanceVerdict {
  /** The values that identify the instance, such as `{pod: "web-1"}`. Empty if the contract has no key. */
  readonly key: Readonly<Record<string, string>>;
  /** Starts at 1. The same key can run through the diagram several times. */
  readonly run: number;
  /** The contract has a key, but no event of this run carries it. */
  readonly isUnnamed?: true;
  /** With recorded calls: the run only leaves out drawn calls, which the lock can accept if other runs make them. */
  readonly isAcceptable?: true;
  readonly outcome: Outcome;
  /** Explains the outcome, for example that the run began before the trace or that a limit was exceeded. */
  readonly reason?: string;
  /** The finding whose text is `reason`. Left out of JSON. */
  readonly finding?: Finding;
  /** From the monitor. They become notes of the diagram, so no verdict keeps them. */
  readonly valueNotes?: readonly ValueNote[];
  /** From the monitor, if the diagram has rules: the events that arrows consumed. No verdict keeps them. */
  readonly steps?: readonly {
    readonly sourced: SourcedEvent;
    readonly arrow: number;
    readonly item: string;
    readonly hasKey: boolean;
  }[];
  /** The number of events that arrows consumed. */
  readonly events: number;
  readonly violations: readonly Violation[];
  /**
   * Present if the diagram itself is violated, not just a binding rule. With the `finish` option, it also lists the
   * messages that would complete an incomplete instance.
   */
  readonly alignment?: Alignment;
  /** For an unfinished instance, the arrows that are required or allowed next. */
  readonly expected: readonly number[];
  /** The trace around the first violation, or around the end of an unfinished instance; empty when it conforms. */
  readonly excerpt: readonly Excerpt[];
  /** Unless it conforms: the errors that its spans recorded, and the code location of its first violation. */
  readonly codeSites?: readonly CodeSite[];
  /** The events of this run in order, from its start. Collected only for the HTML report, and left out of JSON. */
  readonly timeline?: readonly Excerpt[];
  /** Unless it conforms: its lines that are no arrow. Collected only for reports, and left out of JSON. */
  readonly otherLines?: readonly OtherLine[] | undefined;
  /** How often each arrow occurred, by arrow index. Zero counts are left out. */
  readonly taken: Readonly<Record<number, number>>;
  /** With a nested key: choices that the instances of one outer key covered together. Only the first of them has it. */
  readonly sharedChoices?: readonly { readonly fragment: number; readonly kind: 'none' | 'many' }[];
}

/** Whether a drawn call was checked, or why not. */
export type CallStatus =
  /** It was compared with the trace, whether it holds or has a violation. */
  | 'checked'
  /** It is not known which operation it means, or it is drawn inside such a call. */
  | 'needs-review'
  /** No test or request got there. */
  | 'not-reached'
  /** It is behind a mock in every test. */
  | 'mocked'
  /** The call happens, but another participant makes it. */
  | 'other-sender'
  /** The recording cannot show it. */
  | 'not-recorded'
  /** The binding declares that no trace can show it. */
  | 'unobservable';

/** The result for one arrow, over all instances. */
export interface ArrowVerdict extends DrawnArrow {
  /** The number of events it consumed, and of instances in which it consumed at least one. */
  readonly events: number;
  readonly instances: number;
  /** The number of violations attributed to it. */
  readonly violations: number;
  /**
   * `unseen`: no event matched. `absent`: the binding says that the system never sends it. `unobservable`: the trace
   * cannot show it. `standing`: it is a precondition, established before the run.
   */
  readonly status: 'conforms' | 'violates' | 'unseen' | 'absent' | 'unobservable' | 'standing';
  /** Exactly the drawn calls have it, so no reply, and no arrow that is `absent` or `not a call`. */
  readonly callStatus?: CallStatus;
  /** For a call that needs review only because it is drawn inside another: the line of that arrow. */
  readonly waitsFor?: number;
  /** Why the arrow is unchecked, absent, unobservable, a precondition or an erratum (corrected by the binding). */
  readonly reason?: string;
  readonly erratum: boolean;
  /** The relays that the message passes through, although the diagram does not show them. */
  readonly via?: readonly string[];
  /** Present if the trace differs from the arrow: the label or status of the first event that the binding accepted for it. */
  readonly sent?: string;
  /**
   * The arrow was not checked as drawn. `contradicted`: its binding matches another method, path, key or status, and
   * declares no difference. `outdated`: its binding was written for another text.
   */
  readonly mismatch?: 'contradicted' | 'outdated';
  /** Percentiles of the time from send to receipt, if the trace has both times. */
  readonly latencyMs?: { readonly p50: number; readonly p95: number; readonly max: number };
}

/** A message between participants of the diagram that matched no arrow, and how often it occurred. */
export interface UnmatchedTraffic {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly events: number;
}

/** A write that no arrow matches. `from` and `to` are the diagram's names, and `label` has placeholders for IDs. */
export interface UndrawnWrite extends UnmatchedTraffic {
  readonly kind: 'call' | 'async';
  /** Where it first occurred. */
  readonly first: { readonly source: string; readonly line: number; readonly traceId?: string };
}

/**
 * How much of the diagram the trace exercised: arrows, branches, and zero, one or several iterations of each loop.
 * Parts that cannot be observed are not counted.
 */
export interface Coverage {
  /** The number of arrows, branches and iteration counts seen, out of `possible`. */
  readonly seen: number;
  readonly possible: number;
  /** Rounded down, so that 100 means all; 0 where nothing could be seen. */
  readonly percent: number;
  /** The same counts for arrows alone. */
  readonly arrows: { readonly seen: number; readonly possible: number };
  /** Fragments in diagram order, except those without a choice (`rect`, `group`, `ref`). */
  readonly fragments: readonly FragmentCoverage[];
}

/** The coverage of one fragment, such as an `alt` or a `loop`. */
export interface FragmentCoverage {
  /** Index into `Diagram.fragments`. */
  readonly fragment: number;
  readonly kind: 'alt' | 'opt' | 'loop' | 'par' | 'critical' | 'break';
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The text of its first operand. */
  readonly text: string;
  readonly choices: readonly ChoiceCoverage[];
}

/**
 * One path through a fragment: a branch (`operand`), skipping it (`none`), or a loop's iteration count. `instances`
 * counts the instances that followed it. The status `left-out` means that the trace cannot show it.
 */
export interface ChoiceCoverage {
  readonly kind: 'operand' | 'none' | 'zero' | 'one' | 'many';
  /** For an operand: its position, its text, its line. */
  readonly operand?: number;
  readonly text?: string;
  readonly line?: number;
  readonly instances: number;
  readonly status: 'seen' | 'unseen' | 'left-out';
}

/** A participant that stands for several nodes. `members` has the first 20. */
export interface GroupVerdict {
  readonly participant: string;
  readonly size: number;
  readonly members: readonly string[];
}

/** The result of checking a trace against one diagram. */
export interface SpecVerdict {
  readonly v: 1;
  readonly spec: Contract['spec'];
  readonly binding: string | null;
  readonly order: Order;
  readonly outcome: Outcome;
  readonly reason?: string;
  /** The finding whose text is `reason`. Left out of JSON. */
  readonly finding?: Finding;
  readonly arrows: readonly ArrowVerdict[];
  readonly coverage: Coverage;
  readonly instances: readonly InstanceVerdict[];
  /** The number of conforming runs that are counted but not listed in `instances`. */
  readonly unlisted?: number;
  /** The number of further instances of each outcome that were left out to limit the size. */
  readonly omitted?: Readonly<Partial<Record<Outcome, number>>>;
  readonly key: readonly string[];
  /** Present if some participant has members in this trace. */
  readonly groups?: readonly GroupVerdict[];
  /** The diagram was checked against recorded function calls, so its instances are runs inside tests. */
  readonly isOfCalls?: true;
  /** The Kubernetes vocabulary read the diagram, and its instances are runs that follow objects. */
  readonly isOfObjects?: true;
  /** Those objects may be of any kind, and the trace is an audit log. */
  readonly isOfAnyKind?: true;
  /**
   * With recorded calls: what the tests are held to. `lock`: the paths that the lock remembers. `binding`: there is no
   * lock, so every test must follow the diagram to its end or to an error. `diagram`: there is no binding either, so a
   * run that stops early, or a guessed call, blocks a pass.
   */
  readonly policy?: 'lock' | 'binding' | 'diagram';
  readonly counts: {
    /** Events read, events consumed by an arrow of this spec, and events unrelated to this spec. */
    readonly events: number;
    readonly taken: number;
    readonly outside: number;
  };
  /** Traffic between drawn participants that matched no arrow, most frequent first, at most 20 rows. */
  readonly unmatched: readonly UnmatchedTraffic[];
  /** For a grid: the number of scenarios with each result. `instances` lists the runs of only one of them. */
  readonly scenarios?: {
    readonly holds: number;
    readonly fails: number;
    /** Those that neither hold nor violate. Absent if there are none. */
    readonly inconclusive?: number;
    readonly notReached: number;
    /** Those that were left out, because they could not change a failure. The other counts do not include them. */
    readonly notPlayed?: number;
  };
  /** With `read`: the runs that were read back. A grid counts those of all its scenarios. */
  readonly readBack?: ReadCounts;
  /** For a grid: what differed between this diagram's scenarios. */
  readonly varied?: Varied;
  /** The events behind `unmatched`, in order. Collected with the timelines, and left out of JSON. */
  readonly unmatchedEvents?: readonly QuotedEvent[] | undefined;
  /** For a grid's scenario with a wrong number of pods: a run that shows it. Only the HTML and Markdown reports draw it. */
  readonly countRun?: InstanceVerdict | undefined;
  /** The writes among that traffic, if there are any: most frequent first, at most 100 rows. */
  readonly undrawnWrites?: readonly UndrawnWrite[];
  /** The number of further rows that were left out. */
  readonly undrawnWritesOmitted?: number;
  /** Everything that was guessed, skipped or is worth knowing. JSON has their texts, as `remarks`. */
  readonly notes: readonly Note[];
  /** If notes prevent a pass: the lines that settle them. */
  readonly settlement?: Settlement | undefined;
  /** It is `incomplete` because it checks fewer calls than the binding or the lock lists. Left out of JSON. */
  readonly hasLostCalls?: true | undefined;
  /** With recorded calls: the result of each stage of the check, for `--verbose`. Left out of JSON. */
  readonly stages?: readonly { readonly name: string; readonly lines: readonly string[] }[] | undefined;
  /** The arguments, conditions and loop labels that were not checked. Reporters add the notes. They change no outcome. */
  readonly uncheckedTexts?: readonly UncheckedText[];
  /** With recorded calls: the arrows below which a note was read as the end of a call. Left out of JSON. */
  readonly arrowsAboveExits?: readonly number[] | undefined;
  /** The rules that the diagram states in words. */
  readonly rules?: readonly RuleText[];
  /** Counts the arrows that have a `callStatus`. Present if one was not checked, so that a pass conforms only in part. */
  readonly calls?: { readonly checked: number; readonly drawn: number };
  /** With recorded calls: present if some tests in the lock did not run. */
  readonly partialRun?: PartialRun;
  /** From `asdrawn check`, for a diagram that fails: the changes that would make it pass, the most exact first. */
  readonly remedies?: readonly Remedy[];
  /** After the first remedy that edits the diagram. Collected only for HTML and Markdown, and left out of JSON. */
  readonly edited?: EditedDiagram | undefined;
  /** A limit ended the search for remedies. `asdrawn update` may find more. */
  readonly isRemedySearchCut?: true;
  /** With recorded calls: the paths of the tests. Left out of JSON. */
  readonly paths?: PathReport | undefined;
  /** What the diagram and its binding refer to. Reports show the values of only those fields. Left out of JSON. */
  readonly used?: UsedNames | undefined;
  /** Present when this spec counts towards the exit code differently from its `outcome`. */
  readonly waiver?: Waiver;
}

/** A run is `unknown` if it was not confirmed, so it may be absent. The last three counts are failures among the first two. */
export type ReadCounts = Readonly<Record<'confirmed' | 'unknown' | 'lost' | 'stale' | 'doubled', number>>;

/** An argument, other words of an arrow's label, a condition, loop label or note. The first two have the position of their arrow. */
export interface UncheckedText {
  readonly kind: 'argument' | 'prose' | 'condition' | 'loop' | 'note';
  readonly text: string;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** How it was read, and what would check it. The wording may change between releases. */
  readonly how: string;
}

/** The lines that settle the blocking notes of a verdict. */
export interface Settlement {
  /** A binding, which need not exist yet, or the config. */
  readonly file: string;
  /** Where in that file, unless its end will do. */
  readonly place?: string;
  readonly lines: readonly string[];
  /** What would go unnoticed with them. */
  readonly givesUp: readonly string[];
}

/** The tests in the lock that did not run, and the unchecked arrows that this run therefore did not have to reach. */
export interface PartialRun {
  readonly testsNotRun: readonly string[];
  readonly arrows: readonly number[];
}

/** The lock entry that describes the recorded calls, and the calls that are in neither the diagram nor the lock. */
export interface PathReport {
  readonly entry: LockEntry;
  readonly newSteps: readonly NewStep[];
  /** What is missing from the runs that stop early without an error. */
  readonly earlyExits: readonly Violation[];
}

/** An undrawn call between two participants, with a label for its arrow and a run that made it. */
export interface NewStep {
  readonly text: string;
  readonly event: QuotedEvent;
  readonly location: string | undefined;
  readonly run: InstanceVerdict;
  /** The write that it makes, named as in the lock. Its receiver need not be a participant yet. */
  readonly write?: string;
}

/**
 * An exception to the usual exit code. `unexercised`: the spec is vacuous, and that is allowed. `expected-failure`: it
 * violates, as expected. `unexpected-pass`: it was expected to violate but conforms, which fails the run.
 */
export interface Waiver {
  readonly kind: 'unexercised' | 'expected-failure' | 'unexpected-pass';
  readonly reason: string;
}

/** The combined result for all diagrams. `specs/verdict.schema.json` describes its JSON form. */
export interface RunVerdict {
  readonly v: 1;
  readonly outcome: Outcome;
  readonly exitCode: 0 | 1 | 3 | 4;
  readonly specs: readonly SpecVerdict[];
  /** The required coverage and the coverage of all specs together, in percent. Too little fails the run. */
  readonly minCoverage?: { readonly percent: number; readonly reached: number };
  /** A command that repeats this run. */
  readonly replay?: string;
  /** For a grid: what differed between the scenarios of any diagram. */
  readonly varied?: Varied;
  /** For a run of a scenario: the invariants that do not hold. */
  readonly failedInvariants?: readonly FailedInvariant[];
  /** For a run of a scenario: the state that the system did not reach in time. */
  readonly stuck?: string;
  /** For a run of a scenario: the checks that need something which the system does not provide. */
  readonly notChecked?: readonly { readonly name: string; readonly needs: readonly string[] }[];
}

/** Whether scenarios were played with more than one replica count, and with more than one set of delays. */
interface Varied {
  readonly replicas: boolean;
  readonly timings: boolean;
}

/** A property of a scenario's run that diagrams cannot express, and that does not hold. */
export interface FailedInvariant {
  readonly name: string;
  readonly message: string;
  /** The events that show it, in trace order. Absent if the invariant is about the final state. */
  readonly events?: readonly QuotedEvent[];
  /** What the invariant requires. */
  readonly requirement?: string;
}

/** A value that differs, or that could not be compared. `key` says what, and `first` where. */
export interface ValueNote extends Pick<Note, 'kind' | 'subjects'> {
  readonly key: string;
  readonly first: string;
  readonly fix?: string;
}
