/** The input of the search: each send and receipt of an instance, with the ends of the diagram that it may be. */
import { isInFlight, type Attribute, type ProvenOrder } from '../../../trace/index.ts';
import { append, countWhile } from '../../../base/collections/index.ts';
import type { Occurrence } from '../../algebra/occurrence.ts';
import type { Letter } from '../../automaton/step.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import type { Cast } from '../members/nodes.ts';
import type { Mask } from './orderings.ts';
import type { FieldRule, Value } from './variables.ts';

/** One end of an event. An end that the trace does not record directly precedes or follows the other. */
export interface Step {
  readonly event: MatchedEvent;
  readonly letter: Letter;
  readonly isReceipt: boolean;
  /** The event's messages, with the entry copies whose guards it satisfies. */
  readonly messages: readonly number[];
  readonly candidates: readonly Candidate[];
  readonly time: Time;
  /** A receipt may belong to any send with the same number (flights.ts). */
  readonly flight: number;
  readonly choice: ReplyChoice | undefined;
}

/**
 * A reply that need not be an arrow. `optional`: its own call has no reply arrow on some path. Otherwise it may answer an
 * undrawn call, which is likely for a `spare`. `ofEqual` counts the replies with its text, and `ofAll` those of its route.
 */
export type ReplyChoice =
  | { readonly kind: 'optional' }
  | { readonly kind: 'matched' | 'spare'; readonly ofEqual: Balance; readonly ofAll: Balance };

/** Bounds on the matched replies that a reading has left out so far, minus the spare ones that it has used. */
export interface Balance {
  readonly name: string;
  readonly min: number;
  readonly max: number;
}

/** An end of the diagram that a step may be. */
export interface Candidate extends Pick<EventAs, 'message' | 'cast' | 'values' | 'fields' | 'rivals'> {
  readonly occurrence: Occurrence;
  readonly bit: Mask;
  readonly lifeline: number | null;
  /** The member at this end. `ends` are those of its lifeline that another member's would not be ordered with. */
  readonly node: { readonly lifeline: number; readonly name: string; readonly ends: Mask } | undefined;
  /** `lost` is a message of a counted fan-out, which its receiver then cannot act on. */
  readonly receipt: 'recorded' | 'unobserved' | 'lost';
  /** The ends as which a gate counts it. */
  readonly countsAs: Mask;
}

/** An event as one of its messages. */
export interface EventAs {
  readonly message: number;
  /** The members of the fan-outs around the message, as far as the trace names them. */
  readonly cast: Cast;
  readonly values: readonly Value[];
  /** Its fields that must compare with earlier values. */
  readonly fields: readonly { readonly rule: FieldRule; readonly value: Attribute | undefined }[];
  /** An error is no answer, unless the diagram draws it. */
  readonly isAnswer: boolean;
  /** The receipts of the other replies to its call that it fits, such as `Vote no` beside `Vote yes`. */
  readonly rivals: Mask;
}

/** Whether a message arrives, although the trace has only its send. */
export const arrivesUnseen = ({ end, matchedEvent }: Letter): boolean =>
  end === 'only-send' && matchedEvent.sourced.event.kind !== 'lost';

/** Whether no step of the same event follows. */
export const isLastEnd = ({ isReceipt, letter, event }: Step): boolean =>
  isReceipt || letter.end === 'only-send' || isInFlight(event.sourced.event);

/** The steps of an instance, in one order that the trace allows. `order` is undefined if it has one clock. */
export interface Timeline {
  readonly steps: readonly Step[];
  readonly order: ProvenOrder | undefined;
  /** By member: the offsets of its steps. */
  byMember?: Map<string | undefined, number[]>;
}

/** The time of a step. Its rivals are the later steps that the diagram may order against it, and the clocks do not. */
export class Time {
  readonly offset: number;
  /** The offset of its last rival, or else its own. */
  horizon: number;
  readonly #timeline: Timeline;
  readonly #position: number;

  constructor(timeline: Timeline, position: number) {
    this.offset = timeline.steps.length;
    this.horizon = this.offset;
    this.#timeline = timeline;
    this.#position = position;
  }

  get hasSeveralClocks(): boolean {
    return this.#timeline.order !== undefined;
  }

  get hasRivals(): boolean {
    return this.horizon > this.offset;
  }

  /** Tells two times apart if a later step may follow only one of them. */
  get key(): string {
    return this.hasRivals ? `@${this.offset}` : '';
  }

  isSettledAt(now: Time): boolean {
    return now.offset > this.horizon;
  }

  /** Whether it is proven that a later step did not happen first. */
  precedes(later: Time): boolean {
    const { order } = this.#timeline;
    if (order === undefined || this.#position === later.#position) return true;
    return order.isBefore(order.endAt(this.#position), order.endAt(later.#position));
  }

  /** The later steps, up to this offset, that may have happened first. */
  unorderedSteps(last = Infinity): Step[] {
    const { steps, order } = this.#timeline;
    return order === undefined ? [] : steps.slice(this.offset + 1, last + 1).filter(({ time }) => !this.precedes(time));
  }

  /** The offset of the next step that names a member, or else that of the end. */
  nextOf(member: string | undefined): number {
    const timeline = this.#timeline;
    timeline.byMember ??= offsetsByMember(timeline.steps);
    const offsets = timeline.byMember.get(member) ?? [];
    return offsets[countWhile(offsets, (offset) => offset <= this.offset)] ?? timeline.steps.length;
  }
}

function offsetsByMember(steps: readonly Step[]): Map<string | undefined, number[]> {
  const offsets = new Map<string | undefined, number[]>();
  for (const [offset, { candidates }] of steps.entries())
    for (const { cast } of candidates) for (const member of cast.values()) append(offsets, member, offset);
  return offsets;
}
