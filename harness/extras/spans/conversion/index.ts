/** Converts spans to trace events. The conversion is pure and does not depend on any diagram. */
import { sequenceEvents } from '../events/index.ts';
import type { SourcedEvent } from '../../../core/trace/index.ts';
import { operationsOf } from './operations/passes.ts';
import type { Span } from '../../../sources/span-files/span.ts';
import { convertCalls, isRecordedCall } from './calls.ts';
import { Clocks } from './clocks.ts';
import { collectEvents } from './walk.ts';

export { linkedTraceIds } from './operations/messaging.ts';

/**
 * Converts the spans of one trace, together with the traces that `linkedTraceIds` joins to it. The events of each trace ID are
 * adjacent in the result. They use at most two positions each, starting at `firstSeq`.
 */
export function convertTrace(spans: readonly Span[], firstSeq = 1): SourcedEvent[] {
  if (spans.every(isRecordedCall)) return convertCalls(spans, firstSeq);
  const nodes = operationsOf(spans);
  const events: SourcedEvent[] = [];
  for (const trace of collectEvents(nodes, new Clocks(spans)))
    for (const event of sequenceEvents(trace, firstSeq + 2 * events.length)) events.push(event);
  return events;
}
