/** Tries one mapping of fields on the first records of a trace, and sorts them into messages and other records. */
import type { JsonObject } from '../validate-record.ts';
import { Converter } from './convert.ts';
import { isEvent } from './detect.ts';
import { namesEventFields } from './event-signs.ts';
import type { FieldMap } from './field-keys.ts';
import { celName, compileFields, readsField, valueField, type MappedField } from './field-map.ts';
import { candidatesFor, foldField, lastPartOf, type Role } from './fields.ts';
import { isFilteredOut, RowReader, textNamed, type Layout, type Row } from './layout.ts';
import { PREFIX_FIELDS } from './log-lines.ts';
import { missingRoles, quotedText } from './messages.ts';
import { readingOf, type Reading } from './reading.ts';

/** What a record is. `unread`: it may be a message. */
type Sort =
  | { readonly kind: 'message' }
  | { readonly kind: 'other' }
  | { readonly kind: 'unread'; readonly why: string };

/** The first records under one mapping. */
export interface Trial {
  readonly fields: FieldMap;
  readonly reading: Reading;
  /** All records but markers, and for each its number among the given ones. */
  readonly rows: ReadonlyMap<Row, number>;
  /** The records with a sender and a receiver. */
  readonly routed: readonly Row[];
  /** Those that have a single reading. */
  readonly messages: readonly Row[];
  readonly converter: Converter;
  /** Sorts any record of the trace. */
  readonly sort: (row: Row, converter: Converter) => Sort;
}

/** The names under which a log has its own writer on every line. */
export const WRITER_NAME =
  /^(?:log)?(?:service|actor|component|node|host|self|local|me|pod|container|process|replica|instance|app|nid|pid)(?:id|name|addr|address)?$/;

const OTHER: Sort = { kind: 'other' };
const MESSAGE: Sort = { kind: 'message' };

/** `hasMore`: further records follow. `values`: the fields that get no role by their names. */
export function tryFields(
  objects: readonly JsonObject[],
  fields: FieldMap,
  hasMore = false,
  values: readonly string[] = [],
): Trial {
  const mapped = [...compileFields(fields), ...values.map(valueField)];
  const reader = new RowReader(new Map(), mapped);
  const rows = new Map<Row, number>();
  objects.forEach((written, number) => {
    const row = reader.read(written);
    if (row !== undefined && isEvent(written, row)) rows.set(row, number);
  });
  const isWanted = (row: Row): boolean => !isFilteredOut(row, mapped) && !isBehindText(row, mapped);
  const routed = [...rows.keys()].filter((row) => hasRoute(row.layout) && isWanted(row));
  const reading = readingOf(routed, hasMore, mapped);
  const converter = new Converter(reading, {});
  const sort = sorterOf(routed, reading);
  const messages = routed.filter((row) => sort(row, converter).kind === 'message' && !converter.rivalsIn(row));
  return { fields, reading, rows, routed, messages, converter, sort };
}

const hasRoute = ({ placeOf }: Layout): boolean => placeOf('sender') >= 0 && placeOf('receiver') >= 0;

/** In `dropped {…}` or `// {…}`, the text may say that the message did not happen. */
const isBehindText = (row: Row, mapped: readonly MappedField[]): boolean =>
  row.layout.names[row.layout.names.length - 1] === PREFIX_FIELDS.text &&
  textNamed(PREFIX_FIELDS.text, row) !== '' &&
  !mapped.some((field) => readsField(field, PREFIX_FIELDS.text));

function sorterOf(routed: readonly Row[], reading: Reading): Trial['sort'] {
  const { mapped } = reading;
  const mayBeMessage = messageSigns(routed, reading);
  return (row, converter) => {
    if (row.failure !== undefined) return { kind: 'unread', why: row.failure };
    if (isFilteredOut(row, mapped)) return OTHER;
    const missing = converter.missingIn(row);
    if (missing.length > 0) return mayBeMessage(row) ? { kind: 'unread', why: lackOf(missing, row) } : OTHER;
    if (isBehindText(row, mapped))
      return { kind: 'unread', why: `its record follows the text ${quotedText(textNamed(PREFIX_FIELDS.text, row))}` };
    return MESSAGE;
  };
}

/** Says which roles a record lacks, and which fields it has. */
const lackOf = (missing: readonly Role[], { layout }: Row): string =>
  missingRoles(
    missing,
    layout.fields.map(({ name }) => name),
  );

/** Whether a record that lacks a role has something that only messages have. */
function messageSigns(routed: readonly Row[], { mapped, constants }: Reading): (row: Row) => boolean {
  const ends = endNamesOf(routed, mapped);
  const byLayout = new WeakMap<Layout, boolean>();
  const hasSign = (layout: Layout): boolean =>
    layout.placeOf('filter') >= 0 ||
    layout.fields.some(({ name }) => ends.has(celName(name))) ||
    hasEndsElsewhere(layout);
  // Every line of a logger has its `name`.
  const textOf = ({ layout: { fields, candidatesFor: named }, texts: all }: Row): string | undefined => {
    const own = fields.filter(({ name, folded }) => folded !== 'name' || !constants.has(name));
    return all[named('text', own)[0]?.at ?? -1];
  };
  let texts: ReadonlySet<string | undefined> | undefined;
  return (row) => {
    texts ??= new Set(routed.flatMap((one) => textOf(one) ?? []));
    return byLayout.getOrInsertComputed(row.layout, () => hasSign(row.layout)) || texts.has(textOf(row));
  };
}

/** The fields from which messages have their sender and receiver, apart from the name of the log's writer. */
function endNamesOf(routed: readonly Row[], mapped: readonly MappedField[]): ReadonlySet<string> {
  const columns = [...new Set(routed.map(({ layout }) => layout))].flatMap((layout) => [
    ...layout.candidatesFor('sender'),
    ...layout.candidatesFor('receiver'),
  ]);
  const names = columns.flatMap(({ name }) => mapped.find(({ source }) => source === name)?.reads ?? celName(name));
  return new Set(names.filter((name) => !WRITER_NAME.test(foldField(lastPartOf(name)))));
}

/** A sender and a receiver under other names than in the messages, in a nested object, or in JSON inside a string. */
function hasEndsElsewhere({ fields }: Layout): boolean {
  const byLastPart = fields.map((field) => ({ ...field, folded: foldField(lastPartOf(field.name)) }));
  const named = byLastPart.filter(({ folded }) => !WRITER_NAME.test(folded) && folded !== 'caller');
  const hasEnds = candidatesFor('sender', named).length > 0 && candidatesFor('receiver', named).length > 0;
  return hasEnds || fields.some(({ value }) => namesEventFields(value));
}
