import { namesEventFields, readTraceText } from '../../core/trace/index.ts';

/** So much of a file is enough for `startsWithEvent`. */
export const START_BYTES = 16 * 1024;

/** The first object has a field that no span format has there. */
const STARTS_WITH_EVENT = /^\s*\[?\s*\{[^{}[\]]*"(?:from"\s*:|kind"\s*:\s*"begin")/;

/** Such a file needs none of the readers of spans, which would parse an object with all its events at once. */
export const startsWithEvent = (start: string): boolean =>
  STARTS_WITH_EVENT.test(start) || (namesEventFields(start) && readTraceText(start, '').value.events.length > 0);
