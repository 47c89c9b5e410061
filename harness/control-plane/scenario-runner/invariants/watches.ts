/** The invariants on resource versions that let a client resume a watch. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { Breach, History } from './history.ts';

/** Finds a watch event whose object has another version than the change that it reports. */
export function* wrongWatchVersions({ events }: History): Generator<Breach> {
  for (const event of events) {
    const { 'k8s.object.resource_version': version, 'etcd.revision': revision } = event.attributes ?? {};
    if (version !== undefined && revision !== undefined && String(version) !== String(revision))
      yield {
        message: `${event.label} has resourceVersion ${version}, but reports revision ${revision}`,
        events: [event],
      };
  }
}

/**
 * Finds a change that a component received twice. The trace does not tell the watches of one component apart, so each
 * time that it starts afresh on a resource allows one more copy. A watch that it resumes allows none.
 */
export function* repeatedWatchEvents({ events }: History): Generator<Breach> {
  const starts = new Map<string, number>();
  const received = new Map<string, TraceEvent[]>();
  for (const event of events) {
    const { from, to, kind, label, attributes = {} } = event;
    const listed = `${from} ${startsAfresh(event) ?? ''}`;
    starts.set(listed, (starts.get(listed) ?? 0) + 1);
    const version = attributes['k8s.object.resource_version'];
    if (kind !== 'async' || from !== 'ApiServer' || version === undefined) continue;
    const copies = received.getOrInsertComputed(`${to} ${label} ${version}`, () => []);
    copies.push(event);
    if (copies.length > (starts.get(`${to} ${attributes['k8s.resource'] ?? '?'}`) ?? Infinity))
      yield {
        message: `${to} received "${label}" at version ${version} ${copies.length} times`,
        events: copies.slice(-2),
      };
  }
}

/** The resource of a list, or of a watch that starts at no version. */
function startsAfresh({ label, attributes = {} }: TraceEvent): string | undefined {
  const request = `${label}?${attributes['url.query'] ?? ''}`;
  const isResumed = /[?&]resourceVersion=[1-9]/.test(request) && /[?&]watch=/.test(request);
  return isResumed && !request.includes('sendInitialEvents=true') ? undefined : /^GET \S*?\/(\w+)\?/.exec(request)?.[1];
}
