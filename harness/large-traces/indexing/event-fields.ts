import { traceEventSchema } from '../../core/trace/schema.ts';

/** The scanner's numbers for the string fields of an event. */
export const FROM = 0;
export const TO = 1;
export const LABEL = 2;
export const ID = 3;
export const REPLY_TO = 4;
export const PARENT = 5;
export const TRACE_ID = 6;
export const DOMAIN = 7;
export const RECEIVED_DOMAIN = 8;
export const TEXT_FIELDS = 9;
/** The numeric and other fields. */
export const SEQ = 9;
export const RECEIVED_SEQ = 10;
export const STATUS = 11;
export const TIME = 12;
export const RECEIVED_TIME = 13;
export const KIND = 14;
export const POINT = 15;
export const ATTRIBUTES = 16;
/** A field that sends its line to the JSON parser. */
const NEEDS_PARSER = 17;
/** A user-defined field, which is skipped. */
export const OTHER = 18;

const FIELDS: ReadonlyMap<string, number> = new Map([
  ['from', FROM],
  ['to', TO],
  ['label', LABEL],
  ['id', ID],
  ['replyTo', REPLY_TO],
  ['parent', PARENT],
  ['traceId', TRACE_ID],
  ['domain', DOMAIN],
  ['receivedDomain', RECEIVED_DOMAIN],
  ['seq', SEQ],
  ['receivedSeq', RECEIVED_SEQ],
  ['status', STATUS],
  ['time', TIME],
  ['receivedTime', RECEIVED_TIME],
  ['kind', KIND],
  ['point', POINT],
  ['attributes', ATTRIBUTES],
  ['isKindInferred', NEEDS_PARSER],
]);
/** The number of a field. Schema fields that are not listed above need the JSON parser. */
export const fieldOf = (name: string): number =>
  FIELDS.get(name) ?? (Object.hasOwn(traceEventSchema.definitions.event.properties, name) ? NEEDS_PARSER : OTHER);
export const MANDATORY = (1 << SEQ) | (1 << FROM) | (1 << TO) | (1 << KIND) | (1 << LABEL);
/** The fields that must not be empty. */
export const NON_EMPTY =
  (1 << FROM) | (1 << TO) | (1 << ID) | (1 << REPLY_TO) | (1 << PARENT) | (1 << TRACE_ID) | (1 << RECEIVED_DOMAIN);

/** The kinds and points of events, by the scanner's numbers. */
export const EVENT_KINDS = ['call', 'reply', 'async', 'lost', 'self'] as const;
export const EVENT_POINTS = ['send', 'receive', 'both'] as const;
