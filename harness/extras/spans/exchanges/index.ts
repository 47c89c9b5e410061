export type * from './exchange.ts';
export { BODY_BYTES_MAX } from './exchange.ts';
export { ExchangeConverter, exchangesToSpans } from './converter.ts';
export { gapPastProxy, GAPS, gapsOf, gapsOfEarlierProxy, withGaps } from './gaps.ts';
export { isAssetEntry, readHarEntry } from './har.ts';
export {
  BATCH,
  GUESSED_NAMES,
  HOUSEKEEPING,
  MESSAGE_CALL,
  MESSAGE_SENDER,
  OMITTED,
  REMOTE_PARENT,
  UNRECORDED_SERVER,
} from './operation.ts';
export { percentDecoded } from './secret-table.ts';
