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
