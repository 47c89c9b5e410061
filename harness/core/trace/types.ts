/**
 * An event is one occurrence of a message. A trace lists events in an order that is consistent with causality.
 * JSON Schema of one line: specs/trace-event.schema.json.
 */
import type { FaultFacts } from './faults.ts';
import type { ReadFacts } from './reads.ts';
import type { WireFacts } from './wire.ts';
import type { RawText } from '../base/secrets/index.ts';
import type { LineFacts } from './log-lines/types.ts';

/** `call` expects a `reply`; `async` is a message without one; `lost` was sent and not received; `self` has one participant. */
export type EventKind = 'call' | 'reply' | 'async' | 'lost' | 'self';

/** The value of an event attribute. */
export type Attribute = string | number | boolean;

/** One message between two participants. See docs/reference/trace-format.md. */
export interface TraceEvent {
  /** Position of the send in its domain; strictly increasing along a trace of one domain. */
  readonly seq: number;
  readonly from: string;
  readonly to: string;
  readonly kind: EventKind;
  readonly label: RawText;
  /** Unique in the trace. */
  readonly id?: string;
  /** For a reply, the `id` of its call. */
  readonly replyTo?: string;
  /** Position of the receipt, in `receivedDomain`. Without it the event has one position, and `point` says which. */
  readonly receivedSeq?: number;
  /** For an event with one position: which end was recorded; `both` (the default): one instant on both lifelines. */
  readonly point?: 'send' | 'receive' | 'both';
  /** Milliseconds since the epoch, fractions allowed, of the send and of the receipt. */
  readonly time?: number;
  readonly receivedTime?: number;
  /** The clock domain of `seq` and `time`. Events without it share one default domain. */
  readonly domain?: string;
  /** The clock domain of `receivedSeq` and `receivedTime`. Default: `domain`. */
  readonly receivedDomain?: string;
  /** Status of a reply: an HTTP or gRPC status code. */
  readonly status?: number;
  /** The `id` of the event that the sender was handling. */
  readonly parent?: string;
  /** IDs of other events that were sent before this one. Those addressed to its sender were also received before it. */
  readonly causes?: readonly string[];
  readonly traceId?: string;
  readonly attributes?: Readonly<Record<string, Attribute>>;
  /** The trace did not record `kind`, so the checker decides it again for each diagram. */
  readonly isKindInferred?: true;
  /**
   * The `id` of the call that a reply without `replyTo` probably answers, if that is not the latest open call. The checker
   * infers it, so it rules out no other call. It is not part of the trace file format.
   */
  readonly likelyReplyTo?: string;
  /** Present on events that were converted from spans. It is not part of the trace file format. */
  readonly span?: SpanFacts;
}

/** An event and where it was read: `source` is a file name or URL, `line` 1-based in it. */
export interface SourcedEvent {
  readonly event: TraceEvent;
  readonly source: string;
  readonly line: number;
  /** Present if an earlier event is on the same line, as in an array without line breaks. 1-based. */
  readonly column?: number;
}

/**
 * A trace in memory. `begun`: it has a begin marker, so an instance that starts in the middle of the diagram is a
 * violation. `ended`: it has an end marker, so a missing message is a violation.
 */
export interface Trace {
  readonly events: readonly SourcedEvent[];
  readonly begun: boolean;
  readonly ended: boolean;
  /** Participants, by traced name, whose messages this source cannot record. Their arrows are listed as unobservable. */
  readonly unobservable?: readonly { readonly participant: string; readonly reason: string }[];
  /** Known data loss, such as "3 spans were rejected". A pass or a missing message is then inconclusive. */
  readonly losses?: readonly string[];
  /** Present if the trace has recorded function calls. */
  readonly calls?: CallsFacts;
  /** Some times are written without a fraction of a second. A log that has no other is no more exact than that. */
  readonly hasWholeSeconds?: true;
  /** Some times are numbers whose size shows no unit, or local times, which jump when summer time begins. */
  readonly timesLack?: 'unit' | 'zone' | undefined;
  /** Present if the trace was merged from several logs. */
  readonly merge?: MergeFacts;
  /** Present if the events were made from a log without senders and receivers. Its fields may change between releases. */
  readonly lines?: LineFacts;
  /** Present if the grid played faults in it. The diagram then promises less. */
  readonly faults?: FaultFacts;
  /** Present if the grid reads its runs back. */
  readonly reads?: ReadFacts;
  /** Under faults, by trace ID: why the recording cannot show whether the run had its arrows. */
  readonly unreadableRuns?: ReadonlyMap<string, string>;
  /** Under faults, for pictures only: the resends and the lost messages. One with the `seq` of an event replaces that. */
  readonly uncheckedSends?: readonly SourcedEvent[];
  /** Present if it is a record of the wire. It then has no events, since each diagram finds its own in the messages. */
  readonly wire?: WireFacts;
}

/** What the order of a merged trace rests on. Its positions are one of the possible orders between the logs. */
export interface MergeFacts {
  /** The name of each participant's log. Empty if the events have their own domains. */
  readonly logs: ReadonlyMap<string, string>;
  /** The participants that sent messages, but have no log. */
  readonly unlogged: readonly string[];
  /** The files that only their times put in order. */
  readonly orderedByTime: readonly string[];
  /** The times that events of several such files share. */
  readonly tiedTimes: ReadonlySet<number>;
  /** The first pairs of events with such a time that one participant has, in their guessed order. */
  readonly ties?: readonly (readonly [SourcedEvent, SourcedEvent])[];
  /** If the trace is one list that was sorted by time against its own order: the row of the event at a position. */
  readonly rowAt?: (position: number) => number;
  readonly doubts: readonly MergeDoubt[];
  /** The time of the send or receipt at a position, on the clock of its own log. */
  readonly timeAt?: (position: number) => number;
  /** The clock of the event at a position, if one file may have several. */
  readonly clockAt?: (position: number) => string | undefined;
}

/** Why a merged trace may not be what happened. It concerns only diagrams that draw its `event` and `field`, if it has them. */
export interface MergeDoubt {
  readonly reason: string;
  readonly event?: SourcedEvent;
  readonly field?: string;
}

/** What was known about a project's source when its calls were recorded. Paths are relative to the project. */
export interface CallsFacts {
  /** The files whose calls were recorded. */
  readonly units: readonly SourceUnit[];
  /** The drawn function names, as the source spells them. Their calls were recorded in every file. */
  readonly functions: readonly string[];
  /** The drawn function names that the source lacks, with the commit that removed or renamed each, if git knows it. */
  readonly absent: readonly {
    readonly name: string;
    readonly commit?: string;
    readonly renamedTo?: string;
    /** An edit that is not committed yet removed it. */
    readonly isEdited?: boolean;
  }[];
  /** What could not be recorded: a file, or else a process. */
  readonly gaps: readonly { readonly reason: string; readonly file?: string }[];
  /** The classes of the project, with the names of the types that each extends or implements. */
  readonly classes?: readonly { readonly name: string; readonly bases: readonly string[] }[];
  /**
   * For each drawn function: the files that call it without declaring it. For a participant's class or file, and for a
   * variable in a binding: the files that call a drawn function and have that word.
   */
  readonly mentions?: readonly { readonly name: string; readonly files: readonly string[] }[];
  /** The other names that a variable of a binding has in a file, such as the parameter of a helper. */
  readonly aliases?: readonly { readonly name: string; readonly file: string; readonly alias: string }[];
  /** The calls of drawn names that the participants' source makes on built-in collections. */
  readonly collectionCalls?: readonly CollectionCall[];
  /** Calls to mocks may be missing, although their callers were recorded. */
  readonly unseenMocks?: boolean;
  /** All functions of `units` were recorded, whatever the diagrams name. */
  readonly isBroad?: boolean;
  /** The names of all its calls. */
  readonly seen?: readonly string[];
  /** The tests that have the title of a test in the lock. */
  readonly tests?: readonly TestStatus[];
  /** The IDs of the tests whose calls were left out, because they failed. */
  readonly failedTests?: readonly string[];
}

/** A call such as `cache.get()` on a map, list or set, which is never recorded. */
export interface CollectionCall {
  readonly file: string;
  readonly variable: string;
  readonly name: string;
}

/** Whether a test ran, is still in its file but did not run, or is no longer in that file. `id` is its name in the lock. */
export interface TestStatus {
  readonly id: string;
  readonly status: 'ran' | 'not-run' | 'gone';
  /** With `not-run`: the command failed, so this test may have failed or been prevented from running. */
  readonly mayHaveFailed?: true;
}

/** A source file with the names that it declares. */
export interface SourceUnit {
  readonly file: string;
  /** Its top-level classes, objects and functions. */
  readonly owners: readonly string[];
  /** Its functions and methods. */
  readonly functions: readonly string[];
}

/** What the spans behind an event recorded, beyond the fields of the trace format. */
export interface SpanFacts {
  readonly protocol: 'http' | 'rpc' | 'database' | 'messaging' | 'other';
  /** The name of the span's convention, if it is more specific than `protocol`. */
  readonly convention?: string | undefined;
  /** Other labels that an arrow may use for this event, such as the route or the short method name. */
  readonly labels: readonly RawText[];
  readonly sender: SpanEnd;
  readonly receiver: SpanEnd;
  /** The message's first span has no parent, so it began a new trace. */
  readonly startsTrace?: boolean;
  /** On a reply or one-way message: the operation failed. Use the checker's `outcomeOf`, which also reads the status. */
  readonly failed?: boolean | undefined;
  /** On a reply: none reached the caller. `presumed`: the only sign of that is a client span without a status. */
  readonly noResponse?: 'certain' | 'presumed' | undefined;
  /** On a failed reply: the error only says that a store has no such row, key or persisted query. */
  readonly isMiss?: true | undefined;
  /** `missing-parent`: a parent or linked span was not recorded. `batch`: one span processed messages of several traces. */
  readonly gap?: 'missing-parent' | 'batch' | undefined;
  /** A library sent it on its own, as with `PING` or `BEGIN`, so it counts only if an arrow names it. */
  readonly isHousekeeping?: boolean | undefined;
  /** The span does not record its key or table, so only its command can be checked. */
  readonly isTargetHidden?: true | undefined;
  /**
   * On a self-message, the `id` of the self-message around it. On a call, the ID of a client span that covers it and its
   * other attempts.
   */
  readonly outer?: string | undefined;
  /** The ID of a span that held this operation and others, such as a pipeline. */
  readonly batch?: string | undefined;
  /** The checker sets this if one arrow stands for this command and for equal ones later in its batch. */
  readonly standsForRepeats?: true;
  /** The caller recorded no client span, so its times come from the receiver, whose clock may differ. */
  readonly hasBorrowedTimes?: boolean | undefined;
  /** On a self-message: the in-process participant that it starts, such as a tool. */
  readonly component?: SpanComponent | undefined;
  /** The `id` of the self-message of the innermost component that sent this event. */
  readonly within?: string | undefined;
  /** The proxies that forwarded this call, and that the diagram leaves out. */
  readonly proxies?: readonly string[];
  /** The code that sent this event, or else the code that received it. */
  readonly code?: CodeSite | undefined;
  /** The errors of its spans, and of the spans below them that have no event. */
  readonly failures?: readonly CodeSite[];
  /** It was made from a recorded HTTP exchange, so it has the headers and bodies, apart from those in `omitted`. */
  readonly isExchange?: boolean;
  /** A capture saw the server only from outside, and so could not see the calls that it made. */
  readonly isServerUnrecorded?: boolean;
  /** What the recorder of this request says that it could not see. */
  readonly unseen?: readonly StatedGap[] | undefined;
  /** The ends whose names a capture made up, for example from a file or a package. */
  readonly guessedNames?: readonly string[] | undefined;
  /** For an exchange: its server's name in events, followed by the other names that a diagram may use for it. */
  readonly serverNames?: readonly string[] | undefined;
  /** `message`: a server-sent event or WebSocket message. `opening`: a request whose response is a stream of them. */
  readonly stream?: 'opening' | 'message';
  readonly omitted?: readonly Omission[] | undefined;
  /** For a stream message whose own time was not recorded: the end of its stream. */
  readonly latestMs?: number | undefined;
  /** Set by the checker: why the verdict of this event's instance depends on something that was not recorded. */
  readonly doubt?: string;
}

/** Something that a recorder could not see around one request. */
export interface StatedGap {
  /**
   * `calls`: calls that its server made for it. `requests`: later requests of its client. `cause`: the request that it
   * was made for. `order`: its place among other requests. `status`: the status with which it was refused.
   */
  readonly hides: 'calls' | 'requests' | 'cause' | 'order' | 'status';
  /** A clause for the verdict, with a remedy in parentheses. */
  readonly reason: string;
  /** The URL path of the hidden calls or requests, if it is known. */
  readonly path?: string | undefined;
  /** A request was very likely made unseen, so a run that conforms without it is inconclusive too. */
  readonly isLikely?: boolean | undefined;
}

/** A part of an exchange that was not recorded in full. `label` and `outcome` may have been in the missing part of a body. */
export type Omission =
  | `${'request-body' | 'response-body' | 'messages' | 'label' | 'outcome'}:${'cut' | 'removed'}`
  | 'cookies:removed';

/** What a span says about the code that recorded it. Each text is one short line. */
export interface CodeSite {
  readonly service: string;
  /** The name of the span. */
  readonly span: string;
  /** From the `code.*` attributes: `name (file:line)`, or one of the two parts. */
  readonly location?: string;
  readonly isFailed?: true;
  /** The type and message of the exception, and its top frame outside libraries. */
  readonly type?: string;
  readonly message?: RawText;
  readonly frame?: string;
}

/** A part of a process that a diagram may show as a participant. */
export interface SpanComponent {
  /** The names that a diagram may use for it, the most specific first. */
  readonly names: readonly string[];
  /** When it returned. */
  readonly end: SpanEnd;
  readonly failed: boolean;
}

/** The sending or receiving end of an event that was converted from spans. */
export interface SpanEnd {
  /** The process whose clock timed this end. A participant without spans takes its observer's clock. */
  readonly clock: string;
  /** The machine of that process, if it is known. Processes on one machine share a clock. */
  readonly host?: string | undefined;
  /** The time on that clock, rounded down to its resolution. */
  readonly tickMs: number;
  /** For the end of a span that a pause of its process may have made too early: the latest possible time. */
  readonly latestTickMs?: number;
  /** Present only if the participant recorded no span here: other names that a diagram may use for it. */
  readonly aliases?: readonly string[];
}
