/** Makes an instance inconclusive if its verdict depends on a part of an HTTP exchange that was not recorded. */
import type { Contract } from '../../contract/index.ts';
import { instanceWithMissingEvidence, type InstanceVerdict } from '../../verdict/index.ts';
import { countWhile } from '../base/binary-search.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { Warnings } from '../summary/counted.ts';
import { arrowIndexOf } from './arrow-index.ts';
import type { Draft } from './batch.ts';
import { doubtOf } from './omitted-parts.ts';

/**
 * If the check of any event depends on an unrecorded part, such as a body, sets `span.doubt` on all events of the
 * trace.
 */
export function markOmissions(contract: Contract, drafts: readonly Draft[], warnings: Warnings): void {
  if (drafts.every(({ event }) => event.span.omitted === undefined)) return;
  const requests = drafts.filter(({ event }) => event.span.stream !== 'message');
  const requested = new Set(requests.flatMap(({ messages }) => messages.map(({ index }) => index)));
  for (const draft of drafts) {
    const doubt = doubtOf(arrowIndexOf(contract), draft.event, requested);
    if (doubt === undefined) continue;
    warnings.add({ key: doubt, isUnchecked: true }, draft);
    for (const { event } of drafts) event.span = { ...event.span, doubt };
    return;
  }
}

const UNTIMED =
  'the recording has no times for the events of a stream, so their order is unknown (use Chrome DevTools or --capture)';

/**
 * Sets `span.doubt` on a drawn stream message that has no time of its own, if another drawn event came while the stream
 * was open. The order of the two is then unknown.
 */
export function markUntimedMessages(drafts: readonly Draft[]): void {
  const isUntimed = ({ event, messages }: Draft): boolean => event.span.latestMs !== undefined && messages.length > 0;
  if (!drafts.some(isUntimed)) return;
  const others = drafts.filter((draft) => draft.messages.length > 0 && !isUntimed(draft));
  const times = others.map(({ event }) => event.span.sender.tickMs).sort((one, other) => one - other);
  for (const { event } of drafts.filter(isUntimed)) {
    const { sender, latestMs = 0 } = event.span;
    const next = times[countWhile(times, (time) => time <= sender.tickMs)] ?? Infinity;
    if (next < latestMs) event.span = { ...event.span, doubt: UNTIMED };
  }
}

/**
 * Makes an instance inconclusive if one of its events has `span.doubt`. That covers every violation, even a wrong
 * status, because the event may have matched the wrong arrow.
 */
export function withDoubts(
  instance: InstanceVerdict,
  events: readonly MatchedEvent[],
  planned?: string,
): InstanceVerdict {
  const doubt = events.map(({ sourced }) => sourced.event.span?.doubt).find((one) => one !== undefined) ?? planned;
  if (doubt === undefined || instance.outcome === 'inconclusive') return instance;
  const [first] = instance.violations;
  const reason = first === undefined ? doubt : `${doubt}; in the recorded part, ${first.text}`;
  return instanceWithMissingEvidence({ ...instance, violations: [] }, reason);
}
