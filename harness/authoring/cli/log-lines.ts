import type { Trace } from '../../core/trace/index.ts';
import { problem, type Problem } from '../../cli/files.ts';

/** An edit or an answer for an event would not say which line that event is. Null for any other trace. */
export function refusalOfLines(command: 'update' | 'review', { lines }: Trace): Problem | null {
  if (lines === undefined) return null;
  return problem(
    'CLI513',
    lines.log.sample[0]?.source ?? '--trace',
    `${command} needs senders and receivers, and this log has none`,
    'to say which lines are which arrow, run bind with the same arguments; if the diagram is wrong, edit it',
  );
}
