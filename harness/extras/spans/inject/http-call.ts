/** Describes an HTTP or gRPC request, and makes up the replies to it. */
import { createHash } from 'node:crypto';
import type { NewCall } from './decider.ts';
import { httpLabel } from './shapes.ts';
import { FAULT_KINDS } from './types.ts';

export interface HttpHead {
  readonly method: string;
  readonly target: string;
  /** With names in lowercase. */
  readonly headers: Readonly<Record<string, unknown>>;
}

/**
 * The body of an injected 503. It is valid JSON, so that a caller that ignores the status is not stopped by a parse
 * error instead.
 */
export const UNAVAILABLE_BODY = '{"error":"Service Unavailable","injectedBy":"asdrawn"}';

const OTLP_PATH = /\/v1\/(?:traces|metrics|logs)$|^\/opentelemetry\.proto\./u;
const TRACEPARENT = /^[\da-f]{2}-([\da-f]{32})-([\da-f]{16})-/u;
const IDEMPOTENCY_HEADER = /idempoten|^repeatability-request-id$|^paypal-request-id$/u;

export const isGrpc = ({ headers }: HttpHead): boolean => /^application\/grpc/u.test(String(headers['content-type']));

/** Whether the request exports telemetry. Failing it would lose the evidence. */
export const isExport = ({ target }: HttpHead): boolean => OTLP_PATH.test(target);

/** The IDs of the client span that the request names. */
export function traceparentOf({ headers }: HttpHead): { requestId: string; spanId: string } | undefined {
  const [, requestId, spanId] = TRACEPARENT.exec(String(headers['traceparent'])) ?? [];
  return requestId === undefined || spanId === undefined ? undefined : { requestId, spanId };
}

const hashOf = (value: unknown): string => createHash('sha256').update(String(value)).digest('hex').slice(0, 16);

export function describeHttp(head: HttpHead): Omit<NewCall, 'service' | 'requestId'> {
  const key = Object.entries(head.headers).find(([name]) => IDEMPOTENCY_HEADER.test(name));
  return {
    ...(isGrpc(head)
      ? { protocol: 'rpc', label: head.target.slice(1) }
      : { protocol: 'http', label: httpLabel(head.method, head.target) }),
    idempotencyKey: key && hashOf(key[1]),
    // The body is not written yet, and the other headers may have a date or the number of the attempt.
    digest: hashOf([head.headers['host'], head.target, head.headers['content-length']]),
    kinds: FAULT_KINDS,
  };
}
