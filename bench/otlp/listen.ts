// tsx bench/otlp/listen.ts [SPANS...]: the built `asdrawn listen`, against an HTTP server that only parses the same OTLP/JSON requests.
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { measure, printRatio } from './measure.ts';
import { CHECKOUTS_PER_COPY, SHOP_SPEC, shopRequests, SPANS_PER_COPY } from './workload.ts';

const DECODE_ONLY = `
  const server = require('node:http').createServer((request, response) => {
    const chunks = [];
    request.on('data', (chunk) => chunks.push(chunk)).on('end', () => {
      JSON.parse(Buffer.concat(chunks).toString());
      response.end('{}');
    });
  }).listen(0, '127.0.0.1', () => console.error('http://127.0.0.1:' + server.address().port));
  process.on('SIGTERM', () => process.exit());`;

/** About 500 spans, which is the SDKs' default batch size. */
const REQUESTS_PER_BATCH = 20;
/** Short enough that even the smallest run reaches a steady state. */
const QUIET_PERIOD = '1s';

const urlOf = async (server: ChildProcessWithoutNullStreams): Promise<string> =>
  /http:\S+/.exec(String(await once(server.stderr, 'data')))?.[0] ?? '';

/** Sends each request to the servers in turn, so that other load on the machine affects them alike. */
async function feed(urls: readonly string[], copies: number): Promise<void> {
  const batch: string[] = [];
  const flush = async (): Promise<void> => {
    const body = `{"resourceSpans":[${batch.splice(0).join()}]}`;
    for (const url of urls) await post(`${url}/v1/traces`, body);
  };
  for (const text of shopRequests(copies))
    if (batch.push(text.slice(text.indexOf('[') + 1, text.lastIndexOf(']'))) === REQUESTS_PER_BATCH) await flush();
  await flush();
}

async function post(url: string, body: string): Promise<void> {
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    request(url, { method: 'POST', headers: { 'content-type': 'application/json' } }, resolve)
      .on('error', reject)
      .end(body),
  );
  await once(response.resume(), 'end');
  if (response.statusCode === 503) await delay(100).then(() => post(url, body));
}

for (const spans of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [200_000, 2_000_000]) {
  const copies = Math.ceil(spans / SPANS_PER_COPY);
  const baseline = measure(['-e', DECODE_ONLY]);
  const listener = measure(['dist/asdrawn.js', 'listen', SHOP_SPEC, '--listen', '0', '--quiet-period', QUIET_PERIOD]);
  const servers = [baseline.child, listener.child];
  try {
    await feed(await Promise.all(servers.map(urlOf)), copies);
  } finally {
    for (const server of servers) server.kill('SIGTERM');
  }
  printRatio(
    `${copies * SPANS_PER_COPY} spans`,
    copies * CHECKOUTS_PER_COPY,
    await listener.usage,
    await baseline.usage,
  );
}
