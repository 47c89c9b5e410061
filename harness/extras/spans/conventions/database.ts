/** Database clients. */
import { memoize } from '../../../core/base/collections/index.ts';
import {
  allTexts,
  firstText,
  secondWord,
  unqualified,
  effectOfName,
  type Attributes,
  type Convention,
  type Effect,
} from '../../../core/operations/index.ts';
import { commandOfMethod, otherNamesOf } from './mongodb.ts';
import { serviceNames } from './rpc.ts';
import { analyzeSql, drawnJoins, splitStatements } from './sql-summary.ts';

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
/** What precedes the operation's name on the span of a batch. */
export const BATCH_PREFIX = /^(?:BATCH|PIPELINE|MULTI)\s+(?=\S)/iu;
/** Drivers record a statement's text on both its preparation and its execution. `PREPARE TRANSACTION` is a real statement. */
const PREPARATION = /^(?:[\w.]+[./:])?prepare(?:context|statement|d)?(?:$|\s(?!transaction\b))/iu;
const CONNECTION_OPERATION = /^(?:hello|isMaster|ping|sasl\w+|endSessions|buildInfo|killCursors)$/iu;
/** Go's drivers record these without a statement, as in `sql.tx.commit`. */
const CONTROL_SPAN = /(?:^|[./ ])(begin|commit|rollback|ping)(?:_?tx)?$/iu;

/** Labels a query by its verb and table. */
export const database: Convention = {
  name: 'database',
  protocol: 'database',
  peer: 'store',
  renamed: {
    'db.system.name': ['db.system', 'db.type'],
    'db.query.text': ['db.statement', 'sql.query', 'jdbc.query[0]'],
    'db.operation.name': ['db.operation'],
    'db.collection.name': ['db.sql.table', 'db.mongodb.collection', 'db.cassandra.table', 'aws.dynamodb.table_names'],
    'db.namespace': ['db.name', 'db.instance'],
  },
  recognizes: (attributes) => firstText(attributes, ['db.system.name', 'db.query.text']) !== undefined,
  labels(attributes, spanName) {
    const housekeeping = housekeepingOf(attributes, spanName);
    return housekeeping === undefined ? queryLabels(attributes) : [housekeeping];
  },
  peerNames(attributes) {
    const system = firstText(attributes, ['db.system.name']);
    const name = firstText(attributes, ['db.namespace']);
    return {
      own: [system, ...(COMMON_NAMES.get(system) ?? [])],
      generic: [
        ...serviceNames(firstText(attributes, ['rpc.service'])),
        'database',
        'db',
        ...(name === undefined ? [] : [`${name} db`, `${name} database`, name]),
      ],
    };
  },
  effect,
  internalSpan: 'call',
  absorbsHttp: true,
  isSameOperation,
  isPreparation: (_, spanName) => PREPARATION.test(spanName),
  isHousekeeping: (attributes, spanName) => housekeepingOf(attributes, spanName) !== undefined,
  split: (attributes) => withStatements(attributes, statementsOf),
  /** Only the verb, table and joins of a statement count. */
  phrasing(statement, withoutDetails) {
    const { summary: sql, housekeeping } = analyzeSql(statement);
    const words =
      sql?.table === undefined ? withoutDetails.replace(/^db\.(?=\w+\.)/u, '').split(/\s+/u, 2) : [sql.verb, sql.table];
    // Some SDKs hide statements. Such a span has the label `SELECT ?`.
    const hidden = [`${words[0] ?? ''} ?`];
    const joins = sql === null ? [] : drawnJoins(statement).map((table) => `JOIN ${unqualified(table)}`);
    if (joins.length > 0) return [[words.join(' '), ...joins], [words.join(' '), UNKNOWN_JOINS], hidden];
    return [
      ...(/[ .]/u.test(words.join(' ')) ? [[words.join(' ')], hidden] : []),
      ...(housekeeping ? [[housekeeping]] : []),
    ];
  },
  targetIn: secondWord,
  hidesTarget: (attributes) => {
    const labels = firstText(attributes, ['db.query.text']) === undefined ? queryLabels(attributes) : [];
    return labels.includes(`${labels[0] ?? ''} ?`);
  },
  isCommand: (word) => /^(?:select|insert|update|delete|merge|replace|upsert|drop|alter|truncate)$/iu.test(word),
  /** Many drivers name a span after the verb and the database, which may share its name with another table. */
  isNameMisleading(attributes, spanName) {
    const query = firstText(attributes, ['db.query.text']);
    const verb = query === undefined ? undefined : analysisOf(query).summary?.verb;
    const namespace = firstText(attributes, ['db.namespace']) ?? '';
    return verb !== undefined && [verb, `${verb} ${namespace}`.toUpperCase()].includes(spanName.toUpperCase());
  },
  hidesUrl: true,
  hasFixedLabel: (_, label) => /^(?:SELECT|INSERT|UPDATE|DELETE) [a-z_][\w.]*$/u.test(label),
};

const analysisOf = memoize(analyzeSql);
const statementsOf = memoize(splitStatements);

/** The operation without a batch prefix. The AWS SDKs record it as an RPC method. */
const operationOf = (attributes: Attributes): string | undefined =>
  firstText(attributes, ['db.operation.name', 'rpc.method'])?.replace(BATCH_PREFIX, '').split('/').at(-1);

const isMongo = (attributes: Attributes): boolean => String(attributes['db.system.name']).startsWith('mongo');

/** MongoDB's driver sends some commands to the pseudo-collection `$cmd`. */
const collectionsOf = (attributes: Attributes): string[] =>
  allTexts(attributes, ['db.collection.name']).filter((name) => name !== '$cmd');

function effect(attributes: Attributes, label: string): Effect {
  const [verb = ''] = label.split(' ', 1);
  const query = firstText(attributes, ['db.query.text']) ?? '';
  const { summary, selectEffect } = analysisOf(query);
  if (summary !== null && verb === 'SELECT') return selectEffect;
  if (summary !== null) return /^(?:INSERT|UPDATE|DELETE|ALTER)$/u.test(verb) ? 'write' : effectOfName(verb);
  // An aggregation may store its result, and Elasticsearch calls a write `index`.
  return /"\$(?:out|merge)"/u.test(query) || verb === 'index' ? 'write' : effectOfName(verb);
}

function isSameOperation(outer: Attributes, inner: Attributes): boolean {
  if (!isMongo(outer) || !isMongo(inner))
    return inner['db.query.text'] !== undefined && database.labels(outer, '')[0] === database.labels(inner, '')[0];
  const [command, sent] = [outer, inner].map((attributes) => commandOfMethod(operationOf(attributes) ?? ''));
  const [collection] = collectionsOf(inner);
  if (collection === undefined) return command !== undefined && command === sent;
  return collection === collectionsOf(outer)[0] && (command ?? sent) === sent;
}

function housekeepingOf(attributes: Attributes, spanName: string): string | undefined {
  const operation = operationOf(attributes);
  if (CONNECTION_OPERATION.test(operation ?? '')) return operation;
  const query = firstText(attributes, ['db.query.text']);
  if (query !== undefined) return analysisOf(query).housekeeping;
  return CONTROL_SPAN.exec(operation ?? spanName)?.[1]?.toUpperCase();
}

function queryLabels(attributes: Attributes): string[] {
  const query = firstText(attributes, ['db.query.text']);
  const summary = allTexts(attributes, ['db.query.summary']).map((text) => text.replace(BATCH_PREFIX, ''));
  const sql = query === undefined ? null : analysisOf(query).summary;
  const [summaryVerb, summaryTable] = summary[0]?.split(' ') ?? [];
  const verb = sql?.verb ?? operationOf(attributes) ?? summaryVerb;
  if (verb === undefined) return [];
  const procedures = allTexts(attributes, ['db.stored_procedure.name']);
  const named = [...collectionsOf(attributes), ...procedures];
  // Prefer the table in the statement, because some libraries put an SQL keyword into the attribute for the table.
  const main = sql?.table ?? named[0] ?? summaryTable;
  const tables = main === undefined ? [] : [...new Set([main, ...named])];
  if (tables.length === 0) return query === undefined ? [...summary, verb, `${verb} ?`] : [...summary, verb];
  const isCall = procedures.length > 0 || /^(?:CALL|EXEC|EXECUTE)$/u.test(verb);
  const labels: string[] = [];
  tables.forEach((table) => {
    labels.push(`${verb} ${unqualified(table)}`, `${verb} ${table}`, `${table}.${verb}`);
    if (isCall) labels.push(...['CALL ', 'EXEC ', 'EXECUTE ', ''].map((prefix) => prefix + unqualified(table)));
  });
  const methods = isMongo(attributes) ? otherNamesOf(verb) : [];
  const byMethod = methods.flatMap((method) => tables.flatMap((table) => [`${method} ${table}`, `${table}.${method}`]));
  labels.push(verb, ...summary, ...byMethod, ...methods, ...joinLabels(verb, query, summary[0]));
  return labels;
}

/** The label of a query whose span does not show which tables it joins. */
export const UNKNOWN_JOINS = 'JOIN ?';

/** Without the statement, its summary may list the tables: `SELECT posts comments`. */
function joinLabels(verb: string, query: string | undefined, summary = ''): string[] {
  if (!/^(?:SELECT|INSERT|UPDATE|DELETE)$/u.test(verb)) return [];
  const listed = summary.split(' ').slice(2);
  const tables = query === undefined ? (listed.length > 0 ? listed : null) : analysisOf(query).joins;
  return tables?.map((table) => `JOIN ${unqualified(table)}`) ?? [UNKNOWN_JOINS];
}

/** The attributes that describe a whole batch, and so none of its statements. */
const BATCH_KEYS = /^db\.(?:operation(?:\.name)?|collection\.name|sql\.table|query\.summary|statement)$/u;

/** The attributes of each statement, if `split` finds several in the span's text. */
export function withStatements(
  attributes: Attributes,
  split: (query: string) => readonly string[],
): readonly Attributes[] | undefined {
  const query = firstText(attributes, ['db.query.text']) ?? '';
  if (!/[;\n]/u.test(query)) return undefined;
  const statements = split(query);
  if (statements.length < 2) return undefined;
  const shared = Object.fromEntries(Object.entries(attributes).filter(([key]) => !BATCH_KEYS.test(key)));
  return statements.map((statement) => ({ ...shared, 'db.query.text': statement }));
}
