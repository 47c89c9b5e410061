/** Writes an execution as plain events. */
import type { Entry, Fields, Flag } from './model.ts';

const EPOCH_MS = 1_700_000_000_000;

export interface LogFile {
  readonly source: string;
  readonly text: string;
}

/** The node that records an entry. */
export const nodeOf = ({ message, end }: Entry): string => (end === 'send' ? message.from : message.to);

const hasReceipts = (flags: readonly Flag[]): boolean => flags.includes('per-node') || flags.includes('both-ends');

export function writeLogs(log: readonly Entry[], flags: readonly Flag[]): LogFile[] {
  const recorded = hasReceipts(flags) ? log : log.filter(({ end }) => end === 'send');
  const files = Map.groupBy(recorded, (entry) => (flags.includes('per-node') ? nodeOf(entry).toLowerCase() : 'trace'));
  return [...files].map(([name, entries]) => ({
    source: `${name}.jsonl`,
    text: entries.map((entry) => `${JSON.stringify(recordOf(entry, flags))}\n`).join(''),
  }));
}

function recordOf(entry: Entry, flags: readonly Flag[]): Fields {
  const { from, to, text, fields, request } = entry.message;
  const skewMs = flags.includes('per-node') ? (nodeOf(entry).charCodeAt(0) * 37) % 200 : 0;
  return {
    ...(flags.includes('times') && { ts: EPOCH_MS + Math.round(entry.time * 10) + skewMs }),
    from,
    to,
    message: text,
    ...(hasReceipts(flags) && { direction: entry.end }),
    ...(flags.includes('trace-ids') && request !== undefined && { traceId: `trace-${request}` }),
    ...fields,
  };
}
