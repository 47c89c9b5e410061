import {
  childrenOf,
  messagesIn,
  type Contract,
  type DrawnFragment,
  type Node,
} from '../../../diagrams/contract/index.ts';
import {
  percentOf,
  type ArrowVerdict,
  type ChoiceCoverage,
  type Coverage,
  type FragmentCoverage,
  type InstanceVerdict,
} from '../../verdict/index.ts';
import { identicalBranchesOf } from './identical-branches.ts';

/**
 * Computes coverage from the number of events that each arrow consumed, which is all that is kept of a long trace. An
 * operand's count is the highest count of its arrows. That is exact if one arrow lies on every path through the
 * operand, and a lower bound otherwise. For a nested loop only totals are known. If it was reached 3 times, 2
 * iterations prove that it once had none, and 4 prove that it once had several; the remaining visits count as one
 * iteration each. Skipped fragments are counted only for conforming instances.
 */
export function coverageOf(
  contract: Contract,
  arrows: readonly ArrowVerdict[],
  instances: readonly InstanceVerdict[],
  unlisted: readonly { readonly instance: InstanceVerdict; readonly count: number }[] = [],
): Coverage {
  const plan = planOf(contract);
  const tally = new Map<string, number>();
  for (const { instance, count } of contract.fragments === undefined ? [] : [...groupByCounts(instances), ...unlisted])
    for (const name of new Set(seenBy(plan, instance))) tally.set(name, (tally.get(name) ?? 0) + count);
  const fragments = coveredFragments(contract, plan, tally);
  const choices = fragments.flatMap((fragment) => fragment.choices).filter(({ status }) => status !== 'left-out');
  const possible = arrows.filter(({ status }) => status !== 'absent' && status !== 'unobservable');
  const seenArrows = possible.filter(({ events, status }) => events > 0 || status === 'conforms');
  const shown = { seen: seenArrows.length, possible: possible.length };
  const seen = shown.seen + choices.filter(({ status }) => status === 'seen').length;
  const all = shown.possible + choices.length;
  return { seen, possible: all, percent: percentOf(seen, all), arrows: shown, fragments };
}

/** Groups instances with equal arrow counts. Most instances fall into a few groups. */
function groupByCounts(
  instances: readonly InstanceVerdict[],
): Iterable<{ readonly instance: InstanceVerdict; count: number }> {
  const kinds = new Map<string, { readonly instance: InstanceVerdict; count: number }>();
  for (const instance of instances) {
    const name = `${instance.outcome}${JSON.stringify([instance.taken, instance.sharedChoices])}`;
    const known = kinds.get(name);
    if (known === undefined) kinds.set(name, { instance, count: 1 });
    else known.count++;
  }
  return kinds.values();
}

/** A node of the term with its parent. Parents are listed before their children. */
interface IndexedNode {
  readonly node: Node;
  readonly parent: number;
  /** Its position among the children of its parent. */
  readonly position: number;
  /** Inside a concurrent loop, which other instances share. */
  readonly isShared: boolean;
  /** For a message, its arrow and whether it carries the key. */
  readonly arrow: number;
  readonly isKeyed: boolean;
}

interface Plan {
  readonly places: readonly IndexedNode[];
  /** The indexes of each node's children, in diagram order. */
  readonly children: readonly (readonly number[])[];
}

function planOf({ term, messages }: Contract): Plan {
  const places: IndexedNode[] = [];
  const children: number[][] = [];
  const pending = [{ node: term, parent: -1, position: 0, isShared: false }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node } = next;
    const message = node.kind === 'message' ? messages[node.message] : undefined;
    const index = places.push({ ...next, arrow: message?.drawn ?? -1, isKeyed: message?.keyed ?? false }) - 1;
    children.push([]);
    children[next.parent]?.push(index);
    const isShared = next.isShared || node.kind === 'concurrent';
    const inside = childrenOf(node).map((child, position) => ({ node: child, parent: index, position, isShared }));
    pending.push(...inside.reverse());
  }
  return { places, children };
}

/** How often one instance executed each node, counting all messages and counting only keyed ones. */
interface Passes {
  readonly all: Float64Array;
  readonly keyed: Float64Array;
  /** How often a `break` inside the node ended its enclosing fragment. */
  readonly broken: Float64Array;
}

function passesOf({ places, children }: Plan, taken: InstanceVerdict['taken']): Passes {
  const passes = {
    all: new Float64Array(places.length),
    keyed: new Float64Array(places.length),
    broken: new Float64Array(places.length),
  };
  for (let index = places.length - 1; index >= 0; index--) {
    const place = places[index];
    if (place === undefined) continue;
    const count = taken[place.arrow] ?? 0;
    const inside = children[index] ?? [];
    passes.all[index] = timesOf(place.node, inside, passes.all, count);
    passes.keyed[index] = timesOf(place.node, inside, passes.keyed, place.isKeyed ? count : 0);
    passes.broken[index] = brokenIn(place.node, index, inside, passes);
  }
  return passes;
}

/** Derives a node's execution count from those of its children. */
function timesOf(node: Node, inside: readonly number[], times: Float64Array, count: number): number {
  const of = (index: number): number => times[index] ?? 0;
  const most = (indexes: readonly number[]): number => indexes.reduce((max, index) => Math.max(max, of(index)), 0);
  const sum = (indexes: readonly number[]): number => indexes.reduce((total, index) => total + of(index), 0);
  switch (node.kind) {
    case 'message':
      return count;
    case 'alt':
      return sum(inside);
    case 'critical':
      return Math.max(most(inside.slice(0, 1)), sum(inside.slice(1)));
    case 'loop':
      return node.max === null ? Math.min(1, most(inside)) : Math.ceil(most(inside) / Math.max(1, node.max));
    case 'concurrent':
      return Math.min(1, most(inside));
    case 'seq':
    case 'par':
    case 'opt':
    case 'guarded':
    case 'break':
      return most(inside);
  }
}

function brokenIn(node: Node, index: number, inside: readonly number[], { all, broken }: Passes): number {
  const sum = (indexes: readonly number[]): number => indexes.reduce((total, child) => total + (broken[child] ?? 0), 0);
  switch (node.kind) {
    case 'break':
      return all[index] ?? 0;
    case 'loop':
    case 'par':
    case 'concurrent':
    case 'message':
      return 0;
    case 'critical':
      return sum(inside.slice(0, 1));
    case 'seq':
    case 'alt':
    case 'opt':
    case 'guarded':
      return sum(inside);
  }
}

/** How often each node was reached, whether it was executed or skipped. */
function visitsOf({ places, children }: Plan, passes: Passes): Float64Array {
  const visits = new Float64Array(places.length).fill(1);
  places.forEach(({ node }, index) => {
    let left = visits[index] ?? 0;
    for (const [position, child] of (children[index] ?? []).entries()) {
      visits[child] = visitsInside(node, { index, child, position, left, options: children[index] ?? [] }, passes);
      if (node.kind === 'seq') left = Math.max(0, left - (passes.broken[child] ?? 0));
    }
  });
  return visits;
}

function visitsInside(
  node: Node,
  at: {
    readonly index: number;
    readonly child: number;
    readonly position: number;
    readonly left: number;
    readonly options: readonly number[];
  },
  { all }: Passes,
): number {
  const entered = all[at.child] ?? 0;
  switch (node.kind) {
    case 'seq':
    case 'par':
    case 'guarded':
      return at.left;
    case 'critical':
      // For a `critical` fragment: each `option` that ran interrupted the body at an unknown point, so those passes do
      // not count as visits of the body.
      return at.position > 0
        ? entered
        : Math.max(0, at.left - at.options.slice(1).reduce((total, option) => total + (all[option] ?? 0), 0));
    case 'alt':
    case 'opt':
    case 'break':
    case 'loop':
    case 'concurrent':
    case 'message':
      return entered;
  }
}

const nameOf = (fragment: number, kind: ChoiceCoverage['kind'], operand = 0): string =>
  `${fragment} ${kind} ${operand}`;

/** The names of the choices that one instance covered. */
function seenBy(plan: Plan, { taken, outcome, sharedChoices = [] }: InstanceVerdict): string[] {
  const passes = passesOf(plan, taken);
  const visits = visitsOf(plan, passes);
  const isOver = outcome === 'conforms';
  const names = plan.places.flatMap(({ node, isShared }, index): string[] => {
    if (!('fragment' in node) || node.fragment === null || node.fragment < 0) return [];
    const { fragment } = node;
    const inside = plan.children[index] ?? [];
    // A concurrent loop also has iterations for other instances. Only the iterations for this instance count as having
    // skipped its keyed messages.
    const shared = isShared && 'keyed' in node && node.keyed ? ownVisits(plan, passes, index) : Infinity;
    const reached = isOver ? Math.min(visits[index] ?? 0, shared) : 0;
    if (node.kind === 'loop') {
      const [body = -1] = inside;
      const own = isShared && node.keyed ? passes.keyed : passes.all;
      const iterations = { all: passes.all[body] ?? 0, own: own[body] ?? 0 };
      return loopNames(fragment, iterations, { reached, visits: visits[index] ?? 0 });
    }
    const operands = inside.flatMap((child, operand) =>
      (passes.all[child] ?? 0) > 0 ? [nameOf(fragment, 'operand', operand)] : [],
    );
    const isPassedBy = isSkippable(node) && (passes.all[index] ?? 0) < reached;
    return isPassedBy ? [...operands, nameOf(fragment, 'none')] : operands;
  });
  return [...names, ...sharedChoices.map(({ fragment, kind }) => nameOf(fragment, kind))];
}

/** How often this instance reached a node: the keyed count of the nearest enclosing branch or loop body. */
function ownVisits({ places }: Plan, { keyed }: Passes, index: number): number {
  for (let at = index; at >= 0; at = places[at]?.parent ?? -1) {
    const parent = places[places[at]?.parent ?? -1]?.node.kind;
    if (parent !== undefined && parent !== 'seq' && parent !== 'par' && parent !== 'guarded') return keyed[at] ?? 0;
  }
  return 1;
}

/**
 * The iteration counts (zero, one, several) that a loop covered. `own` counts the iterations for this instance, and
 * `reached` is how often the finished instance certainly reached the loop.
 */
function loopNames(
  fragment: number,
  { all, own }: { readonly all: number; readonly own: number },
  { reached, visits }: { readonly reached: number; readonly visits: number },
): string[] {
  return [
    ...(all < reached ? [nameOf(fragment, 'zero')] : []),
    ...(all > 0 && all <= reached ? [nameOf(fragment, 'one')] : []),
    ...(own > Math.max(1, visits) ? [nameOf(fragment, 'many')] : []),
    ...(all > 0 ? [nameOf(fragment, 'operand')] : []),
  ];
}

/** Whether the fragment can be skipped or has an empty operand. */
const isSkippable = (node: Node): boolean =>
  node.kind === 'opt' ||
  node.kind === 'break' ||
  (node.kind === 'alt' && (node.optional || node.operands.some(isEmpty)));

const isEmpty = (node: Node): boolean => node.kind === 'seq' && node.items.length === 0;

function coveredFragments(contract: Contract, plan: Plan, tally: ReadonlyMap<string, number>): FragmentCoverage[] {
  const { fragments = [] } = contract;
  const shown = operandVisibility(contract, fragments);
  const identical = identicalBranchesOf(contract);
  const nodes = new Map<number, IndexedNode>();
  for (const place of plan.places)
    if ('fragment' in place.node && place.node.fragment !== null) nodes.set(place.node.fragment, place);
  return fragments.flatMap((drawn, fragment): FragmentCoverage[] => {
    const kind = drawn.kind === 'par_over' ? 'par' : drawn.kind;
    if (kind === 'rect' || kind === 'group' || kind === 'ref') return [];
    const place = nodes.get(fragment);
    const isEndless = plan.places[place?.parent ?? -1]?.node.kind === 'concurrent';
    const choices = choicesOf({ drawn, fragment, place, isEndless, shown: shown[fragment] ?? [], tally }).map(
      (choice): ChoiceCoverage =>
        identical.fragments.has(fragment) || identical.operands.has(`${fragment} ${choice.operand ?? ''}`)
          ? { ...choice, instances: 0, status: 'left-out' }
          : choice,
    );
    const { file, line, column, operands } = drawn;
    return [{ fragment, kind, file, line, column, text: operands[0]?.text ?? '', choices }];
  });
}

/** `empty`: the operand has no arrows. `hidden`: all of them are absent or unobservable. */
type Visibility = 'shown' | 'empty' | 'hidden';

/** The visibility of each operand, by fragment and then by operand. */
function operandVisibility({ messages, term }: Contract, fragments: readonly DrawnFragment[]): readonly Visibility[][] {
  const bound = new Set(messagesIn(term).map((index) => messages[index]?.drawn));
  const shown = fragments.map(({ operands }) =>
    operands.map(({ arrows }): Visibility => {
      if (arrows.some((arrow) => bound.has(arrow))) return 'shown';
      return arrows.length === 0 ? 'empty' : 'hidden';
    }),
  );
  // Propagate outwards, and stop at an operand that is already marked.
  for (const [index, own] of shown.entries())
    for (const kind of new Set(own))
      for (let at = fragments[index]?.outer ?? null; at !== null && kind !== 'empty';) {
        const around = shown[at.fragment];
        const known = around?.[at.operand];
        if (around === undefined || known === 'shown' || known === kind) break;
        around[at.operand] = kind;
        at = fragments[at.fragment]?.outer ?? null;
      }
  return shown;
}

interface Choosing {
  readonly drawn: DrawnFragment;
  readonly fragment: number;
  /** The fragment's node in the term, or undefined if the binding removed all of it. */
  readonly place: IndexedNode | undefined;
  /** A concurrent loop, whose iterations cannot be counted per instance. */
  readonly isEndless: boolean;
  readonly shown: readonly Visibility[];
  readonly tally: ReadonlyMap<string, number>;
}

function choicesOf({ drawn, fragment, place, isEndless, shown, tally }: Choosing): ChoiceCoverage[] {
  const choice = (kind: ChoiceCoverage['kind'], isLeftOut: boolean, name = nameOf(fragment, kind)): ChoiceCoverage => {
    const instances = isLeftOut ? 0 : (tally.get(name) ?? 0);
    return { kind, instances, status: isLeftOut ? 'left-out' : instances > 0 ? 'seen' : 'unseen' };
  };
  const node = place?.node;
  if (node?.kind === 'loop' && !isEndless) {
    const { min, max } = node;
    return [
      ...(min === 0 ? [choice('zero', false)] : []),
      ...(min <= 1 && (max === null || max >= 1) ? [choice('one', false)] : []),
      ...(max === null || max >= 2 ? [choice('many', false)] : []),
    ];
  }
  const none = nameOf(fragment, 'none');
  const isNoneDrawn = shown.includes('empty');
  // If one operand is unobservable, it may have been taken unnoticed, so seeing no other operand does not prove that
  // the fragment was skipped.
  const hasNoKeys = shown.includes('hidden');
  const operands = drawn.operands.map(({ text, line }, operand): ChoiceCoverage => {
    const kind = shown[operand] ?? 'empty';
    const isLeftOut =
      node === undefined || kind === 'hidden' || (kind === 'empty' && (hasNoKeys || !isSkippable(node)));
    const name = kind === 'empty' ? none : nameOf(fragment, 'operand', operand);
    return { ...choice('operand', isLeftOut, name), operand, text, line };
  });
  return node !== undefined && isSkippable(node) && !isNoneDrawn && !hasNoKeys
    ? [...operands, choice('none', false)]
    : operands;
}
