/** Chooses the faults of the next run. Starting the command is the main cost, so each request gets its own fault. */
import * as fc from 'fast-check';
import { sampleBiased, sampleOne } from '../../../core/base/sampling/index.ts';
import type { RequestPlan } from '../inject/index.ts';
import type { Cell } from './board.ts';
import { callKey, requestKey, shotsAt, type Shot, type Site } from './sites.ts';

/** A call and fault kind to try, and the request in which to try it. */
export interface Aim {
  readonly cell: Cell;
  readonly site: Site;
}

/** The delays of one run add up to at most this. */
const DELAYS_MAX_MS = 20_000;
/** Longer than a timeout of one second, and shorter than Mocha's limit of two for a test. */
const SLOW_MS = 1500;

/**
 * Assigns a request to as many untried cells (see `Cell`) as possible. Many tests stop at their first failed assertion,
 * so delays go to the earliest requests and failures to the latest. Every run includes at least one failure.
 */
export function aimAt(open: readonly Cell[], seed: number): readonly Aim[] {
  // A call with a drawn error branch comes first, because its failure may lead to calls that no test makes.
  const rank = ({ drawing, message, sites }: Cell): number =>
    drawing.failureBranches(message).length > 0 ? 0 : new Set(sites.map(({ slot }) => slot)).size;
  const cells = shuffled(open, seed).sort((a, b) => rank(a) - rank(b));
  const failures = cells.filter(({ kind }) => kind !== 'delay');
  const delays = cells.filter(({ kind }) => kind === 'delay');
  const aims = new Map<number, Aim>();
  const isPlanned = ({ kind, sites }: Cell): boolean =>
    [...aims.values()].some((aim) => aim.cell.kind === kind && sites.some((one) => one.observed === aim.site.observed));
  for (const cell of [...failures.slice(0, 1), ...delays, ...failures.slice(1)]) {
    const free = usableSites(cell).filter(({ slot }) => !aims.has(slot));
    const ordered = cell.kind === 'delay' ? free : free.toSorted((a, b) => b.slot - a.slot);
    const site = ordered[cell.misses % ordered.length];
    // Two diagrams may draw the same call. Its fault is checked against both.
    if (site === undefined || isPlanned(cell)) continue;
    if (![...aims.values()].some((aim) => clash(aim, { cell, site }))) aims.set(site.slot, { cell, site });
  }
  return [...aims.values()].sort((a, b) => a.site.slot - b.site.slot);
}

/** Whether two faults on one callee need separate runs. */
function clash(one: Aim, other: Aim): boolean {
  // If nothing links calls to their requests, the retry of one would get the fault of the next.
  const isShifting = ({ cell, site: { observed } }: Aim): boolean =>
    cell.kind !== 'delay' && observed.isUnlinked === true && observed.call.protocol === 'http';
  if (isShifting(one) && isShifting(other)) return one.cell.message === other.cell.message;
  // Faults on a shared connection can hide each other's results, so a second try gets its callee to itself.
  return (
    one.cell.message.to === other.cell.message.to && [one, other].some(({ cell }) => cell.status === 'inconclusive')
  );
}

/**
 * The sites at which the cell's fault is most informative. In an inconclusive request, a delay helps only on a call
 * that overlaps a later message (`Site.isOverlapped`).
 */
function usableSites({ sites, kind }: Cell): readonly Site[] {
  const worth = ({ isInSuccess, isUndecided = false, isOverlapped }: Site): number =>
    Number(!isUndecided) + 2 * Number(kind === 'delay' ? isUndecided && isOverlapped : isInSuccess);
  const best = sites.reduce((most, site) => Math.max(most, worth(site)), 0);
  return sites.filter((site) => worth(site) === best);
}

/**
 * A long delay for one call of each request, and another call each time. The usual delay lets the next call overtake,
 * but is too short to show what a caller does when it stops waiting.
 */
export function slowCalls(sites: readonly Site[]): readonly Shot[] {
  const chosen = new Map<number, Site>();
  for (const site of sites.filter(({ observed, variant }) => observed.kinds.includes('delay') && !variant))
    if (!chosen.has(site.slot) && [...chosen.values()].every(({ message }) => message !== site.message))
      chosen.set(site.slot, site);
  const slow = [...chosen.values()].slice(0, Math.floor(DELAYS_MAX_MS / SLOW_MS));
  return slow.flatMap((site) => shotsAt({ ...site, delayMs: Math.max(site.delayMs, SLOW_MS) }, 'delay'));
}

/** Random faults for each request: up to three calls, each of which may fail several times. */
export function combination(sites: readonly Site[], seed: number): readonly Shot[] {
  const usable = sites.filter(({ observed }) => observed.kinds.length > 0);
  const slots = [...new Set(usable.map(({ slot }) => slot))];
  const shots = (site: Site): fc.Arbitrary<Shot[]> =>
    fc
      .tuple(fc.constantFrom(...site.observed.kinds), fc.integer({ min: 1, max: 3 }), fc.constantFrom(1, 1, 3))
      .map(([kind, attempts, factor]) =>
        shotsAt({ ...site, delayMs: site.delayMs * factor }, kind, kind === 'delay' ? 1 : attempts),
      );
  const request = (slot: number): fc.Arbitrary<Shot[][]> =>
    fc.array(fc.oneof(...usable.filter((site) => site.slot === slot).map(shots)), { minLength: 1, maxLength: 3 });
  const requests = sampleOne(fc.tuple(...slots.map(request)), seed);
  // Start the failures at a varying request, or tests that stop at a failure would never get past the first.
  const firstFailing = Math.abs(seed) % Math.max(1, slots.length);
  let delayMs = 0;
  return requests.flatMap((calls, index) =>
    calls.flat().filter(({ fault }) => {
      if (fault.kind !== 'delay') return index >= firstFailing;
      delayMs += fault.delayMs;
      return delayMs <= DELAYS_MAX_MS;
    }),
  );
}

/** Groups faults by request. Of two faults for one call, the first is kept. */
export function plansOf(shots: readonly Shot[]): readonly RequestPlan[] {
  const distinct = shots.filter((shot, index) => shots.findIndex((one) => callKey(one) === callKey(shot)) === index);
  const requests = new Map(distinct.map(({ request }) => [requestKey(request), request]));
  return [...requests].map(([key, request]) => ({
    request,
    faults: distinct.filter((shot) => requestKey(shot.request) === key).map(({ fault }) => fault),
  }));
}

export const shotsOf = (plans: readonly RequestPlan[]): Shot[] =>
  plans.flatMap(({ request, faults }) => faults.map((fault) => ({ request, fault })));

function shuffled<T>(items: readonly T[], seed: number): T[] {
  return sampleBiased(fc.shuffledSubarray([...items], { minLength: items.length }), seed);
}
