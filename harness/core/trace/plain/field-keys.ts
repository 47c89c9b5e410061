/** The keys with which a user says which field of a record is which. */

/** The role of each key. */
export const ROLES = {
  sender: 'sender',
  receiver: 'receiver',
  text: 'text',
  kind: 'kind',
  time: 'time',
  seq: 'position',
  status: 'status',
  traceId: 'trace ID',
  id: 'ID',
  parent: 'parent',
  replyTo: 'call',
  node: 'node',
  peer: 'peer',
  isMessage: 'filter',
} as const;

/**
 * Says where the records of a log have each part of an event. A value is a field's path, such as `body.type`, or a CEL
 * expression over the fields. The empty string says that the records have no such field.
 */
export type FieldMap = { readonly [Key in keyof typeof ROLES]?: string };

/** The keys of a `FieldMap`. */
export const FIELD_KEYS: readonly string[] = Object.keys(ROLES);
