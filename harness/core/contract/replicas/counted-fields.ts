/** Reads what a count says about the fields of its answers, as `a majority granted` does about `Vote(granted)`. */
import { quoted } from '../patterns/names.ts';
import type { Contract } from '../types.ts';
import { CONSTANT, foldValueName, namesAmongArguments, unquoted } from '../values/grammar.ts';
import { operandPlace } from './describe.ts';
import { choosesAnswer, rootsOf } from './labels.ts';
import type { AnswerCount } from './types.ts';

const EQUATION = /([\p{L}_][\p{L}\p{N}_.]*)\s*(?:==?|\sis\s)\s*("[^"]*"|'[^']*'|[\p{L}\p{N}_-]+)/gu;
/** In `acknowledged the index` and `voted for this term`, the field is no answer. */
const OBJECT = /\(.*\)|\b(?:(?:the|this|that|its|their|for|in|of|to|same|new|current|latest) )+[\p{L}\p{N}_]+/giu;
const COMPARES_ANSWERS = /\b(?:same|equal|identical|matching|match(?:es|ed)?|agree[sd]? on)\b/iu;

/** The arguments of these answers that no other text has. `term` in `Vote(term, granted)` only repeats the request's. */
export function ownFields(answers: readonly string[], earlier: readonly string[]): string[] {
  const known = new Set(earlier.flatMap(namesAmongArguments));
  return answers.flatMap(namesAmongArguments).filter((name) => !known.has(name));
}

/** The one of these fields that a label asks for. */
export function countedField(label: string, fields: readonly string[]): AnswerCount['field'] {
  for (const [, written = '', value = ''] of label.matchAll(EQUATION)) {
    const name = fields.find((one) => foldValueName(one) === foldValueName(written));
    if (name !== undefined && CONSTANT.test(value)) return { name, value: unquoted(value) };
  }
  const said = rootsOf(label.replace(OBJECT, ''));
  const name = fields.filter(isFlag).find((one) => said.includes(String(rootsOf(one).at(-1))));
  return name === undefined ? undefined : { name, value: 'true' };
}

/** `granted`, `voteGranted` and `isReady` say yes or no. `index` does not. */
const isFlag = (name: string): boolean =>
  /^(?:is|has|can)[A-Z_]|(?:[^e]ed|agreed?|accept|grant|success|ready|valid|healthy|done|\bok)$/u.test(name);

/** Whether a label, without the names of its answers, asks for more of their `fields` than the count checks. */
export function asksForValues(rest: string, fields: readonly string[], { field }: AnswerCount): boolean {
  if (COMPARES_ANSWERS.test(rest)) return true;
  const isTested = (name: string): boolean =>
    rootsOf(name).every((root) => rootsOf(rest.replace(OBJECT, '')).includes(root));
  const others = fields.filter((name) => name !== field?.name);
  if (others.some(isTested)) return true;
  return (
    field === undefined && (others.some(isFlag) ? choosesAnswer(rest) : others.length > 0 && /\byes\b/iu.test(rest))
  );
}

/** How a counted argument is read. */
export const countedReading = (field: string): string => `the field "${field}" says which answers count`;

/** The field of a count, if the events of this contract's trace have it. */
export const recordedField = ({ textReadings = [] }: Contract, { field }: AnswerCount): AnswerCount['field'] =>
  field !== undefined && textReadings.some(({ how }) => how === countedReading(field.name)) ? field : undefined;

/** A note for each count whose field no answer has. */
export function unrecordedFieldNotes(contract: Contract): string[] {
  const { fanOuts = [], lifelines } = contract;
  return fanOuts
    .filter(({ lifeline }) => lifelines[lifeline]?.members !== undefined)
    .flatMap((fanOut) =>
      fanOut.counts.flatMap((count) =>
        count.field === undefined || recordedField(contract, count) !== undefined
          ? []
          : `no answer has the field ${quoted(count.field.name)}, so ${operandPlace(contract, count.branch ?? fanOut)} counts every answer; record that field`,
      ),
    );
}
