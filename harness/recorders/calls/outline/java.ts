/** Finds the methods and constructors of Java source, to tell accessors from the rest. It finds no call sites. */
import type { FileOutline, FunctionOutline } from '../../../traces/trace/index.ts';
import { lineFinder } from './lines.ts';

const QUOTED = /"""(?:\\[^]|[^\\])*?"""|(["'])(?:\\.|(?!\1)[^\\\n])*\1|\/\/.*|\/\*[^]*?\*\//g;
/** The text before a body, with `()` for each pair of parentheses and its contents. */
const HEAD = /(?<![\w$.@])(?<!\b(?:new|record)\s+)([\w$]+)\s*\(\)\s*(?:throws\s[\w$.,\s]+)?$/;
const KEYWORD = /^(?:if|for|while|switch|catch|try|synchronized)$/;
const FIELD = String.raw`(?:this\.)?[\w$]+`;
const COPY = String.raw`${FIELD}=(?:-?[\w$]+|\d[\w.]*);`;
const ACCESSOR = new RegExp(
  String.raw`^(?:return ?(?!(?:this|true|false|null|\d\w*);)${FIELD};|(?:${COPY})+(?:return this;)?)$`,
);
const HEAD_CHARS_MAX = 500;
const ACCESSOR_CHARS_MAX = 5000;

/** An open brace or parenthesis, with the declaration or statement that was being read before it. */
interface Opening {
  readonly head: string;
  readonly headStart: number | undefined;
  readonly offset: number;
}

/** Returns `undefined` if the braces do not match. */
export function outlineJava(text: string): FileOutline | undefined {
  // A comment becomes spaces and a literal becomes a number, with the same lines.
  const code = text.replace(
    QUOTED,
    (quoted) => (quoted.startsWith('/') ? ' ' : '0') + quoted.slice(1).replace(/./g, ' '),
  );
  const lineOf = lineFinder(code);
  const functions: FunctionOutline[] = [];
  for (const block of blocksOf(code)) {
    if (block === undefined) return undefined;
    const name = HEAD.exec(block.head.slice(-HEAD_CHARS_MAX))?.[1];
    if (name === undefined || KEYWORD.test(name)) continue;
    const lines = { line: lineOf(block.headStart ?? block.offset), endLine: lineOf(block.end) };
    const result = block.head.includes(` void ${name}(`) ? { isVoid: true as const } : {};
    const body = code.slice(block.offset + 1, block.end);
    functions.push({ name, ...lines, ...result, isAsync: false, isAccessor: isAccessor(body) });
  }
  return { functions: functions.sort((one, other) => one.line - other.line), sites: [] };
}

/** Yields each pair of braces when it closes, and `undefined` for a bracket without a partner. */
function* blocksOf(code: string): Generator<(Opening & { end: number }) | undefined> {
  const open: Opening[] = [];
  let head = '';
  let headStart: number | undefined;
  for (const { 0: token, index: offset } of code.matchAll(/[(){};]|[^(){};\s]+/g)) {
    const closed = ')}'.includes(token) ? open.pop() : null;
    if (closed === undefined) yield undefined;
    if ('({'.includes(token)) open.push({ head, headStart, offset });
    if (closed && token === '}') yield { ...closed, end: offset };
    if (closed && token === ')') [head, headStart] = [`${closed.head}()`, closed.headStart];
    else if ('({};'.includes(token)) [head, headStart] = ['', undefined];
    else [head, headStart] = [`${head} ${token}`, headStart ?? offset];
  }
  if (open.length > 0) yield undefined;
}

const isAccessor = (body: string): boolean =>
  body.length <= ACCESSOR_CHARS_MAX &&
  ACCESSOR.test(
    body
      .trim()
      .replace(/\s+/g, ' ')
      .replace(/ ?([=;.]) ?/g, '$1'),
  );
