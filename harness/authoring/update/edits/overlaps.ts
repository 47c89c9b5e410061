/** Puts calls that overlap in time into a `par`. An operand holds whole calls, with their replies and nested arrows. */
import type { Deviation } from '../deviation.ts';
import { arrowsIn, type Node, type Range } from '../text/outline.ts';
import { callOf, withReplies, type Context, type Edit, type Proposer } from './edit.ts';
import { parOf } from './fragments.ts';
import { timedCalls } from './timing.ts';

type Pair = readonly [number, number];

/** The pairs of calls, by arrow, of which one sender sent the second before the first was answered. */
function overlapsOf(context: Context, deviation: Deviation): Pair[] {
  const calls = timedCalls(context, deviation);
  return calls.flatMap(({ arrow, event: { from, to }, end }, at) =>
    calls
      .slice(at + 1)
      .filter((other) => other.arrow !== arrow && other.event.from === from && from !== to && other.event.seq < end)
      .map((other): Pair => [arrow, other.arrow]),
  );
}

/** The sets of arrows that these pairs connect, each in drawn order. */
function groupsOf(pairs: readonly Pair[]): number[][] {
  let groups: number[][] = [];
  for (const pair of pairs) {
    const joined = groups.filter((group) => pair.some((arrow) => group.includes(arrow)));
    groups = [...groups.filter((group) => !joined.includes(group)), [...new Set([...pair, ...joined.flat()])]];
  }
  return groups.map((group) => group.sort((a, b) => a - b));
}

/** The nodes of `level` from a call to its last reply, and those directly below that its receivers send. */
export function wholeCall(context: Context, level: Range, call: number): Range {
  const { messages } = context.draft.diagram;
  const own = withReplies(context, [call]);
  const isOwn = ({ arrows }: Node): boolean => arrows.some((arrow) => own.includes(arrow));
  const end = level.findLastIndex(isOwn) + 1;
  const nodes = level.slice(level.findIndex(isOwn), end);
  for (const next of level.slice(end)) {
    const [first = -1] = next.arrows;
    const [sender, held] = [messages[first]?.from, arrowsIn(nodes)];
    const isNested = sender !== messages[call]?.from && held.some((arrow) => messages[arrow]?.to === sender);
    if (!isNested || (callOf(context, first) ?? call) < call) break;
    nodes.push(next);
  }
  return nodes;
}

/** Neighbours that never overlap share an operand. Empty if another arrow is drawn between the calls. */
function wrapCalls(context: Context, calls: readonly number[], pairs: readonly Pair[]): Edit[] {
  const level = context.outline.cover(withReplies(context, calls))[0]?.parent.nodes ?? [];
  const operands: Node[][] = [];
  for (const [at, call] of calls.entries()) {
    const [nodes, open] = [wholeCall(context, level, call), operands.at(-1) ?? []];
    const gap = level.findIndex((node) => node === nodes[0]) - level.findIndex((node) => node === open.at(-1));
    if (at > 0 && gap > 1) return [];
    const isConcurrent = pairs.some((pair) => pair.includes(call) && pair.includes(calls[at - 1] ?? -1));
    if (at === 0 || (gap === 1 && isConcurrent)) operands.push([...nodes]);
    else open.push(...nodes.filter((node) => !open.includes(node)));
  }
  return operands.length < 2 ? [] : [parOf(context, operands, calls)];
}

/** Proposes a `par` for the calls that overlap in any request, and for those that overlap in this one. */
export const addParForOverlaps: Proposer = (context) => {
  const own = overlapsOf(context, context);
  if (own.length === 0) return [];
  const all = context.all.flatMap((deviation) => overlapsOf(context, deviation));
  return [all, own].flatMap((pairs) => groupsOf(pairs).flatMap((calls) => wrapCalls(context, calls, all)));
};
