import { namesEventFields, readTraceText } from '../../core/trace/index.ts';

/** So much of a file is enough for `startsWithEvent`. */
export const START_BYTES = 16 * 1024;

/** The first object has a field that no span format has there. */
const STARTS_WITH_EVENT = /^\s*\[?\s*\{[^{}[\]]*"(?:from"\s*:|kind"\s*:\s*"begin")/;

/** An audit entry inside another record. It may have the body of a Secret, which the text of an event would show. */
const WRAPPED_AUDIT_ENTRY = /\\"auditID\\+":/;

/** Such a file needs none of the readers of spans, which would parse an object with all its events at once. */
export const startsWithEvent = (start: string): boolean =>
  !WRAPPED_AUDIT_ENTRY.test(start) &&
  (STARTS_WITH_EVENT.test(start) || (namesEventFields(start) && readTraceText(start, '').value.events.length > 0));
