/** Any binary message may be a heartbeat, so the first one that comes back does not prove that a node answered early. */
import type { WireMessage } from '../../core/trace/index.ts';
import { isOfClient, mayWaitFor } from './arrows.ts';
import type { Context, Found, WireRun } from './types.ts';

/** If such a reply has to wait for other arrows, it becomes the last message that its receiver got before going on. */
export function moveUnsureReplies(run: WireRun, context: Context): void {
  const replies = run.found.filter((one) => isUnsure(one, run, context) && waitsForOthers(one, context));
  // The arrow with which a receiver goes on may be such a reply too.
  for (const reply of replies.sort((one, other) => other.arrow.message.index - one.arrow.message.index))
    run.found[run.found.indexOf(reply)] = { ...reply, message: lastInTime(reply, run, context) };
}

const isUnsure = ({ arrow, message }: Found, { client }: WireRun, { links }: Context): boolean =>
  !isOfClient(arrow) && (message.form === 'binary' ? !links.hasId(message, client) : links.isHeartbeat(message));

const waitsForOthers = ({ arrow, call }: Found, { diagram }: Context): boolean =>
  diagram.arrows.some(
    (other) => other.message.index > (call?.arrow.message.index ?? Infinity) && mayWaitFor(arrow, other, diagram),
  );

function lastInTime({ arrow, message }: Found, { found }: WireRun, { diagram, links }: Context): WireMessage {
  const next = found.filter((one) => one.message.from === message.to && mayWaitFor(one.arrow, arrow, diagram));
  const nextMs = Math.min(...next.map((one) => one.message.readMs));
  const last = links
    .backFrom({ ...message, from: message.to, to: message.from })
    .findLast(({ connection, deliveredMs = Infinity }) => connection === message.connection && deliveredMs <= nextMs);
  return last !== undefined && last.readMs > message.readMs ? last : message;
}
