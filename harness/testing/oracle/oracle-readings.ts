/** The naive oracle reads a trace in one way. These are the other readings that docs/reference/semantics.md allows. */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';

/** Parts of a trace that are checked separately. */
export type Reading = readonly (readonly TraceEvent[])[];

/** The oracle gives a reply without `replyTo` to the latest open call. In each of these readings, one has another call. */
export const withOtherCalls = (events: readonly TraceEvent[]): readonly Reading[] =>
  events.flatMap((reply, at) => {
    if (reply.kind !== 'reply' || reply.replyTo !== undefined) return [];
    const calls = events.slice(0, at).filter((one) => one.kind === 'call' && isReverseOf(one, reply));
    return calls.map((call) => {
      const id = call.id ?? 'linked';
      return [events.with(events.indexOf(call), { ...call, id }).with(at, { ...reply, replyTo: id })];
    });
  });

const isReverseOf = (one: TraceEvent, other: TraceEvent): boolean => one.from === other.to && one.to === other.from;

/** The oracle knows only runs that follow each other. In this reading, each call with its linked replies is a run. */
export const asLinkedRuns = (events: readonly TraceEvent[]): Reading =>
  groupsOf(events, (event) => event.replyTo ?? event.id ?? event);
