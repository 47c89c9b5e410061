/** A text that states a rule, and was not checked, prevents a pass. */
import { partsOfName } from '../../base/words/index.ts';
import {
  foldValueName,
  hasDuration,
  placeName,
  statesLimit,
  type Contract,
  type Rule,
  type UnreadRule,
} from '../../contract/index.ts';
import { subjectOf, type Note, type SpecVerdict } from '../../verdict/index.ts';
import { Fields } from '../matching/field-values.ts';
import { perContract } from '../matching/per-contract.ts';
import type { Findings } from './findings.ts';

/** The verdict's list of the rules that were checked. */
export const listRules = ({ contract: { rules = [] }, marks }: Findings): Pick<SpecVerdict, 'rules'> =>
  marks === undefined ? {} : { rules: rules.map(({ text, file, line }) => ({ text, file, line })) };

/** The notes on the texts that may be a rule, and on the rules that this kind of trace cannot check. */
export function unreadRuleNotes(
  { contract, marks }: Pick<Findings, 'contract' | 'marks'>,
  { uncheckedTexts = [] }: SpecVerdict,
  isOfCalls: boolean,
): readonly Note[] {
  const { unreadRules = [], rules = [], fragments = [], written } = contract;
  // `loops` in the binding takes the place of a label.
  const replaced = written?.countedLoops.map((fragment) => fragments[fragment]?.line) ?? [];
  const noteOf = (kind: 'advice' | 'unread-rule', { text, advice, ...place }: UnreadRule): Note => ({
    kind,
    subjects: [text],
    text: `"${text}" (${placeName(contract, place)}) seems to be a rule, but is not checked: ${advice}`,
  });
  const isUnread = ({ mayBeRead, file, line }: UnreadRule): boolean =>
    mayBeRead === undefined ||
    (!replaced.includes(line) && uncheckedTexts.some((one) => one.file === file && one.line === line));
  // The vocabulary of a control plane reads its notes as situations: `the Deployment has 3 replicas`, `30 seconds pass`.
  const mayBeRule = ({ text }: UnreadRule): boolean =>
    (contract.flow ?? contract.isOfControlPlane) === undefined || statesLimit(text);
  const advice = isOfCalls ? 'recorded calls have no values or times' : 'this kind of check cannot show it';
  return [
    ...[...unreadRules, ...unreadDurations(uncheckedTexts)]
      .filter(mayBeRule)
      .filter(isUnread)
      .map((one) => noteOf(isOfCalls ? 'advice' : 'unread-rule', one)),
    ...(marks === undefined ? rules.filter((rule) => !isSequence(rule)) : []).map((rule) =>
      noteOf('unread-rule', { ...rule, advice }),
    ),
  ];
}

/** A time in a condition or on an arrow, as in `else no answer within 5 s`, is compared with nothing. */
const unreadDurations = (texts: NonNullable<SpecVerdict['uncheckedTexts']>): UnreadRule[] =>
  texts
    .filter(({ kind, text }) => ['condition', 'prose'].includes(kind) && /\d/u.test(text) && hasDuration(text))
    .map(({ text, file, line }) => ({ text, file, line, advice: AS_NOTE }));

const AS_NOTE = 'state the time in a note instead, as "within 300 ms of ARROW" or "at least 1 s after ARROW"';

/** Every check keeps the passes of a loop in sequence, unless its label says otherwise. */
const isSequence = (rule: Rule): boolean => rule.kind === 'passes-at-a-time' && rule.most === 1;

/** These name a part of every event, or say which run it is of. */
const NO_VALUE = /^(?:time|timestamp|ts|status|kind|type|level|message|msg|event|text|label|from|to|seq|error|\w*id)$/u;

/** A single letter counts only in a comparison, as in `n > 5`. */
const WORD = /[\p{L}_](?:[\p{L}\p{N}_]+|(?= ?[<>=!]))/gu;
/** An arrow such as `->` compares nothing. */
const COMPARISON = /[=!<>]=|(?<![-=])>|<(?!-)/u;

const wordsOf = (label: string): readonly string[] =>
  (label.match(WORD) ?? []).filter((word) => !NO_VALUE.test(foldValueName(word)));

const conditionsOf = ({ fragments = [] }: Contract): readonly string[] =>
  fragments.flatMap(({ kind, operands }) =>
    ['alt', 'opt', 'break'].includes(kind) ? operands.map(({ text }) => text) : [],
  );

/** The fields that the words of a diagram's conditions may name. */
export const conditionFieldsOf = perContract((contract) => new Fields(conditionsOf(contract).flatMap(wordsOf)));

/** A condition that was not read, although it tests a value that the events of the runs have. */
export function unreadConditionNotes(
  { contract, inside }: Findings,
  { uncheckedTexts = [] }: SpecVerdict,
): readonly Note[] {
  const conditions = uncheckedTexts.filter((one) => one.kind === 'condition' && !isOnlyOtherwise(contract, one));
  if (conditions.length === 0 || (contract.flow ?? contract.isOfControlPlane) !== undefined) return [];
  const fields = conditionFieldsOf(contract);
  const values = inside.map(({ sourced }) => fields.read(sourced.event));
  const typeOf = (word: string): string | undefined =>
    TYPES.find((type) => values.some((one) => typeOfValue(one[fields.numberOf(word)]) === type));
  return conditions.flatMap((condition): Note[] => {
    const field = wordsOf(condition.text).find((word) => decides(typeOf(word), word, condition.text));
    if (field === undefined) return [];
    const example = typeOf(field) === 'number' ? `${field} > 1000` : `${field} == true`;
    const advice = COMPARISON.test(condition.text) ? '' : `; write it as in "${example}"`;
    const text = `the condition "${condition.text}" (${placeName(contract, condition)}) names the field "${field}", but is not checked${advice}`;
    return [{ kind: 'unread-value', subjects: [subjectOf(condition)], text }];
  });
}

/** Below `alt score >= 700`, `else score too low` only says in words what the condition above it decides. */
function isOnlyOtherwise(
  { values, fragments = [] }: Contract,
  { line, text }: { line: number; text: string },
): boolean {
  const words = wordsOf(text).map(foldValueName);
  return (values?.fragments ?? []).some((decided) => {
    const { operands = [] } = fragments[decided.fragment] ?? {};
    const names = decided.values.flatMap(({ expression }) => expression.names).map(foldValueName);
    const isLast = operands.at(-1)?.line === line && decided.values.length === operands.length - 1;
    return isLast && names.some((name) => words.includes(name)) && !/\d/u.test(text);
  });
}

/** A field of several types has the first of these, so `n/a` does not make a number a text. */
const TYPES = ['boolean', 'number', 'text'];

function typeOfValue(value: unknown): 'number' | 'boolean' | 'text' | undefined {
  if (/^(?:true|false)$/iu.test(String(value))) return 'boolean';
  if (/^-?\d[\d.,]*$/u.test(String(value))) return 'number';
  return value === undefined ? undefined : 'text';
}

const SIZE_WORD =
  /^(?:\d+|over|above|under|below|exceed\w*|more|less|fewer|greater|higher|lower|larger|smaller|bigger|newer|older|high|low|large|small|big|least|most|zero|negative|positive|equals?|between|enough|limit|stale|reached|matches|differs)$/u;

const EQUALS_TEXT = /[=!]= ?["']/u;

/** In `order is valid`, a numeric `order` only says which one is meant. */
function decides(type: string | undefined, word: string, label: string): boolean {
  const rest = label.replace(word, '');
  if (type === 'number') return partsOfName(rest).some((one) => SIZE_WORD.test(one));
  return type === 'boolean' || (type === 'text' && EQUALS_TEXT.test(rest));
}
