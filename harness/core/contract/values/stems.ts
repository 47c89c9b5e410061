/** Specifications draw `X.req` and `X.conf`, where a log has `X` in both directions. */
import { plainLabel } from '../patterns/spellings.ts';
import type { Contract, ContractMessage } from '../types.ts';
import { foldValueName } from './grammar.ts';

const REQUEST = /(?<=.)(?:request|req)$/u;
const RESPONSE = /(?<=.)(?:response|resp?|rsp|reply|confirm(?:ation)?|co?nf)$/u;

/** Gives `Matcher.stem` to each such pair, unless an arrow has the bare name. */
export function withStems(messages: readonly ContractMessage[], drawn: Contract['drawn']): ContractMessage[] {
  const texts = drawn.map(({ text }) => foldValueName(plainLabel(text).replace(/\(.*/su, '')));
  const names = new Set(texts);
  const stemsOf = (suffix: RegExp): Set<string> => new Set(texts.map((text) => text.replace(suffix, '')));
  const [asked, answered] = [stemsOf(REQUEST), stemsOf(RESPONSE)];
  return messages.map((message) => {
    const stem = [REQUEST, RESPONSE]
      .map((suffix) => String(texts[message.drawn]).replace(suffix, ''))
      .find((one) => !names.has(one) && asked.has(one) && answered.has(one));
    return stem === undefined || !isAsDrawn(message) ? message : { ...message, match: { ...message.match, stem } };
  });
}

/** Whether a name is the drawn one without its word for a request or response. */
export const isStemOf = (name: string, drawn: string): boolean =>
  [REQUEST, RESPONSE].some((suffix) => foldValueName(drawn).replace(suffix, '.') === `${foldValueName(name)}.`);

const isAsDrawn = ({ pattern, match: { when, template } }: ContractMessage): boolean =>
  [pattern, when, template].every((part) => part === undefined);
