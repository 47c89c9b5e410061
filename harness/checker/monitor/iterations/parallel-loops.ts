/** Numbers the iterations of parallel loops, so that `expandEach` can give each one its own copy of the body. */
import { childrenOf, messagesIn, nodesOf, type Contract } from '../../../contract/index.ts';
import { enclosingLoops } from '../../algebra/lifetimes.ts';
import { parallelLoops, type Loop } from '../../algebra/overlapping-loops.ts';
import type { Letter } from '../../automaton/step.ts';
import { groupBy } from '../../base/group-by.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { iterationParameter } from '../../slicing/expand-each.ts';
import { scopeOf, stepsOf, type Scope, type Step } from './scope.ts';
import { divide } from './search.ts';

/**
 * Gives each event in a parallel loop the number of its iteration, as the value of `iterationParameter`. The division is
 * only a proposal: the monitor then checks every iteration. `letters` are those of `events`, in order.
 */
export function withIterationNumbers(
  contract: Contract,
  events: readonly MatchedEvent[],
  letters: readonly Letter[],
): readonly MatchedEvent[] {
  const numbers = new Map<number, Map<string, string>>();
  for (const loop of parallelLoops(contract.term)) {
    const scope = scopeOf(contract, loop);
    const outer = enclosingLoops(contract.term).get(messagesIn(loop)[0] ?? -1) ?? [];
    const outerValues = ({ matchedEvent: { index, values } }: Letter): string =>
      JSON.stringify(
        outer
          .slice(0, outer.indexOf(loop))
          .map((one) =>
            one.each === undefined ? numbers.get(index)?.get(iterationParameter(one)) : values.get(one.each),
          ),
      );
    for (const group of groupBy(letters, outerValues).values())
      for (const steps of executionsOf(scope, loop, group)) {
        const { iterations } = divide(scope, steps, true);
        const byRoot = new Map(iterations.flatMap((roots, number) => roots.map((root) => [root, number] as const)));
        for (const { event, root } of steps) {
          const own = numbers.get(event.index) ?? new Map<string, string>();
          numbers.set(event.index, own.set(iterationParameter(loop), String(byRoot.get(root) ?? 0)));
        }
      }
  }
  return events.map((event) => {
    const own = numbers.get(event.index);
    return own === undefined ? event : { ...event, values: new Map([...event.values, ...own]) };
  });
}

/** A loop is executed again in each run and in each iteration of an outer loop. A message drawn above or below separates them. */
function executionsOf(scope: Scope, loop: Loop, letters: readonly Letter[]): Iterable<readonly Step[]> {
  const separators = separatorsOf(scope, loop);
  const executions = new Map<number, number>();
  let execution = 0;
  for (const { matchedEvent, end } of letters) {
    if (end === 'receive') continue;
    const candidates = candidatesOfEvent(matchedEvent);
    if (candidates.length > 0 && candidates.every((message) => separators.has(message))) execution++;
    executions.set(matchedEvent.index, execution);
  }
  return groupBy(stepsOf(scope, letters), ({ root }) => executions.get(root)).values();
}

/** The messages that the loop's driver cannot send while the loop runs, and the calls that it handles by running the loop. */
function separatorsOf({ contract, messages, driver }: Scope, loop: Loop): ReadonlySet<number> {
  const concurrent = nodesOf(contract.term).flatMap((node) => {
    if (node.kind !== 'par' && node.kind !== 'concurrent') return [];
    const others = childrenOf(node).filter((operand) => !nodesOf(operand).includes(loop));
    return others.length < childrenOf(node).length ? others.flatMap(messagesIn) : [];
  });
  const excluded = new Set([...messages, ...concurrent, ...contract.unordered.flat()]);
  const separators = contract.messages.filter(
    ({ index, entry, from, to, kind }) =>
      !excluded.has(entry?.of ?? index) &&
      ((from === driver && contract.order !== 'causal') || (to === driver && kind === 'call')),
  );
  return new Set(separators.map(({ index }) => index));
}
