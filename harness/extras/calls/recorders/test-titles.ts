/** Reads from the text of a test file whether it still has a test. In doubt, it has. */
import { stableTitle } from '../lock-entries/index.ts';
import { languageOf } from './source.ts';

/** The titles in a file. `suites` and `tests` match those that its code computes, as `test.each` does. */
interface Declarations {
  readonly written: readonly string[];
  readonly suites: readonly RegExp[];
  readonly tests: readonly RegExp[];
}

interface Syntax {
  readonly declarationsIn: (text: string) => Declarations;
  /** The suites of a title, and then the test's own name. */
  readonly partsOf: (title: string) => string[];
  /** Matches a file that may run some test. */
  readonly anyTest: RegExp;
}

const STRING = String.raw`'(?:\\.|[^\\\n'])*'|"(?:\\.|[^\\\n"])*"|\x60(?:\\.|[^\\\x60])*\x60`;
const STRING_OR_COMMENT = new RegExp(String.raw`(${STRING})|//.*|/\*[^]*?\*/`, 'gu');
const WHOLE_STRING = new RegExp(`^(?:${STRING})$`, 'u');
const FIRST_ARGUMENT = new RegExp(String.raw`\(\s*(${STRING})\s*[,)]`, 'gu');
/** `test(`, `describe.skip(`, or the end of a table as in `each([1, 2])(`. */
const CALLEE = String.raw`(?<![.\w])(?:(?:t|test)\.)?(?:([fx]?describe|suite|context)|[fx]?it|test|specify)(?:\.(?:only|skip|concurrent|serial|failing))*|[)\x60]`;
const TITLED_CALL = new RegExp(
  String.raw`(?:${CALLEE})\(\s*(${STRING}|.{1,200}?)\s*,\s*(?:async\b|function\b|[({]|\w+\s*(?:=>|[,)]))`,
  'gu',
);
const PLACEHOLDER = /\$\{[^}]*\}|\$[\w.#]+|%[sdifjop#$]/u;
const ANY_TITLE = /^/u;

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/]/gu, String.raw`\$&`);
const valueOf = (literal: string): string => stableTitle(literal.slice(1, -1).replace(/\\(.)/gu, '$1'));
const namesIn = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name = '']) => name);

function scriptDeclarations(text: string): Declarations {
  const code = text.replace(STRING_OR_COMMENT, '$1');
  const calls = [...code.matchAll(TITLED_CALL)].map(([, suite, title = '']) => ({ suite, title }));
  return {
    written: namesIn(code, FIRST_ARGUMENT).map(valueOf),
    suites: calls.flatMap(({ title }) => patternOf(title) ?? []),
    tests: calls.filter(({ suite }) => suite === undefined).flatMap(({ title }) => patternOf(title) ?? []),
  };
}

/** Undefined for a title that is written out. */
function patternOf(expression: string): RegExp | undefined {
  if (!WHOLE_STRING.test(expression)) return ANY_TITLE;
  const pieces = valueOf(expression).split(PLACEHOLDER);
  if (pieces.length === 1) return undefined;
  const [first = '', last = ''] = [pieces[0], pieces.at(-1)];
  // Each middle piece is taken at its first place, so that a title that does not fit is refused quickly.
  const middle = pieces.slice(1, -1).map((piece, at) => `(?=(.*?${escaped(piece)}))(?:\\${at + 1})`);
  return /\p{L}/u.test(pieces.join(''))
    ? new RegExp(`^${escaped(first)}${middle.join('')}.*${escaped(last)}$`, 'su')
    : ANY_TITLE;
}

const SYNTAXES: Readonly<Record<string, Syntax>> = {
  node: {
    declarationsIn: scriptDeclarations,
    partsOf: (title) => title.split(' > '),
    anyTest: /^[ \t]*(?:await |void )?[\w.]+[(`<]/mu,
  },
  python: {
    declarationsIn: (text) => {
      const written = namesIn(text, /^[ \t]*(?:class|def|async def) (\p{ID_Continue}+)/gmu);
      return { written, suites: [], tests: written.map((name) => new RegExp(String.raw`^${name}(?:\[|_\d)`, 'u')) };
    },
    partsOf: (title) => title.replace(/^[^:]+\.py::/u, '').split(/(?<!\[.*)(?:::|\.)/su),
    anyTest: /^[ \t]*(?:class |(?:async )?def test|from \S+ import .*[tT]est|>>> )/mu,
  },
  java: {
    declarationsIn: (text) => ({
      written: namesIn(text, /(?:\bclass|\bvoid|>) (\p{ID_Continue}+)/gu),
      suites: [],
      tests: [],
    }),
    partsOf: (title) => title.split('.'),
    anyTest: /@\w*Test|\b(?:extends|implements)\b/u,
  },
};

const wordsOf = (text: string): string[] => text.replace(/\{(?:uuid|time|tmp)\}/gu, '').match(/\p{L}+/gu) ?? [];

/** The tests that one file declares. */
export class TestTitles {
  readonly #text: string;
  readonly #syntax: Syntax | undefined;
  readonly #declarations: Declarations;
  readonly #counts = new Map<string, number>();

  constructor(file: string, text: string) {
    this.#text = text;
    this.#syntax = SYNTAXES[languageOf(file) ?? ''];
    this.#declarations = this.#syntax?.declarationsIn(text) ?? { written: [], suites: [], tests: [] };
    for (const name of this.#declarations.written) this.#counts.set(name, this.#countOf(name) + 1);
  }

  get hasTests(): boolean {
    return this.#syntax?.anyTest.test(this.#text) ?? true;
  }

  /** Whether the text shows this title. A title that is computed as a whole could be any, so it does not count. */
  shows(title: string): boolean {
    const name = this.#nameOf(title);
    const fits = (pattern: RegExp): boolean => (pattern === ANY_TITLE ? this.#text.includes(name) : pattern.test(name));
    return (this.#countOf(name) > 0 || this.#declarations.tests.some(fits)) && this.#hasSuitesOf(title);
  }

  /** Whether the file may have this test, besides those of its tests that `ran`. */
  mayHave(title: string, ran: readonly string[]): boolean {
    const name = this.#nameOf(title);
    if (!this.#hasSuitesOf(title)) return false;
    if (this.#countOf(name) > ran.filter((other) => this.#nameOf(other) === name).length) return true;
    return this.#isComputed(title) && !this.#isRemovedRow(title, ran);
  }

  /** The file has the words of the computed titles that ran, so its table would have those of this one too. */
  #isRemovedRow(title: string, ran: readonly string[]): boolean {
    const hasWords = (one: string): boolean =>
      wordsOf(this.#partsOf(one).join(' ')).every((word) => this.#text.includes(word));
    const rows = ran.filter((other) => this.#isComputed(other));
    return rows.length > 0 && !hasWords(title) && rows.every(hasWords);
  }

  #isComputed(title: string): boolean {
    const name = this.#nameOf(title);
    if (this.#countOf(name) === 0) return this.#declarations.tests.some((pattern) => pattern.test(name));
    return this.#partsOf(title).some((part) => this.#countOf(part) === 0);
  }

  #hasSuitesOf(title: string): boolean {
    const isSuite = (name: string): boolean =>
      this.#countOf(name) > 0 || this.#declarations.suites.some((pattern) => pattern.test(name));
    return this.#partsOf(title).slice(0, -1).every(isSuite);
  }

  /** A written title may have the separator in it, as in "refuses a weight > 30". */
  #partsOf(title: string): string[] {
    const parts = this.#syntax?.partsOf(title) ?? [title];
    const joined: string[] = [];
    while (parts.length > 0) {
      const last = parts.findLastIndex((_, at) => this.#countOf(parts.slice(0, at + 1).join(' > ')) > 0);
      joined.push(parts.splice(0, Math.max(0, last) + 1).join(' > '));
    }
    return joined;
  }

  #nameOf(title: string): string {
    return this.#partsOf(title).at(-1) ?? title;
  }

  #countOf(name: string): number {
    return this.#counts.get(name) ?? 0;
  }
}
