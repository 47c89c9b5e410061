import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { createFindings, type Finding, toDiagnostic } from '../../core/trace/findings.ts';
import { createPlainSplitter, namesLimit, signsOfFullPage, signsOfMorePages } from '../../core/trace/plain/index.ts';
import { createTraceReader, EVENTS_MAX, LINE_CHARS_MAX, type TraceReader } from '../../core/trace/read-trace.ts';
import type { Trace } from '../../core/trace/types.ts';
import { badUrl, isNotFound, ONLY_FIRST_PAGE, partOfTrace } from './failures.ts';
import {
  fetchPage,
  type Page,
  type PageSink,
  queryOf,
  resolveTargets,
  type Target,
  TIMEOUT_MS,
  urlAfter,
} from './http.ts';
import { Poller } from './poller.ts';
import { SYSTEM_CLOCK, withRetries } from './retry.ts';
import type { FetchTraceOptions, PolledRecords, PollTraceOptions, RecordKeeper } from './types.ts';

const NO_TRACE: Trace = { events: [], begun: false, ended: false };

/**
 * Reads a trace with one GET request to `<endpoint>/trace`, or to the URL itself if no trace is there.
 * Never throws: failures are returned as diagnostics.
 */
export function fetchTrace(endpoint: string, options: FetchTraceOptions = {}): Promise<Read<Trace>> {
  return readTrace(endpoint, options, async (target, sink) => {
    const deadline = SYSTEM_CLOCK.now() + (options.timeoutMs ?? TIMEOUT_MS);
    let chunks: string[] = [];
    const request = (): Promise<Page> => {
      chunks = [];
      return fetchPage(target, urlAfter(target, null), options, (text) => Promise.resolve(chunks.push(text) > 0));
    };
    const page = await withRetries(request, deadline, options);
    for (const chunk of chunks) await sink(chunk);
    const failure = page.failure ?? unreadPages(page, chunks, options);
    return failure === null ? [] : [toDiagnostic(target.source, failure)];
  });
}

/** What the URL and the headers of a single response say about further pages. The trace reader sees the signs in its body. */
function unreadPages(
  { next, url, headers = {} }: Page,
  chunks: readonly string[],
  { fields }: FetchTraceOptions,
): Finding | null {
  if (next !== undefined) return ONLY_FIRST_PAGE;
  // Counting the records takes a second pass, which most responses do not need.
  const around = { headers, query: queryOf(url) };
  if (signsOfMorePages(headers, 0, 1).length === 0 && !namesLimit(around)) return null;
  let count = 0;
  let body = {};
  const take = (): void => {
    count++;
  };
  const splitter = createPlainSplitter(LINE_CHARS_MAX, {
    take,
    fields,
    takeEnvelope: (envelope) => void (body = envelope),
    findings: createFindings(''),
  });
  for (const chunk of chunks) splitter.push(chunk);
  splitter.end();
  const [sign] = [...signsOfMorePages(headers, count), ...signsOfFullPage({ ...around, body }, count)];
  return sign === undefined ? null : partOfTrace(sign);
}

/** Reads the trace of a running system page by page, until its end marker, a quiet period or the time limit. */
export function pollTrace(endpoint: string, options: PollTraceOptions = {}): Promise<Read<Trace>> {
  return readTrace(endpoint, options, async (target, keep) => {
    const { diagnostics } = await new Poller(target, { keep }, { eventsMax: EVENTS_MAX, ...options }).run();
    return diagnostics;
  });
}

/** Like `pollTrace`, but passes each new record to `keeper` as one line, and has no default limit on events. */
export async function pollRecords(
  endpoint: string,
  keeper: RecordKeeper,
  options: PollTraceOptions = {},
): Promise<PolledRecords> {
  let hasRecords = false;
  const keep: PageSink = (lines) => {
    hasRecords = true;
    return keeper.keep(lines);
  };
  const polled = await tryTargets(
    endpoint,
    (target) => new Poller(target, { keep }, options).run(),
    () => hasRecords,
  );
  const diagnostic = badEndpoint(endpoint);
  return polled ?? { source: diagnostic.file, ended: false, diagnostics: [diagnostic] };
}

/** Reads a growing trace piece by piece. */
export interface TraceFollower {
  readonly target: Target;
  /** The records that no earlier call has returned, each as one line. With a diagnostic, some may be missing. */
  readonly readNew: () => Promise<Read<readonly string[]>>;
}

/** Finds the trace of a running system, or returns why there is none. The caller decides when to poll. */
export async function followTrace(
  endpoint: string,
  options: PollTraceOptions = {},
): Promise<TraceFollower | Diagnostic> {
  let pending = '';
  const keep: PageSink = (lines) => {
    pending += lines;
    return Promise.resolve(true);
  };
  const open = async (target: Target) => {
    const poller = new Poller(target, { keep }, options);
    return { target, poller, diagnostics: await poller.catchUp() };
  };
  const opened = await tryTargets(endpoint, open, () => pending !== '');
  if (opened === undefined) return badEndpoint(endpoint);
  const readNew: TraceFollower['readNew'] = async () => {
    const diagnostics = await opened.poller.catchUp();
    const value = pending.split('\n').slice(0, -1);
    pending = '';
    return { value, diagnostics };
  };
  return opened.diagnostics[0] ?? { target: opened.target, readNew };
}

async function readTrace(
  endpoint: string,
  options: FetchTraceOptions,
  download: (target: Target, sink: PageSink) => Promise<readonly Diagnostic[]>,
): Promise<Read<Trace>> {
  const readAt = async (target: Target): Promise<Read<Trace>> => {
    const reader = createTraceReader(target.source, options);
    const failures = await download(target, sinkOf(reader));
    return withFailures(reader.end(), failures);
  };
  const read = await tryTargets(endpoint, readAt, ({ value }) => value.begun || value.events.length > 0);
  return read ?? { value: NO_TRACE, diagnostics: [badEndpoint(endpoint)] };
}

/** Reads `<endpoint>/trace`, and then the URL as given if that had no trace. Undefined if the URL is not usable. */
async function tryTargets<T extends Pick<PolledRecords, 'diagnostics'>>(
  endpoint: string,
  readAt: (target: Target) => Promise<T>,
  hasTrace: (result: T) => boolean,
): Promise<T | undefined> {
  const [appended, given] = resolveTargets(endpoint);
  if (appended === undefined) return undefined;
  const first = await readAt(appended);
  if (given === undefined || hasTrace(first) || !mayBeAt(given, first.diagnostics)) return first;
  const second = await readAt(given);
  if (hasTrace(second)) return second;
  // With neither, the errors are those of the URL that the user probably meant.
  return hasPath(given) && first.diagnostics.some(isNotFound) ? second : first;
}

const hasPath = ({ source }: Target): boolean => new URL(source).pathname !== '/';

/** A route such as `/events/:id` may answer `/events/trace` in any way. The root of a server is tried only after a 404. */
const mayBeAt = (given: Target, diagnostics: readonly Diagnostic[]): boolean =>
  hasPath(given) ? diagnostics.every(({ code }) => /^TRC(?:1..|20[34])$/.test(code)) : diagnostics.some(isNotFound);

const sinkOf =
  (reader: TraceReader): PageSink =>
  (text) => {
    reader.push(text);
    return Promise.resolve(true);
  };

function badEndpoint(endpoint: string): Diagnostic {
  const withoutCredentials = endpoint.replace(/^([\w+]*:?\/\/)?.*@/s, '$1');
  return toDiagnostic(withoutCredentials, badUrl(withoutCredentials));
}

/** Puts the failures first. They explain an empty trace, so TRC111 is left out. Any of them may have hidden events. */
function withFailures(read: Read<Trace>, failures: readonly Diagnostic[]): Read<Trace> {
  if (failures.length === 0) return read;
  const losses = [...(read.value.losses ?? []), ...failures.map(({ message }) => message)];
  return {
    value: { ...read.value, losses },
    diagnostics: [...failures, ...read.diagnostics.filter(({ code }) => code !== 'TRC111')],
  };
}
