/** Numbers the iterations of parallel loops, so that `expandEach` can give each one its own copy of the body. */
import { childrenOf, messagesIn, nodesOf, type Contract, type Node } from '../../../contract/index.ts';
import { mayOverlap, parallelLoops, rewrite } from '../../algebra/overlapping-loops.ts';
import { enclosingLoops, type Loop } from '../../algebra/paths.ts';
import type { End, Letter } from '../../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import { iterationParameter } from '../../slicing/expand-each.ts';
import { scopeOf, stepsOf, type Scope, type Step } from './scope.ts';
import { divide } from './search.ts';

/** A contract and an instance's events, ready for `expandEach`. */
export interface Numbered {
  readonly contract: Contract;
  readonly events: readonly MatchedEvent[];
}

/** With more iterations than this, those that do not overlap share a copy, because each copy slows down every step. */
const OWN_COPIES_MAX = 24;

/**
 * Gives each event in a parallel loop the number of its iteration, as the value of `iterationParameter`. The division is
 * only a proposal: the monitor then checks every iteration. `letters` are those of `events`, in order.
 */
export function numberIterations(
  { contract, events }: Numbered,
  letters: readonly Letter[],
  hasOneClock: boolean,
): Numbered {
  const numbers = new Map<number, Map<string, string>>();
  const sharing = new Set<Node>();
  for (const loop of parallelLoops(contract.term)) {
    const scope = scopeOf(contract, loop);
    const around = enclosingLoops(contract.term).get(messagesIn(loop)[0] ?? -1) ?? [];
    const outer = around.slice(0, around.indexOf(loop));
    const outerValues = ({ matchedEvent: { index, values } }: Letter): string =>
      JSON.stringify(
        outer.map((one) => numbers.get(index)?.get(iterationParameter(one)) ?? values.get(one.each ?? '')),
      );
    const executions = [...Map.groupBy(letters, outerValues).values()]
      .flatMap((group) => [...executionsOf(scope, loop, group)])
      .map((steps) => ({ steps, ...divide(scope, steps, true) }));
    const isLarge = executions.some(({ iterations }) => iterations.length > OWN_COPIES_MAX);
    if (isLarge && hasOneClock && mayShareCopies(loop) && executions.every(({ followsBody }) => followsBody))
      sharing.add(loop);
    for (const { steps, iterations } of executions) {
      const byRoot = new Map(iterations.flatMap((roots, number) => roots.map((root) => [root, number] as const)));
      const own = steps.map(({ root }) => byRoot.get(root) ?? 0);
      const copies = sharing.has(loop)
        ? sharedCopies(own, loop.body.kind === 'message' && contract.order !== 'strict' && isFifo(steps))
        : own;
      for (const [at, { event }] of steps.entries()) {
        const values = numbers.get(event.index) ?? new Map<string, string>();
        numbers.set(event.index, values.set(iterationParameter(loop), String(copies[at] ?? 0)));
      }
    }
  }
  return {
    contract: sharing.size === 0 ? contract : { ...contract, term: asEachLoops(contract.term, sharing) },
    events: events.map((event) => {
      const own = numbers.get(event.index);
      return own === undefined ? event : { ...event, values: new Map([...event.values, ...own]) };
    }),
  };
}

/**
 * Whether iterations may share a copy of the loop's body. A shared copy repeats freely, so it could not enforce a
 * minimum or maximum count, and a `break` in it would end all of its iterations.
 */
const mayShareCopies = ({ min, max, body }: Loop): boolean =>
  min <= 1 && max === null && nodesOf(body).every((node) => node.kind !== 'break' && !mayOverlap(node));

/**
 * For each step, the copy of the loop's body that its iteration uses: the lowest copy that no other iteration uses
 * between this iteration's first and last step.
 */
function sharedCopies(iterations: readonly number[], isOneQueue: boolean): readonly number[] {
  const lastSteps = new Map(iterations.map((iteration, at) => [iteration, at]));
  const copies = new Map<number, number>();
  const busyUntil: number[] = [];
  return iterations.map((iteration, at) =>
    copies.getOrInsertComputed(iteration, () => {
      const free = isOneQueue ? 0 : busyUntil.findIndex((last) => last < at);
      const copy = free < 0 ? busyUntil.length : free;
      busyUntil[copy] = lastSteps.get(iteration) ?? at;
      return copy;
    }),
  );
}

/** Whether the events are received in the order of their sends. */
function isFifo(steps: readonly Step[]): boolean {
  const without = (end: End): string => steps.flatMap((step) => (step.end === end ? [] : step.event.index)).join();
  return without('send') === without('receive');
}

/**
 * Turns these parallel loops into `each` loops over the number of the copy, so that the iterations which share a copy
 * run in sequence.
 */
const asEachLoops = (term: Node, loops: ReadonlySet<Node>): Node =>
  rewrite(term, (node) => {
    if (node.kind !== 'loop' || !loops.has(node)) return undefined;
    const sequential = { ...node, each: iterationParameter(node) };
    delete sequential.parallel;
    return sequential;
  });

/**
 * Splits the letters by execution of the loop. The whole loop is executed again in each run and in each iteration of an
 * outer loop, and an event of one of the `separatorsOf` starts a new execution.
 */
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
  return Map.groupBy(stepsOf(scope, letters), ({ root }) => executions.get(root)).values();
}

/**
 * The messages outside a loop that cannot happen while it runs: those that its first sender (`Scope.driver`) sends, and
 * the calls that this sender receives.
 */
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
