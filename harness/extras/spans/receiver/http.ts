/** OTLP/HTTP, with the responses of https://opentelemetry.io/docs/specs/otlp/#otlphttp-response. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { finished } from 'node:stream/promises';
import { loadProtobuf } from '../../../sources/span-files/index.ts';
import type { Encoding, Framing, Intake } from './intake.ts';
import type { Refusal } from './refusal.ts';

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

const STATUSES = { malformed: 400, 'too-large': 413, unsupported: 415, full: 503 } as const;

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
  void intake.receive(request, framingOf(request), async (result) => {
    await send(
      response,
      result.kind === 'accepted'
        ? { status: 200, response: result.response }
        : { status: STATUSES[result.kind], message: result.message },
    );
    if (!request.socket.destroyed) await finished(response).catch(() => undefined);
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

function framingOf(request: IncomingMessage): Framing {
  const encoding = encodingOf(request);
  const compression = request.headers['content-encoding']?.trim().toLowerCase() ?? '';
  const isCompressed = compression === 'gzip' || compression === 'deflate';
  let unsupported: Refusal | undefined;
  if (encoding === null)
    unsupported = {
      kind: 'unsupported',
      message: `Content-Type must be ${CONTENT_TYPES.json} or ${CONTENT_TYPES.protobuf}`,
    };
  else if (!isCompressed && compression !== '' && compression !== 'identity')
    unsupported = { kind: 'unsupported', message: 'Content-Encoding must be gzip or absent' };
  return {
    declaredBytes: () => Number(request.headers['content-length'] ?? 0),
    // An unsupported request is read too, to find the traces that it belongs to.
    unwrap: ({ bytes, refusal }) => ({
      bytes,
      refusal: unsupported ?? refusal,
      encoding: encoding ?? 'json',
      isCompressed,
    }),
  };
}

function encodingOf(request: IncomingMessage): Encoding | null {
  const type = request.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
  if (type === CONTENT_TYPES.json) return 'json';
  return type === CONTENT_TYPES.protobuf || type === 'application/protobuf' ? 'protobuf' : null;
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
