/** Compares the status of a request that an error stopped with the replies that are drawn below that place. */
import { sentence } from '../../../../core/base/secrets/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import { hasFailed, startOf } from '../call-tree.ts';
import { callsOf } from '../diagram/layers.ts';
import { isErrorStatus, repliesOf } from '../diagram/replies.ts';
import { lastStartOf, violatedAt, type CheckedRun } from './checked-run.ts';

/**
 * Adds the drawn reply that the status is likeliest to have replaced. Another error may have another cause, so only the lock
 * can fault it. But success is wrong where the diagram goes on with an error status.
 */
export function withWrongStatus(contract: Contract, stopped: CheckedRun): CheckedRun {
  const { node } = stopped.run.first;
  const status = node.end?.event.status;
  const last = lastMessageOf(stopped);
  const replies = repliesOf(contract, stopped.run.entry.within)
    .filter(({ message, allows }) => message.index > last && !allows(node.end?.event))
    .sort((one, other) => one.message.index - other.message.index);
  const [reply] = [...replies.filter(isErrorStatus), ...replies];
  if (stopped.kind !== 'stops' || status === undefined || reply === undefined) return stopped;
  const arrow = reply.drawn.index;
  const marked = { ...stopped, wrongStatus: { status, arrow } };
  const isNext = callsOf(contract).every(({ message }) => message.index <= last || message.index > reply.message.index);
  if (hasFailed(node) || !isErrorStatus(reply) || !isNext) return marked;
  const text = sentence`the error was answered with the status ${status}, and not with ${nameArrow(contract.drawn, arrow)}`;
  const instance = violatedAt(node, { kind: 'wrong-status', arrow, text }, stopped.prefix);
  return { ...marked, kind: 'skips', instance };
}

function lastMessageOf({ taken }: CheckedRun): number {
  const last = lastStartOf(taken.keys());
  return [...taken].find(([{ node }]) => startOf(node) === last)?.[1] ?? -1;
}
