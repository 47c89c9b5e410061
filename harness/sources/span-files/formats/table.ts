import type { Read } from '../../../core/base/diagnostics/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { TRACE_SOURCES } from '../../table.ts';
import type { Span, SpanOrigin } from '../span.ts';
import type { DecoderOptions, SpanDecoder } from './decoder.ts';
import { isObject, objectOf, type DecodedSpans } from './fields.ts';
import { decodeJaegerJson, isJaegerJson } from './jaeger.ts';
import { decodeOtlpJson, isOtlpJson } from './otlp-json.ts';
import type { Wrapping } from './wrapping.ts';
import { decodeZipkinJson, isZipkinJson } from './zipkin.ts';

/** A file format that holds spans, as a sequence of JSON documents. */
export interface SpanFormat {
  readonly name: string;
  /** Recognizes a parsed document of this format. */
  readonly detect: (document: unknown) => boolean;
  /** Throws `MalformedSpans` if the document has the wrong structure. */
  readonly decode: (document: unknown, origin: SpanOrigin) => DecodedSpans;
  /** Replaces `decode` for a format whose documents depend on each other. One decoder reads all inputs. */
  readonly createDecoder?: (options: DecoderOptions) => SpanDecoder;
  /** If any input has this format, this replaces the standard conversion. It gets the spans of all inputs, in memory. */
  readonly convert?: (spans: readonly Span[]) => Read<Trace>;
  /** Reads files in which a log service has wrapped the documents. */
  readonly wrapping?: Wrapping;
  /** Replaces the error for an input without spans. */
  readonly whenEmpty?: { readonly message: string; readonly hint: string };
}

const HAR: SpanFormat = {
  name: 'HAR',
  detect(document) {
    const log = objectOf(document)['log'];
    return isObject(log) && ('entries' in log || 'creator' in log);
  },
  decode: (document, origin) => TRACE_SOURCES.spans().decodeHar(document, origin),
  createDecoder(options) {
    const { HarDecoder } = TRACE_SOURCES.spans();
    return new HarDecoder(options);
  },
};

/** The built-in formats, in detection order. OTLP protobuf is read by translating it to OTLP/JSON. */
export const spanFormats: readonly SpanFormat[] = [
  { name: 'OTLP', detect: isOtlpJson, decode: decodeOtlpJson },
  { name: 'Jaeger', detect: isJaegerJson, decode: decodeJaegerJson },
  { name: 'Zipkin', detect: isZipkinJson, decode: decodeZipkinJson },
  HAR,
];
