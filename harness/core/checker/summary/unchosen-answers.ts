/** A count that takes every answer, although some say no in a drawn field, prevents a pass. */
import { namesAmongArguments, placeName, type AnswerCount, type Contract, type FanOut } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { subjectOf } from '../../verdict/index.ts';
import { Fields } from '../matching/field-values.ts';
import { perContract } from '../matching/per-contract.ts';
import type { Counted } from './counted.ts';
import type { Findings } from './findings.ts';

/** `until a majority has answered` says that an answer of any kind counts. */
const ANY_ANSWER = /\b(?:answer|repl[iy]|respon[ds]|return|receiv|arriv)/iu;

const namesOf = ({ drawn, messages }: Contract, count: AnswerCount): string[] =>
  count.messages.flatMap((message) => namesAmongArguments(drawn[Number(messages[message]?.drawn)]?.text ?? ''));

/** The fields that the counted answers draw. */
export const answerFieldsOf = perContract((contract: Contract) => {
  const counts = (contract.fanOuts ?? []).flatMap((fanOut) => fanOut.counts);
  return new Fields(counts.flatMap((count) => namesOf(contract, count)));
});

/** The events of a trace that may be one of these messages. */
type EventsOf = (messages: readonly number[]) => Iterable<TraceEvent>;

/** `until a majority is in favour` would also be met by one `ballot(aye)` that is true, and four that are false. */
export function unchosenAnswers(contract: Contract, eventsOf: EventsOf): Counted[] {
  const { fanOuts = [], lifelines } = contract;
  return fanOuts
    .filter(({ lifeline }) => lifelines[lifeline]?.members !== undefined)
    .flatMap((fanOut) => fanOut.counts.flatMap((count) => doubtsOfCount(contract, fanOut, count, eventsOf)));
}

/** The same for a check in memory. */
export function withUnchosenAnswers(findings: Findings): Findings {
  const { contract, inside, counted = [] } = findings;
  const doubts = unchosenAnswers(contract, (wanted) =>
    inside.flatMap(({ messages, sourced }) => (messages.some((one) => wanted.includes(one)) ? sourced.event : [])),
  );
  return { ...findings, counted: [...counted, ...doubts] };
}

function doubtsOfCount(contract: Contract, fanOut: FanOut, count: AnswerCount, eventsOf: EventsOf): Counted[] {
  const place = count.branch ?? fanOut;
  const fragment = contract.fragments?.[place.fragment];
  const label = fragment?.operands[place.operand];
  if (label === undefined || count.field !== undefined || ANY_ANSWER.test(label.text)) return [];
  const name = falseFieldOf(contract, count, eventsOf);
  const where = placeName(contract, { ...fragment, ...label });
  const key = `"${label.text}" (${where}) also counts the answers in which "${name}" is false; to count only the others, add "with ${name}=true"`;
  return name === undefined ? [] : [{ kind: 'unread-count', subjects: [subjectOf(label)], key, count: 1 }];
}

function falseFieldOf(contract: Contract, count: AnswerCount, eventsOf: EventsOf): string | undefined {
  const [names, fields] = [namesOf(contract, count), answerFieldsOf(contract)];
  for (const event of names.length === 0 ? [] : eventsOf(count.messages)) {
    const values = fields.read(event);
    const name = names.find((one) => isFalse(values[fields.numberOf(one)]));
    if (name !== undefined) return name;
  }
  return undefined;
}

const isFalse = (value: unknown): boolean => /^false$/iu.test(String(value));
