/** Extracts one run from the trace of a target that keeps running and may have other users. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasErrors, type Read } from '../../../base/diagnostics/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../../traces/trace/index.ts';
import { namespaceOf } from '../../scenario-runner/index.ts';

/** A run's namespace, and the names in the requests that mark its start and end. */
export interface RunScope {
  readonly namespace: string;
  readonly startMarker: string;
  readonly endMarker: string;
}

export interface TraceWaitOptions {
  /** Reads everything that the target has recorded so far. It may leave out other namespaces. */
  readonly readTrace: (namespace: string, signal: AbortSignal) => Promise<Read<Trace>>;
  /** The run is over when it has had no new event for this long. Default: 1 s. */
  readonly quietMs?: number | undefined;
  /** Default: 60 s, which covers the 30 s that a buffered audit log may lag behind. */
  readonly waitMaxMs?: number | undefined;
}

const QUIET_MS = 1000;
const WAIT_MAX_MS = 60_000;

/** Polls until the trace holds the entire run. If time runs out first, the result has a loss and cannot pass. */
export async function awaitRunTrace(
  scope: RunScope,
  options: TraceWaitOptions,
  signal: AbortSignal,
): Promise<Read<Trace>> {
  const { readTrace, quietMs = QUIET_MS, waitMaxMs = WAIT_MAX_MS } = options;
  const deadline = performance.now() + quietMs + waitMaxMs;
  for (let countBefore = -1; ;) {
    const { value, diagnostics } = await readTrace(scope.namespace, signal);
    if (hasErrors(diagnostics)) return { value, diagnostics };
    const events = selectRun(value.events, scope);
    const own = events.filter((one) => namespaceOf(one) !== undefined);
    const trace = { ...value, events, begun: true, ended: true };
    const pending = whatIsPending(own, countBefore, scope);
    const losses = [...(value.losses ?? []), ...(pending === undefined ? [] : [pending])];
    if (losses.length === 0) return { value: trace, diagnostics };
    if (performance.now() >= deadline) {
      const message = `the trace is incomplete after ${waitMaxMs / 1000} s: ${losses.join('; ')}`;
      const hint = 'check that the trace comes from this target, or raise --max-wait';
      const location = { file: value.events[0]?.source ?? '<trace>', line: 1, column: 1 };
      return {
        value: { ...trace, ended: false, losses },
        diagnostics: [
          ...diagnostics,
          { code: 'KUB208', severity: own.length === 0 ? 'error' : 'warning', message, hint, ...location },
        ],
      };
    }
    countBefore = own.length;
    await sleep(quietMs, undefined, { signal });
  }
}

function whatIsPending(events: readonly SourcedEvent[], countBefore: number, scope: RunScope): string | undefined {
  if (events.length === 0) return `it has no event in the namespace ${scope.namespace}`;
  // A target that does not record reads has neither marker.
  if (events.some(mentions(scope.startMarker)) && !events.some(mentions(scope.endMarker)))
    return "the run's last request is not in it";
  return events.length === countBefore ? undefined : 'events are still arriving';
}

/** Keeps the run's events, and those outside any namespace, such as a watch that was opened earlier. */
function selectRun(events: readonly SourcedEvent[], { namespace, startMarker }: RunScope): readonly SourcedEvent[] {
  const start = events.findIndex(mentions(startMarker));
  const dropped = new Set<string>();
  return events.filter((sourced, index) => {
    const [{ event }, found] = [sourced, namespaceOf(sourced)];
    const isEarlier = index < start && event.domain === events[start]?.event.domain;
    const isKept =
      found === undefined ? !dropped.has(event.replyTo ?? event.parent ?? '') : found === namespace && !isEarlier;
    if (!isKept && event.id !== undefined) dropped.add(event.id);
    return isKept;
  });
}

const pathOf = ({ attributes, label }: TraceEvent): string => String(attributes?.['url.path'] ?? label);

const mentions =
  (name: string) =>
  ({ event }: SourcedEvent): boolean =>
    pathOf(event).includes(name);
