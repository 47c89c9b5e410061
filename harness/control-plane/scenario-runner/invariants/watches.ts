/** The invariant on resource versions that lets a client resume a watch. */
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
