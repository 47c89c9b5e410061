/**
 * Parses the values in labels. Text that does not parse is prose.
 *
 *     label     = type [ " " ] "(" argument { "," argument } ")"
 *     argument  = constant | [ "same" ] name | "{" name "}" | field "=" ( constant | "{" name "}" | CEL ) | CEL comparison CEL
 *     condition = CEL, with a comparison
 *     loop      = "for each" name [ "in" name ]
 */
import { memoize } from '../../base/collections/index.ts';
import { compileExpression } from '../expressions/expression.ts';
import { argumentsIn } from '../patterns/label-parts.ts';
import { onOneLine } from '../patterns/names.ts';
import { plainLabel } from '../patterns/spellings.ts';
import { readStatusRule } from '../patterns/status-rule.ts';
import type { Comparison, DrawnArgument, DrawnCall, ValueExpression } from './types.ts';

/** The most characters in an argument or condition. */
export const EXPRESSION_CHARS_MAX = 500;

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_]*(?:\.[\p{L}_][\p{L}\p{N}_]*)*`;
const STRING = String.raw`"[^"]*"|'[^']*'`;
const CALL = /^([^()]*[\p{L}\p{N}_])\((.*)\)$/u;
const TOKEN = new RegExp(`${STRING}|.`, 'gsu');
/** A field is a name, which may have hyphens and a leading colon, as a header does. */
const FIELD = String.raw`:?[\p{L}_][\p{L}\p{N}_.-]*`;
const IS_FIELD = new RegExp(`^${FIELD}$`, 'u');
const BRACED = new RegExp(String.raw`^\{(${NAME})\}$`, 'u');
/** `same term`, `Transaction ID` and `same Transaction ID`. Other words are prose. */
const IN_WORDS = /^(?:the )?(?:(same) |(?=.* I[Dd]$))(\p{L}[\p{L}\p{N}_ -]*)$/u;
const SPACED_CALL = /^([\p{L}\p{N}_ ./-]+) \(.*\)$/u;
const ASSIGNED = new RegExp(String.raw`^(${FIELD})\s*(==?|:)\s*(.+)$`, 'u');
const COMPARED = /^([^<>!]+?)\s*(<=|>=|!=|<|>|(?<=\s)in(?=\s))\s*(.+)$/u;
const STRING_OR_NAME = new RegExp(String.raw`${STRING}|(?<![\p{L}\p{N}_.])${NAME}(?![\p{L}\p{N}_(])`, 'gu');
const KEYWORDS: ReadonlySet<string> = new Set(['true', 'false', 'null', 'in']);
const LITERAL = new RegExp(String.raw`^(?:-?\d[\d.]*|${STRING}|true|false|null)$`, 'u');

/** An argument that is a value itself, and must be that value: `1`, `"a"`, `yes`, `COMMIT`. */
export const CONSTANT =
  /^(?:-?\d[\d.]*|".*"|'.*'|yes|no|true|false|null|nil|none|ok|Yes|No|True|False|None|\p{Lu}{3,})$/u;

/** `ok` is a field if the event has one of that name, and otherwise a constant in the event's text. */
export const isFieldOrConstant = (text: string): boolean => text === 'ok';

/** A field's name without case and punctuation. */
export const foldValueName = memoize((name) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ''));

/** The text before a label's bracket, folded like a field's name. */
export const foldedTypeOf = (text: string): string => foldValueName(text.replace(/\(.*/su, ''));

/** A text without the quotes around it. */
export const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/su, '$2');

/** The type and the arguments of a label, as they are written. Undefined if it does not end in a list of arguments. */
export function splitCall(label: string): { readonly type: string; readonly texts: readonly string[] } | undefined {
  const [, type, list = ''] = CALL.exec(label) ?? [];
  if (type === undefined) return undefined;
  const texts: string[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: token, index } of `${list},`.matchAll(TOKEN)) {
    depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
    if (token !== ',' || depth !== 0) continue;
    texts.push(list.slice(start, index).trim());
    start = index + 1;
  }
  return { type, texts: texts.filter((text) => text !== '') };
}

/** Reads the label of an arrow. `isVariable` says whether a name is drawn above it. */
export function readDrawnCall(label: string, isVariable: (name: string) => boolean): DrawnCall | undefined {
  const call = splitCall(withoutDecoration(onOneLine(label)));
  return call && { type: call.type, arguments: call.texts.map((text) => readArgument(text, isVariable)) };
}

/** `Open Request` for `Open Request (user)`. Any other label stays as it is. */
export const withoutRemark = (label: string): string => label.replace(SPACED_CALL, '$1');

/** Reads a label with a space before its bracket, if that may name a field. */
export function readSpacedCall(text: string, isVariable: (name: string) => boolean): DrawnCall | undefined {
  const label = plainLabel(onOneLine(text));
  if (!SPACED_CALL.test(label)) return undefined;
  const call = readDrawnCall(onOneLine(text).replace(/ +\(/u, '('), isVariable);
  return call?.arguments.some(({ field }) => field !== undefined) === true ? { ...call, label } : undefined;
}

/** Reads the brackets of a label with a request or a status, as in `POST /refunds (amount)`, if they may name a field. */
export function readOperation(text: string, isVariable: (name: string) => boolean): DrawnCall | undefined {
  const label = plainLabel(onOneLine(text));
  const isStatus = (argument: string): boolean => /\d/u.test(argument) && readStatusRule(argument) !== undefined;
  const own = argumentsIn(onOneLine(text))
    .filter((argument) => !isStatus(argument))
    .map((argument) => readArgument(argument, isVariable));
  if (own.every(({ field }) => field === undefined)) return undefined;
  return { type: label.replace(/(?<=\S) ?\(.*/su, ''), arguments: own, label, isOperation: true };
}

/** A flat object at the end of a label, apart from its path. */
const BODY = /(?<=\S )\{([^{}]*)\}$/u;
const MEMBER = /^("?)([\p{L}_][\p{L}\p{N}_]*)\1(?:\s*[:=]\s*(.+))?$/u;
const WORD_LITERAL = /^(?:(["'])\p{L}[\p{L}_ -]*\1|true|false)$/u;
const NUMBER_LITERAL = /^-?\d+(?:\.\d+)?$/u;

/**
 * The fields of a drawn body, as in `POST /charges {amount, currency: "EUR"}`. A value there may be a mere example. So a
 * word is a constant only if some event has it, and a number or a value in strict JSON is none. Some event must have the
 * number, though.
 */
export function bodyArguments(label: string): DrawnArgument[] {
  const [, members] = BODY.exec(onOneLine(label).trim()) ?? [];
  return (splitCall(`body(${members ?? ''})`)?.texts ?? []).flatMap((text): DrawnArgument[] => {
    const [, quote, field, value = ''] = MEMBER.exec(text) ?? [];
    if (field === undefined) return [];
    if (quote === '' && WORD_LITERAL.test(value))
      return [{ kind: 'constant', text, field, value: unquoted(value), isWord: true }];
    const isNumber = quote === '' && NUMBER_LITERAL.test(value);
    return [{ kind: 'name', text, field, name: field, isBraced: false, ...(isNumber && { example: value }) }];
  });
}

/** Quotes are markup around a label, but they make a constant among its arguments. */
function withoutDecoration(label: string): string {
  const [list] = /(?<=[\p{L}\p{N}_])\(.*\)/su.exec(label) ?? [];
  return list === undefined ? '' : plainLabel(label.replace(list, '(x)')).replace(/\(x\)$/u, () => list);
}

/** The variables that a label draws. */
export function namesAmongArguments(label: string): string[] {
  const call = readDrawnCall(label, () => false) ?? readOperation(label, () => false);
  return [...(call?.arguments ?? []), ...bodyArguments(label)].flatMap((one) => (one.kind === 'name' ? one.name : []));
}

function readArgument(text: string, isVariable: (name: string) => boolean): DrawnArgument {
  if (text.length > EXPRESSION_CHARS_MAX) return { kind: 'too-long', text };
  if (CONSTANT.test(text) && !isFieldOrConstant(text))
    return { kind: 'constant', text, field: undefined, value: unquoted(text) };
  const name = BRACED.exec(text)?.[1] ?? text;
  if (IS_FIELD.test(name)) return { kind: 'name', text, field: name, name, isBraced: name !== text };
  return readAssignment(text, isVariable) ?? readRelation(text, isVariable) ?? readWords(text);
}

function readWords(text: string): DrawnArgument {
  const [, same, name] = IN_WORDS.exec(text) ?? [];
  if (name === undefined) return { kind: 'prose', text };
  return { kind: 'name', text, field: name, name, isBraced: same !== undefined };
}

function readAssignment(text: string, isVariable: (name: string) => boolean): DrawnArgument | undefined {
  const [, field, sign, value = ''] = ASSIGNED.exec(text) ?? [];
  if (field === undefined) return undefined;
  const name = BRACED.exec(value)?.[1];
  if (name !== undefined) return { kind: 'name', text, field, name, isBraced: true };
  if (LITERAL.test(value)) return { kind: 'constant', text, field, value: unquoted(value) };
  // In `amount: number`, the word is a type.
  if (sign === ':') return { kind: 'name', text, field, name: field, isBraced: false };
  const to = expressionOver(value, isVariable);
  if (to !== undefined && to.names.length > 0) return { kind: 'relation', text, field, is: '==', to };
  return IS_FIELD.test(value) ? { kind: 'constant', text, field, value, isWord: !CONSTANT.test(value) } : undefined;
}

const REVERSED = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', '!=': '!=', in: 'has' } as const;
const isReversible = (sign: string): sign is keyof typeof REVERSED => Object.hasOwn(REVERSED, sign);

/** The field is the side that is not over variables, or else the left one. */
function readRelation(text: string, isVariable: (name: string) => boolean): DrawnArgument | undefined {
  const [, left = '', sign = '', right = ''] = COMPARED.exec(withAsciiSigns(text)) ?? [];
  if (!isReversible(sign)) return undefined;
  const relation = (field: string, is: Comparison, other: string): DrawnArgument | undefined => {
    const to = IS_FIELD.test(field) ? expressionOver(other, isVariable) : undefined;
    return to && { kind: 'relation', text, field, is, to };
  };
  return relation(left, sign, right) ?? relation(right, REVERSED[sign], left);
}

function expressionOver(text: string, isVariable: (name: string) => boolean): ValueExpression | undefined {
  const expression = readExpression(text);
  return expression?.names.every(isVariable) === true ? expression : undefined;
}

const withAsciiSigns = (text: string): string => text.replaceAll('≥', '>=').replaceAll('≤', '<=').replaceAll('≠', '!=');

/** The names get numbers, because CEL over an event gives `seq`, `from` and `status` a meaning of their own. */
function readExpression(text: string): ValueExpression | undefined {
  const names: string[] = [];
  const cel = text.replace(STRING_OR_NAME, (token) => {
    if (/^["']/u.test(token) || KEYWORDS.has(token)) return token;
    if (!names.includes(token)) names.push(token);
    return `v${names.indexOf(token)}`;
  });
  return cel === 'v0' || !('error' in compileExpression(cel)) ? { text, cel, names } : undefined;
}

const COMPARISON_SIGN = /[<>=≥≤≠]|\sin\s/u;

/** Whether a branch's label would be a condition, but for its length. */
export const isConditionTooLong = (label: string): boolean =>
  label.length > EXPRESSION_CHARS_MAX && COMPARISON_SIGN.test(label);

const SIGNS = {
  '>': 'over|above|exceeds|(?:more|greater|higher) than',
  '<': 'below|under|(?:less|fewer|lower) than',
  '>=': 'at least',
  '<=': 'at most',
};
const IN_WORDS_SIGNS = Object.entries(SIGNS).map(
  ([sign, words]) =>
    [new RegExp(String.raw`^(?:the )?(${NAME}) (?:is )?(?:${words}) (-?\d+(?:\.\d+)?|${NAME})$`, 'iu'), sign] as const,
);

/** `amount > 1000` for `amount is over 1000`. */
const withSigns = (label: string): string =>
  IN_WORDS_SIGNS.reduce((text, [pattern, sign]) => text.replace(pattern, `$1 ${sign} $2`), label.trim());

const FLAG = new RegExp(String.raw`^(?:if )?(not |!)?(${NAME})$`, 'iu');

/** Reads `approved` or `not approved`, if that name `isDrawn`. It has a value only if the field is a boolean. */
export function readFlag(label: string, isDrawn: (name: string) => boolean): ValueExpression | undefined {
  const [text, negation, name = ''] = FLAG.exec(label.trim()) ?? [];
  return text === undefined || !isDrawn(name) ? undefined : { text, cel: negation ? '!v0' : '!(!v0)', names: [name] };
}

/** Reads the label of a branch, which may be in brackets, as in UML, and may compare with a single `=`. */
export function readCondition(written: string): ValueExpression | undefined {
  const label = written.length > EXPRESSION_CHARS_MAX ? written : withSigns(written);
  if (label.length > EXPRESSION_CHARS_MAX || !COMPARISON_SIGN.test(label)) return undefined;
  const text = withAsciiSigns(onOneLine(label).trim()).replace(/^[[`](.*)[\]`]$/u, '$1');
  const expression = readExpression(
    text.replace(/("[^"]*"|'[^']*')|(?<![<>=!])=(?!=)/gu, (_, kept?: string) => kept ?? '=='),
  );
  return expression?.names.length === 0 ? undefined : expression;
}

const FOR_EACH = new RegExp(String.raw`^for each (${NAME})(?: in (${NAME}))?(?:$|,)`, 'iu');

/** Reads `for each item in items`, or `for each item`. */
export function readListLoop(label: string): { readonly element: string; readonly list?: string } | undefined {
  const [, element, list] = FOR_EACH.exec(plainLabel(onOneLine(label))) ?? [];
  return element === undefined ? undefined : { element, ...(list !== undefined && { list }) };
}
