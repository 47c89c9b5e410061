/** Counts the spans of one call once, where the diagram has fewer arrows than the recording has spans. */
import { isRetryLabel } from '../../../../core/contract/index.ts';
import { effectOf } from '../../../../core/operations/index.ts';
import { enclosingLoops } from '../../../../core/checker/algebra/paths.ts';
import { isUnsuccessful, outcomeOf } from '../../../../core/checker/matching/outcome.ts';
import { maxOccurrences } from '../../../../core/checker/matching/reply-limits.ts';
import { messageText, messageSubjects } from '../../../../core/checker/summary/arrow-names.ts';
import type { Batch, Draft } from '../batch.ts';

/**
 * The drafts that add nothing to another: a span inside one that fits the same arrow, and the failed attempts of a call
 * that an outer span retried. Their replies and effects are included.
 */
export function innerLayers(batch: Batch, drafts: readonly Draft[]): Draft[] {
  const inner = drafts.filter(({ event, messages }) => event.span.outer !== undefined && messages.length > 0);
  if (inner.length === 0) return [];
  const { term } = batch.plan.contract;
  const byId = new Map<string | undefined, Draft>(drafts.map((draft) => [draft.event.id ?? '', draft]));
  const shares = (one: Draft, other: Draft): boolean => one.messages.some((own) => other.messages.includes(own));
  const isLayer = (draft: Draft): boolean => {
    for (let outer = byId.get(draft.event.span.outer); outer !== undefined; outer = byId.get(outer.event.span.outer))
      if (shares(draft, outer)) return true;
    return false;
  };
  const surplus: Draft[] = [];
  for (const group of Map.groupBy(inner, ({ event, messages }) => `${event.traceId} ${messages[0]?.index}`).values()) {
    const [first] = group;
    if (first === undefined) continue;
    const drawn = maxOccurrences(term, new Set(first.messages.map(({ index }) => index)));
    // A diagram that draws every layer or attempt keeps them.
    if (drafts.filter((one) => one.entry === first.entry && shares(first, one)).length <= drawn) continue;
    if (first.event.kind === 'self') surplus.push(...group.filter(isLayer));
    else if (!drawsAttempts(batch, first))
      surplus.push(
        ...retriedAttempts(
          batch,
          group.filter(({ event }) => !byId.has(event.span.outer)),
          drafts,
        ),
      );
  }
  return surplus;
}

/** Whether the diagram or its binding says how a call may repeat. */
const drawsAttempts = ({ plan: { contract } }: Batch, { messages }: Draft): boolean =>
  messages.length > 1 ||
  messages.some(
    ({ retry, index }) =>
      retry !== undefined ||
      (enclosingLoops(contract.term).get(index) ?? []).some(({ fragment }) =>
        isRetryLabel(contract.fragments?.[fragment ?? -1]?.operands[0]?.text ?? ''),
      ),
  );

/** The attempts that failed without writing, before the next one began. */
function retriedAttempts({ plan, warnings }: Batch, calls: readonly Draft[], drafts: readonly Draft[]): Draft[] {
  const caused = Map.groupBy(drafts, ({ cause }) => cause);
  return [...Map.groupBy(calls, ({ event }) => `${event.span.outer} ${event.label}`).values()].flatMap((attempts) =>
    attempts.flatMap((call, at) => {
      const reply = caused.get(call)?.find(({ event }) => event.kind === 'reply');
      const next = attempts[at + 1];
      if (reply === undefined || next === undefined || !isUnsuccessful(reply.event)) return [];
      const parts = [call];
      for (const part of parts) parts.push(...(caused.get(part) ?? []));
      if (parts.slice(1).some(({ event }) => effectOf(event) === 'write')) return [];
      if (outcomeOf(reply.event) === 'no-response' && effectOf(call.event) === 'write') {
        const key = `${messageText(plan.contract, call.messages[0]?.index)} was sent again after no response, so it may have taken effect twice`;
        warnings.add(
          {
            key,
            kind: call.messages[0]?.idempotent === true ? 'advice' : 'repeated-write',
            subjects: messageSubjects(plan.contract, call.messages[0]?.index),
          },
          call,
        );
      }
      return parts;
    }),
  );
}
