/** The values that a line names in words, as `received order 7731` does, and not as `order=7731`. */
import { LINKING_WORDS, partsOfName, UNIT_OF_TIME, UUID } from '../../base/words/index.ts';
import { drawnValuesOf, type Contract } from '../../contract/index.ts';

/** The name of the first UUID in a line that is no field's value. */
const BARE_UUID = 'uuid';

/** A value has a digit, so `order received` has none. A time and a count with a unit, such as `5ms`, are none. */
const VALUE = String.raw`(?!\d+(?:[nµum]?s\b| ${UNIT_OF_TIME}))(?=[\w./-]*\d)\w(?:[\w./-]{0,200}\w)?(?![\w=/-]|[.:,]\d)`;
const ITEM = String.raw`["'#]?[\w.-]*\d[\w-]*`;
/** `simulated 7` and `pending 7` say how the step went, but `for booking 7` names a thing. */
const NOUN = String.raw`(?!(?:${LINKING_WORDS}) )(?:(?<=\b(?:for|of) )|(?![a-z]+ing ))[a-z]{2,30}(?<![^e]ed)`;
const WORD_START = String.raw`(?<![\w.=/-])`;

/** Each match has a name in its first group, and a value behind itself in the second. */
export type ValuePatterns = readonly (readonly [name: string | undefined, pattern: RegExp])[];

const patternOf = (words: string): RegExp => new RegExp(`${WORD_START}(${words}) ["'#]?(?=(${VALUE}))`, 'gi');
const UUID_PATTERN = new RegExp(String.raw`(?<=^|[\s[(])(?<![=:] )()(?=(${UUID})\b)`, 'g');

/** The source of a pattern for the ways to write a name: `order`, `order id` and `order_id` for `orderId`. */
export function spellingsOf(name: string): string {
  const parts = partsOfName(name);
  const noun = parts.length > 1 && parts.at(-1) === 'id' ? parts.slice(0, -1) : parts;
  return `${noun.map((part) => RegExp.escape(part)).join('[ ._-]?')}(?:[ ._-]?id)?`;
}

/** Finds the values of these names. */
export const patternsFor = (names: readonly string[]): ValuePatterns =>
  [...new Set(names)].map((name) => [name, name === BARE_UUID ? UUID_PATTERN : patternOf(spellingsOf(name))]);

/** Finds each word that stands before a value, under its own name. */
export const ANY_WORD: ValuePatterns = [[undefined, patternOf(NOUN)], ...patternsFor([BARE_UUID])];

/** The fields that a diagram draws, or that its binding reads. */
export const namesIn = (contract: Contract): readonly string[] =>
  [...drawnValuesOf(contract).fields, ...contract.parameters.map(({ name, from = name }) => from)].filter((name) =>
    /^[a-z]\w*$/i.test(name),
  );

/** Finds a list of values behind a name, as in `partitions: a-1, b-2` and `"orderIds":[1,2]`. */
export const listPatternOf = (name: string): RegExp =>
  new RegExp(
    String.raw`\b${spellingsOf(name)}(?:e?s\b["':= ]{1,3}[[(]?|["':= ]{1,3}\[)${ITEM}["']?(?:, ?| and )${ITEM}`,
    'i',
  );
