/** The numbers and IDs that are no slots, because a label, a phrase or a rule about words may read them. */
import { MAY_BE_FAILURE, SENDING_WORDS } from '../../../base/words/index.ts';
import { namesUsedBy, type Contract } from '../../../contract/index.ts';
import { findersOf, targetsOf } from '../targets.ts';

/** A label ignores what separates its words, so `1.1` also finds `11`. */
const NUMBERS = /\d+(?:[^\p{L}\p{N}]{1,4}\d+)*/gu;
/** The phrase `code 4*` reads a part of a number. */
const PART_OF_NUMBER = /\d[*{]|[*}]\d/;
const RUNS_MAX = 8;
const HASH_MASK = 0xffff;

/** What some diagrams and their bindings say. */
export class DrawnTexts {
  readonly hasNumbers: boolean;
  /** No number is a slot, so lines have no shapes. */
  readonly readsAnyNumber: boolean;
  /** By hash. Another number with the same hash only gives its line another shape. */
  readonly #isNumber = new Uint8Array(HASH_MASK + 1);
  readonly #letters: string;
  readonly #words: RegExp;

  constructor(contracts: readonly Contract[]) {
    const sought = contracts.flatMap(soughtTextsOf);
    const texts = [...sought, ...contracts.flatMap((contract) => namesUsedBy(contract).fields)];
    const numbers = texts.flatMap((text) => text.match(NUMBERS) ?? []).flatMap(joinedRunsOf);
    for (const number of numbers) this.#isNumber[hashOf(number, 0, number.length)] = 1;
    this.hasNumbers = numbers.length > 0;
    this.readsAnyNumber = sought.some((text) => PART_OF_NUMBER.test(text));
    this.#letters = texts.map(lettersOf).join();
    const anchors = contracts.flatMap(findersOf).flatMap(({ anchor }) => anchor || []);
    const sending = `(?<![a-z])(?:${SENDING_WORDS})(?![a-z])`;
    this.#words = new RegExp([...anchors, MAY_BE_FAILURE.source, 'skip', sending].join('|'), 'i');
  }

  hasNumber(text: string, start: number, end: number): boolean {
    return this.#isNumber[hashOf(text, start, end)] === 1;
  }

  /** Whether an ID has a word that a rule looks for, or is a part of a label. */
  mayBeRead(id: string): boolean {
    return this.#words.test(id) || (this.hasNumbers && this.#letters.includes(lettersOf(id)));
  }
}

const soughtTextsOf = (contract: Contract): readonly string[] => [
  ...targetsOf(contract).flatMap(({ label, meaning, phrases }) => [label, meaning, ...phrases]),
  ...(contract.forbidden ?? []).flatMap(({ phrases = [] }) => phrases),
  contract.since ?? '',
];

const lettersOf = (text: string): string => text.replace(/[^A-Za-z0-9]+/g, '').toLowerCase();

/** `1`, `12` and `2` for `1.2`. */
function joinedRunsOf(numbers: string): readonly string[] {
  const runs = numbers.split(/\D+/);
  return runs.flatMap((_, first) =>
    runs.slice(first, first + RUNS_MAX).map((__, count) => runs.slice(first, first + count + 1).join('')),
  );
}

function hashOf(text: string, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at++) hash = (31 * hash + text.charCodeAt(at)) & HASH_MASK;
  return hash;
}
