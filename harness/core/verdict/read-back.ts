/** What a verdict says about the runs that were read back. */
import type { ReadCounts, Violation } from './types.ts';

/** Whether a read has shown it. Its topic then says what the read has found. */
export const isOfRead = ({ topic }: Violation): boolean => ['lost', 'stale', 'doubled'].includes(String(topic));

/** `runs read back: 75 confirmed, 16 unknown, 0 lost, 0 stale, 0 doubled`. */
export function readCountsText(counts: ReadCounts): string {
  const parts = Object.entries(counts).map(([name, count]) => `${count} ${name}`);
  return `runs read back: ${parts.join(', ')}`;
}
