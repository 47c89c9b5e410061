/** Finds the audit entries in a record of an export: in any field, as an object or as JSON behind a prefix. */
import { entryOfAksRow, isAksRow } from './aks-table.ts';
import { isAuditDocument } from './entries.ts';
import { DAMAGED, LEVELS_MAX, missingPages, TOO_DEEP, type Loss } from './export-losses.ts';
import { textAt, valueAt } from './json.ts';
import { parseOrUndefined } from './parse-json.ts';

/** An entry, or a sign that entries are missing. */
export type Found = { readonly kind: 'parsed'; readonly value: unknown } | Loss;

/** JSON behind at most a time, a stream and a flag. The text of other streams may have JSON later in its line. */
const STARTS_AS_JSON = /^\s*(?:\S+\s+){0,3}"?\{\s*(?:\\?"|$)/;
/** An entry behind a longer prefix, or a part of an entry. */
const ENTRY_FIELD = /"(?:auditID|stageTimestamp)\\*":|"audit\.k8s\.io\\*\/v1/;
/** A line that is one quoted string, or else the first brace. */
const JSON_START = /^".*"\s*$|\{/;

/** The field that names the stream of a record, and the field that holds its line. */
const STREAM_FIELDS = [
  ['logStreamName', 'message'],
  ['@logStream', '@message'],
  ['category', 'properties'],
  ['Category', 'log_s'],
] as const;
const AUDIT_STREAM = /^kube-(?:apiserver-)?audit/;

/** Records of other streams give nothing. */
export function findEntries(value: unknown, levels: number = LEVELS_MAX): readonly Found[] {
  if (levels === 0) return [TOO_DEEP];
  if (typeof value === 'string') return entriesInText(value, levels);
  if (Array.isArray(value)) return value.flatMap((element) => findEntries(element, levels - 1));
  if (isAuditDocument(value)) return foundEntry(value);
  return isAksRow(value) ? foundEntry(entryOfAksRow(value)) : entriesInFields(value ?? {}, levels);
}

const foundEntry = (value: unknown): readonly Found[] =>
  value === undefined ? [DAMAGED] : [{ kind: 'parsed', value }];

function entriesInText(text: string, levels: number): readonly Found[] {
  if (![STARTS_AS_JSON, ENTRY_FIELD].some((sign) => sign.test(text))) return [];
  const value = parseOrUndefined(text.slice(Math.max(0, text.search(JSON_START))));
  return value === undefined ? [DAMAGED] : findEntries(value, levels - 1);
}

function entriesInFields(record: object, levels: number): readonly Found[] {
  const fields = Object.entries(record).map(([name, value]: [string, unknown]) => ({
    name,
    value,
    found: findEntries(value, levels - 1),
  }));
  const found = fields.flatMap((field) => field.found);
  if (found.length === 0 && isOfAuditStream(record)) return [DAMAGED];
  const lists = fields.map(({ value }) => value).filter((value) => Array.isArray(value));
  if (lists.length === 0) return found;
  // The bodies of entries may have any field, such as `next`.
  const others = fields.filter((field) => field.found.length === 0 && !Array.isArray(field.value));
  const envelope = Object.fromEntries(others.map(({ name, value }) => [name, value]));
  return [...found, ...missingPages(envelope, lists.flat().length)];
}

const isOfAuditStream = (record: object): boolean =>
  STREAM_FIELDS.some(
    ([stream, line]) => AUDIT_STREAM.test(textAt(record, stream) ?? '') && valueAt(record, line) !== undefined,
  );
