export type * from './exchange.ts';
export { BODY_BYTES_MAX } from './exchange.ts';
export { ExchangeConverter, exchangesToSpans, type ExchangeOptions } from './converter.ts';
export { readHarEntry, type AttachmentReader } from './har.ts';
export {
  BATCH,
  HOUSEKEEPING,
  MESSAGE_CALL,
  MESSAGE_SENDER,
  OMITTED,
  REMOTE_PARENT,
  UNRECORDED_SERVER,
} from './operation.ts';
