/** Adapts the events of a partition to a plan, before they are matched. */
import type { SourcedEvent } from '../../../core/trace/index.ts';
import { Warnings } from '../../../core/checker/summary/counted.ts';
import { arrowIndexOf } from '../../../core/checker/planning/arrow-index.ts';
import type { Batch, Draft } from './batch.ts';
import { fitBrowser } from './fitting/browser.ts';
import { withDomainsIfNeeded } from './time/clock-domains.ts';
import { fitEvents } from './fitting/passes.ts';
import { markUntimedMessages } from './scope/omissions.ts';
import type { Presence } from './fitting/participants.ts';
import { correctTimes, inspect } from './passes.ts';
import type { CheckPlan } from './plan.ts';
import { addGap } from './scope/reach.ts';
import { draftsOf } from './fitting/rename.ts';
import { groupByRun, isUnjoined, noteUncertainRuns, type RunDrafts } from './scope/runs.ts';
import { scopedEvents } from '../../../core/checker/planning/scope-traces.ts';
import { resequence } from './time/tie-order.ts';

/** The events to check, and what `reviewFindings` needs to know about them. */
export interface Prepared extends Batch {
  /** Adapting may drop or reorder span events. `original` is the event as it was passed in. */
  readonly events: readonly (SourcedEvent & { readonly original?: SourcedEvent })[];
}

/** Renames, scopes and orders events. They must include every event of each of their trace IDs. */
export function prepareEvents(plan: CheckPlan, events: readonly SourcedEvent[], statesMax?: number): Prepared {
  const batch = newBatch(plan, statesMax);
  if (plan.spans !== null)
    return { events: (plan.joining === undefined ? prepareSpans : prepareRuns)(batch, plan.spans, events), ...batch };
  return { ...batch, events: scopedEvents(batch, events) };
}

/** A batch without warnings and gaps. */
export const newBatch = (plan: CheckPlan, statesMax: number | undefined): Batch => ({
  plan,
  statesMax,
  warnings: new Warnings(),
  gaps: new Map(),
});

/** Whether the events of different traces are put into one order. */
export const isAcrossTraces = ({ shape, contract }: CheckPlan): boolean =>
  shape === 'flow' || contract.standing.length > 0;

function prepareSpans(batch: Batch, presence: Presence, events: readonly SourcedEvent[]): readonly Draft[] {
  const { contract, shape } = batch.plan;
  if (!isAcrossTraces(batch.plan))
    return [...Map.groupBy(events, ({ event }) => event.traceId).values()].flatMap((trace) => {
      const scoped = scopeTrace(batch, presence, trace);
      return scoped.isInScope ? withDomainsIfNeeded(batch, orderTrace(batch, scoped)) : scoped.drafts;
    });
  const merged = prepareTogether(batch, presence, draftsByTrace(batch.plan, presence, events).flat());
  // Without a key, the checker uses trace IDs as instances. They are removed so that the flow stays one instance.
  if (shape === 'flow' && contract.key.length === 0) for (const { event } of merged) delete event.traceId;
  return merged;
}

/** Applies the passes to the drafts of each trace ID, and puts them all into one order. */
function prepareTogether(batch: Batch, presence: Presence, drafts: readonly Draft[]): readonly Draft[] {
  for (const part of Map.groupBy(drafts, ({ event }) => event.traceId).values())
    if (inspect(batch, presence, part)) correctTimes(batch, part);
  markUntimedMessages(batch, drafts);
  return withDomainsIfNeeded(batch, resequence(batch, drafts));
}

/** The drafts of one trace, before their times are corrected. */
export interface ScopedTrace {
  readonly drafts: readonly Draft[];
  /** `fitEvents` rewrote at least one of the events. */
  readonly isRewritten: boolean;
  /** Some of its events belong to an entry request. */
  readonly isInScope: boolean;
}

/**
 * Adapts the events of one trace: applies `fitEvents`, gives participants the diagram's names, and marks what is out of
 * scope.
 */
export function scopeTrace(batch: Batch, presence: Presence, trace: readonly SourcedEvent[]): ScopedTrace {
  const fitted = fitEvents(batch.plan.drawing, trace);
  const drafts = draftsOf(arrowIndexOf(batch.plan.contract), presence, fitted);
  const isRewritten = fitted.some(({ original }) => original !== undefined);
  return { drafts, isRewritten, isInScope: inspect(batch, presence, drafts) };
}

/** Corrects the times of a trace that is in scope, and returns its events in their final order. */
export function orderTrace(batch: Batch, { drafts, isRewritten }: ScopedTrace): readonly Draft[] {
  return correctTimes(batch, drafts) || isRewritten ? resequence(batch, drafts) : drafts;
}

/** The drafts of each trace. */
export function draftsByTrace(plan: CheckPlan, presence: Presence, events: readonly SourcedEvent[]): Draft[][] {
  return [...Map.groupBy(events, ({ event }) => event.traceId).values()].map((trace) =>
    draftsOf(arrowIndexOf(plan.contract), presence, fitEvents(plan.drawing, trace)),
  );
}

/**
 * Joins traces into runs, and prepares each run as if it were one trace. Runs share no events, so each is sorted on its
 * own.
 */
function prepareRuns(batch: Batch, presence: Presence, events: readonly SourcedEvent[]): readonly Draft[] {
  const { runs, others } = groupByRun(batch, draftsByTrace(batch.plan, presence, events));
  noteUncertainRuns(batch, runs);
  for (const drafts of others) inspect(batch, presence, drafts);
  let seq = 1;
  const renumbered = (drafts: readonly Draft[]): readonly Draft[] => {
    const shift = seq - (drafts[0]?.event.seq ?? 0);
    for (const { event } of drafts) {
      event.seq += shift;
      if (event.receivedSeq !== undefined) event.receivedSeq += shift;
      seq = Math.max(seq, (event.receivedSeq ?? 0) + 1, event.seq + 1);
    }
    return drafts;
  };
  return [...runs.map((run) => prepareRun(batch, presence, run)), ...others].flatMap(renumbered);
}

function prepareRun(batch: Batch, presence: Presence, { name, traces }: RunDrafts): readonly Draft[] {
  const drafts = fitBrowser(batch, traces.flat());
  if (!isUnjoined(name)) for (const { event } of drafts) event.traceId = name ?? '';
  const ordered = prepareTogether(batch, presence, drafts);
  for (const { event } of ordered) {
    for (const gap of batch.gaps.get(event.traceId) ?? []) addGap(batch.gaps, name, gap);
    if (name === undefined) delete event.traceId;
    else event.traceId = name;
  }
  return ordered;
}
