/** Decides a fault whose request got no reply. Such a request has not held, whatever it did before. */
import { ancestorsOf, returnedMs, subtreeOf, type Call } from './call-tree.ts';
import type { Drawing } from './drawing.ts';
import { hung, receiverOf, senderOf } from './rule.ts';
import { isRecorded, type Strike, type StrikeDecision } from './strike.ts';

/** A request that is idle for this long has hung. A shorter silence may be the pause before a retry. */
const HUNG_MS = 10_000;

/**
 * The result of a fault whose request never replied, or undefined if it did reply. `timedOutAtMs` is when the command
 * was stopped for taking too long.
 */
export function judgeUnanswered(
  { call, message, fault }: Strike,
  drawing: Drawing,
  timedOutAtMs: number | undefined,
): StrikeDecision | undefined {
  if (call === undefined) return undefined;
  const callers = ancestorsOf(call);
  // A service may give up on a delayed call, so after a delay only the whole request needs a reply.
  const silent = (fault.kind === 'delay' ? callers.slice(-1) : callers).find(isUnanswered);
  // A span is exported when it ends, so a request that is still open has none.
  if (silent === undefined && (isRecorded(call) || timedOutAtMs === undefined)) return undefined;
  const lastMs = subtreeOf(silent ?? call).reduce(
    (latest, one) => (one === silent ? latest : Math.max(latest, returnedMs(one))),
    fault.kind === 'delay' ? (call.event.time ?? 0) + fault.delayMs : 0,
  );
  const endMs = silent !== undefined && returnedMs(silent) >= lastMs ? returnedMs(silent) : (timedOutAtMs ?? 0);
  const service = silent === undefined ? senderOf(call, drawing) : receiverOf(silent, drawing);
  const cause = `${drawing.quote(message)} ${fault.kind === 'delay' ? 'was delayed' : 'failed'}`;
  if (endMs - lastMs < HUNG_MS)
    return {
      status: 'inconclusive',
      reason: `${service} had not replied after ${cause} when its caller stopped waiting; it may hang`,
    };
  const culprit = silent && { call: silent, isReply: false, mark: 'never answered' };
  return { ...hung(message, `${service} never replied after ${cause}`), culprit };
}

/** An HTTP request whose connection ended, or stayed open, without a status. An injected fault does not count. */
const isUnanswered = ({ event, reply, fault = 'delay' }: Call): boolean =>
  fault === 'delay' && event.span?.protocol === 'http' && reply?.label === 'error' && reply.status === undefined;
