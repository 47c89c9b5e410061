/** What loops and guards mean in a run that follows one pod. */
import { enclosingOperands } from '../../../core/contract/drawn-operands.ts';
import type { FlowStep } from '../../../core/contract/flow-types.ts';
import { saysInTurn } from '../../../core/contract/replicas/labels.ts';
import type { Contract, Node } from '../../../core/contract/types.ts';
import { mapChildren, messagesIn, nodesOf } from '../../../core/contract/walk-term.ts';
import { isGuardOnReplicas } from './guards.ts';
import { isForEachPod, timesOf } from './numbers.ts';

type Loop = Node & { readonly kind: 'loop' };

/**
 * Removes the bounds of the loops whose iterations are about other pods or further requests, since a run sees only its
 * own. `uncounted` has those whose count no arrow in them checks.
 */
export function withLoopsOfRun(
  { term, fragments = [] }: Contract,
  steps: readonly FlowStep[],
  ofOtherRuns: readonly number[],
): { readonly term: Node; readonly uncounted: readonly number[] } {
  const labelOf = ({ fragment }: Loop): string => fragments[fragment ?? -1]?.operands[0]?.text ?? '';
  const isForEach = (loop: Loop): boolean => isForEachPod(labelOf(loop)) || (timesOf(labelOf(loop)) ?? 0) > 0;
  const loops = nodesOf(term)
    .filter((node) => node.kind === 'loop')
    .filter(
      (loop) =>
        (loop.each ?? loop.parallel) !== undefined ||
        isForEachPod(labelOf(loop)) ||
        messagesIn(loop).some((one) => ofOtherRuns.includes(one)),
    );
  const unbounded = (node: Node): Node => {
    const loop = loops.find((one) => one === node);
    if (loop === undefined) return mapChildren(node, unbounded);
    const min = isForEach(loop) ? 1 : Math.min(loop.min, 1);
    return { kind: 'loop', body: unbounded(loop.body), min, max: null, fragment: loop.fragment, keyed: false };
  };
  const isCounted = (loop: Loop): boolean =>
    timesOf(labelOf(loop)) !== undefined && messagesIn(loop).some((one) => steps[one]?.count !== undefined);
  const uncounted = nodesOf(term)
    .filter((node) => node.kind === 'loop')
    .filter(
      (loop) => (loops.includes(loop) && isBounded(loop) && !isCounted(loop)) || isAcrossRuns(loop, labelOf(loop)),
    );
  return { term: unbounded(term), uncounted: uncounted.flatMap(({ fragment }) => fragment ?? []) };
}

const isBounded = ({ min, max }: Loop): boolean => min > 1 || max !== null;

/** A run has one node and one pod, so it cannot show a loop over nodes, or that the pods take turns. */
const isAcrossRuns = (loop: Loop, label: string): boolean =>
  messagesIn(loop).length > 0 &&
  (/\b(each|every|all|per) (\w+ )?nodes?\b/i.test(label) || (isForEachPod(label) && saysInTurn(label)));

/** The lines of the guards on replicas that have messages, but none that creates or deletes a pod, or that are unread. */
export function uncheckedGuards({ fragments = [], messages }: Contract, steps: readonly FlowStep[]): readonly number[] {
  const around = enclosingOperands(fragments);
  const operandsOf = (own: Contract['messages']): ReadonlySet<(typeof fragments)[number]['operands'][number]> =>
    new Set(
      own
        .flatMap(({ drawn }) => around(drawn))
        .filter(({ fragment }) => ['alt', 'opt', 'break'].includes(fragment.kind))
        .map(({ operand }) => operand),
    );
  const checked = operandsOf(messages.filter(({ index }) => steps[index]?.guard !== undefined));
  return [...operandsOf(messages)]
    .filter((one) => isGuardOnReplicas(one.text) && !checked.has(one))
    .map(({ line }) => line);
}
