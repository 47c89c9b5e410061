/** The test at the top of a branch that values decide. */
import type { DecidedFragment } from '../../../../contract/index.ts';
import { sendOf } from '../../../algebra/occurrence.ts';
import { evaluateIn } from '../expressions.ts';
import { maskOf, type Mask } from '../orderings.ts';
import type { Formula, Values } from '../variables.ts';
import { DONE, NOT_TAKEN, Part, type Passed, type Taken, type Wait } from './part.ts';

/** The condition of one operand. */
export type OperandFormula = Formula & { readonly operand: number };

/** The sends that can begin a fragment. */
export const firstSendsOf = ({ operands }: DecidedFragment): Mask =>
  maskOf(operands.flatMap(({ messages }) => messages).map(sendOf));

/**
 * It has no event, but is ordered like the fragment's first sends, so it is evaluated when their sender goes on. A branch
 * with a condition needs that not to be false. Any other, and skipping the fragment, needs all of them not to be true.
 */
export class Condition extends Part {
  readonly #fragment: DecidedFragment;
  readonly #operand: number;
  readonly #formulas: readonly OperandFormula[];

  constructor(fragment: DecidedFragment, operand: number, formulas: readonly OperandFormula[]) {
    super(firstSendsOf(fragment));
    this.#fragment = fragment;
    this.#operand = operand;
    this.#formulas = formulas;
  }

  protected describe(): string {
    return `if${this.#fragment.fragment}.${this.#operand}`;
  }

  protected takeInside(): readonly Taken[] {
    return NOT_TAKEN;
  }

  protected passInside(wait: Wait, values: Values): Passed {
    const all = this.#formulas.map((formula) => ({ ...evaluateIn(formula, values), operand: formula.operand }));
    const own = all.find(({ operand }) => operand === this.#operand);
    const isExcluded = own === undefined ? all.some(({ result }) => result === true) : own.result === false;
    if (isExcluded) return [{ kind: 'condition', fragment: this.#fragment, operand: this.#operand, evaluated: all }];
    wait.evidence.entered.add(this.#fragment.operands[this.#operand]);
    const unknown = (own === undefined ? all : [own]).find(({ result }) => typeof result !== 'boolean');
    if (unknown === undefined) return DONE;
    // The value may still come, from an arrow on other lifelines.
    if (wait.move !== undefined && unknown.inputs.includes(undefined)) return this;
    wait.evidence.unevaluated.add(unknown.expression);
    return DONE;
  }
}
