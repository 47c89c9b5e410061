/** A source that joins several traces into one run gives their events the run's name as their trace ID. */
import { RUN_PREFIX } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { TRACE_KEY } from '../slicing/slices.ts';

/** The name of the requests that joined no run. */
export const UNJOINED_RUN = `${RUN_PREFIX}(no joining value)`;

/** Replaces the trace ID in the key of a run with the name and value that joined it. */
export function withJoiningValue(instance: InstanceVerdict): InstanceVerdict {
  const traceId = instance.key[TRACE_KEY];
  if (traceId?.startsWith(RUN_PREFIX) !== true) return instance;
  if (traceId === UNJOINED_RUN) return { ...instance, key: {} };
  const equals = traceId.indexOf('=');
  if (equals < 0) return { ...instance, key: {}, run: Number(traceId.slice(RUN_PREFIX.length + 1)) + instance.run - 1 };
  const name = traceId.slice(RUN_PREFIX.length, equals);
  return { ...instance, key: { [name === TRACE_KEY ? 'run' : name]: traceId.slice(equals + 1) } };
}
