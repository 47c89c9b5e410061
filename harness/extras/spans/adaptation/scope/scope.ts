/** Marks the requests that a diagram does not describe, even if they share an inner call with it. */
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import { isExcludedByStatus, noteOtherEntry, openingSteps } from '../../../../core/checker/planning/scope-traces.ts';
import { firstListedAttempts, nextAttempts } from '../time/attempts.ts';
import type { Batch, Draft } from '../batch.ts';
import { innerLayers } from '../fitting/layers.ts';
import { undrawnReplies } from '../fitting/undrawn-replies.ts';

/**
 * Sets `Draft.entry` on the span events of one trace. If a trace has several entry requests, each gets a trace ID of
 * its own (`ID#2`), and so becomes a separate instance.
 */
export function scopeSpans(batch: Batch, drafts: readonly Draft[]): void {
  const { shape, entries, contract } = batch.plan;
  const isEntry = ({ messages }: Draft): boolean => messages.some(({ index }) => entries.has(index));
  const isOpening = ({ messages }: Draft): boolean => messages.some(({ index }) => openingSteps(contract).has(index));
  const isOrphan = ({ event }: Draft): boolean => event.span.gap === 'missing-parent';
  const roots = drafts.filter(({ cause }) => cause === undefined);
  // If the root span is lost, the entry request is unknown. The trace then stays in scope, and is reported as having
  // missing parents.
  const mayStart = shape !== 'tree' || roots.every(isOrphan);
  const first =
    drafts.find(isEntry) ??
    drafts.find(isOpening) ??
    (mayStart ? roots.find(({ messages }) => messages.length > 0) : undefined);
  const next = nextAttempts(contract, drafts);
  const firstAttempts = firstListedAttempts(next, drafts);
  // A one-way WebSocket message has no link to a request. If one is drawn, all entry requests of the trace stay in one
  // instance.
  const hasFrames = roots.some(
    ({ event, messages }) => event.span.stream === 'message' && event.kind === 'async' && messages.length > 0,
  );
  let count = 0;
  for (const draft of drafts) {
    const { cause, event, messages } = draft;
    if (cause?.entry !== undefined) draft.entry = cause.entry;
    else if (isEntry(draft)) draft.entry = shape === 'tree' && !hasFrames ? (firstAttempts.get(draft) ?? draft) : first;
    else if (cause === undefined && isOrphan(draft)) draft.entry = first;
    else if (messages.length > 0 && (cause === undefined || cause === first?.cause || shape !== 'tree'))
      draft.entry = first;
    if (draft.entry === draft && ++count > 1) event.traceId = `${event.traceId ?? ''}#${count}`;
    else if (draft.entry?.event.traceId !== undefined) event.traceId = draft.entry.event.traceId;
  }
  excludeRepeatsInBatches(batch, drafts);
  innerLayers(batch, drafts).forEach(exclude);
  undrawnReplies(batch, drafts).forEach(exclude);
  const excluded = new Set(
    drafts
      .filter(
        ({ cause, entry }) => cause !== undefined && (firstAttempts.get(cause) ?? cause) === entry && !next.has(cause),
      )
      .filter((draft) => isExcludedByStatus(batch, draft))
      .map(({ entry }) => entry),
  );
  const shared = drafts.find(({ entry, messages }) => entry === undefined && messages.length > 0);
  if (shared !== undefined) noteUnscopedCall(batch, shared);
  for (const draft of drafts) {
    // An unmatched internal span is not traffic, so `closed` does not apply to it.
    if (draft.event.kind === 'self' && draft.messages.length === 0) draft.event.isOutOfScope = true;
    if (draft.entry !== undefined && !excluded.has(draft.entry)) continue;
    // An unmatched root request stays visible as unmatched traffic, which reveals a typo in the first arrow.
    draft.event.isOutOfScope ??= draft.cause !== undefined || draft.messages.length > 0 || contract.closed;
    draft.messages = [];
    draft.entry = undefined;
  }
}

/**
 * One arrow may stand for a whole batch of equal commands, such as a Redis pipeline. So the commands of a batch beyond
 * the number of matching arrows are marked as out of scope.
 */
function excludeRepeatsInBatches({ plan: { contract } }: Batch, drafts: readonly Draft[]): void {
  const kept = new Map<string, Draft[]>();
  for (const draft of drafts) {
    const { event, messages, cause } = draft;
    if (event.kind === 'reply' && cause?.event.isOutOfScope === true) exclude(draft);
    if (event.span.batch === undefined || messages.length === 0) continue;
    const indexes = messages.map(({ index }) => index);
    const key = `${event.span.batch} ${indexes.join()}`;
    const earlier = kept.get(key) ?? [];
    if (earlier.length < maxOccurrences(contract.term, new Set(indexes))) kept.set(key, [...earlier, draft]);
    else {
      exclude(draft);
      for (const one of earlier) one.event.span = { ...one.event.span, standsForRepeats: true };
    }
  }
}

function exclude(draft: Draft): void {
  draft.event.isOutOfScope = true;
  draft.messages = [];
}

const OUTSIDE_REQUESTS = 'a drawn call was made outside any recorded request, as at start-up, and was not checked';

function noteUnscopedCall(batch: Batch, draft: Draft): void {
  const isOwnWork = draft.cause === undefined && draft.event.span.sender.aliases === undefined;
  if (isOwnWork) batch.warnings.add({ key: OUTSIDE_REQUESTS, kind: 'advice' }, draft);
  else noteOtherEntry(batch, draft);
}
