/** Reads from the trace when the calls of a request ended. */
import type { Deviation, Step } from '../deviation.ts';
import type { Context } from './edit.ts';

/** A drawn call. `end` is the position of its reply in the trace, or 0 if none was recorded. */
export interface TimedCall {
  readonly arrow: number;
  readonly event: Step['event'];
  readonly end: number;
}

/** The drawn calls of a request, in the order in which they were sent. */
export function timedCalls({ trace }: Context, { steps }: Deviation): TimedCall[] {
  const calls = steps.flatMap((step) =>
    step.arrow !== null && step.role !== 'extra' && step.event.kind === 'call' ? [step] : [],
  );
  const ids = new Set(calls.map(({ event }) => event.id));
  const replies = trace.events.filter(({ event }) => event.replyTo !== undefined && ids.has(event.replyTo));
  return calls.map(({ arrow, event }) => {
    const reply = replies.find((one) => one.event.replyTo === event.id && one.event.traceId === event.traceId);
    return { arrow, event, end: reply?.event.seq ?? 0 };
  });
}

/** The arrows of a call and of the reply that its sender sent next. */
export interface CallBeforeReply {
  readonly call: number;
  readonly reply: number;
  /** The call had ended by then. */
  readonly isAwaited: boolean;
}

/** The calls that are drawn above their sender's reply, were sent before it, and have a recorded end. */
export function callsBeforeReplies(context: Context): CallBeforeReply[] {
  const replies = context.steps.flatMap((step) => (step.arrow !== null && step.event.kind === 'reply' ? [step] : []));
  return timedCalls(context, context).flatMap(({ arrow, event, end }) => {
    const reply = replies.find((one) => one.event.from === event.from && one.arrow > arrow);
    if (reply === undefined || reply.event.seq < event.seq || end === 0) return [];
    return { call: arrow, reply: reply.arrow, isAwaited: end <= reply.event.seq };
  });
}
