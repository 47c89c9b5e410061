/** Default limits for span input. docs/reference/limits.md lists them with their flags. */

/** One line, list element or protobuf message of a file. */
export const DOCUMENT_BYTES_MAX = 256 * 1024 * 1024;
/** Spans that must be in memory together: one trace and the traces linked to it. */
export const GROUP_SPANS_MAX = 1_000_000;
/** Trace IDs in one run. This is close to the capacity of a JavaScript `Map`, so it cannot be raised. */
export const TRACES_MAX = 16_000_000;
