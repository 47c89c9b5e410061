/** Checked access to the fields of parsed JSON, shared by the span formats. */
import type { Attribute, CallsFacts } from '../../../core/trace/index.ts';
import type { Span, SpanAttributes, SpanKind, SpanStatus } from '../span.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

/** The spans of one document or request. */
export interface DecodedSpans {
  readonly spans: Span[];
  /** One reason for each span that was invalid and left out. */
  readonly rejected: string[];
  /** One sentence for each entry that was invalid, but that no check needs. */
  readonly skipped?: readonly string[];
  /** The traces of the invalid spans, where their IDs are valid. */
  readonly damagedTraceIds?: string[];
  /** Set if the document itself says that spans are missing from it. */
  readonly loss?: string;
  /** The facts about the source, from a recording of function calls. */
  readonly calls?: CallsFacts;
}

/** Thrown by a decoder when the input does not have the format's structure. Readers turn it into a diagnostic or a response. */
export class MalformedSpans extends Error {}

export const NONE: readonly never[] = Object.freeze([]);

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A list of objects. An absent list is empty. */
export function objectsOf(value: unknown, field: string): readonly JsonObject[] {
  if (value === undefined || value === null) return NONE;
  if (Array.isArray(value) && value.every(isObject)) return value;
  throw new MalformedSpans(`"${field}" must be an array of objects`);
}

/** The objects in a list, without checking the rest. */
export const listOf = (value: unknown): readonly JsonObject[] => (Array.isArray(value) ? value.filter(isObject) : NONE);

export const objectOf = (value: unknown): JsonObject => (isObject(value) ? value : {});

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

export const TRACE_ID_DIGITS = 32;
export const SPAN_ID_DIGITS = 16;

/** By character code: 0 for "0", 1 for other lowercase hexadecimal digits, and 2 for the rest. */
const DIGIT_CLASSES = Uint8Array.from({ length: 128 }, (_, code) =>
  code === 0x30 ? 0 : /[1-9a-f]/.test(String.fromCharCode(code)) ? 1 : 2,
);
const HEX = /^[0-9a-f]+$/i;
const ZEROS = /^0*$/;
const BASE64 = /^[\w+/-]+={1,2}$/;

/** Normalizes a hexadecimal or base64 ID. Returns undefined if it is absent or zero, and null if it is invalid. */
export function idOf(value: unknown, digits: number): string | undefined | null {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'string') return null;
  if (value.length === digits && isNormalId(value)) return value;
  if (ZEROS.test(value)) return undefined;
  if (HEX.test(value)) return value.length <= digits ? value.toLowerCase().padStart(digits, '0') : null;
  return BASE64.test(value) ? idOf(Buffer.from(value, 'base64').toString('hex'), digits) : null;
}

/** Uses a table because a regular expression mispredicts a branch on every other random digit. */
function isNormalId(text: string): boolean {
  let classes = 0;
  for (let at = 0; at < text.length; at++) classes |= DIGIT_CLASSES[text.charCodeAt(at)] ?? 2;
  return classes === 1;
}

/** Reduces any JSON value to an attribute; see `SpanAttributes`. */
export function attributeOf(value: unknown): Attribute | undefined {
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (value === undefined || value === null) return undefined;
  return Array.isArray(value) && value.length === 1 ? attributeOf(value[0]) : JSON.stringify(value);
}

/** Adds a decoded span, or the reason why it is invalid. */
export function addSpan(decoded: DecodedSpans, span: Span | string): void {
  if (typeof span === 'string') decoded.rejected.push(span);
  else decoded.spans.push(span);
}

export const invalidField = (spanName: string, field: string): string =>
  `span ${JSON.stringify(spanName.slice(0, 80))} has no valid "${field}"`;

/** Like `idOf`, for formats whose tools also write free-form IDs. These are kept as they are. */
export const lenientIdOf = (value: unknown, digits: number): string | undefined => {
  const id = idOf(value, digits);
  return id === null ? textOf(value) || undefined : id;
};

/** Reads a span kind from a Jaeger tag or a Zipkin field. */
export function kindOfName(value: unknown): SpanKind {
  const name = textOf(value).toLowerCase();
  return name === 'server' || name === 'client' || name === 'producer' || name === 'consumer' ? name : 'internal';
}

/** Reads the status from Jaeger or Zipkin tags. */
export function statusOfTags({ error, 'otel.status_code': code }: SpanAttributes): SpanStatus {
  if (code === 'OK') return 'ok';
  return code === 'ERROR' || (error !== undefined && String(error) !== 'false') ? 'error' : 'unset';
}

export const scopeOfTags = (tags: SpanAttributes): string =>
  textOf(tags['otel.scope.name'] ?? tags['otel.library.name']);
