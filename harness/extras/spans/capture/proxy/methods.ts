/** Lets a `node:http` server take methods that its parser does not know, such as `PURGEALL` or `get`. */
import { METHODS, type IncomingMessage, type Server } from 'node:http';
import type { Socket } from 'node:net';

const REQUEST_LINE = /^([\w!#$%&'*+.^`|~-]+) \S+(?: HTTP\/1\.[01]\r\n|$)/;

/**
 * The parser gives up on such a connection, so it is handed to a new parser with `POST` in place of the method. Call the
 * result for each request, to put the method back. `onRefused` gets the error code of any other invalid request.
 */
export function acceptAnyMethod(server: Server, onRefused: (code: string) => void): (request: IncomingMessage) => void {
  const methods = new WeakMap<Socket, string>();
  server.on('clientError', ({ code = '', rawPacket }: { code?: string; rawPacket?: Buffer }, socket: Socket) => {
    const [, method = 'POST'] = REQUEST_LINE.exec(rawPacket?.toString('latin1') ?? '') ?? [];
    if (rawPacket === undefined || METHODS.includes(method)) {
      const isInvalid = code.startsWith('HPE_') && code !== 'HPE_INVALID_EOF_STATE';
      if (isInvalid) onRefused(code);
      if (isInvalid && socket.bytesWritten === 0) socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n');
      socket.destroySoon();
      return;
    }
    methods.set(socket, method);
    const packet = Buffer.concat([Buffer.from('POST'), rawPacket.subarray(method.length)]);
    socket.removeAllListeners('data').removeAllListeners('end').setMaxListeners(0);
    // A listener for `data` takes the connection away from the old parser.
    socket.on('data', () => undefined).pause();
    setImmediate(() => {
      server.emit('connection', socket);
      socket.unshift(packet);
      socket.resume();
    });
  });
  return (request) => {
    request.method = methods.get(request.socket) ?? request.method;
    methods.delete(request.socket);
  };
}
