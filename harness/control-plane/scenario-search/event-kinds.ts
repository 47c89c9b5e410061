/** Names the events of a control plane without the names of their objects, so that two runs can be compared. */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';

/** A request as the fault `hold` takes it, such as `StartContainer` or `WATCH /api/v1/pods`. */
export function requestPattern({ label, attributes }: TraceEvent): string {
  const pattern = withoutNames(label);
  return String(attributes?.['url.query']).includes('watch=true') ? pattern.replace(/^GET/, 'WATCH') : pattern;
}

const withoutNames = (label: string): string =>
  label.replace(/\b(pods|replicasets|deployments|nodes)\/[^/]+(?:\/(?!status|binding|scale)[^/]+)?/, '$1/*');

/**
 * The pairs of events that follow each other on the lifeline of a component, such as a watch event that arrives between
 * a request and its reply. A run with a new pair has taken a component through an order that no earlier run did.
 */
export function eventPairs({ events }: Trace): readonly string[] {
  const patterns = new Map<string, string>();
  const latest = new Map<string, string>();
  const pairs = new Set<string>();
  for (const { event } of events) {
    const component = event.from === 'ApiServer' || event.from === 'Docker' ? event.to : event.from;
    if (OUTSIDE_COMPONENTS.has(component)) continue;
    const kind = `${event.kind} ${patterns.getOrInsertComputed(event.label, () => withoutNames(event.label))}`;
    pairs.add(`${component}: ${latest.get(component) ?? 'start'}, ${kind}`);
    latest.set(component, kind);
  }
  return [...pairs];
}

const OUTSIDE_COMPONENTS: ReadonlySet<string> = new Set(['User', 'Etcd', 'ApiServer']);
