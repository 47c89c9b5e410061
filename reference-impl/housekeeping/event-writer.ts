import { createHash } from 'node:crypto';
import type { KubernetesEvent, KubernetesObject } from '../api/index.ts';
import { type ApiClient, type Environment, EVENTS, isRefused, timestamp } from '../client/index.ts';
import { withCause } from '../tracing/index.ts';

type RecordEvent = NonNullable<Environment['recordEvent']>;

/** Default number of events that may wait to be written. */
export const QUEUED_EVENTS_MAX = 1000;
const NAME_PREFIX_MAX = 200;
const WARNING = /^(?:Failed|BackOff)/;

/**
 * Writes the Event objects that `kubectl events` shows, one at a time and in the background. As in Kubernetes they are
 * best effort: a failed write is reported and not retried. A repeated event raises the count of the first.
 */
export function createEventWriter(
  environment: Environment,
  client: ApiClient,
  pendingMax: number = QUEUED_EVENTS_MAX,
): RecordEvent {
  let queue = Promise.resolve();
  let pending = 0;
  return (component, object, reason, message) => {
    if (pending >= pendingMax) {
      environment.report(
        component,
        `dropped a ${reason} event, because ${pendingMax} are waiting; raise --max-queued-events`,
      );
      return;
    }
    const time = timestamp(environment.clock.now());
    const details = { source: { component }, reason, message, firstTimestamp: time, lastTimestamp: time };
    pending++;
    queue = queue
      .then(() => withCause(undefined, () => write(client, object, details)))
      .catch((error: unknown) => {
        // NotFound means that the namespace was deleted.
        if (!isRefused(error, 'NotFound')) environment.report(component, `cannot write an event: ${String(error)}`);
      })
      .finally(() => pending--);
  };
}

type Details = Required<Pick<KubernetesEvent, 'source' | 'reason' | 'message' | 'firstTimestamp' | 'lastTimestamp'>>;

async function write(client: ApiClient, object: KubernetesObject, details: Details): Promise<void> {
  const { name, namespace = 'default', uid } = object.metadata;
  const digest = createHash('sha256').update([uid, details.reason, details.message].join()).digest('hex');
  const metadata = { namespace, name: `${name.slice(0, NAME_PREFIX_MAX).replace(/\W+$/, '')}.${digest.slice(0, 16)}` };
  try {
    await client.create(EVENTS, {
      apiVersion: 'v1',
      kind: 'Event',
      metadata,
      involvedObject: { apiVersion: object.apiVersion, kind: object.kind, namespace, name, uid },
      type: WARNING.test(details.reason) ? 'Warning' : 'Normal',
      count: 1,
      ...details,
    });
  } catch (error) {
    if (!isRefused(error, 'AlreadyExists')) throw error;
    const first = await client.get(EVENTS, metadata);
    const patch = { count: (first.count ?? 1) + 1, lastTimestamp: details.lastTimestamp };
    await client.patch(EVENTS, first, patch, { type: 'merge' });
  }
}
