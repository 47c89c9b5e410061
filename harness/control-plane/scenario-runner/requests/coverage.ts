/** Names what a request covered, and everything that requests can cover. */
import { valuesIn, type RequestStep } from './request-step.ts';
import { choicesOf, FIELDS, keysOf, OPERATIONS, OPTIONS, type Choice, type Resource, type Verb } from './schema.ts';
import { STATES, WAITS, WRITE_IN_FLIGHT, type State, type Wait } from './states.ts';

/** An operation on an object in a state, an operation after a kind of waiting, or a value of a field or option. */
export interface ApiGoal {
  readonly kind: 'state' | 'wait' | 'value';
  readonly name: string;
}

/** An operation, and the state of its object. */
export interface Pair {
  readonly verb: Verb;
  readonly resource: Resource;
  readonly state: State;
}

const TARGETS = keysOf(OPERATIONS).flatMap((verb) =>
  OPERATIONS[verb].resources.map((resource) => ({ verb, resource })),
);

/** A client may report the phase only of a pod at rest, and a crashing pod is about to be restarted. */
const isPossible = ({ verb, resource, state }: Pair): boolean =>
  `${verb} ${resource} ${state}` !== 'report pod crashing';

export const PAIRS: readonly Pair[] = TARGETS.flatMap((target) =>
  STATES[target.resource].map((state) => ({ ...target, state })),
).filter(isPossible);

type Target = Omit<Pair, 'state'>;

const inState = ({ verb, resource }: Target, state: State): ApiGoal => ({
  kind: 'state',
  name: `${verb} ${resource}: ${state}`,
});
const afterWait = ({ verb, resource }: Target, wait: Wait): ApiGoal => ({
  kind: 'wait',
  name: `${verb} ${resource} ${wait === WRITE_IN_FLIGHT ? 'during' : 'after'} ${wait}`,
});
const withChoice = (key: string, choice: Choice): ApiGoal => ({
  kind: 'value',
  name: `${key} = ${JSON.stringify(choice)}`,
});

/** The cluster is at rest when a client reports the phase of a pod. */
const waitsOf = ({ verb, resource }: Target): readonly Wait[] =>
  WAITS.filter((wait) => `${verb} ${resource} ${wait}` !== `report pod ${WRITE_IN_FLIGHT}`);

export const API_GOALS: readonly ApiGoal[] = [
  ...PAIRS.map((pair) => inState(pair, pair.state)),
  ...TARGETS.flatMap((target) => waitsOf(target).map((wait) => afterWait(target, wait))),
  ...keysOf(FIELDS).flatMap((name) => choicesOf(FIELDS[name]).map((choice) => withChoice(name, choice))),
  ...keysOf(OPTIONS).flatMap((name) => OPTIONS[name].map((choice) => withChoice(name, choice))),
];

/** The names of the goals that a request reached. Its values count only if it had an object to act on. */
export function goalsOf(step: RequestStep, states: readonly State[], waits: readonly Wait[]): readonly string[] {
  const options = OPERATIONS[step.verb].options.map((name) => [name, step[name] ?? OPTIONS[name][0]] as const);
  const values = states.includes('absent') === (step.verb === 'create') ? [...valuesIn(step), ...options] : [];
  return [
    ...states.map((state) => inState(step, state)),
    ...waits.map((wait) => afterWait(step, wait)),
    ...values.map(([name, choice]) => withChoice(name, choice)),
  ].map(({ name }) => name);
}
