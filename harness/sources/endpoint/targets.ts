/** Chooses between the URLs at which an endpoint's trace may be. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { toDiagnostic } from '../../core/trace/findings.ts';
import { readTraceText } from '../../core/trace/read-trace.ts';
import { badUrl, isNotFound } from './failures.ts';
import { resolveTargets } from './http.ts';
import type { PolledRecords, PollTraceOptions, Target } from './types.ts';

/** Reads `<endpoint>/trace`, and then the URL as given if that had no trace. Undefined if the URL is not usable. */
export async function tryTargets<T extends Pick<PolledRecords, 'diagnostics'>>(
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
  return hasPath(given) && (first.diagnostics.some(isNotFound) || second.diagnostics.length < first.diagnostics.length)
    ? second
    : first;
}

const hasPath = ({ source }: Target): boolean => new URL(source).pathname !== '/';

/** A route such as `/events/:id` may answer `/events/trace` in any way. The root of a server is tried only after a 404. */
const mayBeAt = (given: Target, diagnostics: readonly Diagnostic[]): boolean =>
  hasPath(given) ? diagnostics.every(({ code }) => /^TRC(?:1..|20[34])$/.test(code)) : diagnostics.some(isNotFound);

/** The error for a URL that is not usable. */
export function badEndpoint(endpoint: string): Diagnostic {
  const withoutCredentials = endpoint.replace(/^([\w+]*:?\/\/)?.*@/s, '$1');
  return toDiagnostic(withoutCredentials, badUrl(withoutCredentials));
}

/** With more lines, a log that has no label is probably in other words, and waiting would not help. */
const BANNER_LINES_MAX = 10;

/** Only the reader can tell a banner from a log in free text. */
export function holdsEvents(text: string, options: PollTraceOptions): boolean {
  const { events, lines } = readTraceText(text, '', options).value;
  return events.length > 0 || Number(lines?.log.recordCount) > BANNER_LINES_MAX;
}
