export type * from './span.ts';
export { createResource } from './span.ts';
export { MalformedSpans } from './formats/fields.ts';
export type { DecodedSpans } from './formats/fields.ts';
export { decodeOtlpJson } from './formats/otlp-json.ts';
