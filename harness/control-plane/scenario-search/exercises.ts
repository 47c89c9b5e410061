/** Chooses the operations that start a diagram's flow, and says why a system cannot perform one. */
import { compare } from '../../checking/checker/index.ts';
import type { Contract, ContractMessage } from '../../diagrams/contract/index.ts';
import { EXERCISES, type Exercise } from './exercise-table.ts';
import {
  canPlay,
  isStepInLevel,
  PLAIN_START,
  type Level,
  type Scenario,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';

/** The operations that cause the diagram's first arrow or, if none does, the first arrow that any of them causes. */
export function exercisesFor(contract: Contract): readonly Exercise[] {
  const causing = (message: ContractMessage): readonly Exercise[] =>
    EXERCISES.filter(({ causes }) => causes.some((event) => compare(contract, message, event).length === 0));
  return contract.messages.map(causing).find((exercises) => exercises.length > 0) ?? [];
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
