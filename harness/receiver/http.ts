/** OTLP/HTTP, with the responses of https://opentelemetry.io/docs/specs/otlp/#otlphttp-response. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { promisify } from 'node:util';
import { unzip } from 'node:zlib';
import { loadProtobuf } from '../spans/index.ts';
import type { Encoding, Intake } from './intake.ts';

const CONTENT_TYPES = { json: 'application/json', protobuf: 'application/x-protobuf' } as const;
const OTHER_SIGNALS = new Set(['/v1/metrics', '/v1/logs', '/v1development/profiles']);

/** For each HTTP error: the google.rpc code for its body, and its extra headers. */
const FAILURES = {
  400: { code: 3, headers: {} },
  401: { code: 16, headers: { 'www-authenticate': 'Bearer' } },
  403: { code: 7, headers: {} },
  404: { code: 5, headers: {} },
  405: { code: 12, headers: { allow: 'POST' } },
  413: { code: 8, headers: {} },
  415: { code: 3, headers: {} },
  500: { code: 13, headers: {} },
  503: { code: 14, headers: { 'retry-after': '1' } },
} as const;

export interface Failure {
  readonly status: keyof typeof FAILURES;
  readonly message: string;
}

type Reply = Failure | { readonly status: 200; readonly response: object };

export const UNAUTHORIZED: Failure = { status: 401, message: 'send the header "Authorization: Bearer TOKEN"' };

export const pathOf = (request: IncomingMessage): string =>
  (request.url ?? '').replace(/\?.*/, '').replace(/^\/+/, '/');

/** Answers an OTLP request. */
export function serveOtlp(intake: Intake, request: IncomingMessage, response: ServerResponse): void {
  const early = replyFromHeaders(intake, request);
  if (early !== null) {
    void send(response, early);
    return;
  }
  const release = intake.admit(() => void exportSpans(intake, request).then((reply) => send(response, reply)));
  response.once('close', () => {
    if (!request.readableEnded && !response.writableEnded)
      intake.reject('the connection closed before the body was read');
    release();
  });
}

function replyFromHeaders(intake: Intake, request: IncomingMessage): Reply | null {
  const path = pathOf(request);
  if (!intake.authorize(request.headers.authorization)) return UNAUTHORIZED;
  if (path !== '/v1/traces' && !OTHER_SIGNALS.has(path)) {
    if (request.method === 'POST') intake.counts.unknownPaths++;
    return { status: 404, message: 'unknown path; send spans to /v1/traces' };
  }
  if (request.method !== 'POST') return { status: 405, message: 'use POST' };
  if (path === '/v1/traces') return null;
  intake.counts.otherSignals++;
  return { status: 200, response: {} };
}

async function exportSpans(intake: Intake, request: IncomingMessage): Promise<Reply> {
  const body = await bodyOf(request, intake.requestBytesMax);
  if ('status' in body) {
    intake.reject(body.message);
    return body;
  }
  const result = await intake.export(body, encodingOf(request) ?? 'json');
  if (result.kind === 'accepted') return { status: 200, response: result.response };
  return { status: result.kind === 'full' ? 503 : 400, message: result.message };
}

function encodingOf(request: IncomingMessage): Encoding | null {
  const type = request.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
  if (type === CONTENT_TYPES.json) return 'json';
  return type === CONTENT_TYPES.protobuf || type === 'application/protobuf' ? 'protobuf' : null;
}

async function bodyOf(request: IncomingMessage, bytesMax: number): Promise<Buffer | Failure> {
  if (encodingOf(request) === null)
    return { status: 415, message: `Content-Type must be ${CONTENT_TYPES.json} or ${CONTENT_TYPES.protobuf}` };
  const compression = request.headers['content-encoding']?.trim().toLowerCase() ?? '';
  const isCompressed = compression === 'gzip' || compression === 'deflate';
  if (!isCompressed && compression !== '' && compression !== 'identity')
    return { status: 415, message: 'Content-Encoding must be gzip or absent' };
  const tooLarge: Failure = {
    status: 413,
    message: `the body is larger than ${bytesMax} bytes (send smaller batches, or raise --max-batch-mb)`,
  };
  const raw = Number(request.headers['content-length']) > bytesMax ? null : await readUpTo(request, bytesMax);
  if (raw === null || !isCompressed) return raw ?? tooLarge;
  return promisify(unzip)(raw, { maxOutputLength: bytesMax, chunkSize: 128 * 1024 }).catch((error: unknown): Failure =>
    String(error).startsWith('RangeError')
      ? tooLarge
      : { status: 400, message: `the body is not valid ${compression}` },
  );
}

/** Gives null for a larger body. The rest is read and discarded: closing the socket would hide the 413 from the client. */
function readUpTo(request: IncomingMessage, bytesMax: number): Promise<Buffer | null> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= bytesMax) chunks.push(chunk);
      else {
        chunks.length = 0;
        resolve(null);
      }
    });
    request.on('end', () => {
      resolve(Buffer.concat(chunks.splice(0)));
    });
  });
}

/** Replies in the encoding of the request. */
export async function send(response: ServerResponse, reply: Reply): Promise<void> {
  const encoding = encodingOf(response.req) ?? 'json';
  const [type, value, headers] =
    reply.status === 200
      ? (['response', reply.response, {}] as const)
      : ([
          'status',
          { code: FAILURES[reply.status].code, message: reply.message },
          FAILURES[reply.status].headers,
        ] as const);
  const body =
    encoding === 'json' ? Buffer.from(JSON.stringify(value)) : (await loadProtobuf()).encodeProtobuf(type, value);
  response
    .writeHead(reply.status, { ...headers, 'content-type': CONTENT_TYPES[encoding], 'content-length': body.length })
    .end(body);
}
