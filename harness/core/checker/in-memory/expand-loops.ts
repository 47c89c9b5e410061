/** Compiles a contract for one instance, with a copy of a loop's body for each value or parallel iteration. */
import type { Contract, Node } from '../../contract/index.ts';
import { parallelLoops, rewrite } from '../algebra/overlapping-loops.ts';
import { TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinLimits } from '../automaton/compile.ts';
import type { Machine } from '../automaton/step.ts';
import { conformsSoFar } from '../correlation/trial.ts';
import { numberIterations } from '../monitor/iterations/parallel-loops.ts';
import { perContract } from '../matching/per-contract.ts';
import { lettersOf } from '../monitor/instance-letters.ts';
import { checkInstance } from '../monitor/instance.ts';
import { trialFacts, type TraceFacts } from '../monitor/trace-facts.ts';
import { expandEach } from '../slicing/expand-each.ts';
import type { Slice } from '../slicing/slices.ts';
import { hasFanOuts } from '../monitor/members/layout.ts';

export interface CompiledSlice {
  readonly machine: Machine;
  readonly part: Slice;
}

interface Limits {
  readonly termsMax?: number;
  readonly messagesMax?: number;
}

/** Throws `LimitExceeded` if the expansion is too large. */
export function expanded(
  contract: Contract,
  { key, events }: Slice,
  order: TraceFacts['order'],
  { termsMax = TERMS_MAX, messagesMax }: Limits,
): CompiledSlice {
  const numbered =
    parallelLoops(contract.term).length === 0 || hasFanOuts(contract)
      ? { contract, events }
      : numberIterations({ contract, events }, lettersOf(events, order, contract), order === null);
  const expansion = expandEach(numbered.contract, numbered.events, messagesMax);
  return {
    machine: machineOf(expansion.contract, termsMax, expansion.originals),
    part: { key, events: expansion.events },
  };
}

/**
 * `conformsInParallel` only serves a hint, so it is skipped for an instance with more events than this, where it would
 * be slow.
 */
const HINT_EVENTS_MAX = 200;
/**
 * That test also has a low limit on terms, because each open iteration whose branches start alike doubles the number of
 * states.
 */
const HINT_TERMS_PER_EVENT = 20;

const parallelVariants = perContract(() => new Map<number, Contract>());

/** Returns a test of whether the instance conforms if one loop, by fragment index, is parallel. */
export function conformsInParallel(
  contract: Contract,
  slice: Slice,
  facts: TraceFacts,
  limits: Limits,
): (loop: number) => boolean {
  const termsMax = Math.min(
    limits.termsMax ?? TERMS_MAX,
    HINT_TERMS_PER_EVENT * (slice.events.length + contract.messages.length),
  );
  let results: Map<number, boolean> | undefined;
  const test = (loop: number): boolean => {
    const marked = (node: Node): Node | undefined =>
      node.kind === 'loop' && node.fragment === loop ? { ...node, parallel: true } : undefined;
    const variant = parallelVariants(contract).getOrInsertComputed(loop, () => ({
      ...contract,
      term: rewrite(contract.term, marked),
    }));
    const { machine, part } = expanded(variant, slice, facts.order, { ...limits, termsMax });
    return checkInstance(machine, part, { ...trialFacts(facts), search: undefined, outcomeOnly: true }).every(
      conformsSoFar,
    );
  };
  return (loop) =>
    slice.events.length <= HINT_EVENTS_MAX &&
    (results ??= new Map<number, boolean>()).getOrInsertComputed(loop, () => withinLimits(() => test(loop)) === true);
}
