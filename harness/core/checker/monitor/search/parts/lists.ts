/** A loop that has one iteration for each element of a list. */
import type { Contract, DecidedFragment } from '../../../../contract/index.ts';
import type { Attribute } from '../../../../trace/index.ts';
import { elementsOf } from '../../../matching/field-values.ts';
import { textOf } from '../../../matching/numbers.ts';
import { fieldOf } from '../../values/run-values.ts';
import { evaluateIn } from '../expressions.ts';
import type { Formula, Value, Values } from '../variables.ts';
import { firstSendsOf } from './conditions.ts';
import { despite, Part } from './part.ts';
import type { Evidence, List, Move, Obstacle, Passed, Progress, Taken, Wait } from './part.ts';
import { entrance } from './wrappers.ts';

/** What the diagram says about such a loop. */
export interface ListRules {
  readonly contract: Contract;
  readonly fragment: DecidedFragment;
  readonly formula: Formula;
}

export const isUsed = ({ used }: Progress, position: number): boolean => (used & (1n << BigInt(position))) !== 0n;

/** The body of the loop, which tells it when an iteration begins. */
export const iteration = (fragment: DecidedFragment, body: Part): Part =>
  entrance('item', body, (taken) => [{ ...taken, iterations: [...taken.iterations, fragment] }]);

export const listLoop = (rules: ListRules, loop: Part): Part =>
  new ListLoop(rules, loop, { count: 0, used: 0n, hasBreak: false });

const lists = new WeakMap<Value, List | undefined>();

function listOf({ given }: Value, name: string): List | undefined {
  const value = given?.value;
  const elements = value === undefined ? undefined : elementsOf(value)?.map(textOf);
  if (value === undefined || elements === undefined) return undefined;
  const hasObjects = elements.some((one) => /^[[{]/u.test(one));
  const places = hasObjects ? undefined : Map.groupBy([...elements.keys()], (at) => String(elements[at]));
  return { name, value, elements, places };
}

class ListLoop extends Part {
  readonly #rules: ListRules;
  readonly #loop: Part;
  readonly #progress: Progress;

  constructor(rules: ListRules, loop: Part, progress: Progress) {
    super(loop.mask | firstSendsOf(rules.fragment));
    this.#rules = rules;
    this.#loop = loop;
    this.#progress = progress;
  }

  protected describe(): string {
    const { count, used, hasBreak } = this.#progress;
    return `each(${count} ${used.toString(32)} ${hasBreak} ${this.#loop.key})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    const { fragment } = this.#rules;
    const hasBreak = this.#progress.hasBreak || fragment.breaks.includes(move.candidate.message);
    return this.#loop.take(move, values).flatMap((taken) => {
      const list = taken.iterations.includes(fragment) ? this.#listIn(values, move.evidence) : undefined;
      const next = list === undefined ? this.#progress : this.#next(list, move);
      const isObstacle = 'kind' in next;
      taken.part = new ListLoop(this.#rules, taken.part, { ...(isObstacle ? this.#progress : next), hasBreak });
      return despite(isObstacle ? [next] : [], move, [taken]);
    });
  }

  /** The progress after one more iteration, which may have any element that is left. */
  #next(list: List, move: Move): Progress | Obstacle {
    const progress = { ...this.#progress, count: this.#progress.count + 1 };
    const fault = { kind: 'list', fragment: this.#rules.fragment, list, progress } as const;
    const element = this.#elementOf(move);
    if (element === undefined || list.places === undefined)
      return progress.count > list.elements.length ? fault : progress;
    const position = list.places.get(textOf(element))?.find((at) => !isUsed(progress, at));
    if (position === undefined) return { ...fault, stranger: element };
    return progress.count > list.elements.length
      ? fault
      : { ...progress, used: progress.used | (1n << BigInt(position)) };
  }

  #elementOf({ step, candidate }: Move): Attribute | undefined {
    const {
      contract,
      fragment: { element },
    } = this.#rules;
    return element?.message === candidate.message ? fieldOf(contract, step.event, element.field) : undefined;
  }

  /** Once no iteration can begin any more, each element must have had one, unless a `break` has ended the loop. */
  protected passInside(wait: Wait, values: Values): Passed {
    const { fragment } = this.#rules;
    const progress = this.#progress;
    const loop = this.#loop.pass(wait, values);
    if (!(loop instanceof Part)) return loop;
    const isOver = (firstSendsOf(fragment) & ~wait.mask) === 0n;
    if (!isOver) return new ListLoop(this.#rules, loop, progress);
    const list = this.#listIn(values, wait.evidence);
    if (list === undefined || progress.hasBreak || progress.count >= list.elements.length) return loop;
    return [{ kind: 'list', fragment, list, progress }];
  }

  /** Iterations that may have no event cannot be counted. */
  #listIn(values: Values, { unevaluated }: Evidence): List | undefined {
    const { formula, fragment } = this.#rules;
    const [input] = fragment.operands.some(({ mayBeEmpty }) => mayBeEmpty) ? [] : evaluateIn(formula, values).inputs;
    const list = input && lists.getOrInsertComputed(input, () => listOf(input, formula.expression.text));
    if (list === undefined) unevaluated.add(formula.expression);
    return list;
  }
}
