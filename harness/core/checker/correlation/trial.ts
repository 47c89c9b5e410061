import type { InstanceVerdict } from '../../verdict/index.ts';
import { BufferedRuns } from '../alignment/failed-runs.ts';
import { AnonymousRuns } from '../monitor/anonymous-runs.ts';
import type { TraceFacts, SkipInfo, ConsumedEvent } from '../monitor/trace-facts.ts';
import type { Slice } from '../slicing/slices.ts';

/** Checks one instance, reporting at most `runsLeft` runs. */
export type SliceMonitor = (slice: Slice, facts: TraceFacts, runsLeft?: number) => InstanceVerdict[];

/** The result of checking an instance with a choice of events. It has no effect until it is committed. */
export interface Trial {
  readonly slice: Slice;
  readonly verdicts: InstanceVerdict[];
  readonly accounted: ReadonlySet<number>;
  readonly rejected: ReadonlySet<number>;
  readonly shared: AnonymousRuns;
  readonly failed: BufferedRuns;
  readonly unfinished: BufferedRuns;
  /** The uncorrelated events that the instance skipped, and those that it consumed. */
  readonly skipped: readonly { readonly index: number; readonly passing: SkipInfo }[];
  readonly consumed: readonly ConsumedEvent[];
}

export interface TrialOptions {
  readonly monitor: SliceMonitor;
  readonly facts: TraceFacts;
  /** Whether to fill `Trial.skipped`. */
  readonly recordsSkips: boolean;
  readonly runsLeft?: number | undefined;
}

/** Checks an instance without changing `facts`. */
export function runTrial(slice: Slice, { monitor, facts, recordsSkips, runsLeft }: TrialOptions): Trial {
  const [accounted, rejected, shared] = [new Set<number>(), new Set<number>(), new AnonymousRuns()];
  const [failed, unfinished] = [new BufferedRuns(), new BufferedRuns()];
  const skipped: { readonly index: number; readonly passing: SkipInfo }[] = [];
  const consumed: ConsumedEvent[] = [];
  const isolated: TraceFacts = {
    ...facts,
    accounted,
    rejected,
    anonymousRuns: shared,
    ...(facts.failed === undefined ? {} : { failed }),
    ...(facts.unfinished === undefined ? {} : { unfinished }),
    ...(recordsSkips ? { onSkipped: (index, passing) => skipped.push({ index, passing }) } : {}),
    onConsumed: (event) => consumed.push(event),
  };
  const verdicts = monitor(slice, isolated, runsLeft);
  return { slice, verdicts, accounted, rejected, shared, failed, unfinished, skipped, consumed };
}

/** Adds a trial's events and its failed and unfinished runs to the facts of the trace. */
export function commitTrial({ accounted, rejected, failed, unfinished }: Trial, facts: TraceFacts): void {
  for (const index of accounted) facts.accounted?.add(index);
  for (const index of rejected) facts.rejected?.add(index);
  if (facts.failed !== undefined) failed.release(facts.failed);
  if (facts.unfinished !== undefined) unfinished.release(facts.unfinished);
}

/** Scores the instance's own runs; lower is better. An inconclusive run scores Infinity. */
export const countFaults = ({ verdicts, shared }: Trial): number =>
  verdicts.reduce((sum, verdict) => {
    if (verdict.outcome === 'conforms' || shared.has(verdict)) return sum;
    return verdict.outcome === 'inconclusive' ? Infinity : sum + Math.max(1, verdict.violations.length);
  }, 0);

/** The arrows that consumed an event in any of these runs. */
export const consumedArrows = (verdicts: readonly InstanceVerdict[]): ReadonlySet<number> =>
  new Set(verdicts.flatMap(({ taken }) => Object.keys(taken).map(Number)));

export const conforms = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms';
export const conformsSoFar = ({ outcome }: InstanceVerdict): boolean =>
  outcome === 'conforms' || outcome === 'incomplete';
export const violates = ({ outcome }: InstanceVerdict): boolean => outcome === 'violates';
export const hasExceededLimit = ({ finding }: InstanceVerdict): boolean => finding?.kind === 'limit';

/** Whether a run is inconclusive because its events are unordered, rather than because of a limit. */
export const isUnordered = (verdict: InstanceVerdict): boolean =>
  verdict.outcome === 'inconclusive' && !hasExceededLimit(verdict);
