/** Turns the statements that a driver records as span events into spans of their own. */
import { createHash } from 'node:crypto';
import { STATEMENT_EVENT, type Span, type SpanAttributes } from '../span.ts';

/** Whether an attribute holds the text of a statement. */
export const isStatementKey = (key: unknown): boolean => key === 'db.query.text' || key === 'db.statement';

/** A span event with a statement. */
export interface StatementEvent {
  readonly timeMs: number;
  readonly attributes: SpanAttributes;
}

/** An odd constant that spreads the positions of events over all 64 bits of an ID. */
const ID_STEP = 0x9e3779b97f4a7c15n;

/** A child span without duration for each event. A span that is itself a query gets none. */
export function statementSpans(parent: Span, events: readonly StatementEvent[]): Span[] {
  if (events.length === 0 || Object.keys(parent.attributes).some(isStatementKey)) return [];
  // Jaeger's reader keeps an ID that is not hexadecimal.
  const base = /^[\da-f]+$/u.test(parent.spanId)
    ? parent.spanId
    : createHash('sha256').update(parent.spanId).digest('hex');
  return events
    .filter(({ timeMs }) => timeMs > 0)
    .map(({ timeMs, attributes }, at) => ({
      ...parent,
      spanId: BigInt.asUintN(64, BigInt(`0x${base}`) + BigInt(at + 1) * ID_STEP)
        .toString(16)
        .padStart(16, '0'),
      parentSpanId: parent.spanId,
      name: 'query',
      kind: 'client',
      startMs: timeMs,
      endMs: timeMs,
      status: 'unset',
      attributes,
      links: [],
      scope: STATEMENT_EVENT,
    }));
}
