/**
 * Saves work by copying the renaming and scoping of one trace to another trace with the same shape (see `TraceShapes`)
 * and the same order of events.
 */
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import type { Counted } from '../../../../core/checker/summary/counted.ts';
import { mayHaveRetries } from '../time/attempts.ts';
import type { Batch, Draft } from '../batch.ts';
import { fitEvents } from '../fitting/passes.ts';
import type { ScopedTrace } from '../prepare.ts';
import { draftOf } from '../fitting/rename.ts';

/** A scoped trace in reusable form: the `cause` and `entry` of each draft are indexes into `drafts`. */
export interface ScopeTemplate {
  readonly drafts: readonly { readonly draft: Draft; readonly cause: number; readonly entry: number }[];
  readonly isRewritten: boolean;
  /** `fitEvents` rewrote, added, removed or moved an event. */
  readonly isFitted: boolean;
  readonly warnings: readonly Counted[];
}

/**
 * Makes a template from a scoped trace, which must be the only one that the batch has seen. Returns null if the scoping
 * may depend on timestamps, or if it split the trace into several instances.
 */
export function templateOf(
  { plan, gaps, warnings }: Batch,
  { drafts, isRewritten }: ScopedTrace,
  trace: readonly SourcedEvent[],
): ScopeTemplate | null {
  const isSplit = drafts.some(({ event, original }) => event.traceId !== original.event.traceId);
  if (gaps.size > 0 || isSplit || mayHaveRetries(plan.contract, drafts)) return null;
  const positions = new Map<Draft | undefined, number>(drafts.map((draft, at) => [draft, at]));
  return {
    drafts: drafts.map((draft) => ({
      draft,
      cause: positions.get(draft.cause) ?? -1,
      entry: positions.get(draft.entry) ?? -1,
    })),
    isRewritten,
    isFitted:
      isRewritten || drafts.length !== trace.length || drafts.some(({ original }, at) => original !== trace[at]),
    warnings: warnings.list,
  };
}

/** Gives the same result as `scopeTrace`. */
export function scopeLike(batch: Batch, template: ScopeTemplate, trace: readonly SourcedEvent[]): ScopedTrace {
  const { isFitted, isRewritten } = template;
  const events = isFitted ? fitEvents(batch.plan.drawing, trace) : trace;
  const drafts: Draft[] = [];
  for (const { draft: model, cause } of template.drafts) {
    const fitted = events[drafts.length];
    if (fitted?.event.span === undefined) throw new Error('traces of one shape are fitted alike');
    const draft = draftOf(fitted, fitted.event.span, cause < 0 ? undefined : drafts[cause]);
    const { event } = draft;
    const { from, to, recorded, isOutOfScope, span } = model.event;
    event.from = from;
    event.to = to;
    if (recorded !== undefined) event.recorded = recorded;
    if (isOutOfScope !== undefined) event.isOutOfScope = isOutOfScope;
    if (span.standsForRepeats === true) event.span = { ...event.span, standsForRepeats: true };
    draft.messages = model.messages;
    draft.assumed = model.assumed;
    drafts.push(draft);
  }
  template.drafts.forEach(({ entry }, at) => {
    if (entry >= 0 && drafts[at] !== undefined) drafts[at].entry = drafts[entry];
  });
  for (const warning of template.warnings) batch.warnings.merge(warning, drafts[0]);
  return { drafts, isRewritten, isInScope: true };
}
