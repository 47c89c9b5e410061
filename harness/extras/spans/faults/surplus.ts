/**
 * Finds a repeated write by counting its executions, wherever the retry came from: a workflow engine, a redelivered
 * message, a caller further up or another trace. The run without faults says how many executions to expect.
 */
import { isSameCall, requestKeyOf, tookEffect } from '../../../core/checker/index.ts';
import { ancestorsOf, isDrawn, subtreeOf, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { isDrawnWrite, repeatBetween, type Repeat } from './repeats.ts';

/** The calls of a run with faults, and those of the run without. */
export interface Runs {
  readonly calls: readonly Call[];
  readonly usual: readonly Call[];
}

/** The drawn writes of a failed call's request that took effect again, more often than they do without faults. */
export function surplusAfter(failed: Call, runs: Runs, drawing: Drawing): Repeat[] {
  return subtreeOf(requestOf(failed)).flatMap((first) => {
    if (!isDrawnWrite(first) || !tookEffect(first)) return [];
    if (ancestorsOf(first).some(({ messages }) => messages.some(({ idempotent }) => idempotent))) return [];
    // Only the failed write may be retried from anywhere. Another one with a different caller may be error handling.
    const isRetry = ({ parent }: Call): boolean =>
      first === failed || (parent && first.parent ? isSameCall(first.parent, parent) : parent === first.parent);
    const again = [...againInRequest(first, runs, drawing), ...againInRun(first, runs)].filter(isRetry);
    // The retry is one of these, so one that is harmless, such as one with the same key, may be the retry.
    const repeats = again.map((second) => repeatBetween(first, second, drawing));
    return repeats.includes(undefined) ? [] : (repeats[0] ?? []);
  });
}

/** The outermost drawn call around this one, or else its root. */
function requestOf(call: Call): Call {
  const around = ancestorsOf(call);
  return around.findLast(isDrawn) ?? around.at(-1) ?? call;
}

const isSameRequest = (one: Call, other: Call): boolean => requestKeyOf(one.event) === requestKeyOf(other.event);

const executionsOf = (write: Call, calls: readonly Call[]): Call[] =>
  calls.filter((one) => isSameCall(write, one) && tookEffect(one));

/** The later executions in the write's own request, if it has more than any request has without faults. */
function againInRequest(first: Call, { usual }: Runs, drawing: Drawing): Call[] {
  const requests = executionsOf(first, usual).map(requestOf);
  // Nothing says how many iterations to expect of a loop that runs only after a fault.
  if (requests.length === 0 && first.messages.some((one) => drawing.isInLoop(one))) return [];
  const own = executionsOf(first, subtreeOf(requestOf(first)));
  const isUsual = own.length <= 1 || requests.some((one, at) => one === requests[at + own.length - 1]);
  return isUsual ? [] : own.filter(({ event, parent }) => event.seq > first.event.seq && parent !== first.parent);
}

/**
 * The later executions in other requests, if the run has more requests than it has without faults, and more that made
 * this write. Nothing links such a retry to its first attempt, so only these counts tell it from the next test's request.
 */
function againInRun(first: Call, { calls, usual }: Runs): Call[] {
  const countOf = (some: readonly Call[]): number => new Set(some.map(requestOf)).size;
  const [executions, expected] = [executionsOf(first, calls), countOf(executionsOf(first, usual))];
  if (expected === 0 || countOf(executions) <= expected || countOf(calls) <= countOf(usual)) return [];
  const request = requestOf(first);
  return executions.filter((second) => {
    const other = requestOf(second);
    const isDifferent = !isSameRequest(first, second) || (isSameCall(request, other) && !isSameRequest(request, other));
    return other !== request && (second.event.time ?? 0) > (first.event.time ?? 0) && !isDifferent;
  });
}
