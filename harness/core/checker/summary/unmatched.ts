import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict } from '../../verdict/index.ts';
import { callsByInstance } from '../matching/call-pairs.ts';
import { lacksReplyArrow } from '../matching/error-replies.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import { excerptAround, quote } from '../violations/excerpt.ts';
import { describeViolation, notDrawnText } from '../violations/messages.ts';
import { isUndrawnWrite } from './undrawn-writes.ts';

/** The most rows of unmatched events that are reported. */
export const UNMATCHED_ROWS = 20;

/**
 * With `closed`, reports the unmatched events between the diagram's participants as violations; with `closedToWrites`,
 * only the writes. If a request already lacks a message, an undrawn write in it, such as one to the wrong table, is not
 * reported as well: the missing arrow shows where to look.
 */
export function notDrawn(
  contract: Contract,
  unmatched: readonly SourcedEvent[],
  inside: readonly MatchedEvent[] = [],
  instances: readonly InstanceVerdict[] = [],
): InstanceVerdict[] {
  if (!contract.closed && contract.closedToWrites !== true) return [];
  const reported = new Set(
    instances.flatMap(({ key, outcome, violations }) =>
      outcome === 'violates' && violations[0]?.kind === 'missing' ? (key[TRACE_KEY] ?? []) : [],
    ),
  );
  const events = contract.closed
    ? unmatched
    : unmatched.filter(({ event }) => isUndrawnWrite(event) && !reported.has(event.traceId ?? ''));
  return traceWideViolations(contract, events, { kind: 'not-drawn', inside });
}

/** Removes the replies to calls that have no reply arrow. `closed` allows them, and `errors` covers their status. */
export function withoutImplicitReplies(
  contract: Contract,
  unmatched: readonly SourcedEvent[],
  { events, inside }: { readonly events: readonly SourcedEvent[]; readonly inside: readonly MatchedEvent[] },
): readonly SourcedEvent[] {
  if (!contract.closed || !unmatched.some(({ event }) => event.kind === 'reply')) return unmatched;
  const unanswered = new Set(
    inside.flatMap(({ index, messages }) => (messages.some((one) => lacksReplyArrow(contract, one)) ? [index] : [])),
  );
  const answers = new Set(
    [...callsByInstance(contract, events, inside)].flatMap(([reply, call]) =>
      unanswered.has(call) ? (events[reply] ?? []) : [],
    ),
  );
  return unmatched.filter((sourced) => !answers.has(sourced));
}

/** Reports events between participants that the document's topology does not connect. */
export function notConnected(
  contract: Contract,
  unconnected: readonly SourcedEvent[],
  inside: readonly MatchedEvent[] = [],
): InstanceVerdict[] {
  return traceWideViolations(contract, unconnected, { kind: 'no-such-connection', inside });
}

const REASONS = { 'not-drawn': 'closed diagram', 'no-such-connection': 'topology' } as const;

/** Reports events that break a trace-wide rule as one extra instance. */
function traceWideViolations(
  contract: Contract,
  events: readonly SourcedEvent[],
  { kind, inside }: { readonly kind: keyof typeof REASONS; readonly inside: readonly MatchedEvent[] },
): InstanceVerdict[] {
  if (events.length === 0) return [];
  const quoted = events.slice(0, UNMATCHED_ROWS).map((sourced) => quote(sourced));
  const isWrite = kind === 'not-drawn' && !contract.closed;
  const violations = quoted.map((event) => {
    const violation = { kind, arrow: null, event, mustFollow: null, expected: [], text: '' } as const;
    return {
      ...violation,
      text: isWrite ? notDrawnText(violation, contract.drawn, 'writes') : describeViolation(violation, contract.drawn),
    };
  });
  const excerpt = excerptAround(
    inside,
    quoted[0] ?? null,
    ({ messages }) => contract.messages[messages[0] ?? -1]?.drawn ?? null,
  );
  return [withViolations({ ...EMPTY_RUN, reason: REASONS[kind], excerpt }, violations)];
}
