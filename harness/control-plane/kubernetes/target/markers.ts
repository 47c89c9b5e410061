/** A run marks its start and end in the trace by reading a pod that does not exist. */
import type { SourcedEvent, Trace } from '../../../core/trace/index.ts';

/** The name of that pod. */
export const markerName = (moment: 'start' | 'end', runId: string): string => `asdrawn-${moment}-${runId}`;

/** Whether the path of a request has this name. */
export const mentions =
  (name: string) =>
  ({ event: { attributes, label } }: SourcedEvent): boolean =>
    String(attributes?.['url.path'] ?? label).includes(name);

/** Whether the event marks the start or end of any run. */
export const isMarker = (sourced: SourcedEvent): boolean =>
  (['start', 'end'] as const).some((moment) => mentions(`/pods/${markerName(moment, '')}`)(sourced));

/** Whether the event comes from an audit log. */
export const isAudited = ({ event }: SourcedEvent): boolean => event.attributes?.['k8s.audit.id'] !== undefined;

/** An audit log may be written in batches, so without markers its silence does not show that it has the whole run. */
export function isUnmarkedAuditLog({ events }: Trace): boolean {
  return events.some(isAudited) && !events.some(isMarker);
}
