/** The example in `docs/examples/log`: overlapping writes, batches, and cumulative answers. */
import { appendFileSync, readFileSync } from 'node:fs';

export const VALUES_DIAGRAM = 'docs/examples/log/write.mmd';
const EXAMPLE_LOG = 'docs/examples/log/good.jsonl';
const WRITES_PER_COPY = 2;

/** Repeats the example's log with new keys and indexes, up to about this many events. Returns the number of writes. */
export function writeLogWithValues(file: string, events: number): number {
  const lines = readFileSync(EXAMPLE_LOG, 'utf8').trim().split('\n');
  const copies = Math.ceil(events / lines.length);
  for (let copy = 0; copy < copies; copy++) {
    const renumber = (name: string, value: unknown): unknown => {
      if (typeof value === 'number') return value + copy * WRITES_PER_COPY;
      return name === 'key' ? `${String(value)}${copy}` : value;
    };
    appendFileSync(file, lines.map((line) => `${JSON.stringify(JSON.parse(line, renumber))}\n`).join(''));
  }
  return copies * WRITES_PER_COPY;
}
