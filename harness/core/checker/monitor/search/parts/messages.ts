/** The states of one message: not sent, on its way, and over. */
import { isReceipt, receiptOf, sendOf, type Occurrence } from '../../../algebra/occurrence.ts';
import { bitOf, UNORDERED, type Mask } from '../orderings.ts';
import { mayHaveHappened } from '../clocks.ts';
import type { Step } from '../steps.ts';
import { nodeIn, type Values } from '../variables.ts';
import { sequence } from './sequence.ts';
import { despite, DONE, NOT_TAKEN, Part } from './part.ts';
import type { Handover, Move, Obstacle, Passed, Taken, Wait } from './part.ts';
import { COMPARISONS } from '../../../matching/field-values.ts';
import { expectedFor } from '../../../matching/value-expressions.ts';
import { evaluateIn } from '../expressions.ts';

/** A message as the term draws it. */
export interface Drawn {
  readonly message: number;
  /** The message itself, or the entry copy whose guard the event must satisfy. */
  readonly entry: number;
  /** Its receipt is drawn further down, as a part of its own. */
  readonly isOvertaken: boolean;
}

/** A message that has no event yet. */
export class Unsent extends Part {
  readonly #drawn: Drawn;
  /** Something has passed its send, so its event must be a receipt alone. */
  readonly #isAssumedSent: boolean;

  constructor(drawn: Drawn, isAssumedSent = false) {
    super(bitOf(sendOf(drawn.message)) | (drawn.isOvertaken ? 0n : bitOf(receiptOf(drawn.message))));
    this.#drawn = drawn;
    this.#isAssumedSent = isAssumedSent;
  }

  protected describe(): string {
    return `${this.#isAssumedSent ? 'a' : 'm'}${this.#drawn.entry}`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    const { step, candidate } = move;
    const { message, entry, isOvertaken } = this.#drawn;
    if (isReceipt(candidate.occurrence)) return NOT_TAKEN;
    if (this.#isAssumedSent && step.letter.end !== 'only-receive') return NOT_TAKEN;
    const isOver = isOvertaken || candidate.receipt === 'unobserved';
    const rest = isOver ? DONE : new InFlight(message, candidate.receipt === 'lost' ? 'lost' : step.flight);
    return despite([...misfitsOf(step, entry), ...wrongFields(move, values)], move, [happened(move, rest)]);
  }

  protected passInside(wait: Wait, values: Values): Passed {
    const { message } = this.#drawn;
    const awaited = this.mask & awaitedBy(wait, values);
    const [send, receipt] = [sendOf(message), receiptOf(message)];
    const occurrence = (awaited & bitOf(receipt)) === 0n ? send : receipt;
    if (awaited === 0n || mayHaveHappened(occurrence, wait, values)) return this;
    if ((awaited & ~wait.evidence.unobserved) === 0n) return new Unsent(this.#drawn, true);
    return [{ kind: 'pending', occurrence, members: [] }];
  }
}

/** A wrong status is left to the rules, unless the reply may be another call's. */
function misfitsOf({ messages, choice, event }: Step, entry: number): Obstacle[] {
  if (!messages.includes(entry)) return [{ kind: 'guard', entry }];
  return choice !== undefined && event.messages.length === 0 ? [{ kind: 'status' }] : [];
}

function wrongFields({ candidate: { fields, cast, message }, evidence, step }: Move, values: Values): Obstacle[] {
  return fields.flatMap(({ rule, value }) => {
    const { constraint } = rule;
    if (value === undefined || (evidence.namesMayDiffer && !constraint.isStrict)) return [];
    const { result, inputs } = evaluateIn(rule, values, cast);
    if (result === undefined || COMPARISONS[constraint.is](value, result)) return [];
    const operands = inputs.map((input) => input?.given?.value);
    // The program may have rounded its result.
    if (expectedFor(value, constraint, operands) !== result) return [];
    const difference = {
      use: { event: step.event, message, cast },
      own: value,
      source: inputs[0]?.given,
      expected: result,
    };
    return { kind: 'field', constraint, difference };
  });
}

/** A message that waits for the receipt of one flight, or of `any`. The receipt of a `lost` one never comes. */
export class InFlight extends Part {
  readonly #receipt: Occurrence;
  readonly #event: number | 'lost' | 'any';

  constructor(message: number, event: number | 'lost' | 'any') {
    super(bitOf(receiptOf(message)));
    this.#receipt = receiptOf(message);
    this.#event = event;
  }

  protected describe(): string {
    return `r${this.#receipt}:${this.#event}`;
  }

  protected takeInside(move: Move): readonly Taken[] {
    return this.#event === move.step.flight || this.#event === 'any' ? [happened(move, DONE)] : NOT_TAKEN;
  }

  protected passInside(wait: Wait, values: Values): Passed {
    if (wait.kind === 'next-run' || (this.mask & awaitedBy(wait, values)) === 0n) return this;
    if (mayHaveHappened(this.#receipt, wait, values)) return this;
    return [{ kind: this.#event === 'lost' ? 'lost' : 'pending', occurrence: this.#receipt, members: [] }];
  }
}

/** An end that has happened. It stays while steps may come that its clock does not put after it. */
class Past extends Part {
  readonly #step: Step;
  readonly #occurrence: Occurrence;

  constructor({ step, candidate }: Move) {
    super(candidate.bit);
    this.#step = step;
    this.#occurrence = candidate.occurrence;
  }

  override release({ move }: Handover): Part {
    return this.#step.time.isSettledAt(move.step.time) ? DONE : this;
  }

  protected describe(): string {
    return `p${this.#occurrence}:${this.#step.event.index}`;
  }

  protected takeInside(): readonly Taken[] {
    return NOT_TAKEN;
  }

  protected passInside(wait: Wait, values: Values): Passed {
    const { time } = this.#step;
    if (wait.move === undefined || time.isSettledAt(wait.move.step.time)) return DONE;
    if ((this.mask & awaitedBy(wait, values)) === 0n || time.precedes(wait.move.step.time)) return this;
    return [{ kind: 'pending', occurrence: this.#occurrence, members: [] }];
  }
}

function happened(move: Move, rest: Part): Taken {
  const { step, candidate, evidence } = move;
  const part = step.time.hasRivals && !evidence.isLenient ? sequence(UNORDERED, [new Past(move), rest]) : rest;
  return {
    part,
    occurrence: candidate.occurrence,
    cast: candidate.cast,
    obstacles: [],
    iterations: [],
    copy: undefined,
  };
}

/** Each member has a lifeline of its own, so a move of one member does not wait for the ends of another. */
function awaitedBy({ mask, move }: Wait, values: Values): Mask {
  const own = move?.candidate.node;
  if (own === undefined) return mask;
  const node = nodeIn(values, own.lifeline);
  return node === undefined || node === own.name ? mask : mask & ~own.ends;
}
