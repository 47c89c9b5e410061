/** What the reader of log lines found. docs/reference/log-lines.md has the rules. */
import type { Diagnostic } from '../../base/diagnostics/index.ts';
import type { RawText } from '../../base/secrets/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { NumberList } from '../plain/merge/number-list.ts';
import type { TakerLimits } from '../record-options.ts';

/** A line of a log, with the lines that continue it. */
export interface LogRecord {
  /** Without colors, and with the escapes of JSON strings decoded. */
  readonly text: RawText;
  /** As it was written, for the fields of its JSON. */
  readonly raw: RawText;
  readonly source: string;
  readonly line: number;
  /** Its time as it is written, or else empty. */
  readonly stamp: string;
  /** The other fields of its envelope as JSON, or else empty. */
  readonly around: string;
  /** The container or service that its envelope names. */
  readonly writer: string | undefined;
}

/** One way by which the lines of a writer reach a file: a pipe, a process or a host. Each has a clock of its own. */
export interface Channel {
  readonly name: string;
  /** Those of Loki. Some name the writer, and others describe the line. */
  readonly labels?: readonly (readonly [name: string, value: unknown])[];
  /** By default, its tool prints the newest line first. */
  readonly mayBeReversed?: boolean;
}

/** The records that one writer has in one channel of one file. */
export interface Stream {
  readonly source: string;
  readonly writer: string | undefined;
  /** Writers with different hosts have different clocks. */
  readonly host: string | undefined;
  readonly channel: Channel | undefined;
  readonly isNewestFirst: () => boolean;
  /** Whether two of its times differ, and so show its direction. */
  readonly hasDirection: () => boolean;
}

/** The records of a log, by their numbers. */
export interface Records {
  readonly size: number;
  readonly streams: readonly Stream[];
  at(number: number): LogRecord;
  /** Whether a record is on one of these lines of its file. */
  hasLineAmong(number: number, lines: ReadonlySet<number>): boolean;
  /** An index into `streams`. */
  streamNumberAt(number: number): number;
  /** The number of a record's shape, for the diagrams with which the log was read. */
  shapeAt(number: number): number;
}

/** A time, in milliseconds. One without a date or a year is the same again after `periodMs`, which is otherwise 0. */
export interface Moment {
  readonly ms: number;
  readonly periodMs: number;
}

/** Reads the times of a log. */
export interface Moments {
  /** Undefined for a time in an unknown format. */
  momentOf(stamp: string): Moment | undefined;
}

/** How a log is read. */
export interface LogOptions extends TakerLimits {
  /** Whether it keeps all records, so that it can also be checked against other diagrams than `contracts`. */
  readonly keepsAll: boolean;
  /** For the tests that compare the cache with the rules. */
  readonly shapeCache?: 'off' | 'equal-hashes' | undefined;
}

/** The records of a log, apart from any diagram's reading of them. */
export interface Log {
  readonly sources: readonly string[];
  readonly options: LogOptions;
  readonly store: Records;
  readonly calendar: Moments;
  /** By diagram: the numbers of the records that have one of its labels or phrases. */
  readonly candidates: ReadonlyMap<Contract, NumberList>;
  /** The numbers of its records, if the store also has others. */
  readonly numbers?: Int32Array;
  /** The first records of each file. */
  readonly sample: readonly SampledRecord[];
  /** The names that may be members of a fan-out, in all records that have no label or phrase. */
  readonly mentions: ReadonlySet<string>;
  readonly recordCount: number;
  readonly begun: boolean;
  readonly ended: boolean;
  readonly losses: readonly string[];
  /** The last line of some file has no line break, so the log may go on. */
  readonly isCut: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

/** A part of a record's text. `end` is the offset behind it. */
export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** The records of one arrow that say the same. */
export interface Wording {
  readonly count: number;
  readonly example: LogRecord;
  /** Where the example has the label or the phrase. */
  readonly at: TextRange;
  /** The parts of that range which a phrase for these records keeps. One with a `name` is a value. */
  readonly parts: readonly (TextRange & { readonly name?: string | undefined })[];
  /** The phrase of the binding that took them. Without it, they are a guess. */
  readonly phrase: string | undefined;
  /** The words of the label that they have in another form. */
  readonly form: string | undefined;
  /** A negation or an error in them, of which the arrow says nothing. */
  readonly alarm: string | undefined;
  /** `send` or `receive` if both ends log the message, and otherwise empty. */
  readonly end: string;
}

/** The records that were read as one message. Equal arrows share them. */
export interface MessageLines {
  /** Indexes into `Contract.drawn`. */
  readonly arrows: readonly number[];
  readonly text: string;
  /** The words that were looked for, unless there are phrases. */
  readonly words: string;
  /** The label and the branches around it, which say whether a line may report an error. */
  readonly meaning: string;
  /** Empty unless the binding has `line`. */
  readonly phrases: readonly string[];
  readonly wordings: readonly Wording[];
}

/**
 * Why a record may not mean what it was read as.
 *
 * - `ambiguous`: it fits the `other` arrow as well.
 * - `other-writer`: it was left out, because its writer is the `other` participant.
 * - `no-value`: it lacks the value of the `other` placeholder.
 * - `no-sender`, `no-receiver`: it does not say which node of the `other` participant it is about.
 * - `other-status`: it has the `other` status, which no arrow with its phrase draws.
 * - `answered`: it has the status of the reply, so it was written long after the request was sent.
 * - `handled`: the `other` participant, which receives this one-way message, may have written it long after the send.
 */
export interface LineDoubt {
  readonly kind:
    | 'handled'
    | 'ambiguous'
    | 'other-writer'
    | 'no-value'
    | 'no-sender'
    | 'no-receiver'
    | 'other-status'
    | 'answered';
  readonly arrows: readonly number[];
  readonly text: string;
  readonly other: string;
  readonly example: LogRecord;
}

/** The lines that have the label of an arrow and report a failure, although no phrase takes them. */
export interface FailedLines {
  readonly text: string;
  readonly alarm: string;
  readonly count: number;
  readonly example: LogRecord;
}

/** Two lines of one run and one writer. The second is lower in the file, but has the earlier time. */
export interface SwappedLines {
  readonly arrows: readonly number[];
  readonly texts: readonly string[];
  readonly records: readonly LogRecord[];
}

/** A field, or a word before a value, that the lines of all arrows have. */
export interface IdField {
  readonly name: string;
  /** The names that lines have for it, such as `orderId` and `order_id`. */
  readonly spellings: readonly string[];
  readonly example: string;
  /** It may name something else than a run: its name is not an ID's, or its values do not each stand for one run. */
  readonly isGuess: boolean;
}

/** What separates the runs of a log, if neither the diagram nor its binding says so. */
export interface RunId {
  readonly chosen: IdField | undefined;
  /** The other IDs, which split the lines in another way. */
  readonly rivals: readonly IdField[];
  /** The IDs that only the later lines of a long log can tell from the chosen one, or else from the ID of a line. */
  readonly unsettled: readonly IdField[];
  /** A line that has several values of the ID, also of a drawn one. */
  readonly list: { readonly name: string; readonly record: LogRecord } | undefined;
}

/** How the lines of a log became events. */
export interface LineFacts {
  readonly log: Log;
  /** The diagrams that these events are for. Each is checked against events of its own. */
  readonly contracts: readonly Contract[];
  readonly runId: RunId;
  readonly messages: readonly MessageLines[];
  readonly doubts: readonly LineDoubt[];
  readonly failures: readonly FailedLines[];
  /** The first records that have the label of an arrow, but none of its phrases. */
  readonly untaken: readonly LogRecord[];
  /** Whether a record was read as an arrow. */
  readonly isTaken: (record: SampledRecord) => boolean;
  /** Some files have whole seconds and others have fractions, so their times do not order them. */
  readonly hasMixedClocks: boolean;
  readonly swapped: readonly SwappedLines[];
  /** The first lines of two files that may be in different time zones. Otherwise empty. */
  readonly shifted: readonly LogRecord[];
  /** The first and the last line of a writer that may be listed in either direction. Otherwise empty. */
  readonly undirected: readonly LogRecord[];
  /** Some writer's times have no fractions. */
  readonly hasWholeSeconds: boolean;
  /** Some writer's times do not say their zone. */
  readonly hasLocalTimes: boolean;
  /** Without a key: each writer was taken to have runs of its own. */
  readonly areSeparate: boolean;
  /** Without a key: the arrows before the first run, which were left out. */
  readonly startUp: readonly LogRecord[];
  /** No line has the phrase of the binding's `since`. */
  readonly lacksStart: boolean;
}

/** One of the first records of a file, with its number in the store. */
export interface SampledRecord extends LogRecord {
  readonly number: number;
}
