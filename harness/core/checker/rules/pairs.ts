/** One pass over the marks of a group. */
import type { Rule } from '../../contract/index.ts';
import type { Judgment, Mark, PairCheck } from './marks.ts';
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
    pairs.push(...faultAmong(judged, 'most' in rule ? rule.most : undefined));
    // With several logs, a replaced mark may still be the only one that is proven to precede a later one.
    const prunes = order.isTotal || open.length >= COMPARED_MAX;
    open = [...open.filter((earlier) => !prunes || !check.replaces(earlier, later, order)), later].slice(
      -2 * COMPARED_MAX,
    );
  }
  return pairs;
}

type Judged = Omit<Pair, 'judgment'> & { readonly judgment: Judgment };

/** A mark breaks its rule if it conflicts with `most` earlier ones. */
function faultAmong(judged: readonly Judged[], most = 1): Pair[] {
  const conflicts = judged.filter((pair): pair is Pair => pair.judgment !== 'holds');
  const broken = conflicts.filter(({ judgment }) => judgment === 'broken');
  if (broken.length >= most) return broken.slice(-1);
  return conflicts.length < most ? [] : conflicts.filter(({ judgment }) => judgment === 'unordered').slice(0, 1);
}

const byTime = (one: Mark, other: Mark): number => one.start.stamp.timeMs - other.start.stamp.timeMs;

const byRank = (one: Mark, other: Mark): number => one.start.rank - other.start.rank;

/** The values of many senders may be in order at their one receiver, and the reverse. */
function inOrder(marks: readonly Mark[], { kind }: Rule, { isTotal, isBefore }: Order): readonly Mark[] {
  const ranked = marks.toSorted(byRank);
  // A trace may list one clock domain after the other.
  const isReversed = ({ start }: Mark, at: number): boolean => isBefore(start, ranked[at - 1]?.start ?? start);
  const sorted = ranked.some(isReversed) ? ranked.toSorted(byTime) : ranked;
  const isChain = (list: readonly Mark[]): boolean =>
    list.every(({ start }, at) => at === 0 || isBefore(list[at - 1]?.start ?? start, start));
  if (isTotal || kind !== 'never-decreases' || isChain(sorted)) return sorted;
  const atOtherEnd = marks.map((mark) => ({ ...mark, start: mark.end ?? mark.start })).sort(byRank);
  return isChain(atOtherEnd) ? atOtherEnd : sorted;
}
