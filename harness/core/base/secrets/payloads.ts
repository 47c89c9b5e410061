/** Application data that instrumentation copies into spans: SQL literals, bound parameters, cache values and prompts. */
import { showPath, showText } from './free-text.ts';
import { MASK } from './mask-text.ts';
import type { ShownFields } from './shown-fields.ts';

/** Attributes that are masked entirely, under the names of the semantic conventions and of common libraries. */
const PAYLOAD_NAME = new RegExp(
  `^(?:${[
    String.raw`(?:db|sql|jdbc|pgx)\.(?:\w+\.)?(?:param(?:eter)?s?|values|args|bind(?:ing)?s?)`,
    String.raw`gen_ai\.(?:prompt|completion|content|system_instructions|(?:input|output)\.messages)`,
    String.raw`gen_ai\.(?:tool\.call\.(?:arguments|result)|retrieval\.(?:query|documents))`,
    String.raw`llm\.(?:(?:input|output)_messages|prompts|completions|choices|prompt_template|function_call)`,
    String.raw`(?:input|output)\.value|embedding\.embeddings|retrieval\.documents|reranker\.(?:query|\w+_documents)`,
    String.raw`(?:traceloop\.entity|langfuse\.\w+)\.(?:input|output)|mcp\.request\.arguments?`,
    String.raw`ai\.(?:prompt|values?|(?:response|result)\.(?:text|object|reasoning|toolCalls)|toolCall\.(?:args|result))`,
    String.raw`gcp\.vertex\.agent\.(?:llm_request|llm_response|tool_call_args|tool_response)`,
    String.raw`pydantic_ai\.all_messages|all_messages_events|final_result|tool_arguments|tool_response`,
  ].join('|')})(?:$|[.[])`,
);
/** These describe a prompt without holding it. */
const PROMPT_METADATA = /^(?:gen_ai|llm)\..*\.(?:name|role|finish_reason|version)$/;
const STATEMENT_NAME = /^(?:db\.query\.text|db\.statement|sql\.query|jdbc\.query(?:\[\d+\])?)$/;

/** Longer statements are cut, because they could exhaust the stack of the regular expression engine. */
const STATEMENT_LENGTH_MAX = 100_000;

type Fields = Readonly<Record<string, unknown>>;

/** Masks the application data in one of these attributes. */
export function maskPayload(name: string, attributes: Fields, shown: ShownFields): unknown {
  const value = attributes[name];
  if (PAYLOAD_NAME.test(name)) return PROMPT_METADATA.test(name) ? value : MASK;
  return typeof value === 'string' && STATEMENT_NAME.test(name) ? maskStatement(value, attributes, shown) : value;
}

/** The labels of a database span may include the whole statement. */
export const maskSpanLabel = (label: string, protocol: unknown, attributes: Fields, shown: ShownFields): string =>
  protocol === 'database' ? maskStatement(label, attributes, shown) : label;

function maskStatement(statement: string, attributes: Fields, shown: ShownFields): string {
  const text = statement.slice(0, STATEMENT_LENGTH_MAX);
  const system = String(attributes['db.system.name'] ?? attributes['db.system'] ?? attributes['db.type']);
  if (/^(?:redis|valkey|memcached)$/i.test(system)) return showPath(maskCacheCommands(text), shown);
  if (/^[^'"]{0,200}\{\s*["']/.test(text)) return maskDocument(text);
  return maskSql(text, /mysql|mariadb/i.test(system)).replace(SQL_COMMENT, (comment) => showText(comment, shown));
}

/** Keeps the command and the key. A value may contain line breaks, so a line is a command only if it looks like one. */
const maskCacheCommands = (text: string): string =>
  text
    .split(/\n(?=[A-Z][A-Z.]{2,20}(?: |$))/m)
    .map((command) =>
      command
        .replace(/^(\s*\S+\s+\S+\s+)(?!(?:\? ?)+$|\[\d+ other arguments\]$)[^]+/, `$1${MASK}`)
        .replace(/^(\s*AUTH\s+)(?!\?)[^]+/i, `$1${MASK}`),
    )
    .join('\n');

/** Strings that are followed by a colon are field names. */
const maskDocument = (text: string): string =>
  text.replace(
    /(["'])(?:(?!\1)[^\\]|\\[^]?)*(?:\1(\s*:)?|$)|(?<![\w$])\d[\d.]*/g,
    (token, quote: string | undefined, colon: string | undefined) =>
      colon !== undefined || token === '"?"' ? token : `${quote ?? ''}${MASK}${quote ?? ''}`,
  );

/** Comments and quoted names are tokens too, so that a quote inside them starts no literal. Any token may be truncated. */
const SQL_TOKEN =
  /--.*|\/\*[^]*?(?:\*\/|$)|`[^`]*`|"[^"]*(?:"|$)|'[^']*(?:''[^']*)*(?:'|$)|(\$[a-z_]*\$)[^]*?(?:\1|$)|(?<![\w$:@?.])\d[\w.]*/gi;

const SQL_COMMENT = /--.*|\/\*[^]*?(?:\*\/|$)/g;

function maskSql(text: string, mayQuoteStrings: boolean): string {
  // Whether a backslash escapes a quote depends on the server's settings, so the end of such a literal is unknown.
  const unambiguous = /\\['"]/.test(text) ? text.replace(/['"][^]*/, `'${MASK}'`) : text;
  return unambiguous.replace(SQL_TOKEN, (token, _tag, at: number) => {
    if (/^[\d$]/.test(token)) return MASK;
    if (token.startsWith("'")) return token === "'?'" ? token : `'${MASK}'`;
    const isName = /(?:\.|\b(?:from|into|update|join)\s+)$/i.test(unambiguous.slice(Math.max(0, at - 12), at));
    const isQualifier = unambiguous[at + token.length] === '.';
    return token.startsWith('"') && mayQuoteStrings && !isName && !isQualifier ? `"${MASK}"` : token;
  });
}

const SQL_START = /\b(?:SELECT\s[^]{1,2000}?\sFROM|INSERT\s+INTO|UPDATE\s+\S{1,200}\s+SET|DELETE\s+FROM)\s/i;
const STRING_LITERAL = /(?<=\W[EN]?)'[^']*(?:''[^']*)*(?:'|$)/g;

/** Masks the string literals of an SQL statement that a label or an error message quotes. */
export function maskQuotedSql(text: string): string {
  const start = text.includes("'") ? text.search(SQL_START) : -1;
  return start < 0
    ? text
    : text.slice(0, start) + text.slice(start, start + STATEMENT_LENGTH_MAX).replace(STRING_LITERAL, `'${MASK}'`);
}
