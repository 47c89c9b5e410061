/** Names each run after the value that joined it. The name is the trace ID of its events while they are checked. */
import type { InstanceVerdict } from '../../verdict/index.ts';
import { TRACE_KEY } from '../slicing/slices.ts';
import type { Run } from './types.ts';

const PREFIX = 'run ';
const VALUE_LENGTH_MAX = 48;

/** The name of the requests that joined no run. */
export const UNJOINED_RUN = `${PREFIX}(no joining value)`;

/** A distinct name for each run, such as `run state=af0ifjsldkj`. A run without a value has its position: `run #3`. */
export function runNames(runs: readonly Run[]): string[] {
  const counts = new Map<string, number>();
  return runs.map(({ joinedBy: [value], isUnjoined }, index) => {
    if (isUnjoined === true) return UNJOINED_RUN;
    if (value === undefined) return `${PREFIX}#${index + 1}`;
    const name = `${PREFIX}${value.name}=${value.text.slice(0, VALUE_LENGTH_MAX)}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count === 1 ? name : `${name} #${count}`;
  });
}

/** Replaces the trace ID in the key of a run with the name and value that joined it. */
export function withJoiningValue(instance: InstanceVerdict): InstanceVerdict {
  const traceId = instance.key[TRACE_KEY];
  if (traceId?.startsWith(PREFIX) !== true) return instance;
  if (traceId === UNJOINED_RUN) return { ...instance, key: {} };
  const equals = traceId.indexOf('=');
  if (equals < 0) return { ...instance, key: {}, run: Number(traceId.slice(PREFIX.length + 1)) + instance.run - 1 };
  const name = traceId.slice(PREFIX.length, equals);
  return { ...instance, key: { [name === TRACE_KEY ? 'run' : name]: traceId.slice(equals + 1) } };
}
