/** Recognizes SQL statements. They are the only arguments that are recorded, so prose must not pass for one. */

const STATEMENT =
  /^(?:select\s[^]*\bfrom\s|select\s+\d|(?:insert|replace)\s[^]*?\binto\s|update\s+\S+\s+set\s|delete\s+from\s|with\s[^]*?\bas\s*\(|(?:create|drop|alter|truncate)\s+(?:unique\s+)?(?:table|index|view)\s|(?:begin|commit|rollback)(?:\s+(?:transaction|immediate))?\s*;?\s*$)/i;

const LEADING_COMMENTS = /^(?:\s*(?:--.*|\/\*[^]*?\*\/))*\s*/;

/** The names of functions that usually take a statement. */
export const QUERY_FUNCTION =
  /query|exec|sql|raw|prepare|^(?:db)?(?:run|get|all|each|one|many|any|none|unsafe)(?:async)?$/i;

/** The functions that prepare a statement, and the methods that run it. */
export const PREPARE_FUNCTION = /^prepare/;
export const RUN_METHOD = /^(?:run|get|all|each|first|iterate|exec|execute|step)$/;
/** The methods that return a statement with other arguments or another form of result. */
export const BIND_METHOD = /^(?:bind|pluck|raw|expand|safeIntegers)$/;

/** The text from its first word on. */
export const withoutLeadingComments = (text: string): string => text.replace(LEADING_COMMENTS, '');

export const isSql = (text: string): boolean => STATEMENT.test(withoutLeadingComments(text));
