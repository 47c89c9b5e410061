import type { Cause } from '../client/index.ts';
import type { Attributes, Recorder } from '../tracing/index.ts';

/** A key that the controller manager passes from its queue to one of its controllers. */
export interface HandOver {
  readonly to: string;
  readonly label: string;
  readonly causes: readonly Cause[];
  /** In order of priority. The first one among the causes becomes the event's `k8s.resource`. */
  readonly resources: readonly string[];
  readonly attributes: Attributes;
}

export const MANAGER = 'ControllerManager';

/** Records the hand-over as an instantaneous event, and returns the event's ID. */
export function handOver(
  recorder: Pick<Recorder, 'pass'>,
  { to, label, causes, resources, attributes }: HandOver,
): string {
  const resource = resources.find((name) => causes.some((cause) => cause.resource === name)) ?? resources.at(-1) ?? '';
  return recorder.pass({
    from: MANAGER,
    to,
    kind: 'async',
    label,
    parent: causes.findLast((cause) => cause.resource === resource)?.id,
    causes: causes.map(({ id }) => id).filter((id) => id !== undefined),
    attributes: { ...attributes, 'k8s.resource': resource },
  });
}
