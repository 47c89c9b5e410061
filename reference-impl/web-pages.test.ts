import request from 'supertest';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { podNamed, PODS, TestServer } from './apiserver/testing/test-server.ts';
import { createTraceEndpoint } from './tracing/index.ts';

let api: TestServer;
let trace: { readonly url: string; close(): Promise<void> };

beforeEach(async () => {
  api = await TestServer.start();
  trace = await createTraceEndpoint(api.recorder).listen();
});
afterEach(async () => {
  await trace.close();
  await api.stop();
});

/** The statuses of a write and a read of the API, and of a read of the trace. */
const statusesWith = async (headers: Record<string, string>): Promise<number[]> => [
  (await api.post(PODS, podNamed('a')).set(headers)).status,
  (await api.get(PODS).set(headers)).status,
  (await request(trace.url).get('/trace').set(headers)).status,
];

test.each<Record<string, string>>([
  { origin: 'https://site.example' },
  { origin: 'http://localhost:3000' },
  { origin: 'null' },
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-site' },
  { host: 'rebound.example:8001' },
  { host: 'rebound.example:8001', origin: 'http://rebound.example:8001' },
  { host: '127.0.0.1.example' },
  { host: 'localhost.example' },
])('a request of a web page is refused, and leaves no event: %j', async (headers) => {
  const before = api.events();
  expect(await statusesWith(headers)).toEqual([403, 403, 403]);
  expect(api.events()).toEqual(before);
});

test.each<Record<string, string>>([
  {},
  { host: 'localhost:8001' },
  { host: '[::1]:8001' },
  { host: '127.0.0.1:1' },
  { 'sec-fetch-mode': 'cors' },
  { 'sec-fetch-site': 'none' },
])('a client, also behind a proxy, and a URL that the user has typed are served: %j', async (headers) => {
  expect(await statusesWith(headers)).toEqual([201, 200, 200]);
});
