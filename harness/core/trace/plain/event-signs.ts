/** Tells events from the other records of a log by the names of their fields. */
import { isObject, type JsonObject } from '../validate-record.ts';
import type { FieldMap } from './field-keys.ts';
import { compileFields } from './field-map.ts';
import { candidatesFor, fieldsOf, REQUIRED_ROLES, type Field } from './fields.ts';
import { RowReader } from './layout.ts';
import { isPacketList } from './packet-texts.ts';

/** The object that a JSON text holds. Empty if it holds something else, or is not JSON. */
export function objectOf(text: string): JsonObject {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}

/** Whether a value has two of a sender, a receiver and a text. The reader reports a missing third. */
export function resemblesEvent(value: unknown): boolean {
  const fields = isObject(value) ? fieldsOf(value) : [];
  return (
    REQUIRED_ROLES.filter((role) => candidatesFor(role, fields).length > 0).length > 1 ||
    isOwnView(fields) ||
    isPacketList(fields.map(({ name }) => name))
  );
}

const isOwnView = (fields: readonly Field[]): boolean =>
  candidatesFor('node', fields).length > 0 && candidatesFor('peer', fields).length > 0;

/** Like `resemblesEvent`, but the user's fields count too. */
export function eventTest(fields: FieldMap): (value: unknown) => boolean {
  const mapped = compileFields(fields);
  if (mapped.length === 0) return resemblesEvent;
  const rows = new RowReader(new Map(), mapped);
  return (value) => {
    const layout = isObject(value) ? rows.read(value)?.layout : undefined;
    const hasEnds = layout !== undefined && Math.min(layout.placeOf('sender'), layout.placeOf('receiver')) >= 0;
    return hasEnds || resemblesEvent(value);
  };
}

/** Whether a piece of JSON has names for a sender, a receiver and a text, at any depth. */
export function namesEventFields(text: string): boolean {
  const names = text.match(/(?<=")[\w.-]+(?="\s*:)/g) ?? [];
  const fields = fieldsOf(Object.fromEntries(names.map((name) => [name, name])));
  return REQUIRED_ROLES.every((role) => candidatesFor(role, fields).length > 0) || isOwnView(fields);
}
