export {
  HEAD_CHARS,
  holdsPlainEvents,
  namesEventFields,
  objectOf,
  resemblesEvent,
  splitByFormat,
  type TextSink,
} from './detect.ts';
export {
  cluesOf,
  decideKinds,
  inferKinds,
  inferredId,
  isInferredId,
  noSuchEvent,
  NOT_DRAWN,
  type Clues,
  type DrawnAs,
  type InferredKinds,
} from './kinds.ts';
export { RowReader, textFor } from './layout.ts';
export { ONLY_EXCHANGES } from './messages.ts';
export { isLastPage, lossesIn, problemMarker, signsOfMorePages, totalsIn, type Total } from './more-pages.ts';
export { isInFlight } from './receipts.ts';
export { createPlainSplitter } from './split.ts';
export { PlainStream } from './stream.ts';
export type { Arrangement } from './timeline.ts';
