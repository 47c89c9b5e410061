/**
 * The model of a sequence diagram, independent of notation. Every dialect produces it.
 *
 * The nouns are those of UML 2.5.1 section 17 (Interactions): lifeline (here `Participant`), message, combined fragment, operand, guard.
 */

import type { PARTICIPANT_KINDS } from './participant-kinds.ts';

/** A position in the original file: both 1-based; `column` counts UTF-16 code units, as editors and SARIF do. */
export interface Place {
  readonly line: number;
  readonly column: number;
  /** Set if the position is in another file than the diagram, because of a reference or an include. */
  readonly file?: string;
}

export type Dialect = 'mermaid' | 'plantuml' | 'ascii' | 'steps';

/** The shape of a participant. */
export type ParticipantKind = (typeof PARTICIPANT_KINDS)[number];

/** One column of a diagram. `id` is the name that messages use, `label` what the reader sees. */
export interface Participant {
  readonly id: string;
  readonly label: string;
  readonly kind: ParticipantKind;
  readonly at: Place;
  /** Index of the message that creates (destroys) this participant, if the diagram has one. */
  readonly createdBy?: number;
  readonly destroyedBy?: number;
}

export type Line = 'solid' | 'dashed';

/** `arrow` `->>`; `none` `->`; `cross` `-x`; `open` `-)` (asynchronous); the rest are Mermaid's half arrows. */
export type Head = 'arrow' | 'none' | 'cross' | 'open' | 'half-top' | 'half-bottom' | 'stick-top' | 'stick-bottom';

/** The point of receipt of a message that is in flight while others are sent or received. */
export interface Received {
  /** The index of the last message sent above this receipt: the message itself or a later one. */
  readonly after: number;
  /** The 0-based position among receipts with the same `after`, from top to bottom. */
  readonly nth: number;
}

/** One arrow. `from` and `to` are participant ids; null is a found or a lost end, which has no lifeline. */
export interface Message {
  readonly from: string | null;
  readonly to: string | null;
  readonly text: string;
  /** Other texts that mean this message in its notation, such as `{Finished}` in a TLS figure. They have no placeholders. */
  readonly spellings?: readonly string[];
  readonly line: Line;
  readonly head: Head;
  readonly at: Place;
  /**
   * The position of the receipt, if other messages are sent or received while this one is in flight. If absent, the
   * receipt directly follows the send. `checkOvertaking` validates it.
   */
  readonly received?: Received;
}

export type FragmentKind =
  | 'loop'
  | 'alt'
  | 'opt'
  | 'par'
  | 'par_over'
  | 'critical'
  | 'break'
  | 'rect'
  | 'group'
  | 'ref';

/** An element of an operand or of the top level: an index into `messages` or into `fragments`. */
export type Item = { readonly message: number } | { readonly fragment: number };

/** One branch of a fragment. `guard` is its label, or the empty string. */
export interface Operand {
  readonly guard: string;
  readonly at: Place;
  readonly items: readonly Item[];
}

export interface Fragment {
  readonly kind: FragmentKind;
  readonly at: Place;
  readonly operands: readonly Operand[];
  /** For a `ref`: the diagram that was inlined. */
  readonly inlined?: { readonly name: string; readonly file: string };
}

/** The position of a note or activation relative to the fragment borders between two messages. */
interface Bordered {
  /**
   * The number of fragment borders (operand starts and fragment ends) since the previous message. The default is 0, so
   * a bar that closes at the end of an operand closes inside it.
   */
  readonly borders?: number;
}

/**
 * A note next to or over participants. It precedes the message at index `before`, which is `messages.length` at the
 * end.
 */
export interface Note extends Bordered {
  readonly text: string;
  readonly placement: 'left' | 'right' | 'over';
  readonly participants: readonly string[];
  readonly at: Place;
  readonly before: number;
}

/** An activation bar opens (`on`) or closes at `participant`, just before the message of index `before`. */
export interface Activation extends Bordered {
  readonly participant: string;
  readonly on: boolean;
  readonly before: number;
}

/** One step of a numbered list. Whitespace in `text` is collapsed. */
export interface Step {
  readonly number: number;
  readonly text: string;
  readonly at: Place;
}

/** One service of a topology: `id` is its name in the diagram, `label` what the reader sees. */
interface Service {
  readonly id: string;
  readonly label: string;
  readonly at: Place;
}

/** The services and connections of an architecture diagram (Mermaid's `architecture-beta`). */
export interface Topology {
  readonly services: readonly Service[];
  /** Pairs of service ids, each once; either may call the other. */
  readonly connections: readonly (readonly [string, string])[];
}

/** A parsed sequence diagram or numbered list, independent of its notation. */
export interface Diagram {
  /** The nearest heading or file name above the diagram, or else the base name of its file. */
  readonly name: string;
  /** The path as the user gave it. */
  readonly file: string;
  readonly dialect: Dialect;
  /** The file name that captions the diagram, if a heading below that caption gives it its `name`. */
  readonly alias?: string;
  readonly title?: string;
  readonly participants: readonly Participant[];
  /** All messages in the order of their sends, including those inside fragments. */
  readonly messages: readonly Message[];
  readonly fragments: readonly Fragment[];
  /** The top level of the tree. */
  readonly items: readonly Item[];
  readonly notes: readonly Note[];
  readonly activations: readonly Activation[];
  /** Only for dialect `steps`, else empty. */
  readonly steps: readonly Step[];
  /** Set if the document has an architecture diagram. */
  readonly topology?: Topology;
  /**
   * Set if this is one scenario of the diagram `whole`. `keys` are the values of `scenario` in all of its bindings, and
   * `own` those that mean this one.
   */
  readonly scenario?: { readonly whole: Diagram; readonly keys: readonly string[]; readonly own: readonly string[] };
}
