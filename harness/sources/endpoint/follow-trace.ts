import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import { readTraceText } from '../../core/trace/read-trace.ts';
import type { Trace } from '../../core/trace/types.ts';
import { resolveTargets } from './http.ts';
import { Poller } from './poller.ts';
import { traceOfSpanLines } from './span-pages.ts';
import { badEndpoint, holdsEvents, tryTargets } from './targets.ts';
import type { PollTraceOptions, Target } from './types.ts';
import { portIsClosed, waitWhile } from './wait.ts';

/** Reads a growing trace piece by piece. */
export interface TraceFollower {
  readonly target: Target;
  /** The records that no earlier call has returned, each as one line. With a diagnostic, some may be missing. */
  readonly readNew: () => Promise<Read<readonly string[]>>;
  /** Reads some of those lines as a trace, in which the line of an event is its position among them. */
  readonly traceOf: (lines: readonly string[]) => Read<Trace>;
}

/** Finds the trace of a running system, or returns why there is none. It waits for the port, and the caller decides when to poll. */
export async function followTrace(
  endpoint: string,
  options: PollTraceOptions = {},
): Promise<TraceFollower | Diagnostic> {
  const open = async (target: Target) => {
    const reader = lineReader(target, options);
    return { target, ...reader, diagnostics: await reader.poller.catchUp() };
  };
  const opened = await waitWhile(
    () =>
      tryTargets(
        endpoint,
        open,
        ({ poller, pending }) => poller.format !== undefined || holdsEvents(pending.join(''), options),
      ),
    (result) => portIsClosed(result?.diagnostics[0]?.message),
    options,
  );
  if (opened === undefined) return badEndpoint(endpoint);
  const { target, poller, take } = opened;
  const readNew: TraceFollower['readNew'] = () => poller.catchUp().then(take);
  const traceOf: TraceFollower['traceOf'] = (lines) =>
    poller.format === 'spans'
      ? { value: traceOfSpanLines(lines), diagnostics: [] }
      : readTraceText(lines.map((line) => `${line}\n`).join(''), target.source, options);
  return opened.diagnostics[0] ?? { target, readNew, traceOf };
}

/** Like `readNew`, for a trace that is known to be at exactly this URL. */
export function followUrl(url: string, options: PollTraceOptions): TraceFollower['readNew'] {
  const target = resolveTargets(url).at(-1);
  if (target === undefined) return () => Promise.resolve({ value: [], diagnostics: [badEndpoint(url)] });
  const { poller, take } = lineReader(target, options);
  return () => poller.catchUpWhole().then(take);
}

/** A poller, and the lines that it has read. `take` removes and returns them. */
interface LineReader {
  readonly poller: Poller;
  readonly pending: readonly string[];
  readonly take: (diagnostics: readonly Diagnostic[]) => Read<readonly string[]>;
}

function lineReader(target: Target, options: PollTraceOptions): LineReader {
  const pending: string[] = [];
  const poller = new Poller(target, { keep: (lines) => Promise.resolve(pending.push(lines) > 0) }, options);
  return {
    poller,
    pending,
    take: (diagnostics) => ({ value: pending.splice(0).join('').split('\n').slice(0, -1), diagnostics }),
  };
}
