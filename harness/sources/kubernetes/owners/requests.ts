import { foldName, type Contract } from '../../../core/contract/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../../core/trace/index.ts';
import { CLIENT } from '../audit/index.ts';

/**
 * An audit log as a diagram about any kind of object reads it. A drawn caller has its own name in place of `User`.
 * Each reply follows its request at once, because the API server may log it after the client has gone on.
 */
export function requestsFor({ lifelines, messages, binding }: Contract, log: Trace): Trace {
  const drawn = new Set(lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name))));
  const needsReplies = binding !== null || messages.some(({ kind }) => kind === 'reply');
  const replies = new Map((needsReplies ? log.events : []).map((one) => [one.event.replyTo, one]));
  const events: SourcedEvent[] = [];
  const add = (one: SourcedEvent, ends: Partial<TraceEvent>): void => {
    events.push({ ...one, event: { ...one.event, ...ends, seq: events.length + 1 } });
  };
  for (const one of log.events.filter(({ event }) => event.kind === 'call' && event.to === 'ApiServer')) {
    const client = String(one.event.attributes?.[CLIENT]);
    const caller = drawn.has(foldName(client)) ? client : one.event.from;
    const reply = replies.get(one.event.id);
    add(one, { from: caller });
    if (reply !== undefined) add(reply, { to: caller });
  }
  return { ...log, events };
}
