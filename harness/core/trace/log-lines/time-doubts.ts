/** Finds where the times of a log contradict its order: in one writer, and between the zones of two files. */
import { cell } from '../plain/merge/number-list.ts';
import { hasZone } from '../plain/time-zones.ts';
import type { Sequence } from './streams.ts';
import type { LogRecord, Records } from './types.ts';

/** A writer, and by record the time of its events. A record without one has NaN. */
export interface TimedLog {
  readonly sequences: readonly Sequence[];
  readonly timesMs: Float64Array;
  readonly store: Records;
}

/** So many records that come too early, and as many that come too late, are compared for each writer. */
const MISPLACED_MAX = 5_000;
/** Each is compared with so many of its run. */
const COMPARED_MAX = 20;

/**
 * Two lines of one writer and one run, of which the lower has the earlier time. `kubectl logs -l` prints one pod after
 * the other, and a clock may step back. `matters` says whether the diagram orders the two.
 */
export function swappedLinesIn<Line extends { readonly run: string }>(
  { sequences, timesMs }: TimedLog,
  read: (number: number) => Line,
  matters: (upper: Line, lower: Line) => boolean,
): readonly (readonly [upper: Line, lower: Line])[] {
  return sequences.flatMap(({ numbers }) => {
    const lines = misplacedAmong(numbers, timesMs).map((number) => ({ line: read(number), ms: cell(timesMs, number) }));
    return [...Map.groupBy(lines, ({ line }) => line.run).values()].flatMap((run) =>
      run.flatMap((lower, at) => {
        const upper = run
          .slice(Math.max(0, at - COMPARED_MAX), at)
          .find(({ ms, line }) => ms > lower.ms && matters(line, lower.line));
        return upper === undefined ? [] : [[upper.line, lower.line] as const];
      }),
    );
  });
}

/** The records that have a later time above them, or an earlier one below. */
function misplacedAmong(numbers: readonly number[], timesMs: Float64Array): readonly number[] {
  const late = behindExtreme(numbers, (number) => cell(timesMs, number));
  if (late.length === 0) return [];
  const early = behindExtreme(numbers.toReversed(), (number) => -cell(timesMs, number)).reverse();
  const misplaced = new Set([late, early].flatMap((some) => some.slice(0, MISPLACED_MAX)));
  return numbers.filter((number) => misplaced.has(number));
}

function behindExtreme(numbers: readonly number[], valueOf: (number: number) => number): number[] {
  let highest = -Infinity;
  return numbers.filter((number) => {
    const value = valueOf(number);
    if (value > highest) highest = value;
    return value < highest;
  });
}

/** The first and the last line of a writer that are arrows and have a time. */
interface Span {
  readonly clock: string;
  readonly first: LogRecord;
  readonly endsMs: readonly [number, number];
}

/** Two zones differ by 15 minutes at least, less the time that a run takes, and by 26 hours at most. */
const [ZONE_GAP_MIN_MS, ZONE_GAP_MAX_MS] = [10 * 60_000, 27 * 3_600_000];

/** The first lines of two clocks that lie as far apart as two zones, although one of them does not say its zone. */
export function shiftedLinesIn({ sequences, timesMs, store }: TimedLog): readonly LogRecord[] {
  const [reference, ...others] = sequences.flatMap(({ clock, numbers }): Span[] => {
    const isTimed = (number: number): boolean => !Number.isNaN(timesMs[number]);
    const [first, last] = [numbers.find(isTimed), numbers.findLast(isTimed)];
    if (first === undefined || last === undefined) return [];
    return [{ clock, first: store.at(first), endsMs: [cell(timesMs, first), cell(timesMs, last)] }];
  });
  const other = reference && others.find((one) => one.clock !== reference.clock && mayDifferInZone(reference, one));
  return reference && other ? [reference.first, other.first] : [];
}

function mayDifferInZone(one: Span, other: Span): boolean {
  if (hasZone(one.first.stamp) && hasZone(other.first.stamp)) return false;
  const gapsMs = one.endsMs.map((ms, at) => Math.abs(ms - cell(other.endsMs, at)));
  return Math.min(...gapsMs) > ZONE_GAP_MIN_MS && Math.min(...gapsMs) < ZONE_GAP_MAX_MS;
}

/** The first and the last line of a writer whose tool lists them in either direction, if all have one time. */
export function undirectedLinesIn({ sequences, store }: TimedLog): readonly LogRecord[] {
  const isUndirected = (number: number): boolean => {
    const { channel, hasDirection } = cell(store.streams, store.streamNumberAt(number));
    return channel?.mayBeReversed === true && !hasDirection();
  };
  const lines = sequences.find(({ numbers }) => numbers.length > 1 && isUndirected(cell(numbers, 0)))?.numbers ?? [];
  return [...lines.slice(0, 1), ...lines.slice(-1)].map((number) => store.at(number));
}
