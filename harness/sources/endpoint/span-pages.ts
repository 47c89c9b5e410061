/** Spans have no cursor and no fixed order. So a response replaces the one before it, if it has all the spans so far. */
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { objectOf } from '../../core/trace/plain/index.ts';
import type { Trace } from '../../core/trace/types.ts';
import type { JsonObject } from '../../core/trace/validate-record.ts';
import type { ByteInput } from '../files/index.ts';
import { readSpans, type Span, type SpanReadOptions, traceOfSpans } from '../span-files/index.ts';
import { inputOf } from './body.ts';

/** By path: how many traces Zipkin and Jaeger return if the request has no `limit`. */
const DEFAULT_LIMITS: readonly (readonly [RegExp, number])[] = [
  [/\/api\/v2\/traces\/?$/, 10],
  [/\/api\/traces\/?$/, 100],
];
const HOLDS_SPANS = /"(?:spans|traceI[dD]|entries|auditID)":/;

/** A page of spans that has been read. */
export interface SpanPage {
  /** The spans that no earlier page had. */
  readonly added: readonly Span[];
  /** The length of its list, whose items may be traces. */
  readonly count: number;
  /** What it says besides its spans. */
  readonly envelope: JsonObject;
  readonly errors: readonly Diagnostic[];
}

export class SpanPages {
  readonly #source: string;
  readonly #options: SpanReadOptions;
  readonly #ids = new Set<string>();
  #response = { pages: [] as ByteInput[], ids: new Set<string>() };
  #fullest = this.#response;

  constructor(source: string, options: SpanReadOptions) {
    this.#source = source;
    this.#options = options;
  }

  /** The pages of the response with the most spans. */
  get pages(): readonly ByteInput[] {
    return this.#fullest.pages;
  }

  /** Whether those pages lack a span that another response had. */
  get hasLostSpans(): boolean {
    return this.#fullest.ids.size < this.#ids.size;
  }

  /** Begins a response. The pages that its links lead to continue it. */
  start(): void {
    this.#response = { pages: [], ids: new Set() };
  }

  async read(content: Buffer): Promise<SpanPage> {
    const input = inputOf(this.#source, content);
    const { value: spans, diagnostics } = await readSpans(input, this.#options);
    const added = spans.filter((span) => !this.#ids.has(idOf(span)));
    for (const id of spans.map(idOf)) {
      this.#ids.add(id);
      this.#response.ids.add(id);
    }
    if (this.#ids.size > 0) this.#response.pages.push(input);
    if (this.#response.ids.size >= this.#fullest.ids.size) this.#fullest = this.#response;
    const errors = diagnostics.filter(({ severity }) => severity === 'error');
    return { added, errors, ...this.#around(content, spans.length) };
  }

  #around(content: Buffer, spanCount: number): Pick<SpanPage, 'count' | 'envelope'> {
    const { page } = objectOf(`{"page":${content.toString()}}`);
    const fields = Object.entries(Array.isArray(page) ? { data: page } : { ...(page as JsonObject | undefined) });
    const list: unknown = fields.find(([name]) => name === 'data')?.[1];
    const others = fields.filter(([name, value]) => !HOLDS_SPANS.test(JSON.stringify({ [name]: value })));
    const { pathname, searchParams } = new URL(this.#source);
    const limit = searchParams.get('limit') ?? DEFAULT_LIMITS.find(([path]) => path.test(pathname))?.[1];
    return {
      count: Array.isArray(list) ? list.length : spanCount,
      envelope: { ...Object.fromEntries(others), query: { limit } },
    };
  }
}

/** A span is passed on as one line. */
export const lineOfSpan = (span: Span): string => JSON.stringify(span);

/** The trace of such lines. */
export const traceOfSpanLines = (lines: readonly string[]): Trace =>
  traceOfSpans(lines.map((text, at) => ({ ...(JSON.parse(text) as Span), line: at + 1 })));

/** In Zipkin, the two sides of a call may share their ID. */
const idOf = ({ traceId, spanId, kind, resource }: Span): string => [traceId, spanId, kind, resource.service].join();
