/** Pairs calls with responses that travel apart from them: later on a WebSocket, or in another exchange of a session. */
import { TOLERANCES } from '../../../core/trace/index.ts';
import type { Content } from './bodies.ts';
import type { Operation } from './operation.ts';

/** A request that has no response yet. */
export interface OpenCall {
  readonly operation: Operation;
  readonly answer: (response: LooseResponse | undefined) => void;
}

/** A response that has no request yet. */
export interface LooseResponse {
  readonly content: Content;
  readonly timeMs: number;
  /** The message or request that carried it. */
  readonly carrier: Operation;
  /** The carrier stays a message, which counts only if an arrow names it. */
  readonly isAlsoMessage?: true | undefined;
}

/** The calls and responses of one scope, by a key made of their session, direction and ID. */
export class OpenCalls {
  readonly #calls = new Map<string, OpenCall[]>();
  readonly #responses = new Map<string, LooseResponse[]>();

  addCall(key: string, call: OpenCall): void {
    if (this.#calls.get(key)?.push(call) === undefined) this.#calls.set(key, [call]);
  }

  addResponse(key: string, response: LooseResponse): void {
    if (this.#responses.get(key)?.push(response) === undefined) this.#responses.set(key, [response]);
  }

  /** Answers every call. An ID may be used again, so a response belongs to the latest call before it. */
  settle(): void {
    for (const [key, calls] of this.#calls) {
      const responses = (this.#responses.get(key) ?? []).sort((one, other) => one.timeMs - other.timeMs);
      calls.sort((one, other) => one.operation.startMs - other.operation.startMs);
      let next = 0;
      for (const [index, { operation, answer }] of calls.entries()) {
        while ((responses[next]?.timeMs ?? Infinity) < operation.startMs - TOLERANCES.twoTicksMs) next++;
        const isOwn =
          (responses[next]?.timeMs ?? Infinity) <= (calls[index + 1]?.operation.startMs ?? Number.MAX_VALUE);
        answer(isOwn ? responses[next++] : undefined);
      }
    }
    this.#calls.clear();
    this.#responses.clear();
  }
}
