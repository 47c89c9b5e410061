/** Explains why a simulation does not become idle. */
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import type { BrokenInvariant } from '../invariant-table.ts';

/** Fewer requests than this may be ordinary work. */
const REPEATS_MIN = 5;

/** Adds the request that keeps repeating to the report of a system that is still busy. */
export const withRepetition = (broken: readonly BrokenInvariant[], trace: Trace): readonly BrokenInvariant[] =>
  broken.map((one) =>
    one.invariant === 'settles' ? { ...one, message: `${one.message}${describeRepetition(trace)}` } : one,
  );

/** Names the request that was sent most often since the user's last write. A write is a likelier cause than a read. */
function describeRepetition(trace: Trace): string {
  const events = trace.events.map(({ event }) => event);
  const lastStep = events.findLastIndex((event) => event.from === 'User' && isWrite(event));
  const requests = events.slice(lastStep + 1).filter(isOwnWork);
  const repeated = [...Map.groupBy(requests, ({ from, label }) => `${from} sent ${label}`)]
    .filter(([, all]) => all.length >= REPEATS_MIN)
    .sort(([, a], [, b]) => b.length - a.length);
  const [what, all] = repeated.find(([, same]) => same.some(isWrite)) ?? repeated[0] ?? [];
  if (what === undefined || all === undefined) return '';
  const ids = new Set(all.map(({ id }) => id));
  const reply = events.findLast(({ replyTo }) => replyTo !== undefined && ids.has(replyTo));
  return `: ${what} ${all.length} times, and ${reply === undefined ? 'got no reply' : `last got ${reply.label}`}`;
}

const isWrite = ({ label }: TraceEvent): boolean => /^(?:POST|PUT|PATCH|DELETE) /.test(label);

/** Heartbeats and watches also repeat in an idle cluster. */
const isRoutine = ({ from, label, attributes }: TraceEvent): boolean =>
  (from === 'Kubelet' && label.includes('/nodes/')) ||
  /\bwatch=true/.test(`${label} ${attributes?.['url.query'] ?? ''}`);

/** A request that a component sent to the API server or to a container runtime. */
const isOwnWork = (event: TraceEvent): boolean =>
  event.kind === 'call' && !['User', 'ApiServer', 'ControllerManager'].includes(event.from) && !isRoutine(event);
