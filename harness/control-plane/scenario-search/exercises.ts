/** Chooses the operations that start a diagram's flow, and says why a system cannot perform one. */
import { compare } from '../../core/checker/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import { EXERCISES, type Exercise } from './exercise-table.ts';
import {
  canPlay,
  isStepInLevel,
  PLAIN_START,
  type Level,
  type Scenario,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';

/**
 * The operations that a diagram still needs, given the arrows that runs have reached. With none, they are those for the
 * first arrow that any operation causes. A request of the user or a crash further down needs its operation too.
 */
export function exercisesFor(contract: Contract, reached: readonly number[] = []): readonly Exercise[] {
  const { messages, flow } = contract;
  const starts =
    reached.length > 0 ? [] : messages.filter((one) => exercisesCausing(contract, one).length > 0).slice(0, 1);
  const inputs = messages.filter(({ index, drawn }) => flow?.steps[index]?.isInput && !reached.includes(drawn));
  return [...new Set([...starts, ...inputs].flatMap((one) => exercisesCausing(contract, one)))];
}

/** The indexes of the arrows that a run has reached. */
export const reachedArrows = ({ arrows }: SpecVerdict): readonly number[] =>
  arrows.filter(({ instances }) => instances > 0).map(({ index }) => index);

/** The operations that cause this message. */
export function exercisesCausing(contract: Contract, message: ContractMessage): readonly Exercise[] {
  const wanted = contract.flow?.steps[message.index]?.change;
  return EXERCISES.filter(({ change, isSpecialCase }) =>
    wanted === undefined ? isSpecialCase !== true : change === wanted,
  ).filter(({ causes }) => causes.some((event) => compare(contract, message, event).length === 0));
}

/** The exercise as a scenario of its own. */
export const scenarioOfExercise = ({ operation, steps }: Exercise): Scenario => ({
  name: operation,
  start: PLAIN_START,
  steps,
});

/** The operation, and why this run cannot perform it. Undefined if it can. */
export function lackOf(exercise: Exercise, system: SystemUnderTest, level: Level): string | undefined {
  const { operation, steps } = exercise;
  if (!steps.every((step) => isStepInLevel(step, level))) return `${operation}, which is above the level ${level}`;
  if (canPlay(system, scenarioOfExercise(exercise))) return undefined;
  return `${operation}, which asdrawn cannot cause on this system (see docs/kubernetes/scenarios.md)`;
}
