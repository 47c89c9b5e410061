export { chooseByStart, hasEventLine, HEAD_CHARS, holdsPlainEvents, splitByFormat, type TextSink } from './detect.ts';
export { namesEventFields, objectOf, resemblesEvent } from './event-signs.ts';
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
export { decideReadings, type Decision } from './decide.ts';
export { FIELD_KEYS, type FieldMap } from './field-keys.ts';
export { problemOfField } from './field-map.ts';
export { FIELDS_MAX, RowReader, textFor } from './layout.ts';
export { domainsOf, hasSeveralLogs, withLogDomains } from './merge/domains.ts';
export { hashOfAttributes } from './merge/field-hashes.ts';
export { mergeRows } from './merge/merge.ts';
export { Rows } from './merge/rows.ts';
export { ONLY_EXCHANGES } from './messages.ts';
export {
  isLastPage,
  lossesIn,
  problemMarker,
  namesLimit,
  signsOfFullPage,
  signsOfMorePages,
  totalsIn,
  type Total,
} from './more-pages.ts';
export { OtherLines } from './other-lines.ts';
export { otherTexts } from './other-texts.ts';
export { isInFlight } from './receipts.ts';
export { createPlainSplitter } from './split.ts';
export { PlainStream, type SharedFile } from './stream.ts';
export { NumberSample } from './text-values/number-spelling.ts';
export { SAMPLE_CHARS, TextValues, type TextField } from './text-values/text-values.ts';
export { arrangedEvent, type Arrangement } from './timeline.ts';
