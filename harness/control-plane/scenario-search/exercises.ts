/** Chooses the operations that start a diagram's flow, and says why a system cannot perform one. */
import { compare } from '../../core/checker/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import {
  KINDS,
  operationName,
  situationOf,
  SITUATIONS,
  stepsOf,
  USUAL_SIZE,
  type Operation,
  type Situation,
} from '../../sources/kubernetes/situations/index.ts';
import {
  canPlay,
  isStepInLevel,
  PLAIN_START,
  type Level,
  type Scenario,
  type Step,
  type SystemUnderTest,
} from '../scenario-runner/index.ts';

/** One operation, on an object of its own. */
export interface Exercise extends Operation {
  /** It completes "the diagram needs …". */
  readonly operation: string;
  readonly steps: readonly Step[];
}

const exercises = new Map<string, readonly Exercise[]>();

/** Equal operations give the same object, which several diagrams then share. None if it cannot be performed. */
function exerciseOf({ kind, actions }: Operation): readonly Exercise[] {
  const name = [...actions.map(({ id }) => id), kind].join('-');
  return exercises.getOrInsertComputed(name, () => {
    const steps = stepsOf({ kind, actions }, USUAL_SIZE, name);
    return steps === undefined ? [] : [{ kind, actions, steps, operation: operationName({ kind, actions }) }];
  });
}

/**
 * The operations that a diagram still needs, given the arrows that runs have reached. With none, they are those for the
 * first arrow that any operation causes. A request of the user or a crash further down needs its operation too.
 */
export function exercisesFor(contract: Contract, reached: readonly number[] = []): readonly Exercise[] {
  const { messages, flow } = contract;
  const starts =
    reached.length > 0 ? [] : messages.filter((one) => exercisesCausing(contract, one).length > 0).slice(0, 1);
  const inputs = messages.filter(({ index, drawn }) => flow?.steps[index]?.isInput && !reached.includes(drawn));
  const causing = [...starts, ...inputs].flatMap((one) => exercisesCausing(contract, one));
  return [...new Set([...causing, ...exercisesOfSituations(contract, reached)])];
}

/** The situations that a diagram names, while it has an arrow that no run has reached. */
function exercisesOfSituations(contract: Contract, reached: readonly number[]): readonly Exercise[] {
  const { messages, flow } = contract;
  if (messages.every(({ drawn }) => reached.includes(drawn))) return [];
  const named = (flow?.situations ?? []).map(({ id }) => situationOf(id));
  const settings = named.filter(({ production }) => production?.use === 'setting');
  const own = named
    .filter((one) => !settings.includes(one))
    .map((one): Operation => ({ kind: 'deployment', actions: [one] }));
  const drawn = settings.length > 0 ? messages.flatMap((one) => exercisesCausing(contract, one)) : [];
  return [...own, ...drawn].flatMap(({ kind, actions }) => exerciseOf({ kind, actions: [...settings, ...actions] }));
}

/** The indexes of the arrows that a run has reached. */
export const reachedArrows = ({ arrows }: SpecVerdict): readonly number[] =>
  arrows.filter(({ instances }) => instances > 0).map(({ index }) => index);

/** The operations that cause this message. */
export function exercisesCausing(contract: Contract, message: ContractMessage): readonly Exercise[] {
  const wanted = contract.flow?.steps[message.index]?.change;
  // A plain `delete Pod` asks no system for a forced deletion.
  const fits = ({ production }: Situation): boolean =>
    wanted === undefined ? production?.change !== 'forced' : production?.change === wanted;
  return SITUATIONS.filter(fits).flatMap((situation) =>
    KINDS.filter((kind) =>
      situation.production?.causes?.[kind]?.some((event) => compare(contract, message, event).length === 0),
    ).flatMap((kind) => exerciseOf({ kind, actions: [situation] })),
  );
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
