/** Adds requests that have no joining value, such as a discovery request, to the runs that lack them. */
import { countWhile } from '../../../core/base/collections/index.ts';
import { absorb, type Group } from './by-value.ts';
import type { Place, RequestSummary, Step } from './types.ts';

/** When a run could have made a request: after its earlier steps started, and before its later ones did. */
interface Window {
  readonly run: Group;
  readonly fromMs: number;
  readonly toMs: number;
}

const earliest = (times: readonly number[]): number => times.reduce((ms, one) => Math.min(ms, one), Infinity);
const latest = (times: readonly number[]): number => times.reduce((ms, one) => Math.max(ms, one), -Infinity);
const startOf = ({ requests }: Group): number => earliest(requests.map(({ startMs }) => startMs));
const endOf = ({ requests }: Group): number => latest(requests.map(({ endMs }) => endMs));

/** The earliest step of a group. */
const firstStepOf = ({ counts }: Group): Step | undefined =>
  [...counts.keys()].sort((one, other) => one.first - other.first)[0];

/** Whether the values of a part allow it to belong to a run. */
export type ValueTest = (run: Group, part: Group) => boolean;

/**
 * Moves parts (groups of requests that are not a run by themselves) into the runs that lack them, and returns the parts
 * that fit no run. The steps that are drawn nearest to `anchor` are assigned first.
 */
export function attachByTime(
  runs: readonly Group[],
  parts: readonly Group[],
  anchor: Step,
  accepts: ValueTest,
): Group[] {
  const distanceOf = (place: Place | undefined): number => Math.abs((place?.first ?? Infinity) - anchor.first);
  return [...Map.groupBy(parts, firstStepOf)]
    .sort(([one], [other]) => distanceOf(one) - distanceOf(other))
    .flatMap(([step, candidates]) => {
      if (step === undefined) return candidates;
      let pending = candidates.filter((part) => !isFailed(part));
      for (const round of ROUNDS)
        for (const place of step.places)
          if (pending.length > 0) pending = fillWindows(runs, pending, { ...round, step, place, accepts });
      return [...pending, ...candidates.filter(isFailed)];
    });
}

/** A failed request probably ended a run of its own, so it is not used to complete another run. */
export const isFailed = ({ requests }: Group): boolean => requests.some((request) => request.isFailed);

interface Round {
  readonly step: Step;
  readonly place: Place;
  readonly accepts: ValueTest;
  /** When a request counts as over. */
  readonly endsOf: (request: RequestSummary) => number;
  /** Only a run that has no request in this place gets a part, which must end in time and have a reply that fits. */
  readonly isStrict: boolean;
}

const STARTS: Round['endsOf'] = ({ startMs }) => startMs;
/** Later rounds use start times only, because a server may log the end of a request after its client has sent the next. */
const ROUNDS: readonly Pick<Round, 'endsOf' | 'isStrict'>[] = [
  { endsOf: ({ endMs }) => endMs, isStrict: true },
  { endsOf: STARTS, isStrict: true },
  { endsOf: STARTS, isStrict: false },
];
/** The most parts that are tried for one run. */
const CANDIDATES_MAX = 64;

/**
 * Gives parts to the runs that have room for them, one at a time, and returns the parts that remain. The run whose
 * `Window` ends first chooses first, which leaves the fewest runs without a part.
 */
function fillWindows(runs: readonly Group[], parts: readonly Group[], round: Round): Group[] {
  const { step, place, endsOf, isStrict, accepts } = round;
  const free = parts
    .map((part) => ({ part, ms: startOf(part), endMs: latest(part.requests.map(endsOf)) }))
    .sort((one, other) => one.ms - other.ms);
  const fill = ({ run, fromMs, toMs }: Window): boolean => {
    const [low, high] = [countWhile(free, ({ ms }) => ms < fromMs), countWhile(free, ({ ms }) => ms <= toMs)];
    const fits = ({ part, endMs }: (typeof free)[number]): boolean =>
      hasRoomFor(run, part) &&
      keepsOrder(run, part, place) &&
      (!isStrict || (endMs <= toMs && mayBeAt(part, round))) &&
      accepts(run, part);
    // If the run has no earlier step, the part would be its first request. It then takes the latest part that fits,
    // which is the closest to its other requests.
    const first = fromMs === -Infinity ? Math.max(0, high - CANDIDATES_MAX) : low;
    const candidates = free.slice(first, Math.min(high, first + CANDIDATES_MAX));
    const at = fromMs === -Infinity ? candidates.findLastIndex(fits) : candidates.findIndex(fits);
    if (at >= 0) for (const { part } of free.splice(first + at, 1)) absorb(run, part);
    return at >= 0;
  };
  const isFilled = ({ run, fromMs, toMs }: Window): boolean =>
    run.requests.some(({ steps, startMs }) => steps.includes(step) && fromMs <= startMs && startMs <= toMs);
  let windows = runs
    .filter((run) => (run.counts.get(step) ?? 0) < step.max)
    .map((run) => windowOf(run, place, endsOf))
    .filter((window) => !isStrict || !isFilled(window))
    .sort((one, other) => (one.toMs === other.toMs ? other.fromMs - one.fromMs : one.toMs < other.toMs ? -1 : 1));
  do windows = windows.filter(fill);
  while (!isStrict && windows.length > 0);
  return free.map(({ part }) => part);
}

/** Whether the requests of a part that are drawn below `place` also lie in their windows. */
const keepsOrder = (run: Group, { requests }: Group, place: Place): boolean =>
  requests.every(({ steps: [step], startMs }) => {
    if (step === undefined || step.first <= place.last) return true;
    const { fromMs, toMs } = windowOf(run, step, STARTS);
    return fromMs <= startMs && startMs <= toMs;
  });

const mayBeAt = ({ requests }: Group, { step, place }: Round): boolean =>
  requests.some(({ steps, places = step.places }) => steps.includes(step) && places.includes(place));

function windowOf(run: Group, place: Place, endsOf: Round['endsOf']): Window {
  const withStep = (test: (other: Place) => boolean): RequestSummary[] =>
    run.requests.filter(({ steps, places }) => steps.some(test) || places?.every(test) === true);
  return {
    run,
    fromMs: latest(withStep(({ last }) => last < place.first).map(endsOf)),
    toMs: earliest(withStep(({ first }) => first > place.last).map(STARTS)),
  };
}

const hasRoomFor = (run: Group, part: Group): boolean =>
  [...part.counts].every(([step, count]) => (run.counts.get(step) ?? 0) + count <= step.max);

/** A request that is out of order, repeated or failed still belongs to the one run that was active at its time. */
export function attachToOnlyActiveRun(runs: readonly Group[], parts: readonly Group[], accepts: ValueTest): Group[] {
  const [only] = runs;
  const periods = periodsOf(runs);
  return parts.filter((part) => {
    const ms = startOf(part);
    const period = periods[countWhile(periods, (one) => one.ms <= ms) - 1];
    const isInside = period?.runs.length === 1 && ms <= period.endMs;
    const run = isInside ? period.runs[0] : runs.length === 1 && only && hasRoomFor(only, part) ? only : undefined;
    if (run === undefined || !accepts(run, part)) return true;
    absorb(run, part);
    return false;
  });
}

interface Period {
  readonly ms: number;
  endMs: number;
  readonly runs: Group[];
}

/** The times during which at least one run was active. */
function periodsOf(runs: readonly Group[]): Period[] {
  const periods: Period[] = [];
  const spans = runs.map((run) => ({ ms: startOf(run), endMs: endOf(run), runs: [run] }));
  for (const span of spans.sort((one, other) => one.ms - other.ms)) {
    const last = periods.at(-1);
    if (last === undefined || span.ms >= last.endMs) periods.push(span);
    else {
      last.endMs = Math.max(last.endMs, span.endMs);
      last.runs.push(...span.runs);
    }
  }
  return periods;
}

/** The sets of runs that were active at the same time. */
export const overlappingRuns = (runs: readonly Group[]): (readonly Group[])[] =>
  periodsOf(runs).flatMap((period) => (period.runs.length > 1 ? [period.runs] : []));

/** Orders requests by their start. */
export const byStart = (one: RequestSummary, other: RequestSummary): number => one.startMs - other.startMs;
