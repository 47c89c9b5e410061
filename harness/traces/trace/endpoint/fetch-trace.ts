import type { Diagnostic, Read } from '../../../base/diagnostics/index.ts';
import { toDiagnostic } from '../findings.ts';
import { createTraceReader, EVENTS_MAX, type TraceReader } from '../read-trace.ts';
import type { Trace } from '../types.ts';
import { badUrl } from './failures.ts';
import { fetchPage, type PageSink, resolveTarget, TIMEOUT_MS } from './http.ts';
import { Poller } from './poller.ts';
import { SYSTEM_CLOCK, withRetries } from './retry.ts';
import type { FetchTraceOptions, PolledRecords, PollTraceOptions, RecordKeeper } from './types.ts';

const NO_TRACE: Trace = { events: [], begun: false, ended: false };

/**
 * Reads a trace with one GET request to `<endpoint>/trace`, or to the URL itself if its path ends in `/trace`.
 * Never throws: failures are returned as diagnostics.
 */
export async function fetchTrace(endpoint: string, options: FetchTraceOptions = {}): Promise<Read<Trace>> {
  const target = resolveTarget(endpoint);
  if (target === null) return { value: NO_TRACE, diagnostics: [badEndpoint(endpoint)] };
  const reader = createTraceReader(target.source, options);
  const deadline = SYSTEM_CLOCK.now() + (options.timeoutMs ?? TIMEOUT_MS);
  const { failure } = await withRetries(() => fetchPage(target, null, options, sinkOf(reader)), deadline, options);
  return withFailures(reader.end(), failure === null ? [] : [toDiagnostic(target.source, failure)]);
}

/** Reads the trace of a running system page by page, until its end marker, a quiet period or the time limit. */
export async function pollTrace(endpoint: string, options: PollTraceOptions = {}): Promise<Read<Trace>> {
  const reader = createTraceReader(resolveTarget(endpoint)?.source ?? '', options);
  const { diagnostics } = await pollRecords(endpoint, { keep: sinkOf(reader) }, { eventsMax: EVENTS_MAX, ...options });
  return withFailures(reader.end(), diagnostics);
}

/** Like `pollTrace`, but passes each new record to `keeper` as one line, and has no default limit on events. */
export async function pollRecords(
  endpoint: string,
  keeper: RecordKeeper,
  options: PollTraceOptions = {},
): Promise<PolledRecords> {
  const target = resolveTarget(endpoint);
  if (target !== null) return new Poller(target, keeper, options).run();
  const diagnostic = badEndpoint(endpoint);
  return { source: diagnostic.file, ended: false, diagnostics: [diagnostic] };
}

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

/** Puts the failures first. They explain an empty trace, so TRC111 is left out. */
function withFailures(read: Read<Trace>, failures: readonly Diagnostic[]): Read<Trace> {
  if (failures.length === 0) return read;
  return { value: read.value, diagnostics: [...failures, ...read.diagnostics.filter(({ code }) => code !== 'TRC111')] };
}
