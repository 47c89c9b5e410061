/** Decides whether a diagram has a path with some messages, of which only some are ordered. */
import { endStates } from '../../../../authoring/strength/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';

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

/** Whether some path uses every required token. The `silent` arrows can be passed without a token. */
export function hasPath(contract: Contract, tokens: readonly Token[], silent: ReadonlySet<number>): boolean {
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
  return endStates(contract, '\0'.repeat(queues.length), use, silent).some((state) =>
    queues.every((queue, at) => queue.slice(state.charCodeAt(at)).every(({ isOptional }) => isOptional === true)),
  );
}
