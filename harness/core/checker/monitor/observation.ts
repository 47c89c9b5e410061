import type { ShownText } from '../../base/secrets/index.ts';
import type { ViolationKind } from '../../verdict/index.ts';
import type { Occurrence } from '../algebra/occurrence.ts';
import type { MatchedEvent } from '../matching/matcher.ts';

/** One or both ends of a contract message. */
export interface MessageEnds {
  readonly message: number;
  /** The send comes before the receipt. An unobserved end is included. */
  readonly occurrences: readonly Occurrence[];
  /** An unobserved send happened at any earlier time. An unobserved receipt happens at any later time, or never. */
  readonly unobserved: 'send' | 'receipt' | null;
}

/** The input of the constraint monitor: an event, and the message that it was consumed as. */
export interface Observation extends MessageEnds {
  readonly matchedEvent: MatchedEvent;
  readonly position: number;
}

/** The output of the constraint monitor. It refers to contract messages, not arrows. */
export interface ConstraintViolation {
  readonly kind: ViolationKind;
  readonly message: number;
  readonly mustFollow: number | null;
  readonly matchedEvent: MatchedEvent | null;
  /** Replaces the default text, given the names of both arrows. */
  readonly text?: (arrow: ShownText, other: ShownText) => ShownText;
}
