/** Makes a long log from a real program's short one: each copy has new IDs and later times. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Workload } from './workloads.ts';

const ID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|(?<=\b|0x)(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{12,}\b/g;
const ORDER_NUMBER = /(?<=\border )\d+/gi;
const TIME = /\b(\d{4}-\d\d-\d\d )?(\d\d:\d\d:\d\d)\b/g;
const SECONDS_PER_COPY = 20;

/** `folder` has `flow.mmd`, `truth.bindings.yaml` and `good.log`. */
export function repeatedLog(folder: string, count: number): Workload {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const log = read('good.log');
  const copies = Array.from({ length: Math.round(count / log.split('\n').length) }, (_, copy) => copyOf(log, copy));
  const files = { 'visit.mmd': read('flow.mmd'), 'visit.bindings.yaml': read('truth.bindings.yaml') };
  return { files: { ...files, 'logs/program.log': copies.join('') }, code: 0 };
}

const copyOf = (log: string, copy: number): string =>
  log
    .replace(ID, (id) => newId(id, copy))
    .replace(ORDER_NUMBER, (number) => String(Number(number) + 100 * copy))
    .replace(TIME, (whole, date: string | undefined, time: string) => {
      const ms = Date.parse(`${date?.trim() ?? '2027-01-01'}T${time}Z`) + 1000 * SECONDS_PER_COPY * copy;
      return new Date(ms)
        .toISOString()
        .replace('T', ' ')
        .slice(19 - whole.length, 19);
    });

function newId(id: string, copy: number): string {
  const digits = createHash('sha256').update(`${id} ${copy}`).digest('hex');
  return id.replace(/[\da-f]/g, (_, at: number) => digits.charAt(at % digits.length));
}
