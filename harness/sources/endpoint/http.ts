/** Requests pages of a trace. */
import { decompress } from '../files/index.ts';
import { type BodyReading, type Document, readBody } from './body.ts';
import { badStatus, type Failure, interrupted, timedOut, transportFailure } from './failures.ts';
import { type NextLink, nextLinkIn } from './next-link.ts';
import { headerOf, type HttpResponse, retryAfterMsOf, sendRequest } from './request.ts';
import type { FetchTraceOptions, Target } from './types.ts';

export const TIMEOUT_MS = 10_000;
const REDIRECTS_MAX = 20;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const DEFAULT_HEADERS = {
  accept:
    'application/x-ndjson, application/jsonl;q=0.9, application/json-seq;q=0.8, application/json;q=0.7, */*;q=0.1',
  'accept-encoding': 'gzip',
  'user-agent': 'asdrawn',
};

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

/** The outcome of one request. `retryAfterMs` is how long the server asked us to wait before the next one. */
export interface Page {
  readonly failure: Failure | null;
  readonly retryAfterMs: number | null;
  /** The headers of a successful response. */
  readonly headers?: HttpResponse['headers'];
  /** Its URL after redirects. */
  readonly url?: URL;
  readonly next?: NextLink | undefined;
  /** Its body, unless that went to the sink. */
  readonly document?: Document;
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

/** The target with the headers of the options too. */
export const withOwnHeaders = ({ source, headers }: Target, options: FetchTraceOptions): Target => ({
  source,
  headers: { ...headers, ...options.headers },
});

/** Requests one page. Never throws. */
export async function fetchPage(url: URL, reading: BodyReading): Promise<Page> {
  const { target, options } = reading;
  const { source } = target;
  const { timeoutMs = TIMEOUT_MS } = options;
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = options.signal === undefined ? timeout : AbortSignal.any([timeout, options.signal]);
  const withHeaders = withOwnHeaders(target, options);
  let answer: Answer | undefined;
  try {
    answer = await get(url, withHeaders, signal);
    const page = await readAnswer(answer, { ...reading, target: withHeaders });
    // A body without a declared length ends normally when the request is aborted.
    signal.throwIfAborted();
    return page;
  } catch (error) {
    if (timeout.aborted) return { failure: timedOut(source, timeoutMs), retryAfterMs: null };
    return { failure: signal.aborted ? interrupted(source) : transportFailure(source, error), retryAfterMs: null };
  } finally {
    answer?.response.body.destroy();
  }
}

/** A response, and its URL after redirects. */
interface Answer {
  readonly response: HttpResponse;
  readonly url: URL;
}

async function readAnswer({ response, url }: Answer, reading: BodyReading): Promise<Page> {
  const { target } = reading;
  const { headers, statusCode } = response;
  const retryAfterMs = retryAfterMsOf(response);
  if (![200, 204, 304].includes(statusCode)) return { failure: badStatus(target.source, statusCode), retryAfterMs };
  const body = statusCode === 200 ? await readBody(decompressed(response), reading) : { failure: null };
  if (body.failure !== null) return { ...body, retryAfterMs: null };
  const next = nextLinkIn(headerOf(response, 'link'), url, new URL(target.source));
  return { ...body, retryAfterMs, headers, url, next };
}

/** Only the target's origin gets its headers, which may hold credentials. */
async function get(first: URL, target: Target, signal: AbortSignal): Promise<Answer> {
  const { origin } = new URL(target.source);
  let url = first;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    const headers = { ...DEFAULT_HEADERS, ...(url.origin === origin ? target.headers : {}) };
    const response = await sendRequest(url, { headers, signal });
    const location = headerOf(response, 'location');
    if (location === '' || !REDIRECTS.has(response.statusCode)) return { response, url };
    response.body.destroy();
    url = new URL(location, url);
  }
  throw new Error(`more than ${REDIRECTS_MAX} redirects`);
}

/** An empty body is not compressed, whatever its header says. */
const decompressed = (response: HttpResponse): AsyncIterable<Buffer> =>
  response.headers['content-length'] === '0'
    ? response.body
    : decompress(response.body, headerOf(response, 'content-encoding').toLowerCase());
