// Requests pages of a trace. It uses node:http, because fetch accepts a truncated gzip body without an error, and
// forwards custom headers to other origins.
import type { IncomingMessage } from 'node:http';
import { pipeline } from 'node:stream';
import { createBrotliDecompress, createUnzip } from 'node:zlib';
import { maskText } from '../../core/base/secrets/index.ts';
import type { Finding } from '../../core/trace/findings.ts';
import { badStatus, type Failure, interrupted, notATrace, timedOut, tooBig, transportFailure } from './failures.ts';
import { type NextLink, nextLinkIn } from './next-link.ts';
import { retryAfterMsOf, sendRequest } from './request.ts';
import type { FetchTraceOptions } from './types.ts';

export const TIMEOUT_MS = 10_000;
export const BYTES_MAX = 256 * 1024 * 1024;
const REDIRECTS_MAX = 20;
const REDIRECTS: ReadonlySet<number | undefined> = new Set([301, 302, 303, 307, 308]);
const DEFAULT_HEADERS = {
  accept: 'application/x-ndjson, application/jsonl;q=0.9, application/json-seq;q=0.8, application/json;q=0.7',
  'accept-encoding': 'gzip',
  'user-agent': 'asdrawn',
};
const CONTENT_TYPE = /^(?:|text\/plain|application\/(?:(?:x-)?ndjson|jsonl?|x-jsonlines|json-seq|octet-stream))$/;

/** A trace endpoint. `source` is its URL without user name and password. */
export interface Target {
  readonly source: string;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * The URLs at which an endpoint's trace may be, in the order to try them: with `/trace` appended, and as given. There are
 * none unless it is an http or https URL.
 */
export function resolveTargets(endpoint: string): readonly Target[] {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : null;
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:')) return [];
  const credentials = `${percentDecoded(url.username)}:${percentDecoded(url.password)}`;
  const headers = credentials === ':' ? {} : { authorization: `Basic ${Buffer.from(credentials).toString('base64')}` };
  url.username = '';
  url.password = '';
  url.hash = '';
  const given = { source: url.href, headers };
  if (/\/trace\/?$/.test(url.pathname)) return [given];
  url.pathname = `${url.pathname.replace(/\/$/, '')}/trace`;
  return [{ source: url.href, headers }, given];
}

function percentDecoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Receives the text of a page in chunks. Returning false stops the download. */
export type PageSink = (text: string) => Promise<boolean>;

/** The outcome of one request. `retryAfterMs` is how long the server asked us to wait before the next one. */
export interface Page {
  readonly failure: Failure | null;
  readonly retryAfterMs: number | null;
  /** The headers of a successful response. */
  readonly headers?: IncomingMessage['headers'];
  /** Its URL after redirects. */
  readonly url?: URL;
  readonly next?: NextLink | undefined;
}

/** The URL of the events after the given `seq`, or of all events if it is null. */
export function urlAfter({ source }: Target, after: number | null): URL {
  const url = new URL(source);
  if (after !== null) url.searchParams.set('after', String(after));
  return url;
}

/** The parameters of a URL. */
export const queryOf = (url: URL | undefined): Readonly<Record<string, string>> =>
  Object.fromEntries(url?.searchParams ?? []);

/** Requests one page. Never throws. */
export async function fetchPage(target: Target, url: URL, options: FetchTraceOptions, sink: PageSink): Promise<Page> {
  const { source } = target;
  const { timeoutMs = TIMEOUT_MS, bytesMax = BYTES_MAX } = options;
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = options.signal === undefined ? timeout : AbortSignal.any([timeout, options.signal]);
  const withHeaders = { source, headers: { ...target.headers, ...options.headers } };
  let answer: Answer | undefined;
  try {
    answer = await get(url, withHeaders, signal);
    const page = await readAnswer(answer, withHeaders, bytesMax, sink);
    // A body without a declared length ends normally when the request is aborted.
    signal.throwIfAborted();
    return page;
  } catch (error) {
    if (timeout.aborted) return { failure: timedOut(source, timeoutMs), retryAfterMs: null };
    return { failure: signal.aborted ? interrupted(source) : transportFailure(source, error), retryAfterMs: null };
  } finally {
    answer?.response.destroy();
  }
}

/** A response, and its URL after redirects. */
interface Answer {
  readonly response: IncomingMessage;
  readonly url: URL;
}

async function readAnswer({ response, url }: Answer, target: Target, bytesMax: number, sink: PageSink): Promise<Page> {
  const { headers, statusCode = 0 } = response;
  const retryAfterMs = retryAfterMsOf(response);
  if (![200, 204, 304].includes(statusCode)) return { failure: badStatus(target.source, statusCode), retryAfterMs };
  const failure = statusCode === 200 ? await readBody(response, target, bytesMax, sink) : null;
  if (failure !== null) return { failure, retryAfterMs: null };
  const next = nextLinkIn([headers['link']].flat().join(), url, new URL(target.source));
  return { failure, retryAfterMs, headers, url, next };
}

/** Only the target's origin gets its headers, which may hold credentials. */
async function get(first: URL, target: Target, signal: AbortSignal): Promise<Answer> {
  const { origin } = new URL(target.source);
  let url = first;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    const headers = { ...DEFAULT_HEADERS, ...(url.origin === origin ? target.headers : {}) };
    const response = await sendRequest(url, { headers, signal });
    const { location } = response.headers;
    if (location === undefined || !REDIRECTS.has(response.statusCode)) return { response, url };
    response.destroy();
    url = new URL(location, url);
  }
  throw new Error(`more than ${REDIRECTS_MAX} redirects`);
}

function decompressed(response: IncomingMessage): AsyncIterable<Buffer> {
  const encoding = response.headers['content-encoding']?.toLowerCase() ?? '';
  if (!/^(?:(?:x-)?gzip|deflate|br)$/.test(encoding) || response.headers['content-length'] === '0') return response;
  // Errors of either stream surface when the result is iterated.
  return pipeline(response, encoding === 'br' ? createBrotliDecompress() : createUnzip(), () => undefined);
}

async function readBody(
  response: IncomingMessage,
  { source, headers }: Target,
  bytesMax: number,
  sink: PageSink,
): Promise<Finding | null> {
  const type = response.headers['content-type']?.split(';')[0]?.trim().toLowerCase() ?? '';
  const decode = createStrictDecoder();
  const notUtf8 = notATrace(source, 'bytes that are not UTF-8');
  let bytes = 0;
  let hasStarted = false;
  for await (const chunk of decompressed(response)) {
    bytes += chunk.byteLength;
    if (bytes > bytesMax) return tooBig(bytesMax);
    const text = decode(chunk);
    if (text === null) return notUtf8;
    // Go writes an empty list as `null`.
    if (!hasStarted && text.trim() === 'null') continue;
    const start: string | undefined = hasStarted ? undefined : /[^\s\u001e].{0,4000}/.exec(text)?.[0];
    hasStarted ||= start !== undefined;
    if (start !== undefined && !/^[{[]/.test(start)) return notJson({ source, headers }, type, start);
    if (!(await sink(text))) return null;
  }
  return decode() === null ? notUtf8 : null;
}

/** Only the body decides what is a trace, because many servers call any text HTML. */
function notJson({ source, headers }: Target, type: string, start: string): Finding {
  if (!CONTENT_TYPE.test(type)) return notATrace(source, `${JSON.stringify(type)}, which is not a trace`);
  return notATrace(source, `text that is not a trace: it begins with ${JSON.stringify(excerpt(start, headers))}`);
}

/** The start of a response, without the credentials that a server may echo. */
function excerpt(text: string, headers: Target['headers']): string {
  const secrets = Object.values(headers).map((value) => value.replace(/^\w+ /, ''));
  return maskText(text, secrets).slice(0, 40);
}

/** Decodes UTF-8 chunks, returning null for invalid bytes. Call it without a chunk at the end. */
function createStrictDecoder(): (chunk?: Uint8Array) => string | null {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  return (chunk) => {
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined });
    } catch {
      return null;
    }
  };
}
