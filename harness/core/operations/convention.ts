/** The interface that every convention implements. */
import type { Attribute, SpanFacts } from '../trace/index.ts';

/** The attributes of a span. */
export type Attributes = Readonly<Record<string, Attribute>>;

/** The labels that an arrow's text asks for. An event matches if it has all the labels of one of the lists. */
type Phrasing = readonly (readonly string[])[];

/** The names that a diagram may use for the other end of a span, if that end recorded no span. */
interface PeerNames {
  /** Names that are better than the host's, such as the database system. */
  readonly own?: readonly (string | undefined)[];
  /** Names that are worse than the host's, such as `database`. */
  readonly generic?: readonly (string | undefined)[];
}

/** The status code of a reply, and its label. */
interface ReplyStatus {
  readonly code: number;
  readonly label: string;
}

/** Whether an operation changes anything at its receiver. */
export type Effect = 'read' | 'write' | 'unknown';

/**
 * Describes one kind of span, such as HTTP or database spans. Its functions receive normalized attributes, in which
 * each renamed attribute also has its current name.
 */
export interface Convention {
  /** Unique, and stored in `SpanFacts.convention`. */
  readonly name: string;
  /** The value of `SpanFacts.protocol`. */
  readonly protocol: SpanFacts['protocol'];
  /**
   * A `service` may record spans of its own. A `store` or `broker` is known only from the spans of its clients.
   * A `component` runs inside its caller's process.
   */
  readonly peer: 'service' | 'store' | 'broker' | 'component';
  /** Whether a span follows this convention. */
  recognizes(attributes: Attributes, spanName: string): boolean;
  /** The labels that people write on an arrow for this span, the best first. The span's name matches too. */
  labels(attributes: Attributes, spanName: string): string[];

  // Attributes

  /** Each current attribute name, with its older and library-specific names. */
  readonly renamed?: Readonly<Record<string, readonly string[]>>;
  /** Adds current attributes that need more than a new name. */
  normalize?(attributes: Record<string, Attribute>): void;

  // Participants and outcome

  peerNames?(attributes: Attributes, spanName: string): PeerNames;
  /**
   * How to treat the name of a peer that recorded no span. `logical`: it is the name of an interface, which any service
   * may implement. `exact`: the peer has only the given names.
   */
  readonly peerNaming?: 'logical' | 'exact';
  status?(attributes: Attributes): ReplyStatus | undefined;
  /** Whether a failed client span received no reply. Undefined if this convention cannot tell. */
  hasNoReply?(attributes: Attributes): boolean | undefined;

  // Spans and operations

  /** Whether the operation with these attributes and this best label writes. Without this member, it is unknown. */
  effect?(attributes: Attributes, label: string): Effect;
  /** What a span of kind internal is: a `call` to the peer, or a description of the `request` that encloses it. */
  readonly internalSpan?: 'call' | 'request';
  /** The names of the in-process participant that runs this span, such as a tool, the most specific first. */
  componentNames?(attributes: Attributes, spanName: string): readonly string[] | undefined;
  /** Whether an HTTP span below such a span is only its transport. */
  readonly absorbsHttp?: boolean;
  /** Whether a client span that ran during this one, as its child or sibling, recorded the same operation. */
  isSameOperation?(attributes: Attributes, inner: Attributes): boolean;
  /** Whether the caller may act on a streamed reply before the span ends. */
  readonly isStreamed?: boolean;
  /** Whether the span only prepares for an operation, so that it is never a message. */
  isPreparation?(attributes: Attributes, spanName: string): boolean;
  /** Whether libraries send this on their own, so that it counts only if it is drawn. */
  isHousekeeping?(attributes: Attributes, spanName: string): boolean;
  /** The attributes of each operation, if the span holds several. */
  split?(attributes: Attributes): readonly Attributes[] | undefined;

  // Labels

  /** The table, key, path, topic or tool in an operation's best label. Without this member, operations have only a name. */
  targetIn?(label: string): string;
  /** Whether the operation has a target that the span does not record. */
  hidesTarget?(attributes: Attributes, spanName: string): boolean;
  /** Whether a word fits every operation of this kind, as `publish` does. `isBesideName`: the label also names the operation. */
  isVerb?(word: string, isBesideName: boolean): boolean;
  /** Whether a word is the name of one operation of this kind, so that it contradicts the others. */
  isCommand?(word: string): boolean;
  /** Reads an arrow that is written in the protocol's own language, such as SQL. The second argument lacks trailing details in parentheses. */
  phrasing?(text: string, withoutDetails: string): Phrasing;
  /** For an arrow with an HTTP request: the operation that its text names too, which the span must then have as a label. */
  operationIn?(text: string): string | undefined;
  /** Whether the span's name could be mistaken for another operation's label. */
  isNameMisleading?(attributes: Attributes, spanName: string): boolean;
  /** Whether the label names the operation better than the URL of its transport does. */
  readonly hidesUrl?: boolean;
  /** Whether the label consists of names only, so that no part of it is an ID. */
  hasFixedLabel?(attributes: Attributes, label: string): boolean;
}
