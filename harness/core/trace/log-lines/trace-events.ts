/** Turns the messages that records stand for into the events of a trace. */
import { KIND_WORDS, normalizeStatus } from '../normalize-record.ts';
import { attributeName } from '../plain/convert.ts';
import type { FieldMap } from '../plain/field-keys.ts';
import { valuesOf, type MappedField } from '../plain/field-map.ts';
import type { Draft } from '../plain/kinds.ts';
import type { Attribute } from '../types.ts';
import type { LineEvent } from './events.ts';
import type { Fields } from './fields.ts';

const NO_MESSAGE = /^(?:|false|0)$/i;

/** Adds the roles that `--field` reads from the record. Empty if `isMessage` leaves the record out. */
export function withMappedRoles(event: LineEvent, mapped: readonly MappedField[]): readonly LineEvent[] {
  if (mapped.length === 0) return [event];
  const values = [...event.fields.values()];
  const texts = values.map((value) => String(value ?? ''));
  const { found } = valuesOf(mapped, { names: [...event.fields.keys()], values, texts });
  const roles: FieldMap = Object.fromEntries(mapped.map(({ key }, at) => [key, found[at]?.[1]]));
  return NO_MESSAGE.test(roles.isMessage ?? 'true') ? [] : [{ ...event, ...roles }];
}

/** `hasLinks`: events refer to each other. Otherwise an `id` is only a value, which several lines may have. */
export function traceEventOf(line: LineEvent, position: number, hasLinks: boolean): Draft {
  const { sender: from, receiver: to, text: label, status, traceId, seq = '' } = line;
  const kind = KIND_WORDS.get(line.kind?.toLowerCase() ?? (line.isOneWay === true ? 'async' : undefined));
  const event: Draft = {
    seq: /^\d{1,15}$/.test(seq) ? Number(seq) : position,
    from,
    to,
    kind: kind ?? 'call',
    label,
    attributes: attributesOf(line.fields),
  };
  if (kind === undefined) event.isKindInferred = true;
  if (traceId) event.traceId = traceId;
  if (status) normalizeStatus(event, status);
  return hasLinks ? withLinks(event, line) : event;
}

function withLinks(event: Draft, line: LineEvent): Draft {
  for (const role of ['id', 'parent', 'replyTo'] as const) if (line[role]) event[role] = line[role];
  return event;
}

function attributesOf(fields: Fields): Record<string, Attribute> {
  const attributes: Record<string, Attribute> = {};
  for (const [name, value] of fields) if (value !== null) attributes[attributeName(name)] = value;
  return attributes;
}
