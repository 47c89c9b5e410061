import { finished } from 'node:stream/promises';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { type HttpResponse, proxyNote, retryOn, sendRequest } from '../../../sources/endpoint/index.ts';
import { asError, USER_AGENT } from '../../scenario-runner/index.ts';

/** A server that handles one thing at a time may first finish all of its delayed work. */
export const REQUEST_MS = 60_000;

/** The statuses with which a server says that it has no such route. */
export const NO_ROUTE: readonly number[] = [404, 405, 501];

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300;

/** The statuses after which a request is sent again. */
export const RETRIED: readonly number[] = [409, 429];

/** What all requests to one address share. */
export interface Access {
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

const CREDENTIALS_HINT = "send credentials with --header; the API gets them if it has the endpoint's host and port";
const QUOTA_HINT = 'check the permissions and quotas; the grid has up to 20 workloads at once';

/** By status: what to do about a server that refuses us, which says nothing about the diagrams. */
const REFUSAL_HINTS: ReadonlyMap<number, string> = new Map([
  [401, CREDENTIALS_HINT],
  [402, QUOTA_HINT],
  [403, QUOTA_HINT],
  [407, CREDENTIALS_HINT],
  [409, "repeating the request did not end the conflict; see the server's output for the cause"],
  [429, "raise the server's rate limit; if it sends Retry-After, raise --timeout to wait longer"],
  [507, QUOTA_HINT],
]);

/** `POST http://127.0.0.1:8001/pods returned 201`. */
export const describeReply = ({ method, url }: HttpRequest, status: number): string =>
  `${method} ${url} returned ${status}`;

/** Throws `FuzzError` if the status says that the server will not serve us. */
export function throwIfRefused(request: HttpRequest, status: number): void {
  const hint = REFUSAL_HINTS.get(status);
  if (hint !== undefined) throw new FuzzError(describeReply(request, status), hint);
}

/** Sends JSON, and returns the last status. Throws `FuzzError` if there is no reply. */
export async function send(request: HttpRequest, access: Access): Promise<number> {
  const timeout = AbortSignal.timeout(access.timeoutMs);
  const limited = { ...access, signal: AbortSignal.any([timeout, access.signal]) };
  try {
    const response = await retryOn(RETRIED, () => sendOnce(request, limited), limited);
    await finished(response.body.resume()).catch(() => undefined);
    return response.statusCode;
  } catch (error) {
    const problem = timeout.aborted
      ? `got no reply within ${access.timeoutMs / 1000} s (--timeout)`
      : `failed: ${asError(error).message}`;
    throw new FuzzError(
      `${request.method} ${request.url} ${problem}`,
      `check the address and that the server is running; its output may show the cause${proxyNote(request.url)}`,
    );
  }
}

function sendOnce({ method, url, body, headers: own }: HttpRequest, access: Access): Promise<HttpResponse> {
  const text = body === undefined ? '' : JSON.stringify(body);
  const headers = {
    accept: 'application/json',
    'user-agent': USER_AGENT,
    ...access.headers,
    ...(text !== '' && { 'content-type': 'application/json' }),
    ...own,
  };
  return sendRequest(new URL(url), { method, headers, body: text, signal: access.signal });
}
