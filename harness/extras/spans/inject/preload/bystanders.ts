/** Records the other requests that a fault may affect because they share its connection. It errs towards listing them. */
import type { Socket } from 'node:net';
import type { Decider } from '../decider.ts';
import { isPlain, type OpenCall, type OpenCalls } from './open-calls.ts';
import { STATUS_ERROR } from './tracer-hook.ts';
import { elapsedMs } from './real-time.ts';

/** A call that has waited this long, for a connection of the pool or for its turn, was probably held up by a delay. */
const WAIT_MS = 10;

/** A faulted call, and its ID in the ledger. */
export interface Victim {
  readonly call: OpenCall;
  readonly callId: string;
}

const hasSamePeer = ({ description: a }: OpenCall, { description: b }: OpenCall): boolean =>
  a.protocol === b.protocol && a.system === b.system && a.port === b.port;

export class Bystanders {
  readonly #calls: OpenCalls;
  readonly #decider: Pick<Decider, 'note'>;
  /** The calls whose connections were reset. */
  readonly #resets: Victim[] = [];
  readonly #knownSockets = new WeakSet<Socket>();

  constructor(calls: OpenCalls, decider: Pick<Decider, 'note'>) {
    this.#calls = calls;
    this.#decider = decider;
  }

  /** The victim's connection was held or reset: that affects the calls on it, and those that wait to be written. */
  disturbed(victim: Victim, isReset: boolean): void {
    if (isReset) this.#resets.push(victim);
    const { socket } = victim.call;
    if (isReset && socket !== undefined) this.#knownSockets.delete(socket);
    const waits = (call: OpenCall): boolean =>
      isReset ? call.description.words.length > 0 || isPlain(call) : elapsedMs() - call.startMs > WAIT_MS;
    for (const call of this.#calls.all())
      if (call.socket === undefined ? hasSamePeer(call, victim.call) && waits(call) : call.socket === socket)
        this.touch(victim, call);
  }

  /** Calls that still wait after a new connection's first write may be waiting for it to replace a reset one. */
  wrote(socket: Socket): void {
    if (this.#knownSockets.has(socket)) return;
    this.#knownSockets.add(socket);
    if (this.#resets.length > 0) for (const call of this.#calls.waitingFor(socket)) this.#blameReset(call);
  }

  /** A call that fails without being written has probably found its connection closed. */
  ended(call: OpenCall): void {
    if (call.socket === undefined && call.span.status.code === STATUS_ERROR) this.#blameReset(call);
  }

  touch({ call: faulted, callId }: Victim, { traceId, spanId }: OpenCall): void {
    if (traceId !== faulted.traceId) this.#decider.note({ type: 'touch', callId, requestId: traceId, spanId });
  }

  #blameReset(call: OpenCall): void {
    const victim = this.#resets.findLast((reset) => hasSamePeer(reset.call, call));
    if (victim !== undefined) this.touch(victim, call);
  }
}
