/** Runs before each Node process of the command, through NODE_OPTIONS. */
import type { Socket } from 'node:net';
import { Decider } from '../decider.ts';
import { LEDGER_VARIABLE } from '../ledger.ts';
import { headOf, sendRequest } from './http1.ts';
import { interceptHttp2 } from './http2.ts';
import { ProcessState } from './process-state.ts';
import { onWrite } from './socket-hook.ts';
import { sendCalls } from './tcp.ts';

const decider = openDecider();
if (decider !== undefined) {
  const state = new ProcessState(decider);
  // Writes to these sockets are never treated as other calls, although an HTTP body may quote a statement or a span ID.
  const httpSockets = new WeakSet<Socket>();
  onWrite((write) => {
    const head = headOf(write);
    if (head !== undefined) {
      httpSockets.add(write.socket);
      sendRequest(write, head, state);
    } else if (httpSockets.has(write.socket)) write.send();
    else sendCalls(write, state);
  });
  interceptHttp2(state);
}

/** A process that starts after its run, or as another user, cannot open the ledger and gets no faults. */
function openDecider(): Decider | undefined {
  try {
    return new Decider(process.env[LEDGER_VARIABLE] ?? '');
  } catch {
    return undefined;
  }
}
