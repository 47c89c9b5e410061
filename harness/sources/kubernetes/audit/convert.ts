import { STATUS_CODES } from 'node:http';
import type { Read } from '../../../core/base/diagnostics/index.ts';
import type { Span } from '../../span-files/index.ts';
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import { AUDIT_SCOPE } from './entries.ts';
import { type EtcdCall, ServerSpans } from './etcd-calls.ts';
import { coversAllCreations, findGaps } from './gaps.ts';
import { type AuditedRequest, compact, toRequests } from './requests.ts';

const API_SERVER = 'ApiServer';
const ETCD = 'Etcd';

const NO_RUNTIME = { participant: 'Docker', reason: 'the API server does not see calls to the container runtime' };
const NO_ETCD = {
  participant: ETCD,
  reason: "an audit log has no etcd calls; add the API server's spans with a second --trace",
};

/** An event that has not been assigned a sequence number yet. */
interface TimedEvent {
  readonly origin: Span;
  readonly event: Omit<TraceEvent, 'seq'> & { readonly time: number };
}

/**
 * Converts audit entries, and any API server spans among them, to a trace. Both are timed by the API server's clock,
 * which gives the order.
 */
export function convertAuditLog(spans: readonly Span[]): Read<Trace> {
  const requests = toRequests(spans.filter(({ scope }) => scope === AUDIT_SCOPE));
  const others = spans.filter(({ scope }) => scope !== AUDIT_SCOPE);
  const serverSpans = others.length === 0 ? undefined : new ServerSpans(others);
  const events = requests
    .flatMap((request) => requestEvents(request, serverSpans?.etcdCallsOf(request) ?? []))
    .sort((a, b) => a.event.time - b.event.time)
    .map(({ origin: { source, line }, event }, index) => ({ source, line, event: { seq: index + 1, ...event } }));
  const gaps = findGaps(requests, serverSpans);
  return {
    value: {
      events,
      begun: coversAllCreations(requests),
      ended: true,
      unobservable: serverSpans === undefined ? [NO_ETCD, NO_RUNTIME] : [NO_RUNTIME],
      losses: gaps.map(({ message }) => message),
    },
    diagnostics: gaps,
  };
}

function requestEvents(request: AuditedRequest, etcdCalls: readonly EtcdCall[]): readonly TimedEvent[] {
  const { received, responded, status, attributes } = request;
  const from = String(attributes['k8s.caller']);
  const label = [attributes['http.request.method'], attributes['url.path']].join(' ');
  const call: Call = {
    id: received.traceId,
    from,
    to: API_SERVER,
    kind: 'call',
    label,
    time: received.startMs,
    attributes,
  };
  const events = [{ origin: received, event: call }, ...etcdCalls.flatMap((one) => etcdEvents(one, call))];
  if (responded === undefined) return events;
  const outcome =
    status === undefined
      ? { label: '' }
      : {
          status,
          label: `${status} ${STATUS_CODES[status] ?? ''}`.trim(),
          attributes: compact(attributes, { 'http.response.status_code': status }),
        };
  return [...events, { origin: responded, event: { ...replyTo(call, responded.endMs), ...outcome } }];
}

type Call = TimedEvent['event'] & Required<Pick<TraceEvent, 'id' | 'attributes'>>;

function etcdEvents({ span, operation, key, status }: EtcdCall, request: Call): readonly TimedEvent[] {
  const inherited = Object.entries(request.attributes).filter(([name]) => name.startsWith('k8s.'));
  const call: Call = {
    id: `${request.id}.${span.spanId}`,
    parent: request.id,
    from: API_SERVER,
    to: ETCD,
    kind: 'call',
    label: `${operation} ${key}`,
    time: Math.max(span.startMs, request.time),
    attributes: { ...Object.fromEntries(inherited), 'db.operation.name': operation, 'etcd.key': key },
  };
  return [
    { origin: span, event: call },
    { origin: span, event: { ...replyTo(call, span.endMs), status, label: STATUS_CODES[status] ?? '' } },
  ];
}

function replyTo({ id, from, to, time, attributes }: Call, endMs: number): Omit<TimedEvent['event'], 'label'> {
  return { from: to, to: from, kind: 'reply', replyTo: id, time: Math.max(time, endMs), attributes };
}
