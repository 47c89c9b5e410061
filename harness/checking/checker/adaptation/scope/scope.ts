/** Marks the requests that a diagram does not describe, even if they share an inner call with it. */
import { messagesIn } from '../../../../diagrams/contract/index.ts';
import type { SourcedEvent } from '../../../../traces/trace/index.ts';
import { groupBy } from '../../../../base/collections/index.ts';
import { callsOfReplies } from '../../matching/call-pairs.ts';
import { perContract } from '../../matching/per-contract.ts';
import { maxOccurrences } from '../../matching/reply-limits.ts';
import { statusFits } from '../../matching/status.ts';
import { messageText } from '../../summary/arrow-names.ts';
import { arrowIndexOf } from '../arrow-index.ts';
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
 * The self-messages that are drawn above the first request. A trace that matches any of them is in scope, even if it
 * matches nothing else.
 */
const openingSteps = perContract((contract): ReadonlySet<number> => {
  const drawn = messagesIn(contract.term).flatMap((message) => contract.messages[message] ?? []);
  const firstRequest = drawn.findIndex(({ from, to }) => from !== to);
  return new Set(drawn.slice(0, firstRequest < 0 ? undefined : firstRequest).map(({ index }) => index));
});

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

/** Like `scopeSpans`, for events in the trace format, where a whole trace is either in or out of scope. */
export function scopeTraces(batch: Batch, events: readonly SourcedEvent[]): readonly SourcedEvent[] {
  const traces = groupBy(events, ({ event }) => event.traceId);
  const excluded = new Set(
    [...traces].flatMap(([id, trace]) => (id !== undefined && isOutOfScope(batch, trace) ? trace : [])),
  );
  const index = arrowIndexOf(batch.plan.contract);
  const isVisible = ({ event }: SourcedEvent): boolean =>
    !index.contract.closed && traces.get(event.traceId)?.[0]?.event === event && index.matching(event).length === 0;
  if (excluded.size === 0) return events;
  return events.map((sourced) =>
    excluded.has(sourced) && !isVisible(sourced)
      ? { ...sourced, event: { ...sourced.event, isOutOfScope: true } }
      : sourced,
  );
}

function isOutOfScope(batch: Batch, trace: readonly SourcedEvent[]): boolean {
  const { contract, entries } = batch.plan;
  const index = arrowIndexOf(contract);
  const messagesOf = ({ event }: SourcedEvent): number[] =>
    event.kind === 'reply' ? [] : index.matching(event).map((one) => one.index);
  const entry = trace.findIndex((sourced) => messagesOf(sourced).some((message) => entries.has(message)));
  if (entry >= 0) {
    if (contract.entryStatus === undefined) return false;
    const reply = trace[[...callsOfReplies(trace)].find(([, call]) => call === entry)?.[0] ?? -1];
    return reply !== undefined && isExcludedByStatus(batch, reply);
  }
  if (trace.some((sourced) => messagesOf(sourced).some((message) => openingSteps(contract).has(message)))) return false;
  const [root] = trace;
  // With `closed`, traffic that no arrow allows must stay a violation.
  if (
    contract.closed ||
    root === undefined ||
    root.event.kind === 'reply' ||
    root.event.parent !== undefined ||
    messagesOf(root).length > 0
  )
    return false;
  const shared = trace.find((sourced) => messagesOf(sourced).length > 0);
  if (shared !== undefined) noteOtherEntry(batch, shared);
  return shared !== undefined;
}

function isExcludedByStatus({ plan, warnings }: Batch, reply: SourcedEvent): boolean {
  const status = plan.contract.entryStatus;
  if (
    status === undefined ||
    plan.shape !== 'tree' ||
    reply.event.kind !== 'reply' ||
    statusFits({ status, inside: { kind: 'free' } }, reply.event)
  )
    return false;
  warnings.add({ key: '`entryStatus` excluded a request that returned another status', isUnchecked: false }, reply);
  return true;
}

const OUTSIDE_REQUESTS = 'a drawn call was made outside any recorded request, as at start-up, and was not checked';

function noteUnscopedCall(batch: Batch, draft: Draft): void {
  const isOwnWork = draft.cause === undefined && draft.event.span.sender.aliases === undefined;
  if (isOwnWork) batch.warnings.add({ key: OUTSIDE_REQUESTS, isUnchecked: false }, draft);
  else noteOtherEntry(batch, draft);
}

function noteOtherEntry({ plan: { contract, entries }, warnings }: Batch, at: SourcedEvent): void {
  const key = `a request makes a drawn call but was not checked, because it did not enter through ${messageText(contract, [...entries][0])}`;
  warnings.add({ key, isUnchecked: false }, at);
}
