import type { Finding } from '../../core/trace/findings.ts';
import { proxyNote } from './request.ts';

/** Why a page was not read. */
export interface Failure extends Finding {
  /** `temporary`: the same request may succeed later. `not-understood`: the server may not know a parameter of the URL. */
  readonly cause?: 'temporary' | 'not-understood' | undefined;
}

/** The endpoint is not a usable URL. */
export const badUrl = (shown: string): Finding => ({
  code: 'TRC206',
  message: `the endpoint ${JSON.stringify(shown)} is not an http or https URL`,
  hint: 'write for example http://127.0.0.1:8080',
});

const STATUS_HINTS: ReadonlyMap<number, string> = new Map([
  [401, 'send credentials with --header, or put a user name and password in the URL'],
  [403, 'check that these credentials are allowed to read the trace'],
  [404, 'pass the full URL of the route that returns the events'],
  [406, 'the endpoint must be able to respond with application/json or application/x-ndjson'],
  [429, 'the endpoint limits requests; if it sends Retry-After, raise --timeout to wait longer'],
  [503, 'the system is not ready; if it sends Retry-After, raise --timeout to wait longer'],
]);

function causeOf(status: number): Failure['cause'] {
  if (status >= 500 || [408, 409, 425, 429].includes(status)) return 'temporary';
  return [400, 404, 405, 406, 416, 422].includes(status) ? 'not-understood' : undefined;
}

/** The response has an unexpected status. */
export const badStatus = (source: string, status: number): Failure =>
  status === 410
    ? {
        code: 'TRC210',
        message: `GET ${source} returned 410: it no longer holds the requested events`,
        hint: 'make the system keep more events, or start the check earlier',
      }
    : {
        code: 'TRC203',
        cause: causeOf(status),
        message: `GET ${source} returned ${status}, not 200`,
        hint:
          STATUS_HINTS.get(status) ?? "check the system's logs; docs/reference/trace-format.md describes the endpoint",
      };

/** Whether a finding is that of `badStatus` for a 404. */
export const isNotFound = ({ hint }: { readonly hint?: string }): boolean => hint === STATUS_HINTS.get(404);

/** The response contains something other than a trace. */
export const notATrace = (source: string, content: string): Finding => ({
  code: 'TRC204',
  message: `GET ${source} returned ${content}`,
  hint: 'check the URL; the endpoint must return what a trace file may hold, such as JSON lines in UTF-8',
});

/** One request took too long. */
export const timedOut = (source: string, timeoutMs: number): Failure => ({
  code: 'TRC202',
  cause: 'temporary',
  message: `GET ${source} did not finish within ${timeoutMs} ms`,
  hint: 'raise --timeout; the endpoint must return the events it has and close the response',
});

/** The caller's signal fired. */
export const interrupted = (source: string): Finding => ({
  code: 'TRC208',
  message: `reading ${source} was interrupted`,
  hint: 'run the check again',
});

/** The size limit was exceeded. */
export const tooBig = (bytes: number): Finding => ({
  code: 'TRC205',
  message: `the trace is larger than the limit of ${bytes} bytes`,
  hint: 'check a shorter run, or write the trace to a file',
});

/** Polling reached its time limit. */
export const stillGrowing = (pollMs: number): Finding => ({
  code: 'TRC209',
  severity: 'warning',
  message: `polling stopped after ${pollMs} ms, before the end of the trace`,
  hint: 'raise --timeout, or make the system write {"kind":"end"} when it is done',
});

/** The links of one response led to further pages until the time limit. */
export const endlessPages = (pollMs: number): Finding => ({
  code: 'TRC209',
  message: `the linked pages did not end within the time limit of ${pollMs} ms`,
  hint: 'raise --timeout, or leave out the link on the last page',
});

const LINK_PAGES = 'link each page to the next with a Link header, as in Link: <?page=2>; rel="next"';

/** A log, a table or spans are not the entire trace. Events in JSON say so with a marker instead. */
export const lostEvents = (sign: string): Finding => ({
  code: 'TRC305',
  severity: 'warning',
  message: `the endpoint served only a part of the trace: ${sign}`,
  hint: `return the entire trace in each response, raise its limit, or ${LINK_PAGES}`,
});

/** Paging may have skipped events, and the endpoint offers no way to get them. */
export const unreliablePaging = (reason: string): Finding => ({
  code: 'TRC305',
  severity: 'warning',
  message: `paging may have skipped events: ${reason}`,
  hint: `return the entire trace when the request has no "after" parameter, number all events with one seq counter, or ${LINK_PAGES}`,
});

/** A single request got only a part of the trace. */
export const ONLY_FIRST_PAGE: Finding = {
  code: 'TRC305',
  severity: 'warning',
  message: 'the response links to a next page, which was not read',
  hint: 'return the entire trace in one response, or read it with --endpoint',
};

/** A header of a single response says that it has only a part of the trace. */
export const partOfTrace = (sign: string): Finding => ({
  ...ONLY_FIRST_PAGE,
  message: `the response has only a part of the trace: its header ${sign}`,
});

const UNFOLLOWED = {
  elsewhere: 'it leads to another origin',
  repeated: 'it leads to a page that was read before',
  unreadable: 'the Link header does not have the form <URL>; rel="next"',
};

/** A page links to a next one that is not requested. */
export const unfollowedLink = (reason: keyof typeof UNFOLLOWED): Finding => ({
  code: 'TRC305',
  severity: 'warning',
  message: `the link to the next page was not followed: ${UNFOLLOWED[reason]}`,
  hint: 'link each page to the next one on the same scheme, host and port, and leave out the link on the last page',
});

/** The links led to ever more empty pages. */
export const tooManyEmptyPages = (count: number): Finding => ({
  code: 'TRC305',
  severity: 'warning',
  message: `the link to the next page was not followed: ${count} pages in a row were empty, and each linked to another`,
  hint: 'leave out the link on the last page, give the number of events in X-Total-Count, or end the trace with {"kind":"end"}',
});

const CONNECTION_HINTS: ReadonlyMap<string, string> = new Map([
  ['ECONNREFUSED', 'check that the system is running and listens on this port'],
  ['ENOTFOUND', 'check the host name'],
  ['EAI_AGAIN', 'the host name could not be resolved; check the network'],
  ['ECONNRESET', 'the connection closed early; keep the system running until its trace has been read'],
]);

/** Classifies an error from the network, TLS or decompression. */
export function transportFailure(source: string, error: unknown): Failure {
  const reason = reasonOf(error);
  if (/^Z_|^ZSTD_|^ERR_+(?:BROTLI|ERROR|TRAILING)_/.test(reason))
    return {
      code: 'TRC304',
      cause: 'temporary',
      message: `GET ${source} returned compressed data that is truncated or corrupt (${reason})`,
      hint: 'make the endpoint finish its compressed stream before it ends the response',
    };
  if (/CERT|^ERR_(?:TLS|SSL)_|^UNABLE_TO_|^INVALID_(?:CA|PURPOSE)$|^EPROTO$/.test(reason))
    return {
      code: 'TRC303',
      message: `the TLS connection to ${source} failed (${reason})`,
      hint: /^EPROTO|^ERR_SSL_/.test(reason)
        ? 'check that this port uses TLS; if it does not, use http://'
        : "check the certificate's host name and dates; to trust a private CA, set NODE_EXTRA_CA_CERTS to its PEM file",
    };
  return {
    code: 'TRC201',
    cause: /^(?:ECONNRESET|ECONNABORTED|EPIPE|ETIMEDOUT|EAI_AGAIN)$/.test(reason) ? 'temporary' : undefined,
    message: `GET ${source} failed (${reason})`,
    hint:
      (CONNECTION_HINTS.get(reason) ?? 'check that the system is running and that the URL is correct') +
      proxyNote(source),
  };
}

/** Tests the shape, because Node's errors may come from another realm (a worker, a test runner). */
function reasonOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error);
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  const message = 'message' in error ? String(error.message) : 'unknown error';
  // The codes of a proxy's refusal, an invalid header and the HTTP parser say less than their messages.
  return /^(?:$|ERR_PROXY_|ERR_INVALID_ARG_|HPE_)/.test(code) ? message : code;
}
