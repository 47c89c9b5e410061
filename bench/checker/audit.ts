import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

const FOLDER = 'tests/operators/cases/real-operator';
const NAMES = /blog|shop/g;
const MINUTE_MS = 60_000;

export const AUDIT_DIAGRAM = `${FOLDER}/flow.mmd`;

/** Repeats the audit log of a real operator with new names and times, and returns the number of its objects. */
export function writeAuditLog(file: string, entries: number): number {
  const recorded = gunzipSync(readFileSync(`${FOLDER}/audit.log.gz`)).toString();
  // The policy of the guide logs each request once.
  const lines = recorded.split('\n').filter((line) => line.includes('"ResponseComplete"'));
  const copies = Math.ceil(entries / lines.length);
  writeFileSync(file, '');
  for (let copy = 0; copy < copies; copy++) {
    const later = (time: string): string =>
      new Date(Date.parse(`${time}Z`) + copy * MINUTE_MS).toISOString().slice(0, 19);
    const text = lines
      .join('\n')
      .replace(NAMES, `$&${copy}`)
      .replaceAll('"auditID":"', `$&${copy}`)
      .replace(/(?<=Timestamp":").{19}/g, later);
    appendFileSync(file, `${text}\n`);
  }
  return copies * new Set(recorded.match(NAMES)).size;
}
