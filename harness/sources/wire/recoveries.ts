/** After a fault, the nodes may recover with messages that no undisturbed run has. The wire cannot read those. */
import type { WireFacts, WireMessage } from '../../core/trace/index.ts';
import { isOfClient, isOnRoute, isReply, mayWaitFor, type WireArrow } from './arrows.ts';
import { quoted } from './notes.ts';
import type { Found, WireReading, WireRun } from './types.ts';

/** By the ID of a run: why it may have had an arrow that was not found. */
export function unreadableRuns(
  runs: readonly WireRun[],
  wire: WireReading,
  facts: WireFacts,
): ReadonlyMap<string, string> {
  return new Map(
    runs.flatMap((run) =>
      [...catchUps(run, wire, facts), ...movedReplies(run, wire)].slice(0, 1).map((cause) => [run.id, cause] as const),
    ),
  );
}

/** A member may get the run in a snapshot, or from a new leader. */
function catchUps(run: WireRun, wire: WireReading, { messages }: WireFacts): readonly string[] {
  const taken = new Set([...run.found, ...run.errors].map(({ message }) => message.id));
  const unknown = messages.filter(({ id, runs = [] }) => runs.includes(run.client.id) && !taken.has(id));
  return wire.diagram.arrows
    .filter((arrow) => !isReply(arrow) && !isOfClient(arrow))
    .filter((arrow) => unknown.some((one) => isOnRoute(one, arrow) && !comesTooLate(one, arrow, run, wire)))
    .map((arrow) => `a message of another kind may stand for ${quoted(arrow)}`);
}

/** An answer that has to wait for all members is not saved by what they get after it. */
function comesTooLate(late: WireMessage, arrow: WireArrow, { found }: WireRun, { diagram }: WireReading): boolean {
  const answers = found.filter((one) => isOfClient(one.arrow) && mayWaitFor(one.arrow, arrow, diagram));
  const needsAll = (arrow.fanOut?.counts ?? []).length === 0;
  return needsAll && answers.some(({ message }) => message.readMs < (late.deliveredMs ?? Infinity));
}

/** Outside HTTP, a node may give its answer on the next connection if the first broke. */
function movedReplies(run: WireRun, wire: WireReading): readonly string[] {
  const { found } = run;
  const mayBeReply = (later: WireMessage, { arrow, message }: Found): boolean =>
    later.connection !== message.connection && later.runs === undefined && !comesTooLate(later, arrow, run, wire);
  return found
    .filter(({ message, call, arrow }) => call === undefined && message.form !== 'http' && !isOfClient(arrow))
    .filter((one) => !found.some(({ call, message }) => call === one && message.deliveredMs !== undefined))
    .filter((one) => wire.links.backAfter(one.message).some((later) => mayBeReply(later, one)))
    .map(({ arrow }) => `a message on another connection may be the reply to ${quoted(arrow)}`);
}
