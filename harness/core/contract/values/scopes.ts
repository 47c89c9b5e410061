/** Says where a name that one arrow draws is known. */
import { enclosingOperands, type PlacedOperand } from '../drawn-operands.ts';
import { isRetryLabel } from '../patterns/branch-labels.ts';
import { outerMessages } from '../replicas/outer-messages.ts';
import type { Contract, Node } from '../types.ts';
import { messagesIn, nodesOf } from '../walk-term.ts';
import type { Constraint } from './types.ts';

/** The fragments around the messages of a contract. */
export class Scopes {
  /** The messages that can begin a run. */
  readonly firsts: readonly number[];
  readonly #contract: Contract;
  readonly #operandsOf: (arrow: number) => PlacedOperand[];

  constructor(contract: Contract) {
    this.#contract = contract;
    this.#operandsOf = enclosingOperands(contract.fragments ?? []);
    this.firsts = outerMessages(contract.term, 'first').messages;
  }

  /** The operands around a message, innermost first. */
  around(message: number): readonly PlacedOperand[] {
    return this.#operandsOf(this.#contract.messages[message]?.drawn ?? -1);
  }

  /** The loops and fan-outs around a message, innermost first. */
  loopsAround(message: number): readonly PlacedOperand[] {
    return this.around(message).filter((one) => one.fragment.kind === 'loop' || this.isFanOut(one));
  }

  isFanOut({ at }: PlacedOperand): boolean {
    const { fanOuts = [] } = this.#contract;
    return fanOuts.some(({ fragment, operand }) => fragment === at.fragment && operand === at.operand);
  }

  /** The node of a drawn fragment, unless it has no messages. */
  nodeOf(fragment: number): Node | undefined {
    return nodesOf(this.#contract.term).find((node) => 'fragment' in node && node.fragment === fragment);
  }

  /** Whether the iterations of a loop may overlap. */
  isParallel({ at }: PlacedOperand): boolean {
    const node = this.nodeOf(at.fragment);
    return node?.kind === 'loop' && (node.parallel ?? node.each) !== undefined;
  }

  /** Whether the binding gives a loop a copy for each value. */
  hasEach({ at }: PlacedOperand): boolean {
    const node = this.nodeOf(at.fragment);
    return node?.kind === 'loop' && node.each !== undefined;
  }

  /** Whether the iterations of a loop follow each other, so that the last one leaves its values. */
  hasLastIteration(loop: PlacedOperand): boolean {
    return !this.isFanOut(loop) && !this.isParallel(loop);
  }

  /** Whether an operand contains a message, at any depth. */
  contains({ at }: PlacedOperand, message: number): boolean {
    return this.around(message).some((one) => one.at.fragment === at.fragment && one.at.operand === at.operand);
  }

  /** A name is known below its arrow, but not in another branch, nor after a loop that gives it a new value each time. */
  isKnownAt(definition: number, message: number): boolean {
    const left = this.around(definition).filter((one) => !this.contains(one, message));
    const entered = new Set(this.around(message).map(({ at }) => at.fragment));
    const hides = (one: PlacedOperand): boolean =>
      one.fragment.kind === 'loop' ? !this.#keepsValues(one) : entered.has(one.at.fragment);
    return definition < message && !left.some(hides);
  }

  /** Whether two messages are in different branches of a `par`, and the first happens once whenever that does. */
  isBeside(definition: number, message: number): boolean {
    const [own] = this.around(definition);
    if (own?.fragment.kind !== 'par' || this.isFanOut(own)) return false;
    return this.around(message).some(({ at }) => at.fragment === own.at.fragment && at.operand > own.at.operand);
  }

  /** Whether a name that this message draws first has one value in a run. A first arrow may repeat that value. */
  isOncePerRun(message: number): boolean {
    const loops = this.loopsAround(message);
    if (loops.length === 0) return true;
    return this.firsts.includes(message) && loops.every((one) => this.#keepsValues(one) || this.#isWholeDiagram(one));
  }

  /** A lifeline goes through the iterations of a loop in order, unless they may overlap. */
  pairingOf(definition: number | undefined, message: number): Constraint['pairing'] {
    const [loop] = this.loopsAround(definition ?? -1);
    if (loop === undefined || !this.contains(loop, message)) return 'any';
    const { from, to } = this.#contract.messages[definition ?? -1] ?? {};
    const isOrdered = !this.isParallel(loop) && !this.isBeside(Number(definition), message);
    if (isOrdered && [from, to].includes(this.#contract.messages[message]?.from)) return 'latest';
    return this.loopsAround(message)[0]?.at.fragment === loop.at.fragment ? 'distinct' : 'any';
  }

  #keepsValues(loop: PlacedOperand): boolean {
    return this.isFanOut(loop) || isRetryLabel(loop.operand.text);
  }

  /** Each iteration of such a loop may be checked as a run. */
  #isWholeDiagram(loop: PlacedOperand): boolean {
    const node = this.nodeOf(loop.at.fragment);
    const isUnbounded = node?.kind === 'loop' && node.min <= 1 && node.max === null;
    return isUnbounded && messagesIn(this.#contract.term).every((message) => this.contains(loop, message));
  }
}
