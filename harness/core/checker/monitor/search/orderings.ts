/** The order of a contract (../../algebra/ordering.ts) as bit masks, with a further bit for each count. */
import { foldValueName, recordedField, type AnswerCount, type Contract } from '../../../contract/index.ts';
import { messageOf, receiptOf, sendOf, type Occurrence } from '../../algebra/occurrence.ts';
import { isParallel, waitsForCriticals, type Relation } from '../../algebra/ordering.ts';
import { baseOf, type Machine } from '../../automaton/step.ts';
import type { TraceEvent } from '../../../trace/index.ts';
import { isConstant } from '../../matching/field-values.ts';
import { valueMark } from '../../matching/value-marks.ts';
import { fanOutsOf, messagesOfOperand, type PlacedFanOut } from '../members/layout.ts';

/** A set of sends, receipts and gates. */
export type Mask = bigint;

export const EVERYTHING: Mask = -1n;
/** Stands for a critical fragment that has begun. */
export const OPEN_CRITICAL: Mask = 1n;

export const bitOf = (occurrence: Occurrence): Mask => 2n << BigInt(occurrence);
export const maskOf = (ends: readonly Occurrence[]): Mask => ends.reduce((all, end) => all | bitOf(end), 0n);
/** Both ends of these messages. */
export const endsOf = (messages: readonly number[]): Mask =>
  maskOf([...messages.map(sendOf), ...messages.map(receiptOf)]);

/** How the items of a sequence wait for each other. */
export interface Ordering {
  readonly name: string;
  readonly kind: 'below' | 'next-iteration';
  readonly isParallel: boolean;
  /** What an end waits for in the items above it. */
  readonly before: (end: Occurrence) => Mask;
}

export const UNORDERED: Ordering = { name: '&', kind: 'next-iteration', isParallel: true, before: () => 0n };

/** A count of a fan-out, which some arrows below it wait for. */
export interface Gate {
  readonly fanOut: PlacedFanOut;
  readonly count: AnswerCount;
  readonly bit: Mask;
  /** The ends that are counted. */
  readonly answers: Mask;
  /** Whether an answer has the value that the count asks for. */
  readonly accepts: (answer: TraceEvent) => boolean;
  /** The ends of the branch that waits, or else `EVERYTHING`. */
  readonly branch: Mask;
  /** The sends that wait for it, even if no lifeline orders them after the fan-out. */
  readonly waiting: Mask;
}

/** The orderings and gates of one contract. */
export class Orderings {
  readonly gates: readonly Gate[];
  /** What must be over when a run ends. */
  readonly ending: Mask;
  readonly #machine: Machine;
  readonly #ends: readonly Occurrence[];
  readonly #known = new Map<string, Ordering>();

  constructor(machine: Machine) {
    const { occurrences } = machine.relations;
    this.#machine = machine;
    this.#ends = Array.from({ length: occurrences }, (_, end) => end);
    this.gates = fanOutsOf(machine.contract)
      .flatMap((fanOut) => fanOut.counts.map((count) => ({ fanOut, count })))
      .map(({ fanOut, count }, at) => gateOf(machine, fanOut, count, bitOf(occurrences + at)));
    this.ending = maskOf(this.#ends) | bitsOf(this.gates.filter(({ branch }) => branch === EVERYTHING));
  }

  of(relation: Relation, kind: Ordering['kind']): Ordering {
    return this.#known.getOrInsertComputed(`${relation} ${kind}`, () => {
      const masks: Mask[] = [];
      const before = (end: Occurrence): Mask => (masks[end] ??= this.#before(relation, kind, end));
      return { name: `${this.#known.size}`, kind, isParallel: isParallel(relation), before };
    });
  }

  #before(relation: Relation, kind: Ordering['kind'], end: Occurrence): Mask {
    const machine = this.#machine;
    const ends = maskOf(this.#ends.filter((earlier) => machine.relations.mustPrecede(relation, earlier, end)));
    const own = bitOf(sendOf(baseOf(machine, messageOf(end))));
    const follows = ({ fanOut, answers }: Gate): boolean =>
      (ends & (answers | maskOf(fanOut.first.map(sendOf)))) !== 0n;
    const gates = this.gates.filter(
      (gate) => (gate.branch === EVERYTHING && follows(gate)) || (kind === 'below' && (gate.waiting & own) !== 0n),
    );
    return ends | bitsOf(gates) | (waitsForCriticals(relation) ? OPEN_CRITICAL : 0n);
  }
}

const bitsOf = (gates: readonly Gate[]): Mask => gates.reduce((all, { bit }) => all | bit, 0n);

/** The message of the contract that a copy for an `each` loop stands for. */
export const originalOf = ({ originals }: Machine, message: number): number => originals?.get(message) ?? message;

function gateOf(machine: Machine, fanOut: PlacedFanOut, count: AnswerCount, bit: Mask): Gate {
  const { contract } = machine;
  const counted = [...fanOut.messages].filter((message) => count.messages.includes(originalOf(machine, message)));
  const answers = maskOf(counted.map(count.end === 'send' ? sendOf : receiptOf));
  const branch = waitingEnds(machine, count);
  const waiting = branch === EVERYTHING ? sendsOfSilentHub(contract, fanOut) : branch;
  return { fanOut, count, bit, answers, accepts: valueTestOf(contract, count), branch, waiting };
}

/** If the hub has no message in the fan-out, only the count holds it back. Without a hub, that is every other sender. */
function sendsOfSilentHub({ messages: all }: Contract, { hub, lifeline, messages }: PlacedFanOut): Mask {
  const isHub = (end: number | null): boolean => (hub === null ? end !== lifeline : end === hub);
  const isSilent = all.every(({ index, from, to }) => !messages.has(index) || ![from, to].some(isHub));
  return isSilent ? maskOf(all.filter(({ from }) => isHub(from)).map(({ index }) => sendOf(index))) : 0n;
}

function waitingEnds(machine: Machine, { branch, waiting }: AnswerCount): Mask {
  const { contract } = machine;
  if (branch !== undefined) return endsOf(messagesOfOperand(contract, branch));
  if (waiting === undefined) return EVERYTHING;
  return endsOf([...contract.messages.keys()].filter((message) => waiting.includes(originalOf(machine, message))));
}

/** A flag is true unless it says no or is left out, so `1` and `yes` count too. */
function valueTestOf(contract: Contract, count: AnswerCount): Gate['accepts'] {
  const field = recordedField(contract, count);
  if (field === undefined) return () => true;
  const mark = valueMark(
    contract.values?.fields.find((one) => foldValueName(one) === foldValueName(field.name)) ?? field.name,
  );
  if (field.value !== 'true') return ({ attributes }) => isConstant(attributes?.[mark], field.value);
  return ({ attributes }) => !['false', '0', 'no', ''].some((no) => isConstant(attributes?.[mark], no));
}
