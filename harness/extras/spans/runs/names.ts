/** Names each run after the value that joined it. The name is the trace ID of its events while they are checked. */
import { UNJOINED_RUN } from '../../../core/checker/summary/joined-runs.ts';
import { RUN_PREFIX } from '../../../core/trace/index.ts';
import type { Run } from './types.ts';

const VALUE_LENGTH_MAX = 48;

/** A distinct name for each run, such as `run state=af0ifjsldkj`. A run without a value has its position: `run #3`. */
export function runNames(runs: readonly Run[]): string[] {
  const counts = new Map<string, number>();
  return runs.map(({ joinedBy: [value], isUnjoined }, index) => {
    if (isUnjoined === true) return UNJOINED_RUN;
    if (value === undefined) return `${RUN_PREFIX}#${index + 1}`;
    const name = `${RUN_PREFIX}${value.name}=${value.text.slice(0, VALUE_LENGTH_MAX)}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count === 1 ? name : `${name} #${count}`;
  });
}
