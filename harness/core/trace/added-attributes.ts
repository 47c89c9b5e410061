/** The attribute in which a translated event keeps its own text. */
export const RECORDED_TEXT = 'recorded.text';

/**
 * In an index: a number for the attributes that it drops, so that messages which differ only in those stay different.
 * No verdict shows an attribute with this prefix.
 */
export const FIELDS_MARK = 'asdrawn_fields';

/** The attribute `status.text` of a JSON-RPC response that has an `error` instead of a `result`. */
export const RPC_ERROR = 'JSON-RPC error';

/** The attribute in which an event keeps the line of the log that it was read from. */
export const LOG_TEXT = 'log_line';

/** How the trace ID starts that a source gives the events of a run which it has found, as in `run orderId=7`. */
export const RUN_PREFIX = 'run ';
