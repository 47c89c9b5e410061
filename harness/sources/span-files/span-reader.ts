import { hasErrors, type Diagnostic, type Read } from '../../core/base/diagnostics/index.ts';
import type { CallsFacts } from '../../core/trace/index.ts';
import { mergeCallsFacts } from './formats/calls-facts.ts';
import { MalformedSpans, type DecodedSpans } from './formats/fields.ts';
import type { DecoderOptions, SpanDecoder } from './formats/decoder.ts';
import { spanFormats, type SpanFormat } from './formats/table.ts';
import { contentOf, headOf, type ByteInput } from '../files/index.ts';
import { documentsOf, HEAD_BYTES, type Document } from './framing/documents.ts';
import { isHarHead } from './framing/har-splitter.ts';
import { isProtobuf } from './framing/protobuf-splitter.ts';
import { DOCUMENT_BYTES_MAX } from './limits.ts';
import { SharingParsers } from './sharing/sharing-parsers.ts';
import type { Span, SpanOrigin } from './span.ts';
import { unwrappedDocumentsOf } from './wrapped-input.ts';

/** Options for reading span files. */
export interface SpanReadOptions extends DecoderOptions {
  /** The formats to recognize. Default: `spanFormats`. */
  readonly formats?: readonly SpanFormat[];
  /** The largest line, list element or protobuf message. Default: 256 MiB. */
  readonly documentBytesMax?: number | undefined;
  /** The files may still be growing, so a truncated last document is a warning instead of an error. */
  readonly partial?: boolean | undefined;
  /** Reads large OTLP files much faster. Spans and events with equal attributes then share one frozen object. */
  readonly shareAttributes?: boolean | undefined;
}

/** Reads all spans of an OTLP, Jaeger, Zipkin or HAR input, gzipped or not, into memory. */
export async function readSpans(input: ByteInput, options: SpanReadOptions = {}): Promise<Read<readonly Span[]>> {
  const reader = new SpanReader(options);
  const batches: (readonly Span[])[] = [];
  for await (const spans of reader.read(input)) batches.push(spans);
  const spans = [...batches.flat(), ...reader.finish()];
  return { value: reader.revise(spans), diagnostics: reader.diagnostics };
}

/** Recognizes a span file whose first document is damaged. */
const SPAN_FIELD = /"(?:resourceSpans|resource_spans|scopeSpans|operationName|localEndpoint)"\s*:/;

/** The bodies in an audit log may be Secrets. A damaged or wrapped one must not be quoted, as a plain log would be. */
const AUDIT_FIELDS = [/"auditID\\?":/, /"requestReceivedTimestamp\\?":/];

/** Detects by content whether an input holds spans. Read errors are thrown. */
export async function holdsSpans(input: ByteInput, { formats = spanFormats }: SpanReadOptions = {}): Promise<boolean> {
  if (await startsWithSpans(input, formats)) return true;
  return (await unwrappedDocumentsOf(input, formats, DOCUMENT_BYTES_MAX)) !== undefined;
}

async function startsWithSpans(input: ByteInput, formats: readonly SpanFormat[]): Promise<boolean> {
  const head = await headOf(contentOf(input), HEAD_BYTES);
  if (isProtobuf(head)) return true;
  const text = head.toString('latin1', 0, HEAD_BYTES);
  if (AUDIT_FIELDS.every((field) => field.test(text))) return true;
  if (isHarHead(text) && /"(?:creator|entries)"/.test(text)) return true;
  if (!/^\s*[[{]/.test(text)) return SPAN_FIELD.test(text);
  for await (const document of documentsOf(input, DOCUMENT_BYTES_MAX)) {
    if (document.kind !== 'parsed') return SPAN_FIELD.test(text);
    if (!isEmpty(document.value)) return formats.some(({ detect }) => detect(document.value));
  }
  return false;
}

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0;

const isOfAny = (formats: readonly SpanFormat[], document: Document): boolean =>
  document.kind === 'parsed' && formats.some(({ detect }) => detect(document.value));

const DIAGNOSTICS_PER_CODE_MAX = 5;
const LOSSES_MAX = 20;
const FORMAT_HINT =
  'export the spans again as OTLP, Jaeger JSON, Zipkin v2 JSON or HAR, with no other text in the file';

/** Streams the spans of several inputs, and collects the problems found in them. */
export class SpanReader {
  readonly diagnostics: Diagnostic[] = [];
  readonly formatsSeen = new Set<SpanFormat>();
  /** Set if an input is a recording of function calls. */
  calls: CallsFacts | undefined;
  readonly #losses = new Set<string>();
  readonly #decoders = new Map<SpanFormat, SpanDecoder>();
  readonly #options: SpanReadOptions;
  readonly #sharing: SharingParsers | undefined;
  #invalidSpans = 0;
  #latestFormat: SpanFormat | undefined;

  constructor(options: SpanReadOptions) {
    this.#options = options;
    this.#sharing = options.shareAttributes === true ? new SharingParsers() : undefined;
  }

  /** One sentence for each reason why spans are known to be missing. */
  get losses(): readonly string[] {
    const count = this.#invalidSpans;
    return [
      ...this.#losses,
      ...(count === 0 ? [] : [`${count} invalid ${count === 1 ? 'span was' : 'spans were'} rejected`]),
    ];
  }

  /** Yields the spans of each document. Stops at the first error. */
  read(input: ByteInput): AsyncGenerator<readonly Span[]> {
    const { formats = spanFormats, documentBytesMax = DOCUMENT_BYTES_MAX } = this.#options;
    return this.#read(input.name, documentsOf(input, documentBytesMax, this.#sharing), async (first) =>
      isOfAny(formats, first) ? undefined : unwrappedDocumentsOf(input, formats, documentBytesMax),
    );
  }

  /** `reopen` gets the first document, and may replace all documents. So an unwrapped file is still parsed only once. */
  async *#read(
    source: string,
    documents: AsyncIterable<Document>,
    reopen?: (first: Document) => Promise<AsyncIterable<Document> | undefined>,
  ): AsyncGenerator<readonly Span[], void> {
    let origin = { source, line: 1 };
    let isFirst = true;
    this.#latestFormat = undefined;
    try {
      for await (const document of documents) {
        const unwrapped = isFirst ? await reopen?.(document) : undefined;
        if (unwrapped !== undefined) return yield* this.#read(source, unwrapped);
        isFirst = false;
        origin = { source, line: document.line };
        yield this.#spansOf(document, origin);
        if (hasErrors(this.diagnostics)) return;
      }
    } catch (error) {
      if (error instanceof MalformedSpans) this.#reportMalformed(origin, error.message);
      else
        this.#report(origin, {
          code: 'SPN404',
          message: `cannot be read: ${String(error).replace(/^\w*Error: /, '')}`,
          hint: 'check that the file is complete and not damaged',
        });
    }
  }

  /** Returns the spans that had to wait for the last input. */
  finish(): readonly Span[] {
    return [...this.#decoders.values()].flatMap((decoder) => decoder.finish());
  }

  /** Corrects spans with what was read after them. Call it after `finish`, and before any span is used. */
  revise(spans: readonly Span[]): readonly Span[] {
    if (this.#decoders.size === 0) return spans;
    return [...this.#decoders.values()].reduce((all, decoder) => all.map((span) => decoder.revise(span)), spans);
  }

  #decode(document: unknown, origin: SpanOrigin): DecodedSpans {
    const format = this.#formatOf(document);
    const decoder = this.#decoders.get(format) ?? format.createDecoder?.(this.#options);
    if (decoder !== undefined) this.#decoders.set(format, decoder);
    return (decoder ?? format).decode(document, origin);
  }

  #spansOf(document: Document, origin: SpanOrigin): readonly Span[] {
    switch (document.kind) {
      case 'parsed':
        return isEmpty(document.value) ? [] : this.#accept(this.#decode(document.value, origin), origin);
      case 'malformed':
        this.#reportMalformed(origin, document.reason, document.hint);
        return [];
      case 'lost':
        this.#losses.add(document.reason);
        this.#report(origin, { code: 'SPN405', severity: 'warning', message: document.reason, hint: document.hint });
        return [];
      case 'truncated':
        this.#losses.add(`the end of ${origin.source} is truncated`);
        this.#report(origin, {
          code: 'SPN402',
          severity: this.#options.partial === true ? 'warning' : 'error',
          message: 'the last document in the file is truncated or invalid',
          hint: 'wait until the file is completely written; --partial checks the part before this point',
        });
        return [];
      case 'too-large':
        this.#report(origin, {
          code: 'SPN403',
          message: `a document is larger than ${this.#options.documentBytesMax ?? DOCUMENT_BYTES_MAX} bytes`,
          hint: 'export smaller batches, one per line, or raise --max-batch-mb',
        });
        return [];
    }
  }

  #formatOf(document: unknown): SpanFormat {
    const formats = this.#options.formats ?? spanFormats;
    const format = formats.find(({ detect }) => detect(document));
    if (format === undefined)
      throw new MalformedSpans(
        `this document is in none of the span formats (${formats.map(({ name }) => name).join(', ')})`,
      );
    this.formatsSeen.add(format);
    this.#latestFormat = format;
    return format;
  }

  #accept({ spans, rejected, skipped = [], loss, calls }: DecodedSpans, origin: SpanOrigin): readonly Span[] {
    if (calls !== undefined) this.calls = mergeCallsFacts(this.calls, calls);
    if (loss !== undefined && this.#losses.size < LOSSES_MAX) this.#losses.add(loss);
    this.#invalidSpans += rejected.length;
    for (const message of skipped)
      this.#report(origin, {
        code: 'SPN409',
        severity: 'warning',
        message,
        hint: 'if an arrow names it, record again',
      });
    const message = rejected[0] ?? loss;
    if (message !== undefined)
      this.#report(origin, {
        code: 'SPN405',
        severity: 'warning',
        message,
        hint: 'the check cannot pass while a part of the recording is missing; fix the cause and record again',
      });
    return spans;
  }

  #reportMalformed(origin: SpanOrigin, message: string, hint = this.#latestFormat?.wrapping?.hint): void {
    this.#report(origin, { code: 'SPN401', message, hint: hint ?? FORMAT_HINT });
  }

  #report(
    { source, line }: SpanOrigin,
    problem: Pick<Diagnostic, 'code' | 'message' | 'hint'> & Partial<Diagnostic>,
  ): void {
    if (this.diagnostics.filter(({ code }) => code === problem.code).length < DIAGNOSTICS_PER_CODE_MAX)
      this.diagnostics.push({ severity: 'error', file: source, line, column: 1, ...problem });
  }
}
