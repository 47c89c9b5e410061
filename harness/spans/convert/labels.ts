/** The labels that people write on an arrow for each kind of span. The first label of a list becomes the event's label. */
import { summarizeSql, type SpanFacts } from '../../trace/index.ts';
import type { SpanAttributes } from '../span.ts';
import { allTexts, firstText } from './attributes.ts';
import { memoize } from './memoize.ts';

/** Labels for a message with these merged attributes. Empty if only the span's name describes it. */
export function labelsOf(protocol: SpanFacts['protocol'], attributes: SpanAttributes, name: string): string[] {
  switch (protocol) {
    case 'http':
      return httpLabels(attributes);
    case 'rpc':
      return rpcLabels(attributes, name);
    case 'database':
      return databaseLabels(attributes, name);
    case 'messaging':
      return allTexts(attributes, DESTINATION_KEYS).filter((text) => !UNNAMED_DESTINATION.test(text));
    case 'other':
      return [];
  }
}

const DESTINATION_KEYS = [
  // Celery sends all tasks to one queue by default, so only the task name distinguishes them.
  'celery.task_name',
  'messaging.rabbitmq.destination.routing_key',
  'messaging.rabbitmq.routing_key',
  'rabbit.routing_key',
  'messaging.destination.name',
  'messaging.destination.template',
  'messaging.destination.subscription.name',
  'kafka.topic',
  'rabbit.exchange',
  'rabbit.queue',
  'jms.queue',
  'jms.topic',
];
const UNNAMED_DESTINATION = /^(?:<default>|amq\.default)$/u;

function httpLabels(attributes: SpanAttributes): string[] {
  const method = String(attributes['http.request.method']).toUpperCase();
  const paths = allTexts(attributes, ['url.path', 'http.route', 'url.template']);
  return [...paths.map((path) => `${method} ${path}`), ...paths];
}

function rpcLabels(attributes: SpanAttributes, name: string): string[] {
  const parts = (firstText(attributes, ['rpc.method', 'grpc.method']) ?? name).split('/');
  const method = parts.at(-1) ?? name;
  const service = firstText(attributes, ['rpc.service']) ?? parts.at(-2);
  if (service === undefined) return [method];
  const qualified = [service, unqualified(service)].flatMap((one) => [`${one}/${method}`, `${one}.${method}`]);
  return [...qualified, `/${service}/${method}`, method];
}

const unqualified = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Whether a database system takes a command and a key instead of queries. */
export const isCache = (system: string | undefined): boolean => /^(?:redis|valkey|memcached)$/u.test(system ?? '');

const summaryOf = memoize(summarizeSql);

function databaseLabels(attributes: SpanAttributes, name: string): string[] {
  const query = firstText(attributes, ['db.query.text']);
  const operation = firstText(attributes, ['db.operation.name']);
  if (isCache(firstText(attributes, ['db.system.name']))) return cacheLabels(query ?? operation ?? name);
  const sql = query === undefined ? null : summaryOf(query);
  const verb = sql?.verb ?? operation;
  const table = firstText(attributes, ['db.collection.name']) ?? sql?.table;
  const summary = allTexts(attributes, ['db.query.summary']);
  if (verb === undefined) return summary;
  if (table === undefined) return query === undefined ? [...summary, verb, `${verb} ?`] : [...summary, verb];
  return [`${verb} ${unqualified(table)}`, `${verb} ${table}`, `${table}.${verb}`, verb, ...summary];
}

function cacheLabels(statement: string): string[] {
  const [word = '', key] = statement.trim().split(/\s+/u, 2);
  const command = word.toUpperCase();
  // SDKs replace hidden arguments with `?` or `[2 other arguments]`.
  return key === undefined || /^[?[]/u.test(key)
    ? [command, `${command} ?`]
    : [`${command} ${key}`, command, statement];
}
