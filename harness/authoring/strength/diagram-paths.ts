/**
 * Decides from a diagram's fragments alone whether any path through it has the given messages. It shares no code with the
 * checker, and it ignores most orders and all guards, so a run that it rules out certainly violates the diagram.
 */
import type { Contract, Node } from '../../core/contract/index.ts';

/** The states after a node, and those that left it through a `break`. */
interface Ends<State> {
  readonly done: readonly State[];
  readonly broken: readonly State[];
}

/** Whether some path has exactly these arrows, in this order. The `silent` arrows can be passed without one. */
export function hasPath(contract: Contract, arrows: readonly number[], silent: ReadonlySet<number>): boolean {
  const use = (used: number, arrow: number): number[] => (arrows[used] === arrow ? [used + 1] : []);
  return endStates(contract, 0, use, silent).includes(arrows.length);
}

/** The states at the ends of all paths. `use` gives the states in which an arrow can leave one. */
export function endStates<State>(
  { term, messages }: Contract,
  start: State,
  use: (state: State, arrow: number) => readonly State[],
  silent: ReadonlySet<number>,
): State[] {
  const { done, broken } = walk(term, [start], (message, states) => {
    const arrow = messages[message]?.drawn ?? -1;
    return silent.has(arrow) ? states : states.flatMap((state) => use(state, arrow));
  });
  return [...done, ...broken];
}

type Step<State> = (message: number, states: readonly State[]) => readonly State[];

const union = <State>(ends: readonly Ends<State>[]): Ends<State> => ({
  done: [...new Set(ends.flatMap(({ done }) => done))],
  broken: [...new Set(ends.flatMap(({ broken }) => broken))],
});

function walk<State>(node: Node, states: readonly State[], step: Step<State>): Ends<State> {
  const skipped = { done: states, broken: [] };
  const inSequence = (nodes: readonly Node[]): Ends<State> =>
    nodes.reduce<Ends<State>>(
      (before, item) => union([{ ...before, done: [] }, walk(item, before.done, step)]),
      skipped,
    );
  switch (node.kind) {
    case 'message':
      return { done: step(node.message, states), broken: [] };
    case 'seq':
      return inSequence(node.items);
    case 'par':
      return inSequence(node.operands);
    case 'alt':
      return union([
        ...node.operands.map((operand) => walk(operand, states, step)),
        ...(node.optional ? [skipped] : []),
      ]);
    case 'opt':
      return union([walk(node.body, states, step), skipped]);
    case 'break': {
      const { done, broken } = walk(node.body, states, step);
      return { done: states, broken: [...done, ...broken] };
    }
    case 'guarded':
      return walk(node.body, states, step);
    case 'loop':
      return walkLoop(node, states, step);
    case 'critical':
      return union([node.body, ...node.options].map((operand) => walk(operand, states, step)));
    case 'concurrent':
      return inSequence(node.loops);
  }
}

function walkLoop<State>(
  { body, min, max }: Extract<Node, { kind: 'loop' }>,
  states: readonly State[],
  step: Step<State>,
): Ends<State> {
  const exits = new Set<State>();
  const visited = new Set<State>();
  for (let [count, current] = [0, states]; current.length > 0; count += 1) {
    if (count >= min) {
      current = current.filter((state) => !visited.has(state));
      for (const state of current) visited.add(state);
    }
    if (count === max) break;
    const { done, broken } = walk(body, current, step);
    for (const state of broken) exits.add(state);
    current = done;
  }
  return { done: [...new Set([...visited, ...exits])], broken: [] };
}
