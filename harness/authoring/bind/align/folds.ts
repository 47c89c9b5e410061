/** Maps an arrow whose label lists several operations, such as `Save the order and its items`, to all of them. */
import type { Draft } from './binding-lines.ts';
import type { CallNode } from './call-tree.ts';
import { patternOf, type ArrowEntry } from './entries.ts';
import type { MappingProblem } from './problem.ts';

const LIST = /\s(?:and|then|[&+])\s|,\s/u;

/**
 * Adds a `fold` to such an arrow. It lists the unmapped calls that the label names, if they occur once per run and in
 * exactly the same runs as the mapped call.
 */
export function withFolds(problem: MappingProblem, { entries, key }: Draft): readonly ArrowEntry[] {
  const { statistics } = problem;
  const mapped = new Set<CallNode>(entries.flatMap(({ choice }) => (choice.kind === 'message' ? [choice.node] : [])));
  const occursOnce = (node: CallNode): boolean => statistics.repetitionsOf(node).length === 1;
  return entries.map((entry) => {
    const { arrow, choice, details } = entry;
    if (choice.kind !== 'message' || Object.keys(details).join() !== 'match' || !LIST.test(arrow.drawn.text))
      return entry;
    const { node, seen } = choice;
    const hasChildren = problem.nodes.some(({ parent }) => parent === node);
    if (node.kind !== 'call' || node.parent === null || hasChildren || !occursOnce(node)) return entry;
    const others = problem.rivalsOf(node).filter((rival) => {
      const { sharesWord, access } = problem.labelSimilarity(arrow, rival);
      const [first] = statistics.repetitionsOf(rival);
      if (mapped.has(rival) || !sharesWord || access < 0 || first === undefined || !occursOnce(rival)) return false;
      const { firstAlone, secondAlone } = statistics.compare(seen, first);
      return firstAlone + secondAlone === 0;
    });
    if (others.length === 0) return entry;
    const parts = [node, ...others].sort((a, b) => (a.events[0] ?? 0) - (b.events[0] ?? 0));
    for (const part of parts) mapped.add(part);
    return { ...entry, details: { fold: parts.map((part) => patternOf(part, key)) }, alternatives: [] };
  });
}
