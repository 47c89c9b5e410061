/** Splits the label of an arrow into the words that may name an operation, and its comment. */
import { plainLabel } from './spellings.ts';

/** A word of a label, without its quotes and punctuation. A chain of calls is one word: `a(x).b()` gives `a.b`. */
export interface LabelWord {
  readonly text: string;
  /** An argument list follows it. */
  readonly isCall: boolean;
  /** It is written as code: a call, a quoted text, or a name such as `findById`, `order.created` or `stock:{sku}`. */
  readonly isCode: boolean;
  /** It is in parentheses. */
  readonly isInner?: true;
}

/** A part of a label between dashes, line breaks or parentheses. */
export type Clause = readonly LabelWord[];

/** Only this many characters of a label are read. */
const LABEL_MAX = 500;
const TOKEN = /\s[-–—|→]+\s|[–—→\n;]|\s(?:\/\/|#|[-=]>)\s|[()]|[^\s();–—→]+/gu;
const BREAK = /^[\s–—→;]/u;
const CODE = /[\p{L}\p{N}}*](?:[._:/#]|::|->)[\p{L}\p{N}_{*]|\p{Ll}\p{Lu}|^\/./u;
const PUNCTUATION = /^["'`[]+|["'`\],:]+$/gu;

/**
 * The clauses of a label, from left to right. A call ends its clause, and its arguments are the next one:
 * `await repo.find(id) - read it` gives `await repo.find`, `id` and `read it`.
 */
export function readClauses(label: string): readonly Clause[] {
  const text = label.slice(0, LABEL_MAX).replace(/<br\s*\/?>/giu, '\n');
  const clauses: LabelWord[][] = [[]];
  const plain = plainLabel(text).replace(/(?<=\w)<[\w, <>[\]]*>(?=\()/gu, '');
  let depth = 0;
  /** The clause that ends in the latest call, which `.next()` may continue. */
  let chain: LabelWord[] | undefined;
  for (const { 0: token, index } of plain.matchAll(TOKEN)) {
    if (token === '(' || token === ')' || BREAK.test(token)) {
      depth = Math.max(0, depth + Number(token === '(') - Number(token === ')'));
      clauses.push([]);
      continue;
    }
    const word = wordOf(token, plain.charAt(index + token.length) === '(', text);
    const receiver = depth === 0 && word.isCall && /^\??\./u.test(token) ? chain?.pop() : undefined;
    if (receiver !== undefined) {
      // A quoted argument is the next receiver, as in `collection("carts").find()`.
      const [only, another] = clauses.splice(clauses.indexOf(chain ?? []) + 1).flat();
      const path =
        only !== undefined && isQuoted(only.text, text) && another === undefined
          ? `${receiver.text}.${only.text}`
          : receiver.text;
      chain?.push({ ...word, text: path + word.text.replace('?', '') });
      continue;
    }
    if (/[^\s=&+]/u.test(word.text)) clauses.at(-1)?.push(depth > 0 ? { ...word, isInner: true } : word);
    if (depth === 0) chain = word.isCall ? clauses.at(-1) : undefined;
    // In `Look it up: findById`, the colon ends a clause. So does the comma after an argument.
    if (token.endsWith(':') || (depth > 0 && token.endsWith(','))) clauses.push([]);
  }
  return clauses.filter((clause) => clause.length > 0);
}

const isQuoted = (text: string, label: string): boolean =>
  ['"', "'", '`'].some((quote) => label.includes(quote + text + quote));

function wordOf(token: string, isCall: boolean, label: string): LabelWord {
  const text = token.replace(PUNCTUATION, '');
  return { text, isCall, isCode: isCall || isQuoted(text, label) || CODE.test(text) };
}
