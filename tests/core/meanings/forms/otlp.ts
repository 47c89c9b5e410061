/** Writes spans as OTLP/JSON, and checks such a file. */
import {
  checkStream,
  openSpanSource,
  type Attribute,
  type Contract,
  type SpecVerdict,
  type StreamOptions,
} from '../../../../harness/index.ts';
import { onlyVerdictOf } from './result.ts';

/** A span. Its IDs are small numbers, and its times are positions on the clock of a run. */
export interface SpanSketch {
  readonly service: string;
  readonly name: string;
  readonly kind: (typeof KINDS)[number];
  readonly id: number;
  readonly parent: number | undefined;
  readonly start: number;
  readonly end: number;
  readonly isError: boolean;
  readonly attributes: Readonly<Record<string, Attribute | undefined>>;
}

const KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;
/** Far longer than any tolerance for imprecise timestamps. */
const TICK_MS = 1_000;
/** More positions and IDs than a run needs. */
const RUN_LENGTH = 1_000;

/** The trace ID of the run at a position in a file. */
export const traceIdOf = (position: number): string => (position + 1).toString(16).padStart(32, 'a');

/** One line of OTLP/JSON with the spans of the run at a position in a file. */
export function otlpLine(spans: readonly SpanSketch[], position: number): string {
  const resourceSpans = spans.map((span) => ({
    resource: { attributes: keyValues({ 'service.name': span.service }) },
    scopeSpans: [{ spans: [encodeSpan(span, position)] }],
  }));
  return JSON.stringify({ resourceSpans });
}

/** Reads the lines as a file of spans, and checks it. */
export async function checkOtlp(
  contract: Contract,
  lines: readonly string[],
  options: StreamOptions = {},
): Promise<SpecVerdict> {
  const source = await openSpanSource([{ name: 'spans.jsonl', read: () => [Buffer.from(lines.join('\n'))] }]);
  return onlyVerdictOf(await checkStream([contract], source, options).finally(source.dispose));
}

function encodeSpan(span: SpanSketch, position: number): object {
  const offset = (position + 1) * RUN_LENGTH;
  const idOf = (id: number): string => (offset + id).toString(16).padStart(16, '0');
  const timeOf = (tick: number): string => `${Date.UTC(2025, 0) + Math.round((offset + tick) * TICK_MS)}000000`;
  return {
    traceId: traceIdOf(position),
    spanId: idOf(span.id),
    parentSpanId: span.parent === undefined ? undefined : idOf(span.parent),
    name: span.name,
    kind: KINDS.indexOf(span.kind) + 1,
    startTimeUnixNano: timeOf(span.start),
    endTimeUnixNano: timeOf(span.end),
    attributes: keyValues(span.attributes),
    status: { code: span.isError ? 2 : 0 },
  };
}

const keyValues = (attributes: SpanSketch['attributes']): object[] =>
  Object.entries(attributes).flatMap(([key, value]) => (value === undefined ? [] : { key, value: anyValue(value) }));

function anyValue(value: Attribute): object {
  if (typeof value === 'number') return { intValue: String(value) };
  return typeof value === 'string' ? { stringValue: value } : { boolValue: value };
}
