/** Faults for HTTP/1 requests, from any client. Each has its connection to itself. */
import { UNAVAILABLE_BODY, type HttpHead } from '../http-call.ts';
import type { ProcessState } from './process-state.ts';
import { failConnection, loseReply, networkError, type Write } from './socket-hook.ts';
import { queueMicrotask, setImmediate, setTimeout } from './real-time.ts';

const HEAD_BYTES_MAX = 65_536;
const REQUEST_LINE = /^([A-Z-]+) (\S+) HTTP\/1\.[01]$/u;

/** Undefined if the write does not start a request. */
export function headOf(write: Write): HttpHead | undefined {
  if (!/^[A-Z-]{3,12} /u.test(write.bytes(16).toString('latin1'))) return undefined;
  const [head = ''] = write.bytes(HEAD_BYTES_MAX).toString('latin1').split('\r\n\r\n', 1);
  const [first = '', ...lines] = head.split('\r\n');
  const [, method, target] = REQUEST_LINE.exec(first) ?? [];
  if (method === undefined || target === undefined) return undefined;
  const fields = lines.map((line) => {
    const colon = line.indexOf(':');
    return [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()] as const;
  });
  return { method, target, headers: Object.fromEntries(fields) };
}

export function sendRequest(write: Write, head: HttpHead, state: ProcessState): void {
  // On a connection that is already open, the capture announces a request just after its first write.
  if (state.captured?.has(write.socket) === false)
    queueMicrotask(() => {
      inject(write, head, state);
    });
  else inject(write, head, state);
}

function inject(write: Write, head: HttpHead, state: ProcessState): void {
  const { socket } = write;
  if (head.method === 'CONNECT') {
    const port = socket.localPort;
    state.tunnels.set(port, head.target.replace(/:\d+$/u, ''));
    socket.once('close', () => state.tunnels.delete(port));
  }
  // A request for a whole URL goes through a forward proxy, which may be on loopback while the callee is not.
  const peer = /^https?:/u.test(head.target) ? { address: URL.parse(head.target)?.hostname ?? '' } : undefined;
  const connection = { clientPort: socket.localPort, captured: state.captured?.take(socket) };
  const fault =
    head.method === 'CONNECT' ? undefined : state.decideHttp(head, peer ?? state.peerOf(socket), connection);
  if (fault?.kind === 'delay') setTimeout(write.send, fault.delayMs);
  else if (fault?.kind === 'refuse') failConnection(write, networkError('ECONNREFUSED'));
  else if (fault?.kind === 'unavailable') {
    write.drop();
    setImmediate(() => socket.push(unavailableReply(head)));
  } else {
    if (fault?.kind === 'lose-reply') loseReply(socket);
    write.send();
  }
}

const unavailableReply = ({ method }: HttpHead): Buffer =>
  Buffer.from(
    [
      'HTTP/1.1 503 Service Unavailable',
      'Content-Type: application/json',
      `Content-Length: ${UNAVAILABLE_BODY.length}`,
      'Connection: close',
      '',
      method === 'HEAD' ? '' : UNAVAILABLE_BODY,
    ].join('\r\n'),
  );
