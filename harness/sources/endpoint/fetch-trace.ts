import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { collectTrace } from '../../core/trace/event-source.ts';
import { createFindings, type Finding, toDiagnostic } from '../../core/trace/findings.ts';
import { createPlainSplitter, namesLimit, signsOfFullPage, signsOfMorePages } from '../../core/trace/plain/index.ts';
import { createTraceReader, EVENTS_MAX, LINE_CHARS_MAX } from '../../core/trace/read-trace.ts';
import type { Trace } from '../../core/trace/types.ts';
import { openSpanSource } from '../span-files/index.ts';
import type { PageSink } from './body.ts';
import { ONLY_FIRST_PAGE, partOfTrace } from './failures.ts';
import { fetchPage, type Page, queryOf, TIMEOUT_MS, urlAfter } from './http.ts';
import { Poller } from './poller.ts';
import { SYSTEM_CLOCK, withRetries } from './retry.ts';
import { badEndpoint, tryTargets } from './targets.ts';
import type { FetchTraceOptions, PolledRecords, PollTraceOptions, Target } from './types.ts';

const NO_TRACE: Trace = { events: [], begun: false, ended: false };

/**
 * Reads a trace with one GET request to `<endpoint>/trace`, or to the URL itself if no trace is there.
 * A log, a table or spans are requested again until they stop growing. Never throws: failures are returned as diagnostics.
 */
export function fetchTrace(endpoint: string, options: FetchTraceOptions = {}): Promise<Read<Trace>> {
  return readTrace(endpoint, async (target) => {
    const deadline = SYSTEM_CLOCK.now() + (options.timeoutMs ?? TIMEOUT_MS);
    let chunks: string[] = [];
    const request = (): Promise<Page> => {
      chunks = [];
      const sink: PageSink = (text) => Promise.resolve(chunks.push(text) > 0);
      return fetchPage(urlAfter(target, null), { target, options, sink });
    };
    const page = await withRetries(request, deadline, options);
    if (page.document !== undefined) return pollInMemory(target, { ...options, quietMs: 0 });
    const reader = createTraceReader(target.source, options);
    for (const chunk of chunks) reader.push(chunk);
    const failure = page.failure ?? unreadPages(page, chunks, options);
    return withFailures(reader.end(), failure === null ? [] : [toDiagnostic(target.source, failure)]);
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
  return readTrace(endpoint, (target) => pollInMemory(target, options));
}

async function pollInMemory(target: Target, options: PollTraceOptions): Promise<Read<Trace>> {
  const reader = createTraceReader(target.source, options);
  const keep: PageSink = (lines) => {
    if (poller.format !== 'spans') reader.push(lines);
    return Promise.resolve(true);
  };
  const poller = new Poller(target, { keep }, { eventsMax: EVENTS_MAX, ...options });
  const { spanPages, diagnostics } = await poller.run();
  return withFailures(spanPages.length === 0 ? reader.end() : await traceOfPages(spanPages, options), diagnostics);
}

/** Spans have no end marker. */
async function traceOfPages(pages: PolledRecords['spanPages'], options: PollTraceOptions): Promise<Read<Trace>> {
  const spans = await openSpanSource(pages, { ...options, partial: true });
  return collectTrace(spans).finally(spans.dispose);
}

async function readTrace(endpoint: string, readAt: (target: Target) => Promise<Read<Trace>>): Promise<Read<Trace>> {
  const read = await tryTargets(endpoint, readAt, ({ value }) => value.begun || value.events.length > 0);
  return read ?? { value: NO_TRACE, diagnostics: [badEndpoint(endpoint)] };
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
