// A minimal JSON server and client, shared by the services.
import { sdk } from './tracing.mjs';
import { createServer, request } from 'node:http';
import { text } from 'node:stream/consumers';

/** @typedef {{ items?: number, card?: string, delayMs?: number }} Order */
/** @typedef {(order: Order, headers: import('node:http').IncomingHttpHeaders) => number | Promise<number>} Handler Returns the HTTP status. */

/**
 * Serves on loopback until the parent process disconnects.
 * @param {Record<string, Handler>} routes Keyed by method and first path segment.
 */
export function serve(routes) {
  const server = createServer((incoming, response) => {
    const handle = routes[`${incoming.method ?? ''} /${incoming.url?.split(/[/?]/)[1] ?? ''}`] ?? (() => 404);
    void text(incoming)
      .then((body) => handle(parseOrder(body), incoming.headers))
      .catch(() => 500)
      .then((status) => response.writeHead(status).end());
  });
  server.listen(Number(process.env['PORT']), '127.0.0.1', () => process.send?.(server.address()));
  // Spans are exported in batches. Without shutdown(), the last batch would be lost.
  const stop = () => server.close(() => void sdk.shutdown().finally(() => process.exit()));
  for (const event of ['disconnect', 'SIGTERM', 'SIGINT']) process.once(event, stop);
}

/**
 * @param {string} method
 * @param {string} url
 * @param {Order} order
 * @param {import('node:http').OutgoingHttpHeaders} headers
 * @returns {Promise<number>} The HTTP status.
 */
export function call(method, url, order, headers = {}) {
  const body = JSON.stringify(order);
  return new Promise((resolve, reject) => {
    request(url, { method, headers: { ...headers, 'content-length': Buffer.byteLength(body) } }, (response) => {
      response.resume().on('close', () => {
        resolve(response.statusCode ?? 0);
      });
    })
      .on('error', reject)
      .end(body);
  });
}

/**
 * @param {string} body
 * @returns {Order}
 */
function parseOrder(body) {
  /** @type {unknown} */
  const order = JSON.parse(body || '{}');
  return typeof order === 'object' && order !== null ? order : {};
}
