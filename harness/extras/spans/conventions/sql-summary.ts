import type { Effect } from '../../../core/operations/index.ts';

/** The verb of an SQL statement in upper case, and its main table without quotes. */
interface SqlSummary {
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

/** What a statement does. */
export interface SqlAnalysis {
  /** Null if the text is not SQL. */
  readonly summary: SqlSummary | null;
  /** The tables that it reads besides its main table. Null if the statement is cut off, so that there may be others. */
  readonly joins: readonly string[] | null;
  /** Its label, if it only manages a connection or a transaction. */
  readonly housekeeping: string | undefined;
  /** Its effect, if it is a `SELECT`. */
  readonly selectEffect: Effect;
}

/** Finds all of these in one pass. Statements with inline values do not repeat, so each one pays for it. */
export function analyzeSql(statement: string): SqlAnalysis {
  const code = statement.slice(0, STATEMENT_MAX).replace(COMMENT_OR_STRING, ' ');
  const text = code.replace(/["`[\]]/gu, '');
  const summary = summaryOf(text);
  const isLong = statement.length > STATEMENT_MAX;
  return {
    summary,
    joins: isLong || statement.endsWith('...') || statement.endsWith('…') ? null : joinedTables(text, summary),
    housekeeping: housekeepingLabel(code, summary),
    selectEffect: effectOfSelect(isLong ? statement.replace(COMMENT_OR_STRING, ' ') : code),
  };
}

function summaryOf(text: string): SqlSummary | null {
  const outer = text.includes('(') || text.includes(')') ? withoutParentheses(text) : text;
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

/** The tables that a join, a list of tables or a subquery adds to the main table. */
function joinedTables(text: string, summary: SqlSummary | null): readonly string[] {
  const tables: string[] = [];
  for (const list of text.match(TABLE_LIST) ?? [])
    for (let found; (found = TABLE.exec(list)) !== null;) tables.push(found[1] ?? '');
  const main = tables.indexOf(summary?.table ?? '');
  return [...new Set(tables.filter((_, at) => at !== main))];
}

const NESTED_WRITE = /\(\s*(?:INSERT\s+INTO|UPDATE\s+\S+\s+SET|DELETE\s+FROM)\b/iu;
const ONLY_A_FUNCTION = /^\s*SELECT\s+(?:\*\s+FROM\s+)?[\w."]+\s*\((?!.*\bFROM\b)/isu;

/** The effect of a procedure or a function is unknown. */
function effectOfSelect(code: string): Effect {
  if (NESTED_WRITE.test(code)) return 'write';
  return ONLY_A_FUNCTION.test(code) ? 'unknown' : 'read';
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

function housekeepingLabel(code: string, summary: SqlSummary | null): string | undefined {
  const text = code.replace(/;\s*$/u, '').trim();
  if (text === '') return 'PING';
  const command = SESSION_COMMAND.exec(text)?.[1]?.toUpperCase();
  // `BEGIN ... END` is a procedural block.
  if (command !== undefined && !/\bEND$/iu.test(text)) return command === 'START' ? 'BEGIN' : command;
  const { verb, table = '' } = summary ?? {};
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
