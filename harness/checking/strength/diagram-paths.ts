/**
 * Decides from a diagram's fragments alone whether any path through it has the given messages. It shares no code with the
 * checker, and it ignores most orders and all guards, so a run that it rules out certainly violates the diagram.
 */
import type { Contract, Node } from '../../diagrams/contract/index.ts';

/** A message that happened, and the arrows that it could match. */
export interface Token {
  readonly arrows: readonly number[];
  /** Tokens in the same queue must be used in order. */
  readonly queue?: string;
  /** True for a reply, which does not need an arrow. */
  readonly isOptional?: boolean;
}

/** For each queue, how many tokens are used, as a string with one character each. */
type State = string;

/** The states after a node, and those that left it through a `break`. */
interface Ends {
  readonly done: readonly State[];
  readonly broken: readonly State[];
}

/** Whether some path uses every required token. The `silent` arrows can be passed without a token. */
export function hasPath({ term, messages }: Contract, tokens: readonly Token[], silent: ReadonlySet<number>): boolean {
  const byQueue = new Map<string, Token[]>();
  for (const token of tokens) {
    const key = token.queue ?? token.arrows.join();
    byQueue.set(key, [...(byQueue.get(key) ?? []), token]);
  }
  const queues = [...byQueue.values()];
  const use = (state: State, arrow: number): readonly State[] =>
    queues.flatMap((queue, at) => {
      const used = state.charCodeAt(at);
      if (queue[used]?.arrows.includes(arrow) !== true) return [];
      return [state.slice(0, at) + String.fromCharCode(used + 1) + state.slice(at + 1)];
    });
  const step = (message: number, states: readonly State[]): readonly State[] => {
    const arrow = messages[message]?.drawn ?? -1;
    return silent.has(arrow) ? states : states.flatMap((state) => use(state, arrow));
  };
  const { done, broken } = walk(term, ['\0'.repeat(queues.length)], step);
  return [...done, ...broken].some((state) =>
    queues.every((queue, at) => queue.slice(state.charCodeAt(at)).every(({ isOptional }) => isOptional === true)),
  );
}

type Step = (message: number, states: readonly State[]) => readonly State[];

const union = (ends: readonly Ends[]): Ends => ({
  done: [...new Set(ends.flatMap(({ done }) => done))],
  broken: [...new Set(ends.flatMap(({ broken }) => broken))],
});

function walk(node: Node, states: readonly State[], step: Step): Ends {
  const skipped = { done: states, broken: [] };
  const inSequence = (nodes: readonly Node[]): Ends =>
    nodes.reduce<Ends>((before, item) => union([{ ...before, done: [] }, walk(item, before.done, step)]), skipped);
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

function walkLoop({ body, min, max }: Extract<Node, { kind: 'loop' }>, states: readonly State[], step: Step): Ends {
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
