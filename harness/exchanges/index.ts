export type * from './exchange.ts';
export { BODY_BYTES_MAX } from './exchange.ts';
export { exchangesToSpans, exchangeToSpans } from './converter.ts';
