/** Reads span attributes under their current and older semantic-convention names. */
import type { Attribute } from '../trace/index.ts';
import type { Attributes } from './convention.ts';

/** The first of these attributes that has a value, as text. */
export function firstText(attributes: Attributes, names: readonly string[]): string | undefined {
  for (const name of names) {
    const value = attributes[name];
    if (value !== undefined && value !== '') return String(value);
  }
  return undefined;
}

/** The values of all of these attributes, as text. */
export function allTexts(attributes: Attributes, names: readonly string[]): string[] {
  return names.map((name) => String(attributes[name] ?? '')).filter((text) => text !== '');
}

/** The last part of a dotted name. */
export const unqualified = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Each current name with the names that it replaced. */
const RENAMED: readonly (readonly [string, readonly string[]])[] = [
  ['http.request.method', ['http.method']],
  ['url.full', ['http.url']],
  ['db.system.name', ['db.system', 'db.type']],
  ['db.query.text', ['db.statement', 'sql.query']],
  ['db.operation.name', ['db.operation']],
  ['db.collection.name', ['db.sql.table', 'db.mongodb.collection', 'db.cassandra.table', 'aws.dynamodb.table_names']],
  ['db.namespace', ['db.name', 'db.instance']],
  ['rpc.system.name', ['rpc.system']],
  ['messaging.destination.name', ['messaging.destination', 'messaging.source.name', 'message_bus.destination']],
];
const CURRENT_NAMES = new Map(RENAMED.flatMap(([name, older]) => older.map((old) => [old, name] as const)));

const URL_PARTS = /^(?:[a-z][a-z\d+.-]*:\/\/(?:[^/?#]*@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?/iu;

/** The host and port of a URL. */
export const authorityOf = (url: string | undefined): string | undefined => URL_PARTS.exec(url ?? '')?.[1];

/** Merges the attributes of the spans of one message, later ones winning, and adds the current name of each older one. */
export function mergeAttributes(sources: readonly Attributes[]): Attributes {
  const merged: Record<string, Attribute> = {};
  for (const source of sources) {
    for (const name in source) {
      const value = source[name];
      if (value === undefined) continue;
      merged[name] = value;
      const current = CURRENT_NAMES.get(name);
      if (current !== undefined) merged[current] = source[current] ?? value;
    }
    addHttpAttributes(merged, source);
  }
  return merged;
}

function addHttpAttributes(merged: Record<string, Attribute>, source: Attributes): void {
  const status = Number(source['http.response.status_code'] ?? source['http.status_code']);
  if (Number.isInteger(status)) merged['http.response.status_code'] = status;
  if (source['url.path'] !== undefined) return;
  const target = firstText(source, ['http.target', 'url.full', 'http.url', 'http.path']);
  if (target === undefined) return;
  const [, , path = '', query] = URL_PARTS.exec(target) ?? [];
  merged['url.path'] = path === '' ? '/' : path;
  if (query !== undefined) merged['url.query'] = query;
}
