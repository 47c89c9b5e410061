/** Faults for databases, brokers and other calls whose client span is written to a plain connection. */
import type { Socket } from 'node:net';
import type { NewCall } from '../decider.ts';
import { FAULT_KINDS } from '../types.ts';
import { spoilVerb } from '../wire-words.ts';
import type { SentCall } from './open-calls.ts';
import type { ProcessState } from './process-state.ts';
import { failConnection, loseReply, networkError, type Write } from './socket-hook.ts';
import { setTimeout } from './real-time.ts';

const MYSQL_PREPARE = 0x16;

/** Sockets whose next write is the one to lose its reply. */
const armed = new WeakMap<Socket, () => void>();

/** One write may hold the calls of several requests, as in a Redis pipeline. */
export function sendCalls(write: Write, state: ProcessState): void {
  const { socket } = write;
  const { calls, bystanders } = state;
  armed.get(socket)?.();
  armed.delete(socket);
  const waiting = calls.waitingFor(socket);
  if (waiting.length === 0) {
    bystanders.wrote(socket);
    write.send();
    return;
  }
  const bytes = write.bytes();
  const sent = calls.take(waiting, socket, bytes);
  bystanders.wrote(socket);
  const faults = sent.flatMap((one) => {
    const fault = state.decider.decide(callOf(one), state.peerOf(socket));
    return fault === undefined ? [] : { ...fault, ...one };
  });
  for (const { kind, verbAt } of faults) if (kind === 'unavailable' && verbAt !== undefined) spoilVerb(bytes, verbAt);
  const shared = faults.filter(({ kind }) => kind !== 'unavailable');
  for (const victim of shared) for (const { call } of sent) bystanders.touch(victim, call);
  const disturb = (isReset: boolean): void => {
    for (const victim of shared) if ((victim.kind !== 'delay') === isReset) bystanders.disturbed(victim, isReset);
  };
  const onReset = (): void => {
    disturb(true);
  };
  const finish = (): void => {
    disturb(false);
    if (shared.some(({ kind }) => kind === 'refuse')) {
      failConnection(write, networkError('ECONNRESET'), onReset);
      return;
    }
    const lost = shared.find(({ kind }) => kind === 'lose-reply');
    const lose = (): void => {
      loseReply(socket, onReset);
    };
    // If this write only prepares a MySQL statement, lose the reply to the next write instead, which executes it.
    if (/mysql|maria/u.test(lost?.call.description.system ?? '') && bytes[4] === MYSQL_PREPARE) armed.set(socket, lose);
    else if (lost !== undefined) lose();
    write.send(faults.length > shared.length ? bytes : undefined);
  };
  const delays = shared.flatMap((fault) => (fault.kind === 'delay' ? fault.delayMs : []));
  if (delays.length > 0) setTimeout(finish, Math.max(...delays));
  else finish();
}

function callOf({ call, verbAt }: SentCall): NewCall {
  const { service, protocol, label } = call.description;
  const known = { service, protocol, label, requestId: call.traceId, spanId: call.spanId };
  if (call.hasEnded) return { ...known, kinds: ['delay'], limit: 'the sender does not wait for a reply' };
  if (verbAt !== undefined) return { ...known, kinds: FAULT_KINDS };
  const limit = 'an error reply needs the text of a statement';
  return { ...known, kinds: FAULT_KINDS.filter((kind) => kind !== 'unavailable'), limit };
}
