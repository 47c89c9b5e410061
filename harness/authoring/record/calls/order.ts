/** Puts the parts of a sequence in the order of the runs, and finds the stretches that the runs take in no single order. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Item, Level, Pass } from './paths.ts';

/** The first level of some items: a statement, a call or an arrow. */
export type Part = Level;

/** Parts that repeat, or that the runs take in different orders. */
export interface Stretch {
  readonly kind: 'single' | 'loop' | 'par';
  readonly parts: readonly Part[];
}

export const partOf = ({ levels }: Item<unknown>): Part => levels[0];

/** The parts of these passes, in the order of the source. An arrow comes before the calls that continue it. */
export function sourceOrder(passes: readonly Pass<unknown>[]): Part[] {
  const parts = groupsOf(
    passes.flatMap(({ items }) => items.map(partOf)),
    ({ key }) => key,
  ).map((same) => same.reduce((first, one) => (positionOf(one) < positionOf(first) ? one : first)));
  return parts.sort((one, other) => positionOf(one) - positionOf(other) || (one.key < other.key ? -1 : 1));
}

const positionOf = ({ isArrow, call }: Part): number => (isArrow ? -1 : Math.min(call.site.position, 1e9));

/** The keys of the parts that a pass goes through. A call that is made again is listed again. */
function visitsOf({ items }: Pass<unknown>): string[] {
  const visits = groupsOf(items.map(partOf), (part) => (part.block === undefined ? part.call.node : part.key));
  return visits.map(([{ key }]) => key);
}

/** The parts in the order of the runs. The source decides where they do not. */
export function runOrder(passes: readonly Pass<unknown>[]): Part[] {
  const waiting = sourceOrder(passes);
  const earlier = new Map(waiting.map(({ key }) => [key, new Set<string>()]));
  for (const keys of passes.map((pass) => [...new Set(visitsOf(pass))]))
    for (const [at, key] of keys.entries()) for (const other of keys.slice(0, at)) earlier.get(key)?.add(other);
  const ordered: Part[] = [];
  while (waiting.length > 0) {
    const counts = waiting.map(({ key }) => waiting.filter((other) => earlier.get(key)?.has(other.key)).length);
    ordered.push(...waiting.splice(counts.indexOf(Math.min(...counts)), 1));
  }
  return ordered;
}

/** Divides the parts where no pass goes back. */
export function stretchesOf(parts: readonly Part[], passes: readonly Pass<unknown>[]): Stretch[] {
  const ranks = new Map(parts.map(({ key }, at) => [key, at]));
  const walks = passes.map((pass) => visitsOf(pass).map((key) => ranks.get(key) ?? 0));
  const backSteps = walks.flatMap((walk) =>
    walk.slice(1).flatMap((to, at) => ((walk[at] ?? 0) >= to ? { from: walk[at] ?? 0, to } : [])),
  );
  const repeated = new Set(walks.flatMap((walk) => walk.filter((rank, at) => walk.indexOf(rank) < at)));
  let start = 0;
  const groups = groupsOf([...parts.keys()], (rank) => {
    if (!backSteps.some(({ from, to }) => to < rank && rank <= from)) start = rank;
    return start;
  });
  return groups.map((own) => {
    const unrepeated = own.length > 1 ? 'par' : 'single';
    const kind = own.some((rank) => repeated.has(rank)) ? 'loop' : unrepeated;
    return { kind, parts: own.flatMap((rank) => parts[rank] ?? []) };
  });
}

/** Divides a pass through repeating parts wherever it goes back. */
export function iterationsOf<Sent>({ items, isPartial }: Pass<Sent>, parts: readonly Part[]): Pass<Sent>[] {
  const rankOf = (item: Item<Sent>): number => parts.findIndex(({ key }) => key === partOf(item).key);
  const iterations: Item<Sent>[][] = [];
  let last = Infinity;
  for (const visit of groupsOf(items, (item) => partOf(item).call.node)) {
    if (rankOf(visit[0]) <= last) iterations.push([]);
    last = rankOf(visit[0]);
    iterations.at(-1)?.push(...visit);
  }
  return iterations.map((own) => ({ items: own, isPartial }));
}
