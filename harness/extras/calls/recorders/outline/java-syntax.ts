/** Reads Java into tokens that are nested by their brackets. An outline needs no types, so it needs no full grammar. */

/** A word, a literal or an operator. A pair of brackets has the opening one as its text, and its contents as children. */
export interface Token {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  readonly children: readonly Token[];
}

const TOKEN =
  /"""(?:\\[^]|[^\\])*?"""|(["'])(?:\\.|(?!\1)[^\\\n])*\1|\/\/.*|\/\*[^]*?\*\/|[\p{L}\p{N}_$]+|->|::|&&|\|\||[=!<>]=|\S/gu;

/** Returns `undefined` if the brackets do not match. */
export function tokensOf(source: string): Token[] | undefined {
  const open: { text: string; from: number; siblings: Token[] }[] = [];
  let tokens: Token[] = [];
  for (const { 0: text, index: from } of source.matchAll(TOKEN)) {
    const to = from + text.length;
    if ('([{'.includes(text)) {
      open.push({ text, from, siblings: tokens });
      tokens = [];
    } else if (')]}'.includes(text)) {
      const opening = open.pop();
      if (opening === undefined) return undefined;
      opening.siblings.push({ text: opening.text, from: opening.from, to, children: tokens });
      tokens = opening.siblings;
    } else if (!/^\/[/*]/.test(text)) tokens.push({ text, from, to, children: [] });
  }
  return open.length === 0 ? tokens : undefined;
}

/** The lists between the tokens with this text. */
export function splitAt(tokens: readonly Token[], separator: string): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens)
    if (token.text === separator) parts.push([]);
    else parts.at(-1)?.push(token);
  return parts;
}

/** The tokens with a space between them, and without the contents of brackets: `void save ( {`. */
export const shapeOf = (tokens: readonly Token[]): string => tokens.map(({ text }) => text).join(' ');

/** Goes through a list of tokens once. */
export class Cursor {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  /** The text of a coming token, which is empty at the end. */
  peek(ahead = 0): string {
    return this.#tokens[this.#at + ahead]?.text ?? '';
  }

  /** Consumes the next token if it has this text. */
  accept(text: string): Token | undefined {
    return this.peek() === text ? this.#tokens[this.#at++] : undefined;
  }

  /** Consumes a pair of brackets, and returns its contents. */
  inside(bracket: string): readonly Token[] {
    return this.accept(bracket)?.children ?? [];
  }

  /** Consumes the tokens before the first with one of these texts. */
  until(...ends: string[]): readonly Token[] {
    const start = this.#at;
    while (this.peek() !== '' && !ends.includes(this.peek())) this.#at++;
    return this.#tokens.slice(start, this.#at);
  }
}

/** The labels of a `switch` that share a body. It is closed if it does not fall through to the next. */
export interface Case {
  readonly values: readonly (readonly Token[])[];
  readonly body: readonly Token[];
  readonly isClosed: boolean;
}

/** Divides the contents of a `switch`. */
export function casesOf(contents: readonly Token[]): Case[] {
  const cursor = new Cursor(contents);
  const cases: Case[] = [];
  const values: Token[][] = [];
  while (cursor.peek() !== '') {
    cursor.accept('case');
    values.push(...splitAt(cursor.until(':', '->'), ','));
    const isRule = cursor.accept(cursor.peek())?.text === '->';
    const body = cursor.until('case', 'default');
    if (body.length > 0) cases.push({ values: values.splice(0), body, isClosed: isRule || exits(body) });
  }
  return cases;
}

const exits = (body: readonly Token[]): boolean =>
  body[0]?.text === '{'
    ? exits(body[0].children)
    : /(?:^|[;{] )(?:break|continue|return|throw|yield) /.test(shapeOf(body));
