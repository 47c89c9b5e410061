/** Reads the values in the text of an event by their places: for `book(bookingId, note)`, `book(1, x)` has the ID 1. */
import { foldValueName, isFieldOrConstant, unquoted, type DrawnCall } from '../../contract/index.ts';
import type { Fields, FieldValues } from './field-values.ts';
import { isHidden } from './placeholder-values.ts';

const NAMED = /^[\p{L}_][\p{L}\p{N}_.-]*\s*(?:=|:\s)/u;

/** Adds the fields that an event has nowhere else. With another number of arguments, the places say nothing. */
export function addByPlace(
  values: FieldValues,
  fields: Fields,
  calls: readonly DrawnCall[],
  texts: readonly string[],
): void {
  const found = calls.filter((call) => call.arguments.length === texts.length).flatMap((call) => valuesOf(call, texts));
  for (const [field, text] of found) {
    const hasOnePlace = found.every(([other, value]) => other !== field || value === text);
    if (hasOnePlace) values[fields.numberOf(field)] ??= unquoted(text);
  }
}

/** A text that repeats the drawn name, or hides the value, has none. */
function valuesOf(call: DrawnCall, texts: readonly string[]): (readonly [field: string, text: string])[] {
  return texts.flatMap((text, at) => {
    const drawn = call.arguments[at];
    if (drawn?.field === undefined || drawn.kind === 'constant' || isFieldOrConstant(drawn.text)) return [];
    if (NAMED.test(text) || isHiddenScalar(text)) return [];
    return [drawn.text, drawn.field].map(foldValueName).includes(foldValueName(text))
      ? []
      : [[drawn.field, text] as const];
  });
}

const isHiddenScalar = (text: string): boolean => isHidden(text.replace(/^\[(.*)\]$/su, '$1'));
