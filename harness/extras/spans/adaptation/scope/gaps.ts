/** Reports what is missing from the spans of a trace, so that it is not mistaken for a fault of the system. */
import { hasRedactedValue, printWords, type Contract, type ContractMessage } from '../../../../core/contract/index.ts';
import { conventionOf } from '../../../../core/operations/index.ts';
import { drawnJoins, UNKNOWN_JOINS } from '../../conventions/index.ts';
import { resembles } from '../../../../core/checker/matching/compare.ts';
import { placeholderValues } from '../../../../core/checker/matching/placeholder-values.ts';
import { readStatus } from '../../../../core/checker/matching/status.ts';
import { messageText, messageSubjects } from '../../../../core/checker/summary/arrow-names.ts';
import { arrowIndexOf } from '../../../../core/checker/planning/arrow-index.ts';
import type { Counted } from '../../../../core/checker/summary/counted.ts';
import type { Batch, Draft } from '../batch.ts';
import { assumedPeerNote } from './assumed-peers.ts';
import { addGap, arrowsAround, withFragments } from './reach.ts';

const CHECK_EXPORT = 'check sampling, context propagation, and that every service flushes its spans before it exits';

/** Adds warnings for the events in scope, and records the traces whose violations are not reliable. */
export function findGaps(batch: Batch, drafts: readonly Draft[]): void {
  const reported = new Set<string>();
  for (const draft of drafts) {
    if (draft.entry === undefined) continue;
    notePeer(batch, draft);
    noteHiddenTarget(batch, draft);
    noteHiddenQuery(batch, draft);
    noteHiddenJoins(batch, draft);
    noteHiddenValues(batch, draft);
    noteRoute(batch, draft);
    noteSimilar(batch, draft);
    const gap = gapOf(batch, draft);
    if (gap === undefined) continue;
    const arrows = withFragments(batch.plan.contract, affectedBy(batch, draft, drafts));
    addGap(batch.gaps, draft.event.traceId, { reason: gap.key, arrows });
    if (!reported.has(gap.key)) batch.warnings.add({ ...gap, kind: 'unrecorded' }, draft);
    reported.add(gap.key);
  }
}

/** The messages that the gap at this event could hide, add or reorder. */
function affectedBy(
  { plan }: Batch,
  { event, cause, assumed }: Draft,
  drafts: readonly Draft[],
): readonly ContractMessage[] {
  const { contract, spans, shape } = plan;
  const named = (name: string): readonly number[] => arrowIndexOf(contract).lifelinesNamed(name);
  const isTraced = (lifeline: number | null): boolean => spans?.instrumented.has(lifeline) === true;
  if (event.span.gap === 'batch') return arrowsAround(contract, named(event.kind === 'reply' ? event.from : event.to));
  if (event.span.gap === undefined)
    return arrowsAround(contract, assumed !== undefined && assumed.length > 1 ? assumed : named(cause?.event.to ?? ''));
  // A lost parent belongs to one of the event's ends, or to a service that has no span at all in this trace.
  const present = new Set(drafts.flatMap((one) => [...named(one.event.from), ...named(one.event.to)]));
  const absent = contract.lifelines.flatMap((_, lifeline) => (present.has(lifeline) ? [] : lifeline));
  const ends = [...named(event.from), ...named(event.to)];
  const callers = contract.messages.flatMap(({ kind, from, to }) =>
    kind !== 'reply' && ends.includes(to ?? -1) && event.span.sender.aliases !== undefined ? [from] : [],
  );
  const lost = [...ends, ...absent, ...callers].filter(isTraced);
  // Without its parent, a request may also have been put into the wrong run.
  return shape === 'tree' && lost.length > 0 ? arrowsAround(contract, lost) : contract.messages;
}

/** Warns about an unmatched span that resembles an unobservable arrow of its sender, and so may be that arrow. */
function noteSimilar({ plan: { contract, unobservable }, warnings }: Batch, draft: Draft): void {
  const { event, messages } = draft;
  if (messages.length > 0 || event.kind === 'reply' || event.span.isHousekeeping === true) return;
  for (const [index, { silent }] of unobservable) {
    const { from = null, drawn = -1 } = contract.messages[index] ?? {};
    const text = contract.drawn[drawn]?.text ?? '';
    if (silent !== undefined) continue;
    const senders = arrowIndexOf(contract).lifelinesNamed(event.from);
    if (!senders.includes(from ?? -1) || !resembles(text, event)) continue;
    const key = `${messageText(contract, index)} is listed as unobservable, but a similar span matches no arrow`;
    warnings.add(
      {
        key,
        fix: 'if it is the same message, correct the label or bind it',
        kind: 'likely-typo',
        subjects: messageSubjects(contract, index),
      },
      draft,
    );
  }
}

function gapOf(
  { plan }: Batch,
  { event, messages, assumed, cause, entry, original }: Draft,
): Pick<Counted, 'key' | 'fix' | 'mayHide'> | undefined {
  const { gap } = event.span;
  const isInstrumented = (lifeline: number | null): boolean => plan.spans?.instrumented.has(lifeline) === true;
  // A missing parent is normal for a request from outside: its client may send a `traceparent` header without exporting
  // a span.
  const isFromOutside =
    plan.shape !== 'trace' &&
    (entry?.event === event || plan.joining !== undefined) &&
    messages.some(
      ({ from, index }) => (plan.entries.has(index) || plan.joining !== undefined) && !isInstrumented(from),
    );
  if (gap === 'missing-parent' && !isFromOutside) return missingParent(plan.contract, event);
  if (gap === 'batch')
    return {
      key: `${event.to} processed several messages in one span, so its calls cannot be assigned to one message`,
      fix: 'record one process span per message',
    };
  if (assumed !== undefined && assumed.length > 1)
    return {
      key: `${peerOf(original)} could be any of several participants`,
      fix: 'name it under `participants` in the binding',
    };
  if (
    event.kind !== 'reply' ||
    conventionOf(event.span).peer === 'component' ||
    cause?.event.span.receiver.aliases === undefined ||
    !cause.messages.some(({ from, to }) => isInstrumented(to) && (from !== to || cause.assumed === undefined))
  )
    return undefined;
  const status = readStatus(event);
  const wasReached =
    status?.failed === false || status?.http !== undefined || (status?.grpc ?? GRPC_UNAVAILABLE) !== GRPC_UNAVAILABLE;
  return wasReached
    ? { key: `the trace is incomplete: ${event.from} sent no span for a call that it received`, fix: CHECK_EXPORT }
    : undefined;
}

/** The parent of a call that a service makes is a span of its own. That of a request which it gets is the caller's. */
function missingParent(
  contract: Contract,
  { from, to, span }: Draft['event'],
): Pick<Counted, 'key' | 'fix' | 'mayHide'> {
  const isOwnCall = span.sender.aliases === undefined;
  const lifelines = isOwnCall ? arrowIndexOf(contract).lifelinesNamed(from) : [];
  return {
    key: `the trace is incomplete: a span of ${isOwnCall ? from : to} has a missing parent`,
    fix: CHECK_EXPORT,
    mayHide: contract.messages
      .filter((one) => one.kind !== 'reply' && lifelines.includes(Number(one.from)))
      .map(({ drawn }) => drawn),
  };
}

const GRPC_UNAVAILABLE = 14;

const peerOf = ({ event }: Draft['original']): string =>
  event.span?.sender.aliases === undefined ? event.to : event.from;

/**
 * Warns if a service is seen only in its caller's spans, or if a peer was identified only by the labels of its arrows.
 */
function notePeer({ plan, warnings }: Batch, { event, messages, assumed, original }: Draft): void {
  const isServiceCall =
    event.kind === 'call' &&
    event.span.stream !== 'message' &&
    conventionOf(event.span).peer === 'service' &&
    event.span.receiver.aliases !== undefined;
  const lifeline = assumed?.[0] ?? (isServiceCall ? messages[0]?.to : undefined) ?? null;
  if (lifeline === null || plan.spans?.instrumented.has(lifeline) === true) return;
  const name = plan.contract.lifelines[lifeline]?.label ?? '';
  if (assumed?.[0] === undefined)
    warnings.add({
      key: `${name} sent no spans, so calls to it were checked on the caller's side`,
      kind: 'advice',
    });
  else warnings.add(assumedPeerNote(name, peerOf(original), isBound(plan.contract, messages)));
}

const isBound = ({ bound = [] }: Contract, messages: readonly ContractMessage[]): boolean =>
  messages.some(({ drawn }) => bound.includes(drawn));

function noteHiddenTarget({ plan, warnings }: Batch, { event, messages: [message] }: Draft): void {
  if (message === undefined || event.span.isTargetHidden !== true) return;
  if (message.match.words === undefined && !/ |\(./u.test(message.match.label ?? '')) return;
  warnings.add({
    key: `only the command of ${messageText(plan.contract, message.index)} was checked, because the span has no key or table`,
    fix: 'let the instrumentation keep it in `db.query.text`',
    kind: 'unrecorded',
  });
}

function noteHiddenQuery({ plan, warnings }: Batch, { event, messages: [message] }: Draft): void {
  const template = message?.match.template;
  if (template === undefined || !hasRedactedValue(template, String(event.attributes?.['url.query'] ?? ''))) return;
  warnings.add({
    key: `the query of ${messageText(plan.contract, message?.index)} was not checked, because the span hides its values`,
    fix: 'let the instrumentation record `url.query` in full',
    kind: 'unrecorded',
  });
}

/** Warns that a drawn `JOIN` was not checked, because the span lacks the full statement. */
function noteHiddenJoins({ plan: { contract }, warnings }: Batch, { event, messages: [message] }: Draft): void {
  if (message === undefined || !event.span.labels.includes(UNKNOWN_JOINS)) return;
  const { label, words = [] } = message.match;
  const isShown = (table: string): boolean => event.span.labels.includes(`JOIN ${table}`);
  if (drawnJoins(label ?? printWords(words)).every(isShown)) return;
  warnings.add({
    key: `the join of ${messageText(contract, message.index)} was not checked, because the span lacks the full statement`,
    fix: 'let the instrumentation keep it in `db.query.text`',
    kind: 'unrecorded',
  });
}

function noteHiddenValues({ plan: { contract }, warnings }: Batch, { event, messages: [message] }: Draft): void {
  for (const { placeholder, forms } of message === undefined ? [] : placeholderValues(contract, message.index, event))
    if (forms.length === 0)
      warnings.add({
        key: `{${contract.placeholders?.[placeholder]?.name ?? ''}} in ${messageText(contract, message?.index)} was not compared, because the span has no value for it`,
        fix: 'let the instrumentation record the URL or key in full',
        kind: 'unrecorded',
      });
}

/**
 * Warns about each proxy that a matched call passed through, and about a caller whose calls were timed only by their
 * receivers.
 */
function noteRoute({ warnings }: Batch, { event, messages }: Draft): void {
  if (messages.length === 0) return;
  for (const proxy of event.span.proxies ?? [])
    warnings.add({ key: `requests passed through ${proxy}, which was treated as a proxy`, kind: 'advice' });
  if (event.span.hasBorrowedTimes === true)
    warnings.add({
      key: borrowedTimesText(event.from),
      fix: 'instrument its clients, or record `host.name` if the services share a machine',
      kind: 'assumed',
    });
}

/** The warning for a service without client spans, whose calls are ordered by the clocks of their receivers. */
export const borrowedTimesText = (caller: string): string =>
  `${caller} recorded no client spans, so the order of its calls comes from the clocks of their receivers`;
