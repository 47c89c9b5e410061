export { AttributeUses, isDecidedByShape, type ValuePlaces } from './attribute-uses.ts';
export { fitsBits } from './interned-matcher.ts';
export { NumberedStream, type NumberedStreamOptions } from './monitor.ts';
export { StreamChecker, type FailingInstance, type StreamFindings, type StreamOptions } from './monitor.ts';
export { isStreamable } from './supports.ts';
