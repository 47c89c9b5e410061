/** Adapts the events of a partition to a plan, before they are matched. */
import type { SourcedEvent } from '../../trace/index.ts';
import { groupBy } from '../base/group-by.ts';
import { Warnings } from '../summary/counted.ts';
import { arrowIndexOf } from './arrow-index.ts';
import type { Batch, Draft } from './batch.ts';
import { withDomainsIfNeeded } from './clock-domains.ts';
import { applyExplicitEntries } from './explicit-entries.ts';
import { fitEvents } from './fitting/passes.ts';
import { findGaps } from './gaps.ts';
import { markOmissions, markUntimedMessages } from './omissions.ts';
import type { Presence } from './participants.ts';
import type { CheckPlan } from './plan.ts';
import { draftsOf } from './rename.ts';
import { markRetriedWrites } from './retried-writes.ts';
import { scopeSpans, scopeTraces } from './scope.ts';
import { delayStreamReplies, excludeStreamHeaders } from './streams.ts';
import { resequence } from './tie-order.ts';
import { adjustTimes } from './ties.ts';

/** The events to check, and what `reviewFindings` needs to know about them. */
export interface Prepared extends Batch {
  /** Span events may be fewer or in another order than those that were given, and refer to their `original`. */
  readonly events: readonly (SourcedEvent & { readonly original?: SourcedEvent })[];
}

/** Renames, scopes and orders events. They must include every event of each of their trace IDs. */
export function prepareEvents(plan: CheckPlan, events: readonly SourcedEvent[], statesMax?: number): Prepared {
  const batch: Batch = { plan, statesMax, warnings: new Warnings(), gaps: new Map() };
  if (plan.spans !== null) return { events: prepareSpans(batch, plan.spans, events), ...batch };
  if (plan.shape === 'flow') return { events, ...batch };
  const traced = inheritTraceIds(events);
  return { ...batch, events: plan.shape === 'tree' ? scopeTraces(batch, traced) : traced };
}

function prepareSpans(batch: Batch, presence: Presence, events: readonly SourcedEvent[]): readonly Draft[] {
  const { contract, drawing, shape } = batch.plan;
  const isAcrossTraces = shape === 'flow' || contract.exclusive === true || contract.standing.length > 0;
  const prepared = [...groupBy(events, ({ event }) => event.traceId).values()].flatMap((trace) => {
    const fitted = fitEvents(drawing, trace);
    const drafts = draftsOf(arrowIndexOf(contract), presence, fitted);
    scopeSpans(batch, drafts);
    applyExplicitEntries(batch, presence, drafts);
    markOmissions(contract, drafts, batch.warnings);
    if (drafts.every(({ entry }) => entry === undefined)) return drafts;
    excludeStreamHeaders(batch, drafts);
    if (!isAcrossTraces) markUntimedMessages(drafts);
    findGaps(batch, drafts);
    markRetriedWrites(batch, drafts);
    const isDelayed = delayStreamReplies(drafts);
    const isChanged = adjustTimes(batch, drafts) || isDelayed || fitted.some(({ original }) => original !== undefined);
    return isAcrossTraces ? drafts : withDomainsIfNeeded(batch, isChanged ? resequence(batch, drafts) : drafts);
  });
  if (!isAcrossTraces) return prepared;
  markUntimedMessages(prepared);
  const merged = withDomainsIfNeeded(batch, resequence(batch, prepared));
  // Without a key, trace IDs would split the flow into its requests.
  if (shape === 'flow' && contract.key.length === 0) for (const { event } of merged) delete event.traceId;
  return merged;
}

/** An event without a trace ID belongs to the trace of its call or parent. */
function inheritTraceIds(events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  if (events.every(({ event }) => event.traceId !== undefined)) return events;
  const traceIds = new Map<string | undefined, string | undefined>();
  return events.map((sourced) => {
    const { event } = sourced;
    const traceId = event.traceId ?? traceIds.get(event.replyTo ?? event.parent);
    if (event.id !== undefined) traceIds.set(event.id, traceId);
    return traceId === undefined || traceId === event.traceId ? sourced : { ...sourced, event: { ...event, traceId } };
  });
}
