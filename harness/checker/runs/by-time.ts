/** Adds requests that have no joining value, such as a discovery request, to the runs that lack them. */
import { countWhile } from '../base/binary-search.ts';
import { groupBy } from '../base/group-by.ts';
import { absorb, type Group } from './by-value.ts';
import type { RequestSummary, Step } from './types.ts';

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

/**
 * Moves parts (groups of requests that are not a run by themselves) into the runs, and returns the parts that fit no
 * run. The steps that are drawn nearest to `anchor` are assigned first.
 */
export function attachByTime(runs: readonly Group[], parts: readonly Group[], anchor: Step): Group[] {
  const distanceOf = (step: Step | undefined): number => Math.abs((step?.first ?? Infinity) - anchor.first);
  const left = [...groupBy(parts, firstStepOf)]
    .sort(([one], [other]) => distanceOf(one) - distanceOf(other))
    .flatMap(([step, candidates]) => {
      if (step === undefined) return candidates;
      // A failed request probably ended a run of its own, so it is not used to complete another run.
      const isFailed = ({ requests }: Group): boolean => requests.some((request) => request.isFailed);
      let pending = candidates.filter((part) => !isFailed(part));
      // The second round uses start times only, because a server may log the end of a request after its client has sent
      // the next one.
      for (const endsOf of [REAL_ENDS, STARTS])
        for (let before = Infinity; pending.length > 0 && pending.length < before;)
          [before, pending] = [pending.length, fillWindows(runs, pending, { step, endsOf })];
      return [...pending, ...candidates.filter(isFailed)];
    });
  return attachToOnlyActiveRun(runs, left);
}

/** The step to assign, and when a request counts as over. */
interface Round {
  readonly step: Step;
  readonly endsOf: (request: RequestSummary) => number;
}

const REAL_ENDS: Round['endsOf'] = ({ endMs }) => endMs;
const STARTS: Round['endsOf'] = ({ startMs }) => startMs;
/** The most parts that are tried for one run. */
const CANDIDATES_MAX = 64;

/**
 * Gives one part to each run that still lacks the step, and returns the parts that remain. The run whose `Window` ends
 * first chooses first, which leaves the fewest runs without a part.
 */
function fillWindows(runs: readonly Group[], parts: readonly Group[], round: Round): Group[] {
  const { step, endsOf } = round;
  const free = parts
    .map((part) => ({ part, ms: startOf(part), endMs: latest(part.requests.map(endsOf)) }))
    .sort((one, other) => one.ms - other.ms);
  const windows = runs.filter((run) => (run.counts.get(step) ?? 0) < step.max).map((run) => windowOf(run, round));
  windows.sort((one, other) => (one.toMs === other.toMs ? other.fromMs - one.fromMs : one.toMs < other.toMs ? -1 : 1));
  for (const { run, fromMs, toMs } of windows) {
    const [low, high] = [countWhile(free, ({ ms }) => ms < fromMs), countWhile(free, ({ ms }) => ms <= toMs)];
    const fits = ({ part, endMs }: (typeof free)[number]): boolean => endMs <= toMs && hasRoomFor(run, part);
    // If the run has no earlier step, the part would be its first request. It then takes the latest part that fits,
    // which is the closest to its other requests.
    const first = fromMs === -Infinity ? Math.max(0, high - CANDIDATES_MAX) : low;
    const candidates = free.slice(first, Math.min(high, first + CANDIDATES_MAX));
    const at = fromMs === -Infinity ? candidates.findLastIndex(fits) : candidates.findIndex(fits);
    if (at >= 0) for (const { part } of free.splice(first + at, 1)) absorb(run, part);
  }
  return free.map(({ part }) => part);
}

function windowOf(run: Group, { step, endsOf }: Round): Window {
  const withStep = (test: (other: Step) => boolean): RequestSummary[] =>
    run.requests.filter(({ steps }) => steps.some(test));
  return {
    run,
    fromMs: latest(withStep(({ last }) => last < step.first).map(endsOf)),
    toMs: earliest(withStep(({ first }) => first > step.last).map(STARTS)),
  };
}

const hasRoomFor = (run: Group, part: Group): boolean =>
  [...part.counts].every(([step, count]) => (run.counts.get(step) ?? 0) + count <= step.max);

/** A request that is out of order, repeated or failed still belongs to the one run that was active at its time. */
function attachToOnlyActiveRun(runs: readonly Group[], parts: readonly Group[]): Group[] {
  const [only] = runs;
  const periods = periodsOf(runs);
  return parts.filter((part) => {
    const ms = startOf(part);
    const period = periods[countWhile(periods, (one) => one.ms <= ms) - 1];
    const isInside = period?.runs.length === 1 && ms <= period.endMs;
    const run = isInside ? period.runs[0] : runs.length === 1 && only && hasRoomFor(only, part) ? only : undefined;
    if (run !== undefined) absorb(run, part);
    return run === undefined;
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

/** The runs that were active at the same time as another. */
export const overlappingRuns = (runs: readonly Group[]): ReadonlySet<Group> =>
  new Set(periodsOf(runs).flatMap((period) => (period.runs.length > 1 ? period.runs : [])));

/** Orders requests by their start. */
export const byStart = (one: RequestSummary, other: RequestSummary): number => one.startMs - other.startMs;
