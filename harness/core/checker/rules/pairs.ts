/** One pass over the marks of a group. */
import type { Rule } from '../../contract/index.ts';
import type { Mark, PairCheck } from './checks.ts';
import type { Order } from './order.ts';

/** Two marks that break a rule, or that nothing orders. */
export interface Pair {
  readonly judgment: 'broken' | 'unordered';
  readonly earlier: Mark;
  readonly later: Mark;
}

/** A mark is compared with so many earlier ones. Beyond that, a group already has a finding, or its marks are in order. */
const COMPARED_MAX = 100;

/** At most one pair for each mark. */
export function pairsIn(marks: readonly Mark[], rule: Rule, check: PairCheck, order: Order): readonly Pair[] {
  const pairs: Pair[] = [];
  let open: Mark[] = [];
  for (const later of inOrder(marks, rule, order)) {
    const judged = open.map((earlier) => ({ judgment: check.judge(rule, earlier, later, order), earlier, later }));
    const found =
      judged.findLast(({ judgment }) => judgment === 'broken') ?? judged.find(({ judgment }) => judgment !== 'holds');
    if (found !== undefined && found.judgment !== 'holds') pairs.push({ ...found, judgment: found.judgment });
    // With several logs, a replaced mark may still be the only one that is proven to precede a later one.
    const prunes = order.isTotal || open.length >= COMPARED_MAX;
    open = [...open.filter((earlier) => !prunes || !check.replaces(earlier, later, order)), later].slice(
      -2 * COMPARED_MAX,
    );
  }
  return pairs;
}

const byRank = (one: Mark, other: Mark): number => one.start.rank - other.start.rank;

/** The values of many senders may be in order at their one receiver, and the reverse. */
function inOrder(marks: readonly Mark[], { kind }: Rule, { isTotal, isBefore }: Order): readonly Mark[] {
  const sorted = marks.toSorted(byRank);
  const isChain = (list: readonly Mark[]): boolean =>
    list.every(({ start }, at) => at === 0 || isBefore(list[at - 1]?.start ?? start, start));
  if (isTotal || kind !== 'never-decreases' || isChain(sorted)) return sorted;
  const atOtherEnd = marks.map((mark) => ({ ...mark, start: mark.end ?? mark.start })).sort(byRank);
  return isChain(atOtherEnd) ? atOtherEnd : sorted;
}
