import type { Span, SpanOrigin } from '../span.ts';
import type { DecodedSpans } from './fields.ts';

/** Options for a `SpanDecoder`. */
export interface DecoderOptions {
  /** The part of each HTTP body or stream message that is read. Default: 1 MiB. */
  readonly bodyBytesMax?: number | undefined;
}

/** Decodes documents that depend on each other. */
export interface SpanDecoder {
  readonly decode: (document: unknown, origin: SpanOrigin) => DecodedSpans;
  /** Returns the spans that had to wait for the last document. */
  readonly finish: () => readonly Span[];
  /** Corrects a span with what later documents revealed. */
  readonly revise: (span: Span) => Span;
}
