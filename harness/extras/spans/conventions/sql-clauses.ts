/** The clauses that change what a statement does, although its verb and table stay the same. */
import { memoize } from '../../../core/base/collections/index.ts';

/** Each has the ways to write it in the usual dialects. */
const CLAUSES: Readonly<Record<string, RegExp>> = {
  'FOR UPDATE': /\bFOR (?:NO KEY )?UPDATE\b|\bUPDLOCK\b/iu,
  'FOR SHARE': /\bFOR (?:KEY )?SHARE\b|\bLOCK IN SHARE MODE\b/iu,
  'SKIP LOCKED': /\bSKIP LOCKED\b|\bREADPAST\b/iu,
  NOWAIT: /\bNOWAIT\b/iu,
  'ON CONFLICT': /\bON (?:CONFLICT|DUPLICATE KEY)\b|\bINSERT (?:OR )?(?:IGNORE|REPLACE)\b/iu,
  'DO NOTHING': /\bDO NOTHING\b|\bINSERT (?:OR )?IGNORE\b/iu,
  'NOT EXISTS': /\bNOT EXISTS\b/iu,
  WHERE: /\bWHERE\b/iu,
};

/** In `WHERE s.version = $2 AND "owner" IS NULL`, it finds `version` and `owner`. */
const TESTED_COLUMN = /(\w+)["`\]]?\)?\s*(?:[<>=]|!=|\b(?:IS|IN|LIKE|BETWEEN)\b)/giu;
const LITERAL = /'[^']*'/gu;

/** The clauses of a statement, and `WHERE column` for each column that its conditions test. */
export const clausesOf = memoize((statement: string): readonly string[] => {
  const code = statement.replace(LITERAL, '?').replace(/\s+/gu, ' ');
  const [, conditions = ''] = /\bWHERE\b(.*)/iu.exec(code) ?? [];
  const columns = [...conditions.matchAll(TESTED_COLUMN)].map(
    ([, column = '']) => `WHERE ${column.toLowerCase().replaceAll('_', '')}`,
  );
  return [...Object.keys(CLAUSES).filter((clause) => CLAUSES[clause]?.test(code)), ...columns];
});

/** The clauses that a label draws. Only upper case counts, since `lock the row for update` is prose. */
export const drawnClauses = memoize((label: string): readonly string[] =>
  clausesOf(
    label.replace(/\b(?:where|for|on|not|do|skip)\b(?! *[<>=])/giu, (word) => (/[a-z]/u.test(word) ? '_' : word)),
  ),
);
