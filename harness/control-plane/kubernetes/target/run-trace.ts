/** Extracts one run from the trace of a target that keeps running and may have other users. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasErrors, type Diagnostic, type Read } from '../../../core/base/diagnostics/index.ts';
import type { SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { namespaceOf } from '../../scenario-runner/index.ts';
import { isAudited, isMarker, mentions } from './markers.ts';

/** A run's namespace, and the names in the requests that mark its start and end. */
export interface RunScope {
  readonly namespace: string;
  readonly startMarker: string;
  readonly endMarker: string;
  /** They show that an event belongs to the run, whatever its label and attributes are. */
  readonly objectNames: readonly string[];
}

export interface TraceWaitOptions {
  /** Reads everything that the target has recorded so far. It may leave out other namespaces. */
  readonly readTrace: (namespace: string, signal: AbortSignal) => Promise<Read<Trace>>;
  /** The run is over when it has had no new event for this long. Default: 1 s. */
  readonly quietMs?: number | undefined;
  /** Default: 60 s, which covers the 30 s that a buffered audit log may lag behind. */
  readonly waitMaxMs?: number | undefined;
  /** Called once if the wait takes more than a few seconds, with what the trace still lacks. */
  readonly onWait?: (message: string) => void;
}

const QUIET_MS = 1000;
const WAIT_MAX_MS = 60_000;
/** After this long beyond the quiet period, the wait is reported. */
const SILENT_MS = 3000;
const NAMESPACE = 'k8s.namespace.name';
const LABEL_IT =
  `label each request with its method and path, and set ${NAMESPACE} on every event about an object to the namespace ` +
  'in that path; docs/kubernetes/implementers.md lists the labels and attributes';

/** Polls until the trace holds the entire run. If time runs out first, the result has a loss and cannot pass. */
export async function awaitRunTrace(
  scope: RunScope,
  options: TraceWaitOptions,
  signal: AbortSignal,
): Promise<Read<Trace>> {
  const { readTrace, quietMs = QUIET_MS, waitMaxMs = WAIT_MAX_MS } = options;
  const start = performance.now() + quietMs;
  const onWait = reportOnce(options, start + SILENT_MS);
  for (let countBefore = -1; ;) {
    const { value, diagnostics } = await readTrace(scope.namespace, signal);
    if (hasErrors(diagnostics)) return { value, diagnostics };
    const events = selectRun(value.events, scope);
    const own = events.filter((one) => namespaceOf(one) !== undefined);
    const trace = { ...value, events, begun: true, ended: true };
    const pending = own.length === 0 ? noEventIn(scope, value.events) : whatIsPending(own, countBefore, scope);
    const losses = [...(value.losses ?? []), ...(pending === undefined ? [] : [pending])];
    if (losses.length === 0) return { value: trace, diagnostics };
    const waitedMs = performance.now() - start;
    const problem =
      namespaceProblem(value.events, scope, waitedMs) ??
      (waitedMs >= waitMaxMs && timeout(value, own, losses, waitMaxMs));
    if (problem !== false) return { value: { ...trace, ended: false, losses }, diagnostics: [...diagnostics, problem] };
    onWait(`waiting up to ${waitMaxMs / 1000} s for the trace (--max-wait): ${losses.join('; ')}`);
    countBefore = own.length;
    await sleep(quietMs, undefined, { signal });
  }
}

/** Passes on the first message that comes after a point in time. */
function reportOnce({ onWait }: TraceWaitOptions, after: number): (message: string) => void {
  let next = after;
  return (message) => {
    if (performance.now() < next) return;
    next = Infinity;
    onWait?.(message);
  };
}

function timeout(trace: Trace, own: readonly SourcedEvent[], losses: readonly string[], waitMaxMs: number): Diagnostic {
  return {
    code: 'KUB208',
    severity: own.length === 0 ? 'error' : 'warning',
    message: `the trace is incomplete after ${waitMaxMs / 1000} s: ${losses.join('; ')}`,
    hint: timeoutHint(trace),
    file: trace.events[0]?.source ?? '<trace>',
    line: 1,
    column: 1,
  };
}

function timeoutHint({ events }: Trace): string {
  const check = 'check that the trace comes from this target';
  if (events.some(isAudited))
    return `${check}, with the audit policy in docs/kubernetes/checking.md, or raise --max-wait`;
  const isUnlabelled = events.length > 0 && events.every((one) => namespaceOf(one) === undefined);
  return isUnlabelled ? `${check}; ${LABEL_IT}` : `${check}, or raise --max-wait`;
}

/** The reason why no event is in the run's namespace, if the trace shows that waiting cannot help. */
function namespaceProblem(events: readonly SourcedEvent[], scope: RunScope, waitedMs: number): Diagnostic | undefined {
  const namespaces = new Set(events.map(namespaceOf));
  if (namespaces.has(scope.namespace)) return undefined;
  const hasNone = namespaces.size === 1 && namespaces.has(undefined);
  // Labels with `default` may be from an earlier run at a lower level, so this run's events get some time to arrive.
  const isUnrecorded = hasNone || (waitedMs >= SILENT_MS && events.every(isWrittenForDefault));
  const witness = events.find(isUnrecorded ? showsRun(scope) : mentions(scope.startMarker));
  if (witness === undefined) return undefined;
  const found = isUnrecorded ? undefined : namespaceOf(witness);
  const lack =
    found === undefined
      ? `lacks the attribute ${NAMESPACE}, and its label has no path with that namespace`
      : `has the namespace ${found}`;
  return {
    code: 'KUB208',
    severity: 'error',
    message: `no event is in this run's namespace ${scope.namespace}: "${witness.event.label}" ${lack}`,
    hint: LABEL_IT,
    file: witness.source,
    line: witness.line,
    column: 1,
  };
}

/** The event lacks the attribute, and its label has no namespace but the one that the diagrams draw. */
const isWrittenForDefault = (sourced: SourcedEvent): boolean =>
  sourced.event.attributes?.[NAMESPACE] === undefined && (namespaceOf(sourced) ?? 'default') === 'default';

/** A trace that has only the watches of the start-up may still get the run, with its namespace. */
function isAboutObject({ event: { from, label, attributes = {} } }: SourcedEvent): boolean {
  const isNamed = ['pod', 'replicaset', 'deployment'].some((kind) => `k8s.${kind}.name` in attributes);
  return (
    isNamed || (/pod|replica ?set|deployment/i.test(label) && (/^user$/i.test(from) || /create|post/i.test(label)))
  );
}

/** An event shows that the run has reached the trace if it is about an object, or has the name of one anywhere. */
const showsRun =
  ({ objectNames }: RunScope) =>
  (sourced: SourcedEvent): boolean => {
    const words = JSON.stringify([sourced.event.label, sourced.event.attributes]).split(/[^\w-]+/);
    return isAboutObject(sourced) || objectNames.some((name) => words.includes(name));
  };

/** Names another namespace that has objects, because the system may record that one for every request. */
function noEventIn({ namespace }: RunScope, events: readonly SourcedEvent[]): string {
  const other = events
    .filter(isAboutObject)
    .map(namespaceOf)
    .findLast((found) => found !== undefined);
  const lack = `it has no event in the namespace ${namespace}`;
  return other === undefined ? lack : `${lack}, but some in ${other}; ${NAMESPACE} must be that of the request's path`;
}

function whatIsPending(events: readonly SourcedEvent[], countBefore: number, scope: RunScope): string | undefined {
  const hasStart = events.some(mentions(scope.startMarker));
  // A target that does not record reads has no markers. A log that lags may have only those of an earlier run.
  if (hasStart || events.some(isMarker)) {
    if (!events.some(mentions(scope.endMarker))) return "the run's last request is not in it";
    if (!hasStart) return "the run's first request is not in it";
  }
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
