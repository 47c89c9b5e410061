/** Counts and hashes the conditions in a function's source, so that the lock can tell a new branch from an untested one. */
import { createHash } from 'node:crypto';
import type { RecordedCall } from '../../spans/conventions/index.ts';
import { textOfFile } from './source.ts';

const STRING = String.raw`(['"\x60])(?:\\.|(?!\1)[^\\\n])*\1`;
const PYTHON = {
  skipped: new RegExp(String.raw`#.*|"{3}[^]*?"{3}|'{3}[^]*?'{3}|${STRING}`, 'gu'),
  condition: /(?<!\.)\b(?:if|elif|for|while|case|except|suppress|and|or)\b/gu,
};
const BRACES = {
  skipped: new RegExp(String.raw`//.*|/\*[^]*?\*/|${STRING}`, 'gu'),
  condition: /\b(?:if|for|while|case|catch)\b|&&|\|\||\?\?|\?\.|\s\?\s/gu,
};

/** A line that ends or begins like this belongs to one statement with its neighbor. */
const OPEN_END = /(?:[([,=<>&|?\\]|\b(?:and|or|not))\s*$/u;
const OPEN_START = /^\s*(?:[)\].?:&|<>=+*-]|!=|(?:and|or|not|in|is)\b)/u;
const SWITCH = /^\s*match\s|\bswitch\b/u;
const ASSIGNED_NAME = /\b(\w+)(?:: \w+)?\s*=(?![=>])/u;
/** The characters that a formatter may add or change. */
const LAYOUT = /[\s'"\x60;,(){}\\]/gu;

type Conditions = Pick<RecordedCall, 'conditions' | 'digest'>;

/** The lines of a file without its comments. `code` also lacks the strings. */
interface SourceLines {
  readonly code: readonly string[];
  readonly text: readonly string[];
}

/** Returns the function that reads the conditions of a recorded function, if it is the project's. It reads each file once. */
export function conditionReader(root: string): (code?: Pick<RecordedCall, 'file' | 'line'>) => Conditions {
  const files = new Map<string, SourceLines>();
  const functions = new Map<string, Conditions>();
  return ({ file, line } = {}) => {
    if (file === undefined || line === undefined) return {};
    const lines = files.getOrInsertComputed(file, () => codeLinesOf(file, textOfFile(root, file)));
    return functions.getOrInsertComputed(`${file}:${line}`, () => conditionsAt(file, lines, line));
  };
}

const syntaxOf = (file: string): typeof PYTHON => (file.endsWith('.py') ? PYTHON : BRACES);

/** Splits a file into lines. Removing a comment or a string moves no line. */
export function codeLinesOf(file: string, source: string): SourceLines {
  const { skipped } = syntaxOf(file);
  const blank = (found: string): string => found.replace(/.+/gu, '');
  return {
    code: source.replace(skipped, blank).split('\n'),
    text: source.replace(skipped, (found) => (/^[#/]/u.test(found) ? blank(found) : found)).split('\n'),
  };
}

/** A function reaches as far as its indentation. The result is empty if the file has no such line. */
export function conditionsAt(file: string, { code, text }: SourceLines, line: number): Conditions {
  if (line > code.length) return {};
  const start = headerAt(file, code, line - 1);
  const depth = indentOf(code[start]);
  const next = code.findIndex((one, at) => at > start && indentOf(one) <= depth);
  const end = next < 0 ? undefined : next;
  const body = { code: code.slice(start, end), text: text.slice(start, end) };
  const found = body.code.join('\n').match(syntaxOf(file).condition);
  return found === null ? { conditions: 0 } : { conditions: found.length, digest: digestOf(file, body) };
}

/** Hashes the statements that have a condition or set one of its variables, so that other edits leave the lock alone. */
function digestOf(file: string, body: SourceLines): string {
  const statements = statementsOf(body);
  const decides = (code: string): boolean => code.search(syntaxOf(file).condition) >= 0 || SWITCH.test(code);
  const deciding = statements.filter(({ code }) => decides(code));
  const names = new Set<string | undefined>(deciding.flatMap(({ code }) => code.split(/\W+/u)));
  const assigning = statements.filter(({ code }) => names.has(ASSIGNED_NAME.exec(code)?.[1]));
  const texts = [...deciding, ...assigning].map(({ text }) => text.replace(LAYOUT, ''));
  return createHash('sha256').update(texts.join('\n')).digest('hex').slice(0, 8);
}

function statementsOf({ code, text }: SourceLines): { readonly code: string; readonly text: string }[] {
  const starts: number[] = [];
  let isOpen = false;
  for (const [at, line] of text.entries()) {
    if (line.trim() === '') continue;
    if (!isOpen && !OPEN_START.test(line)) starts.push(at);
    isOpen = OPEN_END.test(line);
  }
  return starts.map((start, at) => ({
    code: code.slice(start, starts[at + 1]).join(' '),
    text: text.slice(start, starts[at + 1]).join(' '),
  }));
}

/** A Java method is recorded at its first statement, and another function may be recorded at its decorator. */
function headerAt(file: string, lines: readonly string[], recorded: number): number {
  const depth = indentOf(lines[recorded]);
  if (file.endsWith('.java')) return lines.findLastIndex((text, at) => at < recorded && indentOf(text) < depth);
  return lines.findIndex((text, at) => at >= recorded && indentOf(text) <= depth && !/^\s*@/u.test(text));
}

/** An empty line, or one that begins with a bracket, ends no function. */
const indentOf = (text = ''): number => /^\s*(?=[^\s){}\]])/u.exec(text)?.[0].length ?? Infinity;
