/** Turns conditions and loop heads into short labels. It works on text, so that one set of rules serves all languages. */
import { maskText } from '../../../../core/base/secrets/index.ts';

/** How a language writes conditions. */
export interface Operators {
  readonly not: string;
  readonly and: string;
  readonly or: string;
  /** Matches a string literal or a comment. */
  readonly quoted: RegExp;
  /** Matches an operator that binds more loosely than `or`. */
  readonly loose: RegExp;
  /** Matches a comparison, with the spaces around it. */
  readonly comparison: RegExp;
  readonly opposites: ReadonlyMap<string, string>;
}

const bothWays = (...pairs: [string, string][]): ReadonlyMap<string, string> =>
  new Map([...pairs, ...pairs.map(([one, other]): [string, string] => [other, one])]);

export const JAVASCRIPT: Operators = {
  not: '!',
  and: '&&',
  or: '||',
  quoted: /(["'`])(?:\\[^]|(?!\1)[^\\])*\1|\/\/.*|\/\*[^]*?\*\/|(?<=(?:^|[(,=!&|])\s*)\/(?:\\.|[^\\/\n])+\//g,
  loose: /\?(?!\.)|,|(?<![=!<>])=(?!=)|(?<![&|])[&|^](?![&|])/,
  comparison: /[=!]==?|(?<![<>])[<>]=?(?![<>])| (?:in|instanceof) /g,
  opposites: bothWays(['===', '!=='], ['==', '!='], ['<', '>='], ['>', '<=']),
};

export const PYTHON: Operators = {
  not: 'not ',
  and: ' and ',
  or: ' or ',
  quoted: /("""|'''|"|')(?:\\[^]|(?!\1)[^\\])*\1|#.*/g,
  loose: / if |:|,/,
  comparison: /[=!]=|(?<![<>])[<>]=?(?![<>])| (?:not in|in|is not|is) /g,
  opposites: bothWays(['==', '!='], ['<', '>='], ['>', '<='], [' is ', ' is not '], [' in ', ' not in ']),
};

export const OTHERWISE = 'otherwise';
/** A reader needs to pass no more of an expression than this. It keeps a long chain of operators linear. */
export const SOURCE_CHARS_MAX = 600;
/** A longer label loses the arguments of its calls. Mermaid wraps labels, so only a much longer one is cut. */
const FULL_CHARS_MAX = 60;
const LABEL_CHARS_MAX = 100;

export const conditionLabel = (source: string, operators: Operators): string =>
  shorten(simplify(tidy(source, operators), operators), operators);

export const oppositeLabel = (source: string, operators: Operators): string =>
  shorten(negate(tidy(source, operators), operators), operators);

/** `while true` would tell a reader that the loop never ends. */
export const whileLabel = (source: string, operators: Operators): string =>
  shorten(`while ${simplify(tidy(source, operators), operators)}`, operators).replace(
    /^while (?:[tT]rue|1)$/,
    'until done',
  );

/** For the right side of `??`. */
export const missingLabel = (source: string, operators: Operators): string =>
  shorten(`${tidy(source, operators)} == null`, operators);

/** A name such as `x` says nothing, so the label then names the collection too. */
export function eachLabel(item: string, collection: string, operators: Operators): string {
  const name = tidy(item, operators).replace(/^[[{] ?(.*?) ?[\]}]$/, '$1');
  const source = tidy(collection, operators);
  if (/^_*$/.test(name)) return shorten(`for each of ${source}`, operators);
  return shorten(/\w{3}/.test(name) ? `for each ${name}` : `for each ${name} in ${source}`, operators);
}

export function caseLabel(subject: string, values: readonly string[], operators: Operators): string {
  const text = values.map((value) => tidy(value, operators)).join(' or ');
  return shorten(subject === 'true' ? text : `${tidy(subject, operators)} is ${text}`, operators);
}

export function errorLabel(types: string, operators: Operators): string {
  const names = tidy(types, operators).split(/, ?/);
  return shorten(`on ${names.filter(Boolean).join(' or ') || 'error'}`, operators);
}

/** The expression on one line, without comments, `this.`, `await` and needless parentheses. */
function tidy(source: string, operators: Operators): string {
  const literals: string[] = [];
  const code = source
    .slice(0, SOURCE_CHARS_MAX)
    .replace(operators.quoted, (text) => (/^(?:#|\/[/*])/.test(text) ? ' ' : `"${literals.push(text) - 1}"`))
    .replace(/(?:\s|\\\r?\n)+/g, ' ')
    .replace(/(?<![\w$.])(?:(?:this\??|self|cls)\.#?|await )/g, '')
    .replace(/(?<=[([]) |,? (?=[)\]])| (?=\??\.[A-Za-z_])/g, '')
    .replace(/(?<![\w$)\].>])\(([\w$.]+(?:\([^()]*\))?)\)/g, '$1');
  const text = code.replace(/"(\d+)"/g, (match, index: string) => literals[Number(index)] ?? match);
  return withoutParentheses(text.replace(/\s+/g, ' '), operators);
}

/** The text with `_` for everything inside brackets and literals, so that a search finds only outermost operators. */
function outermost(text: string, { quoted }: Operators): string {
  let depth = 0;
  return text
    .replace(quoted, (literal) => '_'.repeat(literal.length))
    .replace(/[^]/g, (character) => {
      if (')]}'.includes(character)) depth--;
      const shown = depth > 0 ? '_' : character;
      if ('([{'.includes(character)) depth++;
      return shown;
    });
}

function withoutParentheses(source: string, operators: Operators): string {
  const text = source.trim();
  return /^\(_*\)$/.test(outermost(text, operators)) ? withoutParentheses(text.slice(1, -1), operators) : text;
}

function split(text: string, operator: string, operators: Operators): string[] {
  let start = 0;
  return outermost(text, operators)
    .split(operator)
    .map(({ length }) => {
      const part = text.slice(start, start + length);
      start += length + operator.length;
      return part.trim();
    });
}

/** What a leading `!` or `not` applies to, if that is all the rest. */
function negatedPart(text: string, operators: Operators): string | undefined {
  const shape = outermost(text, operators);
  const isWhole = operators === PYTHON ? /^not\b(?!.* (?:and|or|if) )/.test(shape) : /^!+[\w$#.?()[\]]+$/.test(shape);
  return isWhole ? withoutParentheses(text.slice(operators.not.trim().length), operators) : undefined;
}

function simplify(text: string, operators: Operators): string {
  const part = negatedPart(text, operators);
  return part === undefined ? text : negate(part, operators);
}

function negate(source: string, operators: Operators): string {
  const text = withoutParentheses(source, operators);
  const part = negatedPart(text, operators);
  if (part !== undefined) return simplify(part, operators);
  const shape = outermost(text, operators);
  if (operators.loose.test(shape)) return `${operators.not}(${text})`;
  const opposite = negateJunction(text, operators) ?? negateComparison(text, operators);
  return opposite ?? operators.not + (/^[\w$#.?()[\]]+$/.test(shape) ? text : `(${text})`);
}

/** Applies De Morgan's laws. */
function negateJunction(text: string, operators: Operators): string | undefined {
  const { and, or } = operators;
  const [alternatives = [], requirements = []] = [or, and].map((operator) => split(text, operator, operators));
  const group = (part: string): string => (outermost(part, operators).includes(or) ? `(${part})` : part);
  if (alternatives.length > 1)
    return alternatives.map((part) => group(negate(part, operators))).join(` ${and.trim()} `);
  if (requirements.length > 1) return requirements.map((part) => negate(part, operators)).join(` ${or.trim()} `);
  return undefined;
}

function negateComparison(text: string, operators: Operators): string | undefined {
  const [match, second] = outermost(text, operators).matchAll(operators.comparison);
  if (match === undefined || second !== undefined) return undefined;
  const opposite = operators.opposites.get(match[0]);
  return opposite && text.slice(0, match.index) + opposite + text.slice(match.index + match[0].length);
}

/** Replaces the longest lists of arguments with `…`, until the text is short. */
function withoutArguments(text: string, operators: Operators): string {
  const lists = [...outermost(text, operators).matchAll(/(?<=[\w$]\()_{12,}(?=\))/g)];
  const [longest] = lists.sort((one, other) => other[0].length - one[0].length);
  if (longest === undefined || text.length <= FULL_CHARS_MAX) return text;
  return withoutArguments(
    `${text.slice(0, longest.index)}…${text.slice(longest.index + longest[0].length)}`,
    operators,
  );
}

/** Masks secrets and drops arguments, and then cuts the label after an outermost operator, or else after a word. */
function shorten(label: string, operators: Operators): string {
  const text = withoutArguments(maskText(label), operators);
  if (text.length <= LABEL_CHARS_MAX) return text;
  const head = text.slice(0, LABEL_CHARS_MAX);
  const atOperator = /^.{15,} (?:&&|\|\||and|or)(?= )/.exec(outermost(text, operators).slice(0, LABEL_CHARS_MAX))?.[0];
  if (atOperator !== undefined) return `${head.slice(0, atOperator.length)} …`;
  return `${/^.{15,}[\w)\]'"](?=[ .,(])/.exec(head)?.[0] ?? head.slice(0, -1).replace(/[\uD800-\uDBFF]$/, '')}…`;
}
