import type { ShownText } from '../../base/secrets/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Violation, ViolationKind } from '../../verdict/index.ts';
import type { Letter, Machine } from '../automaton/step.ts';
import { quote } from '../violations/excerpt.ts';
import {
  describeViolation,
  nameArrow,
  overtakingText,
  wrongCallText,
  tooEarlyText,
  type WrongCallReason,
} from '../violations/messages.ts';
import type { RunContext } from './constraint-step.ts';
import { arrowOf, arrowsOf } from './message-lookup.ts';
import type { ConstraintViolation } from './observation.ts';
import type { ForcedStep } from './recovery.ts';

/** Builds the violations of one run and drops duplicates. An empty `text` is filled in when the run ends. */
export class ViolationLog {
  readonly #machine: Machine;
  readonly #isComplete: boolean;
  readonly #expectedArrows: () => number[];
  readonly #reported = new Set<string>();
  readonly violations: Violation[] = [];

  constructor({ machine, facts }: RunContext, expectedArrows: () => number[]) {
    this.#machine = machine;
    this.#isComplete = facts.complete;
    this.#expectedArrows = expectedArrows;
  }

  /** Whether another event was already reported for coming before this message. */
  wasOvertaken(message: number): boolean {
    const arrow = arrowOf(this.#machine, message);
    return this.violations.some(({ kind, mustFollow }) => kind === 'out-of-order' && mustFollow === arrow);
  }

  /** Reports an event that has no place in the diagram. */
  addSurplus(letter: Letter, kind: 'repeated' | 'unexpected', message: number): void {
    this.violations.push(this.#orderViolation(letter, kind, arrowOf(this.#machine, message), null));
  }

  /** Reports an event that breaks a rule other than the message order. */
  addRule(letter: Letter, kind: ViolationKind, message: number | null, text: ShownText): void {
    this.violations.push(this.#ruleViolation(letter, kind, message, text));
  }

  /** Reports an attempt too many, or a write that two attempts made. */
  addRetryRule(letter: Letter, message: number, text: ShownText): void {
    this.violations.push({ ...this.#ruleViolation(letter, 'repeated', message, text), topic: 'retry' });
  }

  #ruleViolation(letter: Letter, kind: ViolationKind, message: number | null, text: ShownText): Violation {
    const arrow = message === null ? null : arrowOf(this.#machine, message);
    const isErrorReply = kind === 'wrong-status' && this.#machine.contract.messages[message ?? -1]?.kind === 'reply';
    // The arrows to list as expected instead: none for a forbidden event or a repeated write, and for an error reply
    // its own arrow, which expected a success.
    const isSurplus =
      kind === 'forbidden' || (kind === 'repeated' && letter.matchedEvent.rules?.repeatedWrite !== undefined);
    const expected = isSurplus ? [] : isErrorReply ? [arrow ?? -1] : this.#expectedArrows();
    return { kind, arrow, event: quote(letter.matchedEvent.sourced), mustFollow: null, expected, text };
  }

  /** `alternatives` are the messages that the event would match with another status. Later arrows are not listed. */
  addWrongStatus(letter: Letter, message: number, alternatives: readonly number[]): void {
    const [arrow, expected] = [arrowOf(this.#machine, message), arrowsOf(this.#machine, alternatives)];
    const event = quote(letter.matchedEvent.sourced);
    const elsewhere = letter.matchedEvent.messages.length > 0 && { isDrawnElsewhere: true as const };
    this.violations.push({ kind: 'wrong-status', arrow, event, mustFollow: null, expected, ...elsewhere, text: '' });
  }

  /** Reports an event that belongs to the wrong call. Further loop iterations in that call are not reported again. */
  addWrongCall(letter: Letter, message: number, why: WrongCallReason, call: SourcedEvent | undefined): void {
    if (this.#markReported(`${message} ${why} ${letter.matchedEvent.call ?? -1}`))
      this.addRule(letter, 'unexpected', message, wrongCallText(this.#machine.contract, message, { why, call }));
  }

  /** Reports broken constraints, except for pairs that the order check has already reported. */
  addConstraints(violations: readonly ConstraintViolation[]): void {
    const { drawn } = this.#machine.contract;
    for (const { kind, message, mustFollow, matchedEvent, text: describe } of violations) {
      const arrow = arrowOf(this.#machine, message);
      const earlier = mustFollow === null ? null : arrowOf(this.#machine, mustFollow);
      if (matchedEvent !== null && !this.#markReported(`${matchedEvent.index}:${earlier ?? -1}`)) continue;
      const text = describe?.(nameArrow(drawn, arrow), nameArrow(drawn, earlier)) ?? '';
      const event = matchedEvent === null ? null : quote(matchedEvent.sourced);
      this.violations.push({ kind, arrow, event, mustFollow: earlier, expected: [], text });
    }
  }

  /** Reports one violation for each broken pair of arrows, and one for the start of each gap of lost messages. */
  addForcedStep(letter: Letter, { message, delayed, lost, lostSuccessors, isOvertaking }: ForcedStep): void {
    const arrow = arrowOf(this.#machine, message);
    if (delayed.length + lost.length === 0) {
      if (isOvertaking) this.#addOvertaking(letter, message);
      else this.addSurplus(letter, 'unexpected', message);
    }
    for (const predecessor of delayed) this.#addBrokenPair(letter, arrow, predecessor, null);
    lost.forEach(({ message: predecessor, ends }, index) => {
      this.#addBrokenPair(letter, arrow, predecessor, ends > 1 ? (index === 0 ? lostSuccessors : []) : null);
    });
  }

  /** The event overtook only an event of the same arrow, from an earlier iteration. */
  #addOvertaking(letter: Letter, message: number): void {
    const arrow = arrowOf(this.#machine, message);
    const text = overtakingText(this.#machine.contract, message);
    const [event, expected] = [quote(letter.matchedEvent.sourced), this.#expectedArrows()];
    this.violations.push({ kind: 'out-of-order', arrow, event, mustFollow: arrow, expected, text });
  }

  /** `alsoLost` lists the messages lost along with the predecessor. It is null if the predecessor is not lost. */
  #addBrokenPair(letter: Letter, arrow: number, predecessor: number, alsoLost: readonly number[] | null): void {
    const { contract } = this.#machine;
    const earlier = arrowOf(this.#machine, predecessor);
    // The send and the receipt of one event may break the same pair.
    if (!this.#markReported(`${letter.matchedEvent.index}:${earlier}`)) return;
    if (alsoLost === null || !this.#isComplete || earlier === arrow) {
      const isSend = letter.end === 'send' || letter.end === 'only-send';
      const text = isSend ? '' : (tooEarlyText(contract, arrow, earlier) ?? '');
      this.violations.push({ ...this.#orderViolation(letter, 'out-of-order', arrow, earlier), text });
      return;
    }
    const violation = this.#orderViolation(letter, 'missing', earlier, arrow);
    const further = arrowsOf(this.#machine, alsoLost).filter((other) => other !== earlier).length;
    const text = further === 0 ? '' : describeViolation(violation, contract.drawn, further);
    this.violations.push({ ...violation, text });
  }

  #orderViolation(letter: Letter, kind: ViolationKind, arrow: number, mustFollow: number | null): Violation {
    // The event's own arrow is left out of the expected ones. It can be enabled although the event is wrong, if its
    // send is allowed but its receipt is not.
    const observed = kind === 'missing' ? mustFollow : arrow;
    const expected = this.#expectedArrows().filter((other) => other !== observed);
    return { kind, arrow, event: quote(letter.matchedEvent.sourced), mustFollow, expected, text: '' };
  }

  /** Returns false if the key was reported before. */
  #markReported(key: string): boolean {
    if (this.#reported.has(key)) return false;
    this.#reported.add(key);
    return true;
  }
}
