/** One way to read the steps so far: what remains of each run, and where each step was placed. */
import type { Cast } from '../members/nodes.ts';
import { DONE, type Part } from './parts/part.ts';
import type { Candidate, Step } from './steps.ts';

/** Immutable. Runs count from 0. */
export interface Reading {
  /** The latest run of each node that sends the first arrow. */
  readonly current: readonly CurrentRun[];
  /** What goes on beside them, in one lane for each member. The first lane has what is not one member's alone. */
  readonly lanes: readonly (readonly Background[] | undefined)[];
  readonly runCount: number;
  /** The balances of replies, and the replies in flight that are no arrows (pairings.ts). */
  readonly counts: ReadonlyMap<string, number>;
  readonly last: Placement | undefined;
}

export interface CurrentRun {
  readonly run: number;
  readonly starter: string | undefined;
  readonly part: Part;
}

/** Equal remainders are one entry, so the copies that a stopped member never finishes cost nothing. */
export interface Background {
  readonly part: Part;
  /** The latest run with this remainder. `earlier` has the others. */
  readonly run: number;
  readonly earlier: Background | undefined;
  /** Infinite if the runs are not counted, so that the entry is never used up. */
  readonly count: number;
  readonly member: string | undefined;
}

/** The run of a step, and what it is there. A step that has no place in the diagram has no candidate. */
export interface Placement {
  readonly step: Step;
  readonly run: number;
  readonly candidate: Candidate | undefined;
  readonly cast: Cast;
  readonly before: Placement | undefined;
}

export const NOTHING_READ: Reading = { current: [], lanes: [], runCount: 0, counts: new Map(), last: undefined };
export const SHARED_LANE = 0;

/** Readings with equal keys allow the same future. */
export function keyOf({ current, lanes, runCount, counts }: Reading): string {
  const runs = current.map(({ starter, part }) => `${starter} ${part.key}`);
  const background = lanes.flatMap((lane = [], at) => lane.map(({ part, count }) => `${at} ${count} ${part.key}`));
  return [runCount > 0, ...runs, ...background.sort(), ...[...counts].map(String).sort()].join('\n');
}

/** A lane with one more remainder. */
export function joined(
  lane: readonly Background[] | undefined,
  { part, run, member }: Pick<Background, 'part' | 'run' | 'member'>,
): readonly Background[] | undefined {
  if (part === DONE) return lane;
  const others = lane ?? [];
  const earlier = others.find((other) => other.part.key === part.key);
  const count = earlier === undefined ? 1 : earlier.count + 1;
  return [{ part, run, member, earlier, count }, ...others.filter((other) => other !== earlier)];
}

/** A lane that has this remainder for any number of runs. */
export function joinedForAll(
  lane: readonly Background[] | undefined,
  { part, run }: Pick<Background, 'part' | 'run'>,
): readonly Background[] {
  const others = (lane ?? []).filter((other) => other.part.key !== part.key);
  return [{ part, run, member: undefined, earlier: undefined, count: Infinity }, ...others];
}

/** A lane without the latest run of one entry. */
export const without = (lane: readonly Background[], entry: Background): Background[] =>
  lane.flatMap((other) => (other === entry && entry.count < Infinity ? (entry.earlier ?? []) : other));

/** Every remainder of every run. */
export function* remaindersOf({ current, lanes }: Reading): Generator<Pick<Background, 'part' | 'run' | 'member'>> {
  for (const { part, run } of current) yield { part, run, member: undefined };
  for (const latest of lanes.flat()) for (let entry = latest; entry !== undefined; entry = entry.earlier) yield entry;
}

/** The placements in the order of the steps. */
export function placementsOf({ last }: Reading): Placement[] {
  const placements: Placement[] = [];
  for (let one = last; one !== undefined; one = one.before) placements.push(one);
  return placements.reverse();
}
