/** Measures `asdrawn listen` while it receives a workload over OTLP/HTTP. */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { measure, type Usage } from './measure.ts';
import { copiesOf, type Workload } from './workload.ts';

/** About 500 spans, which is the SDKs' default batch size. */
const BATCH_BYTES = 400_000;
/** Short enough that most traces are checked while spans still arrive, and not at shutdown. */
const QUIET_PERIOD = '1s';

export async function measureListen(cli: string, diagram: string, workload: Workload): Promise<Usage> {
  const { child, usage } = measure([cli, 'listen', diagram, '--listen', '0', '--quiet-period', QUIET_PERIOD]);
  try {
    const url = await new Promise<string>((resolve, reject) => {
      child.stderr.on('data', (chunk: Buffer) => {
        const [address] = /http:\/\/127\.0\.0\.1:\d+/u.exec(chunk.toString()) ?? [];
        if (address !== undefined) resolve(address);
      });
      usage.then(({ output }) => {
        reject(new Error(`listen did not start:\n${output}`));
      }, reject);
    });
    for await (const body of batchesOf(workload)) await post(`${url}/v1/traces`, body);
  } finally {
    child.kill('SIGTERM');
  }
  return usage;
}

async function* batchesOf(workload: Workload): AsyncGenerator<Buffer> {
  let [parts, bytes]: [string[], number] = [[], 0];
  const body = (): Buffer => Buffer.from(`{"resourceSpans":[${parts.join()}]}`, 'latin1');
  for await (const requests of copiesOf(workload, 'json'))
    for (const text of requests) {
      if (bytes >= BATCH_BYTES) {
        yield body();
        [parts, bytes] = [[], 0];
      }
      parts.push(text.toString('latin1', text.indexOf('[') + 1, text.lastIndexOf(']')));
      bytes += text.length;
    }
  yield body();
}

async function post(url: string, body: Buffer): Promise<void> {
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    request(url, { method: 'POST', headers: { 'content-type': 'application/json' } }, resolve)
      .on('error', reject)
      .end(body),
  );
  await once(response.resume(), 'end');
  if (response.statusCode === 503) await delay(100).then(() => post(url, body));
  else if (response.statusCode !== 200) throw new Error(`listen answered ${String(response.statusCode)}`);
}
