/** Under `--capture`, gives requests without spans the IDs and links that the capture's preload announces. */
import { subscribe } from 'node:diagnostics_channel';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Decider } from '../decider.ts';
import { httpLabel } from '../shapes.ts';

/**
 * The capture's variable. It is repeated here, because importing it would bundle the capture's proxy into this preload.
 */
export const CAPTURE_VARIABLE = 'ASDRAWN_CAPTURE';

interface Announcement {
  readonly role: 'client' | 'server';
  readonly socket: Socket;
  /** The span ID that this end of the request will have. */
  readonly id: string;
  /** The ID of the incoming request that caused this one. */
  readonly parentId: string | undefined;
}

export interface CapturedIds {
  readonly requestId: string;
  readonly spanId: string;
}

export class CapturedRequests {
  readonly #outgoing = new WeakMap<Socket, CapturedIds>();

  constructor(decider: Pick<Decider, 'note'>, service: () => string) {
    const labels = new WeakMap<Socket, string>();
    subscribe('http.server.request.start', (message) => {
      const { method = '', url = '', socket } = (message as { request: IncomingMessage }).request;
      labels.set(socket, httpLabel(method, url));
    });
    subscribe('asdrawn:exchange', (message) => {
      const { role, socket, id, parentId = id } = message as Announcement;
      if (role === 'client') this.#outgoing.set(socket, { requestId: parentId, spanId: id });
      else {
        const entry = `${service()} serves ${labels.get(socket) ?? 'a request'}`;
        decider.note({ type: 'entry', requestId: id, entry, clientPort: socket.remotePort });
      }
    });
  }

  has(socket: Socket): boolean {
    return this.#outgoing.has(socket);
  }

  /** The request that the socket is about to carry. */
  take(socket: Socket): CapturedIds | undefined {
    const ids = this.#outgoing.get(socket);
    this.#outgoing.delete(socket);
    return ids;
  }
}
