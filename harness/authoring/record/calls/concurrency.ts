/** Finds the calls that nothing waits for, and those that their caller starts first and awaits later. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { endOf, startOf, type CallNode } from '../../../extras/calls/checker/index.ts';
import type { Block } from '../../../core/trace/index.ts';
import type { Site } from './sites.ts';

/** A call with its place in the source. */
interface Placed {
  readonly node: CallNode;
  site: Site;
  readonly isDetached: boolean;
  readonly children: readonly Placed[];
}

/** The call sites from a call up to the `await` of its promise. With `isRepeated`, it is made again meanwhile. */
interface Overlap {
  readonly first: Site;
  readonly sites: readonly Site[];
  readonly isRepeated: boolean;
}

/** A queued callback may still wait for its own calls, and its caller may wait for the queue. */
export function isDetached(node: CallNode, { outline, isInUsedCallback = false }: Site, caller: CallNode): boolean {
  const { isUnawaited = false, queuedMs } = node.call;
  const isWaitedFor = queuedMs === undefined || (isInUsedCallback && endOf(node) < endOf(caller));
  return outline?.use !== 'awaited' && (isUnawaited || !isWaitedFor);
}

/**
 * Puts a `parallel` block around the sites that overlap in some run, as if the source had
 * `await Promise.all([a(), b()])` for `const jobs = [a(), b()]; await Promise.all(jobs)`.
 */
export function addConcurrency(calls: readonly Placed[]): void {
  const overlaps = groupsOf(calls.flatMap(overlapsIn), ({ first, sites }) => [first, ...sites].map(keyOf).join());
  const replaced = new Map(joined(overlaps.map(([one]) => one)).flatMap(inParallel));
  for (const call of calls) call.site = replaced.get(call.site.key) ?? call.site;
}

const keyOf = ({ key }: Site): string => key;

/** The source already has a block around the elements of `Promise.all([…])`. */
const mayOverlap = ({ site, isDetached: isLeft }: Placed): boolean =>
  !isLeft && site.outline !== undefined && site.blocks.every(({ kind }) => kind !== 'parallel');

function overlapsIn({ node: caller, children }: Placed): Overlap[] {
  return children.flatMap((call, at) => {
    const { node, site } = call;
    if (!mayOverlap(call) || endOf(node) > endOf(caller)) return [];
    const sites = new Set<Site>();
    for (let next = at + 1; isPendingAt(call, children[next]); next++) sites.add(children[next]?.site ?? site);
    const written = [...sites].filter(({ outline }) => outline !== undefined);
    return written.length === 0 ? [] : { first: site, sites: written, isRepeated: sites.has(site) };
  });
}

/** In `xs.map(async (x) => await save(x))`, each call is awaited at once, but the loop goes on. */
function isPendingAt({ node, site }: Placed, next: Placed | undefined): boolean {
  if (next === undefined) return false;
  const { awaitedAfterMs = -Infinity } = node.call;
  const isRepeated = next.site === site && startOf(next.node) < endOf(node);
  return isRepeated || timeOf(next.node) < timeOf(node) + awaitedAfterMs;
}

const timeOf = ({ start }: CallNode): number => start.event.time ?? 0;

const sitesOf = (overlaps: readonly Overlap[]): Site[] =>
  groupsOf(
    overlaps.flatMap(({ first, sites }) => [first, ...sites]),
    keyOf,
  ).map(([one]) => one);

/** The overlaps that share a site form one block. */
function joined(overlaps: readonly Overlap[]): Overlap[][] {
  let groups: Overlap[][] = [];
  for (const overlap of overlaps) {
    const own = new Set(sitesOf([overlap]).map(keyOf));
    const touched = groups.filter((group) => sitesOf(group).some(({ key }) => own.has(key)));
    groups = [...groups.filter((group) => !touched.includes(group)), [...touched.flat(), overlap]];
  }
  return groups;
}

/** Each operand ends with a call that is awaited later. The block is inside those that all its sites share. */
function inParallel(group: readonly Overlap[], at: number): [string, Site][] {
  const sites = sitesOf(group);
  const pending = sites.filter(({ key }) => group.some(({ first }) => first.key === key));
  const shared = (sites[0]?.blocks ?? []).filter((block) => sites.every(({ blocks }) => blocks.includes(block)));
  const loop = group.some(({ isRepeated }) => isRepeated) ? shared.findLastIndex(({ kind }) => kind === 'loop') : -1;
  return sites.map((site) => {
    const operand = pending.filter(({ position }) => position < site.position).length;
    const block: Block = { kind: 'parallel', id: -2 - at, operand, label: '' };
    return [site.key, { ...site, blocks: site.blocks.toSpliced(loop < 0 ? shared.length : loop, 0, block) }];
  });
}
