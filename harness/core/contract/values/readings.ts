/** Says how each argument, condition and list was read. */
import { countedReading } from '../replicas/counted-fields.ts';
import type { TextReading } from '../text-readings.ts';
import type { Contract } from '../types.ts';
import { lineNames } from '../walk-term.ts';
import { drawnValuesOf } from './drawn-values.ts';
import { EXPRESSION_CHARS_MAX, isFieldOrConstant } from './grammar.ts';
import type { Constraint, Definition, DrawnArgument, ValueRules } from './types.ts';

type Reading = Pick<TextReading, 'isChecked' | 'how'>;

/** Whether an argument is a constant only if some event has its value. */
export const isWord = (argument: DrawnArgument): boolean => argument.kind === 'constant' && argument.isWord === true;

/** Stands among the fields of a message if its events have their arguments in their text, as `Vote(yes, 7)` does. */
export const IN_TEXT = '0 arguments in text';

/** Stands among the fields of a message whose bracket may be a remark, if some event has its type. */
export const HAS_TYPE = '0 has type';

/** Stands among the fields of a message if the word of this argument is a variable. */
export const asVariable = (argument: string): string => `0 variable ${argument}`;

/** Why a word was not checked. */
export const WORD_ADVICE = 'no event has this value; write a constant in quotes, and a variable in braces';

const checked = (how: string): Reading => ({ isChecked: true, how });
const unchecked = (how: string): Reading => ({ isChecked: false, how });

/** What a trace adds to the rules: its fields, and the definitions that find its runs. */
interface Usage {
  readonly hasField: (message: number, field: string) => boolean;
  readonly keys: readonly Definition[];
}

/** The constraints that a run must meet. */
export const allConstraints = ({ constraints, concurrent = [] }: ValueRules): Constraint[] => [
  ...constraints,
  ...concurrent,
];

/** The readings of the labels that these rules use. */
export function valueReadings(contract: Contract, own: ValueRules, { hasField, keys }: Usage): TextReading[] {
  const rules = { ...own, constraints: allConstraints(own) };
  const ofArguments = rules.calls.flatMap(([message, call]) =>
    call.arguments.map((argument): TextReading => {
      const place = { kind: 'argument', drawn: contract.messages[message]?.drawn ?? -1, text: argument.text } as const;
      if (isConstantInText(message, argument, hasField))
        return { ...place, ...checked("the event's text must have this value") };
      const isAbsent = argument.field !== undefined && !hasField(message, argument.field);
      const isKey = keys.some((one) => one.message === message && one.field === argument.field);
      const found = isKey
        ? checked(`the field "${argument.field}" finds the run`)
        : (countReading(contract, message, argument) ?? readingOf(contract, rules, message, argument));
      const isName = isWord(argument) && !hasField(message, argument.text);
      const reading = isAbsent ? unchecked('no event has this field') : isName ? unchecked(WORD_ADVICE) : found;
      return { ...place, ...reading };
    }),
  );
  return [...ofArguments, ...operandReadings(contract, rules)];
}

function isConstantInText(message: number, argument: DrawnArgument, hasField: Usage['hasField']): boolean {
  const isConstant = (argument.kind === 'constant' && !isWord(argument)) || isFieldOrConstant(argument.text);
  return (
    isConstant && hasField(message, IN_TEXT) && (argument.field === undefined || !hasField(message, argument.field))
  );
}

function countReading({ fanOuts = [] }: Contract, message: number, { field }: DrawnArgument): Reading | undefined {
  const counts = fanOuts.flatMap((fanOut) => fanOut.counts).filter(({ messages }) => messages.includes(message));
  return field !== undefined && counts.some((count) => count.field?.name === field)
    ? checked(countedReading(field))
    : undefined;
}

function readingOf(contract: Contract, rules: ValueRules, message: number, argument: DrawnArgument): Reading {
  const { kind, field, text } = argument;
  if (kind === 'too-long') return unchecked(`it is longer than ${EXPRESSION_CHARS_MAX} characters`);
  if (field === undefined) return unchecked('it names no field; write name or name=value');
  if (kind === 'constant') return checked(`the field "${field}" must be ${argument.value}`);
  if (kind === 'relation' && argument.to.names.length === 0)
    return checked(`the field "${field}" must ${COMPARISON_WORDS[argument.is]} ${argument.to.text}`);
  const constraint = rules.constraints.find((one) => one.message === message && one.text === text);
  if (constraint !== undefined) return checked(describeConstraint(contract, constraint));
  const definition = rules.definitions.find((one) => one.message === message && one.field === field);
  if (definition === undefined) return unchecked('no arrow above gives it a value to compare with');
  return isUsed(rules, definition)
    ? checked(`the field "${field}" gives ${definition.name} its value`)
    : unchecked(`no other arrow or condition uses ${definition.name}`);
}

const isUsed = ({ constraints, fragments }: ValueRules, definition: Definition): boolean =>
  [...constraints, ...fragments.flatMap(({ values }) => values)].some(({ sources }) =>
    sources.flat().includes(definition),
  ) || fragments.some(({ element }) => element?.message === definition.message && element.field === definition.field);

/** How a violation and `explain` say each comparison. */
export const COMPARISON_WORDS: Readonly<Record<Constraint['is'], string>> = {
  '==': 'equal',
  '!=': 'differ from',
  '<': 'be less than',
  '<=': 'be at most',
  '>': 'be greater than',
  '>=': 'be at least',
  has: 'contain',
  in: 'be one of',
};

function describeConstraint(contract: Contract, { field, is, to, sources, isStrict }: Constraint): string {
  const lines = lineNames(
    contract,
    sources.flat().map(({ message }) => message),
  );
  const rule = `the field "${field}" ${isStrict ? 'must' : 'should'} ${COMPARISON_WORDS[is]} ${to.text}`;
  const advice = isStrict ? '' : '; another value is a note, or with `same: true` a violation';
  return `${rule}${lines === '' ? '' : ` of ${lines}`}${advice}`;
}

function operandReadings(contract: Contract, { fragments }: ValueRules): TextReading[] {
  return drawnValuesOf(contract).labels.flatMap(({ kind, fragment, operand }): TextReading[] => {
    const value = fragments.find((one) => one.fragment === fragment)?.values.find((one) => one.operand === operand);
    if (value === undefined) return [];
    const { text } = value.expression;
    return kind === 'list'
      ? [{ kind: 'loop', fragment, operand, ...checked(`one iteration for each element of ${text}`) }]
      : [{ kind: 'condition', fragment, operand, ...checked(`the branch happens if and only if ${text}`) }];
  });
}
