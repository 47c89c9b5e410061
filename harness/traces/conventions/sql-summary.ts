/** The verb of an SQL statement in upper case, and its main table without quotes. */
export interface SqlSummary {
  readonly verb: string;
  readonly table: string | undefined;
}

const VERB =
  /^\s*(?:WITH\b.*?\b(?=SELECT\b|INSERT\b|UPDATE\b|DELETE\b))?(SELECT|INSERT|UPDATE|DELETE|MERGE|REPLACE|UPSERT|CALL|EXEC|EXECUTE|CREATE|DROP|ALTER|TRUNCATE|BEGIN|START|COMMIT|ROLLBACK)\b/isu;
const COMMENT_OR_STRING = /\/\*.*?\*\/|--[^\n]*|'[^']*'/gsu;
const AFTER_FROM = /\bFROM\s+(?:ONLY\s+)?([\p{L}_][\p{L}\p{N}_.$]*)/iu;
const AFTER_VERB =
  /^\s+(?:(?:INTO|TABLE|ONLY|IGNORE|OR|REPLACE|IF|NOT|EXISTS|TRANSACTION)\b\s*)*([\p{L}_][\p{L}\p{N}_.$]*)?/iu;

/** Only this many characters of a statement are read. */
const STATEMENT_MAX = 10_000;

/** Finds the verb and table of a statement. Returns null if the text is not SQL. */
export function summarizeSql(statement: string): SqlSummary | null {
  const text = statement
    .slice(0, STATEMENT_MAX)
    .replace(COMMENT_OR_STRING, ' ')
    .replace(/["`[\]]/gu, '');
  const outer = withoutParentheses(text);
  const [head, word] = VERB.exec(outer) ?? [];
  if (head === undefined || word === undefined) return null;
  const verb = word.toUpperCase();
  const rest = outer.slice(head.length);
  const isFrom = verb === 'SELECT' || verb === 'DELETE';
  const table = isFrom ? (AFTER_FROM.exec(rest) ?? AFTER_FROM.exec(text)) : AFTER_VERB.exec(rest);
  return { verb: verb === 'START' ? 'BEGIN' : verb, table: table?.[1] };
}

const NAME = '[\\p{L}_][\\p{L}\\p{N}_.$]*';
const TABLE = new RegExp(
  `(?:\\b(?:FROM|JOIN|STRAIGHT_JOIN|USING|UPDATE)[\\s(]+(?:ONLY\\s+)?|,\\s*)(?!SELECT\\b|LATERAL\\b)(${NAME})`,
  'giu',
);
/** From `FROM` or `UPDATE` to the next clause or subquery. A comma there separates tables. */
const TABLE_LIST =
  /\b(?:FROM|UPDATE|JOIN|STRAIGHT_JOIN)\b.*?(?=\b(?:SELECT|WHERE|SET|GROUP|ORDER|LIMIT|RETURNING|UNION)\b|$)/gisu;

/**
 * The tables that a statement reads besides its main table: by a join, a list of tables or a subquery. Null if the statement
 * is cut off, so that there may be others.
 */
export function joinedTables(statement: string): readonly string[] | null {
  if (statement.length > STATEMENT_MAX || /(?:\.{3}|…)$/u.test(statement)) return null;
  const text = statement.replace(COMMENT_OR_STRING, ' ').replace(/["`[\]]/gu, '');
  const tables = [...text.matchAll(TABLE_LIST)].flatMap(([list]) =>
    [...list.matchAll(TABLE)].map(([, name = '']) => name),
  );
  const main = tables.indexOf(summarizeSql(statement)?.table ?? '');
  return [...new Set(tables.filter((_, at) => at !== main))];
}

const DRAWN_JOIN = new RegExp(
  `\\b(JOIN)\\s+(?:(?:with|to|on|the)\\s+)*(?!LATERAL\\b)(${NAME})(?![\\p{L}\\p{N}_.$(])`,
  'giu',
);

/** The tables that follow `JOIN` in the label of an arrow. After an upper-case verb, a lower-case `join` is prose. */
export function drawnJoins(label: string): readonly string[] {
  const text = label.slice(0, STATEMENT_MAX).replace(/["`[\]]/gu, '');
  const isUpperCase = /^\s*[A-Z]{2}/u.test(text) && !/\bfrom\b/iu.test(text);
  return [...text.matchAll(DRAWN_JOIN)].flatMap(([, word, table = '']) =>
    isUpperCase && word !== 'JOIN' ? [] : [table],
  );
}

/** Empties parentheses, so that a subquery or `EXTRACT(day FROM created)` does not supply the table. */
function withoutParentheses(text: string): string {
  let depth = 0;
  return text.replace(/[()]|[^()]+/gu, (part) => {
    if (part === '(') depth++;
    else if (part === ')') depth--;
    else if (depth > 0) return '';
    return part;
  });
}

const SESSION_COMMAND =
  /^(BEGIN|START(?= TRANSACTION)|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET|SHOW|USE|PRAGMA|DISCARD|DEALLOCATE|UNLISTEN|CLOSE)\b/iu;
/** Queries with which drivers test a connection, read settings or reserve IDs. */
const SESSION_QUERY =
  /^SELECT\s+(?:pg_catalog\.)?([\d?]+(?=\s*(?:as \w+\s*)?(?:from dual\s*)?$)|@@\w+|(?:set_config|version|current_(?:schema|database|setting)|database|nextval|currval|last_insert_\w+|pg_advisory_unlock_all)(?=\s*\()|next value)/iu;
const CATALOG_TABLE = /^(?:pg_|information_schema\.|sqlite_|sys\.|system\.)/iu;

/** The label of a statement that only manages a connection or a transaction. Undefined for any other. */
export function housekeepingLabel(statement: string): string | undefined {
  const text = statement.slice(0, STATEMENT_MAX).replace(COMMENT_OR_STRING, ' ').replace(/;\s*$/u, '').trim();
  if (text === '') return 'PING';
  // `BEGIN ... END` is a procedural block.
  const command = /\bEND$/iu.test(text) ? undefined : SESSION_COMMAND.exec(text)?.[1]?.toUpperCase();
  if (command !== undefined) return command === 'START' ? 'BEGIN' : command;
  const { verb, table = '' } = summarizeSql(statement) ?? {};
  const target = SESSION_QUERY.exec(text)?.[1] ?? (verb === 'SELECT' && CATALOG_TABLE.test(table) ? table : undefined);
  return target === undefined ? undefined : `SELECT ${target}`;
}

const STATEMENT_START = /^(?:[a-z(]|--|\/\*)/iu;
const VERB_ANYWHERE = /(?:^|;)\s*(?:SELECT|INSERT|UPDATE|DELETE|MERGE|WITH|CALL|EXEC|SET|BEGIN)\b/iu;

/** Splits SQL at its semicolons. A procedural block, or a text that is too long, stays whole. */
export function splitStatements(text: string): readonly string[] {
  if (text.length > STATEMENT_MAX || /\$\w*\$|\bEND\s*;?\s*$/iu.test(text)) return [text];
  const masked = text.replace(COMMENT_OR_STRING, (part) => ' '.repeat(part.length));
  const parts = [...masked.matchAll(/[^;]+/gu)].filter(([part]) => part.trim() !== '');
  const statements = parts.map(({ 0: part, index }) => text.slice(index, index + part.length).trim());
  // Other query languages may have semicolons in their values.
  return statements.every((statement) => STATEMENT_START.test(statement)) && VERB_ANYWHERE.test(masked)
    ? statements
    : [text];
}
