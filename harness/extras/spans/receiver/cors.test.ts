import { request, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { startReceiver, type Receiver } from './index.ts';

let receiver: Receiver;
const refused: string[] = [];
beforeAll(async () => {
  receiver = await startReceiver({
    onSpans: () => undefined,
    token: 'token',
    corsOrigins: ['https://shop.example', 'http://localhost:*'],
    onRefusedOrigin: (origin) => refused.push(origin),
    pages: new Map([['/healthz', { contentType: 'text/plain', isPublic: true, render: () => 'ok' }]]),
  });
});
afterAll(() => receiver.close());

async function send(method: string, origin: string, path = '/v1/traces') {
  const headers =
    method === 'OPTIONS'
      ? { origin, 'access-control-request-headers': 'authorization,content-type' }
      : { origin, authorization: 'Bearer token', 'content-type': 'application/json' };
  const response = await new Promise<IncomingMessage>((resolve) =>
    request(receiver.url + path, { method, headers, agent: false }, resolve).end(method === 'POST' ? '{}' : ''),
  );
  return { status: response.resume().statusCode, ...response.headers };
}

test.each(['https://shop.example', 'http://localhost:5173'])('a page at %s may export', async (origin) => {
  const allowed = { 'access-control-allow-origin': origin, 'access-control-allow-credentials': 'true' };
  expect(await send('OPTIONS', origin)).toMatchObject({
    status: 204,
    ...allowed,
    'access-control-allow-headers': 'authorization,content-type',
  });
  expect(await send('POST', origin)).toMatchObject({ status: 200, ...allowed });
  expect(await send('GET', origin, '/healthz')).not.toHaveProperty('access-control-allow-origin');
  expect(receiver.counts.unauthorized).toBe(0);
});

test.each(['https://shop.example:8443', 'http://localhost.example', 'null'])('a page at %s may not', async (origin) => {
  const response = await send('OPTIONS', origin);
  expect([response.status, refused.at(-1)]).toEqual([403, origin]);
  expect(response).not.toHaveProperty('access-control-allow-origin');
});
