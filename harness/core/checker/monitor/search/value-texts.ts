/** Describes a run that contradicts a condition or a list. */
import { joined, sentence, showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import { counted } from '../../../base/text/index.ts';
import type { Contract } from '../../../contract/index.ts';
import type { Violation } from '../../../verdict/index.ts';
import { showDrawn } from '../../matching/value-marks.ts';
import type { Consumed } from '../members/one-of-many.ts';
import { violationOf } from '../members/texts.ts';
import { nameCall } from '../values/run-values.ts';
import type { Evaluated } from './expressions.ts';
import { isUsed } from './parts/lists.ts';
import type { Obstacle } from './parts/part.ts';

type Of<Kind> = Extract<Obstacle, { kind: Kind }>;
type Placed = Omit<Consumed, 'cast'>;

/** The messages of which a condition or a list still requires one. */
export function requiredBy(obstacle: Of<'condition' | 'list'>): readonly number[] {
  const isRequired = (operand: number): boolean =>
    obstacle.kind === 'list' || obstacle.evaluated.some((one) => one.operand === operand && one.result === true);
  return obstacle.fragment.operands.filter((_, operand) => isRequired(operand)).flatMap(({ messages }) => messages);
}

/** Undefined if the obstacle is only a branch that the run did not take, and need not. `entry` is an event in that branch. */
export function conditionViolation(
  contract: Contract,
  obstacle: Of<'condition'>,
  entry: Placed | undefined,
): Violation | undefined {
  const holding = obstacle.evaluated.filter(({ result }) => result === true);
  const facts = factsText(contract, holding.length > 0 ? holding : obstacle.evaluated);
  const [required] = requiredBy(obstacle);
  if (entry !== undefined) {
    const instead = required === undefined ? '' : sentence`, and ${nameCall(contract, required)} must`;
    const text = sentence`${facts}, so ${nameCall(contract, entry.message)} must not happen${instead}`;
    return violationOf(contract, 'wrong-branch', entry, { text });
  }
  if (required === undefined) return undefined;
  const text = sentence`${facts}, so ${nameCall(contract, required)} must happen`;
  return violationOf(contract, 'missing', { message: required }, { text });
}

/** `amount was 500`, or `theirs was 4 and mine was 3`. */
function factsText(contract: Contract, evaluated: readonly Evaluated[]): ShownText {
  const facts = evaluated.flatMap(({ expression: { names }, inputs }) =>
    names.flatMap((name, at) => {
      const given = inputs[at]?.given;
      return given?.value === undefined
        ? []
        : sentence`${showAsIs(name)} was ${showDrawn(contract, `${name} ${given.field}`, given.value)}`;
    }),
  );
  return joined([...new Set(facts)], ' and ');
}

/** `culprit` is the event that does not fit, unless the run has ended. */
export function listViolation(contract: Contract, obstacle: Of<'list'>, culprit: Placed | undefined): Violation {
  const { fragment, list, progress, stranger } = obstacle;
  const { name, elements } = list;
  const [first = fragment.last] = requiredBy(obstacle);
  const arrow = nameCall(contract, first);
  const place = { message: first, ...culprit };
  if (stranger !== undefined) {
    const text = sentence`${arrow} has ${showAsIs(fragment.element?.field)} ${showDrawn(contract, name, stranger)}, which is not left in ${showAsIs(name)} ${showDrawn(contract, name, list.value)}`;
    return violationOf(contract, 'wrong-value', place, { text });
  }
  const size = sentence`${showAsIs(name)} had ${showAsIs(counted(elements.length, 'element'))}, but ${arrow} happened ${showAsIs(counted(progress.count, 'time'))}`;
  if (progress.count > elements.length) return violationOf(contract, 'repeated', place, { text: size });
  const left = fragment.element && list.places && elements.find((_, at) => !isUsed(progress, at));
  const text = left === undefined ? size : sentence`${size}; never for ${showDrawn(contract, name, left)}`;
  return violationOf(contract, 'missing', { message: first }, { text });
}
