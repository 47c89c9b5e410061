/**
 * Request header: id of the call's event, which the client has already recorded as sent.
 */
export const REQUEST_ID_HEADER = 'x-asdrawn-id';

/** Response header: id of the reply's event; the client records its arrival. */
export const REPLY_ID_HEADER = 'x-asdrawn-reply-id';

/**
 * Request header of a watch, with the value `1`. The client records receipts, so each line must carry its event ID as
 * `asdrawn`.
 */
export const WATCH_HEADER = 'x-asdrawn-watch';
