/** Lets an edited diagram be checked against a recording that was planned for the old one. */
import { wantedCalls } from '../../extras/calls/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { readCall } from '../../extras/spans/conventions/index.ts';
import type { Trace } from '../../core/trace/index.ts';

const namesByTrace = new WeakMap<Trace['events'], ReadonlySet<string | undefined>>();

/** A function that the diagram now names counts as recorded if the recording has a call of it. */
export function withRecordedNames(trace: Trace, contract: Contract): Trace {
  const { calls, events } = trace;
  if (calls === undefined) return trace;
  const seen = namesByTrace.get(events) ?? new Set(events.map(({ event }) => readCall(event.attributes ?? {})?.name));
  namesByTrace.set(events, seen);
  const { drawn } = wantedCalls([contract], calls.units);
  const added = [...drawn].filter((name) => seen.has(name) && !calls.functions.includes(name));
  return added.length === 0 ? trace : { ...trace, calls: { ...calls, functions: [...calls.functions, ...added] } };
}
