import type { Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf } from '../matching/content.ts';

/**
 * Tests whether an event has the label or request line of a message, whoever sent it. If the message has neither, the
 * test always fails.
 */
export function labelTestOf(match: Matcher): (event: TraceEvent) => boolean {
  if ((match.template ?? match.words ?? match.label) === undefined) return () => false;
  const content = contentOf(match);
  return (event) => content(event) !== null;
}
