import type { Trace } from '../../core/trace/index.ts';
import { problem, type Problem } from '../../cli/files/files.ts';

/** An edit for an event would not say which line that event is. Null for any other trace. */
export function refusalOfLines({ lines }: Trace): Problem | null {
  if (lines === undefined) return null;
  return problem(
    'CLI513',
    lines.log.sample[0]?.source ?? '--trace',
    'update needs senders and receivers, and this log has none',
    'to say which lines are which arrow, run review with the same arguments; if the diagram is wrong, edit it',
  );
}
