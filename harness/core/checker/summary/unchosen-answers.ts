/** A count that takes every answer, although some say no in a drawn field, prevents a pass. */
import { namesAmongArguments, placeName, type AnswerCount, type Contract, type FanOut } from '../../contract/index.ts';
import { subjectOf, type Note } from '../../verdict/index.ts';
import { Fields } from '../matching/field-values.ts';
import { perContract } from '../matching/per-contract.ts';
import type { Findings } from './findings.ts';

/** `until a majority has answered` says that an answer of any kind counts. */
const ANY_ANSWER = /\b(?:answer|repl[iy]|respon[ds]|return|receiv|arriv)/iu;

const namesOf = ({ drawn, messages }: Contract, count: AnswerCount): string[] =>
  count.messages.flatMap((message) => namesAmongArguments(drawn[Number(messages[message]?.drawn)]?.text ?? ''));

const answerFieldsOf = perContract((contract: Contract) => {
  const counts = (contract.fanOuts ?? []).flatMap((fanOut) => fanOut.counts);
  return new Fields(counts.flatMap((count) => namesOf(contract, count)));
});

/** `until a majority is in favour` would also be met by one `ballot(aye)` that is true, and four that are false. */
export function unchosenAnswerNotes(findings: Findings): readonly Note[] {
  const { fanOuts = [], lifelines } = findings.contract;
  return fanOuts
    .filter(({ lifeline }) => lifelines[lifeline]?.members !== undefined)
    .flatMap((fanOut) => fanOut.counts.flatMap((count) => notesOnCount(findings, fanOut, count)));
}

function notesOnCount({ contract, inside }: Findings, fanOut: FanOut, count: AnswerCount): Note[] {
  const place = count.branch ?? fanOut;
  const fragment = contract.fragments?.[place.fragment];
  const label = fragment?.operands[place.operand];
  if (label === undefined || count.field !== undefined || ANY_ANSWER.test(label.text)) return [];
  const fields = answerFieldsOf(contract);
  const answers = inside
    .filter(({ messages }) => messages.some((message) => count.messages.includes(message)))
    .map(({ sourced }) => fields.read(sourced.event));
  const name = namesOf(contract, count).find((one) => answers.some((values) => isFalse(values[fields.numberOf(one)])));
  const where = placeName(contract, { ...fragment, ...label });
  const text = `"${label.text}" (${where}) also counts the answers in which "${name}" is false; to count only the others, add "with ${name}=true"`;
  return name === undefined ? [] : [{ kind: 'unread-count', subjects: [subjectOf(label)], text }];
}

const isFalse = (value: unknown): boolean => /^false$/iu.test(String(value));
