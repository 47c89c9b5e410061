import { childrenOf, messagesIn, nodesOf, type Contract, type DrawnFragment, type Node } from '../../contract/index.ts';
import {
  percentOf,
  type ArrowVerdict,
  type ChoiceCoverage,
  type Coverage,
  type FragmentCoverage,
  type InstanceVerdict,
} from '../../verdict/index.ts';
import { concurrentLoops } from '../algebra/lifetimes.ts';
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
  const tally = new Map<string, number>();
  for (const { instance, count } of contract.fragments === undefined ? [] : [...groupByCounts(instances), ...unlisted])
    for (const name of new Set(seenBy(contract, instance))) tally.set(name, (tally.get(name) ?? 0) + count);
  const fragments = coveredFragments(contract, tally);
  const choices = fragments.flatMap((fragment) => fragment.choices).filter(({ status }) => status !== 'left-out');
  const possible = arrows.filter(isCoverable);
  const shown = { seen: possible.filter(isCovered).length, possible: possible.length };
  const seen = shown.seen + choices.filter(({ status }) => status === 'seen').length;
  const all = shown.possible + choices.length;
  return { seen, possible: all, percent: percentOf(seen, all), arrows: shown, fragments };
}

/** An arrow with a `callStatus` always counts, so that leaving a call unchecked cannot raise the coverage. */
const isCoverable = ({ callStatus, status }: ArrowVerdict): boolean =>
  callStatus !== undefined || (status !== 'absent' && status !== 'unobservable');

const isCovered = ({ callStatus = 'checked', events, status }: ArrowVerdict): boolean =>
  callStatus === 'checked' && (events > 0 || status === 'conforms');

/** Groups instances with equal arrow counts. Most instances fall into a few groups. */
function groupByCounts(
  instances: readonly InstanceVerdict[],
): Iterable<{ readonly instance: InstanceVerdict; count: number }> {
  const kinds = new Map<string, { readonly instance: InstanceVerdict; count: number }>();
  for (const instance of instances) {
    const name = `${instance.outcome}${JSON.stringify([instance.taken, instance.sharedChoices])}`;
    kinds.getOrInsertComputed(name, () => ({ instance, count: 0 })).count++;
  }
  return kinds.values();
}

/** How often one instance executed a node, counting all messages and counting only keyed ones. */
interface Passes {
  readonly node: Node;
  readonly children: readonly Passes[];
  readonly all: number;
  readonly keyed: number;
  /** How often a `break` inside the node ended its enclosing fragment. */
  readonly broken: number;
}

function passesOf(contract: Contract, node: Node, taken: InstanceVerdict['taken']): Passes {
  if (node.kind === 'message') {
    const { drawn = -1, keyed = false } = contract.messages[node.message] ?? {};
    const all = taken[drawn] ?? 0;
    return { node, children: [], all, keyed: keyed ? all : 0, broken: 0 };
  }
  const children = childrenOf(node).map((child) => passesOf(contract, child, taken));
  const all = timesOf(node, children, 'all');
  const broken = node.kind === 'break' ? all : brokenIn(node, children);
  return { node, children, all, keyed: timesOf(node, children, 'keyed'), broken };
}

type Count = 'all' | 'keyed' | 'broken';
const sumOf = (parts: readonly Passes[], count: Count): number => parts.reduce((sum, part) => sum + part[count], 0);

/** Derives a node's execution count from those of its children. */
function timesOf(node: Node, children: readonly Passes[], count: Count): number {
  if (node.kind === 'alt') return sumOf(children, count);
  if (node.kind === 'critical') return Math.max(children[0]?.[count] ?? 0, sumOf(children.slice(1), count));
  const most = children.reduce((max, child) => Math.max(max, child[count]), 0);
  if (node.kind === 'loop') return node.max === null ? Math.min(1, most) : Math.ceil(most / Math.max(1, node.max));
  return node.kind === 'concurrent' ? Math.min(1, most) : most;
}

function brokenIn({ kind }: Node, children: readonly Passes[]): number {
  if (kind === 'loop' || kind === 'par' || kind === 'concurrent') return 0;
  return sumOf(kind === 'critical' ? children.slice(0, 1) : children, 'broken');
}

/** How an instance reached a node. */
interface Visit {
  /** How often the node was reached, whether it was executed or skipped. */
  readonly visits: number;
  /** How often this instance reached it: the keyed count of the nearest enclosing branch or loop body. */
  readonly ownVisits: number;
  /** Inside a concurrent loop, which other instances share. */
  readonly isShared: boolean;
}

const nameOf = (fragment: number, kind: ChoiceCoverage['kind'], operand = 0): string =>
  `${fragment} ${kind} ${operand}`;

/** The names of the choices that one instance covered. */
function seenBy(contract: Contract, { taken, outcome, sharedChoices = [] }: InstanceVerdict): string[] {
  const names = sharedChoices.map(({ fragment, kind }) => nameOf(fragment, kind));
  const walk = (passes: Passes, visit: Visit): void => {
    names.push(...seenAt(passes, visit, outcome === 'conforms'));
    const { node, children } = passes;
    const isShared = visit.isShared || node.kind === 'concurrent';
    const runsAll = node.kind === 'seq' || node.kind === 'par' || node.kind === 'guarded';
    // For a `critical` fragment: each `option` that ran interrupted the body at an unknown point, so those passes do
    // not count as visits of the body.
    let left = Math.max(0, visit.visits - (node.kind === 'critical' ? sumOf(children.slice(1), 'all') : 0));
    for (const [position, child] of children.entries()) {
      const visits = runsAll || (node.kind === 'critical' && position === 0) ? left : child.all;
      walk(child, { visits, ownVisits: runsAll ? visit.ownVisits : child.keyed, isShared });
      if (node.kind === 'seq') left = Math.max(0, left - child.broken);
    }
  };
  walk(passesOf(contract, contract.term, taken), { visits: 1, ownVisits: 1, isShared: false });
  return names;
}

/** The choices of one fragment that an instance covered. `isOver`: the instance is finished. */
function seenAt({ node, children, all }: Passes, { visits, ownVisits, isShared }: Visit, isOver: boolean): string[] {
  if (!('fragment' in node) || node.fragment === null || node.fragment < 0) return [];
  const { fragment } = node;
  // A concurrent loop also has iterations for other instances. Only the iterations for this instance count as having
  // skipped its keyed messages.
  const isOwnOnly = isShared && 'keyed' in node && node.keyed;
  const reached = isOver ? Math.min(visits, isOwnOnly ? ownVisits : Infinity) : 0;
  const operands = children.flatMap((child, operand) => (child.all > 0 ? [nameOf(fragment, 'operand', operand)] : []));
  if (node.kind !== 'loop')
    return isSkippable(node) && all < reached ? [...operands, nameOf(fragment, 'none')] : operands;
  const { all: iterations = 0, keyed = 0 } = children[0] ?? {};
  return [
    ...(iterations < reached ? [nameOf(fragment, 'zero')] : []),
    ...(iterations > 0 && iterations <= reached ? [nameOf(fragment, 'one')] : []),
    ...((isOwnOnly ? keyed : iterations) > Math.max(1, visits) ? [nameOf(fragment, 'many')] : []),
    ...operands,
  ];
}

/** Whether the fragment can be skipped or has an empty operand. */
const isSkippable = (node: Node): boolean =>
  node.kind === 'opt' ||
  node.kind === 'break' ||
  (node.kind === 'alt' && (node.optional || node.operands.some(isEmpty)));

const isEmpty = (node: Node): boolean => node.kind === 'seq' && node.items.length === 0;

function coveredFragments(contract: Contract, tally: ReadonlyMap<string, number>): FragmentCoverage[] {
  const { fragments = [] } = contract;
  const shown = operandVisibility(contract, fragments);
  const identical = identicalBranchesOf(contract);
  const nodes = new Map(nodesOf(contract.term).map((node) => ['fragment' in node ? node.fragment : null, node]));
  const concurrent = concurrentLoops(contract.term);
  return fragments.flatMap((drawn, fragment): FragmentCoverage[] => {
    const kind = drawn.kind === 'par_over' ? 'par' : drawn.kind;
    if (kind === 'rect' || kind === 'group' || kind === 'ref') return [];
    const node = nodes.get(fragment);
    const isEndless = node !== undefined && (concurrent.has(node) || 'fanOut' in node);
    const choices = choicesOf({ drawn, fragment, node, isEndless, shown: shown[fragment] ?? [], tally }).map(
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
  readonly node: Node | undefined;
  /** A concurrent loop or a fan-out, which has no choice of how often it runs. */
  readonly isEndless: boolean;
  readonly shown: readonly Visibility[];
  readonly tally: ReadonlyMap<string, number>;
}

function choicesOf({ drawn, fragment, node, isEndless, shown, tally }: Choosing): ChoiceCoverage[] {
  const choice = (kind: ChoiceCoverage['kind'], isLeftOut: boolean, name = nameOf(fragment, kind)): ChoiceCoverage => {
    const instances = isLeftOut ? 0 : (tally.get(name) ?? 0);
    return { kind, instances, status: isLeftOut ? 'left-out' : instances > 0 ? 'seen' : 'unseen' };
  };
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
