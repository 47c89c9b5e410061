/** Database and cache clients. */
import { allTexts, firstText, unqualified } from './attributes.ts';
import type { Attributes, Convention } from './convention.ts';
import { memoize } from './memoize.ts';
import { summarizeSql } from './sql-summary.ts';

const DATABASE_KEYS = ['db.system.name', 'db.system', 'db.type', 'db.query.text', 'db.statement', 'sql.query'];

const COMMON_NAMES = new Map<string | undefined, readonly string[]>([
  ['postgresql', ['postgres', 'pg']],
  ['mongodb', ['mongo']],
  ['mongoose', ['mongodb', 'mongo']],
  ['mssql', ['sql server']],
  ['microsoft.sql_server', ['sql server', 'mssql']],
  ['oracle.db', ['oracle']],
  ['aws.dynamodb', ['dynamodb', 'dynamo']],
  ['dynamodb', ['dynamo']],
  ['elasticsearch', ['elastic', 'es']],
]);

/** Labels a query by its verb and table, and a cache command by its name and key. */
export const database: Convention = {
  name: 'database',
  protocol: 'database',
  peer: 'store',
  absorbsHttp: true,
  recognizes: (attributes) => firstText(attributes, DATABASE_KEYS) !== undefined,
  labels: databaseLabels,
  peerNames(attributes) {
    const system = firstText(attributes, ['db.system.name']);
    return {
      own: [system, ...(COMMON_NAMES.get(system) ?? [])],
      generic: isCache(system) ? ['cache'] : ['database', 'db'],
    };
  },
  /** Only the verb and table of a statement count, or the command and key of a cache operation. */
  phrasing(statement, withoutDetails) {
    const sql = summarizeSql(statement);
    const words = sql?.table === undefined ? withoutDetails.split(/\s+/u, 2) : [sql.verb, sql.table];
    // Some SDKs hide keys and statements. Such a span has the label `GET ?`.
    return [[words.join(' ')], [`${words[0] ?? ''} ?`]];
  },
  hidesUrl: (attributes) => attributes['rpc.system.name'] === 'aws-api',
  hasFixedLabel: (_, label) => /^(?:SELECT|INSERT|UPDATE|DELETE) [a-z_][\w.]*$/u.test(label),
};

/** Whether a database system takes a command and a key instead of queries. */
const isCache = (system: string | undefined): boolean => /^(?:redis|valkey|memcached)$/u.test(system ?? '');

const summaryOf = memoize(summarizeSql);

function databaseLabels(attributes: Attributes, name: string): string[] {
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
