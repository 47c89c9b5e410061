/** What waits for what, by the messages alone. */
import { enclosingOperands } from './drawn-operands.ts';
import type { Contract, ContractMessage } from './types.ts';

/** The relations between the messages of one diagram. */
export interface Waits {
  /** Whether they are in different branches of one fragment. */
  readonly areBeside: (one: ContractMessage, other: ContractMessage) => boolean;
  /** Whether the sender of `later` has first received `earlier`, or something that waits for it. */
  readonly waitsFor: (later: ContractMessage, earlier: ContractMessage) => boolean;
}

export function waitsOf({ fragments = [], messages }: Contract): Waits {
  const around = enclosingOperands(fragments);
  const areBeside: Waits['areBeside'] = (one, other) =>
    around(one.drawn).some(({ at }) =>
      around(other.drawn).some((second) => second.at.fragment === at.fragment && second.at.operand !== at.operand),
    );
  const known = new Map<ContractMessage, ReadonlySet<ContractMessage>>();
  const awaitedBy = (later: ContractMessage): ReadonlySet<ContractMessage> =>
    known.getOrInsertComputed(later, () => {
      const received = messages
        .slice(0, later.index)
        .filter((earlier) => earlier.to === later.from && !areBeside(earlier, later));
      return new Set(received.flatMap((earlier) => [earlier, ...awaitedBy(earlier)]));
    });
  return { areBeside, waitsFor: (later, earlier) => awaitedBy(later).has(earlier) };
}
