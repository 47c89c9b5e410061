/** The interface that every convention implements. */
import type { Attribute, SpanFacts } from '../trace/index.ts';

/** Span attributes, under their recorded names. */
export type Attributes = Readonly<Record<string, Attribute>>;

/** The labels that an arrow's text asks for. An event matches if it has all the labels of one of the lists. */
export type Phrasing = readonly (readonly string[])[];

/** The names that a diagram may use for the other end of a span, if that end recorded no span. */
export interface PeerNames {
  /** Names that are better than the host's, such as the database system. */
  readonly own?: readonly (string | undefined)[];
  /** Names that are worse than the host's, such as `database`. */
  readonly generic?: readonly (string | undefined)[];
}

/** The status code of a reply, and its label. */
export interface ReplyStatus {
  readonly code: number;
  readonly label: string;
}

/** Knows one kind of span. Except in `recognizes`, attributes have their current names. */
export interface Convention {
  /** Unique, and stored in `SpanFacts.convention`. */
  readonly name: string;
  /** The value of `SpanFacts.protocol`. */
  readonly protocol: SpanFacts['protocol'];
  /** A service may record spans of its own. A store or a broker is known only from the spans of its clients. */
  readonly peer: 'service' | 'store' | 'broker';
  /** Whether the peer is named after an interface, so that it may be a service with another name. */
  readonly hasLogicalPeer?: boolean;
  /** Whether an HTTP span inside such a span is only its transport. */
  readonly absorbsHttp?: boolean;
  /** Whether a span with these attributes follows this convention. */
  recognizes(attributes: Attributes, spanName: string): boolean;
  /** The labels that people write on an arrow for this span, the best first. The span's name always matches too. */
  labels(attributes: Attributes, spanName: string): string[];
  peerNames?(attributes: Attributes, spanName: string): PeerNames;
  status?(attributes: Attributes): ReplyStatus | undefined;
  /** Whether a failed client span received no reply. Undefined if this convention cannot tell. */
  hasNoReply?(attributes: Attributes): boolean | undefined;
  /** Other ways to read the text of an arrow. The second argument lacks trailing details in parentheses. */
  phrasing?(text: string, withoutDetails: string): Phrasing;
  /** Whether the label names the operation better than the URL of its transport does. */
  hidesUrl?(attributes: Attributes): boolean;
  /** Whether the label consists of names only, so that no part of it is an ID. */
  hasFixedLabel?(attributes: Attributes, label: string): boolean;
}
