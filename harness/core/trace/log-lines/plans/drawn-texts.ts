/** The numbers and IDs that are no slots, because a label, a phrase or a rule about words may read them. */
import { MAY_BE_FAILURE, SENDING_WORDS } from '../../../base/words/index.ts';
import { namesUsedBy, type Contract } from '../../../contract/index.ts';
import { findersOf, targetsOf } from '../targets.ts';

/** A label ignores what separates its words, so `1.1` also finds `11`. */
const NUMBERS = /\d+(?:[^\p{L}\p{N}]{1,4}\d+)*/gu;
/** The phrase `code 4*` reads a part of a number. */
const PART_OF_NUMBER = /\d[*{]|[*}]\d/;
const RUNS_MAX = 8;

/** What some diagrams and their bindings say. */
export class DrawnTexts {
  /** Finds their numbers. Undefined if they have none. */
  readonly numbers: RegExp | undefined;
  /** No number is a slot, so lines have no shapes. */
  readonly readsAnyNumber: boolean;
  readonly #letters: string;
  readonly #words: RegExp;

  constructor(contracts: readonly Contract[]) {
    const sought = contracts.flatMap(soughtTextsOf);
    // `to Node1` and `to Node2` may be two arrows.
    const names = contracts.flatMap(targetsOf).flatMap(({ from, to }) => [...from.names, ...to.names]);
    const texts = [...sought, ...names, ...contracts.flatMap((contract) => namesUsedBy(contract).fields)];
    const numbers = texts.flatMap((text) => text.match(NUMBERS) ?? []).flatMap(joinedRunsOf);
    const anyNumber = String.raw`(?<!\d)(?:${[...new Set(numbers)].join('|')})(?!\d)`;
    this.numbers = numbers.length === 0 ? undefined : new RegExp(anyNumber, 'g');
    this.readsAnyNumber = sought.some((text) => PART_OF_NUMBER.test(text));
    this.#letters = texts.flatMap((text) => (/\d/.test(text) ? [text.toLowerCase(), lettersOf(text)] : [])).join();
    const anchors = contracts.flatMap(findersOf).flatMap(({ anchor }) => anchor || []);
    const sending = `(?<![a-z])(?:${SENDING_WORDS})(?![a-z])`;
    this.#words = new RegExp([...anchors, MAY_BE_FAILURE.source, 'skip', sending].join('|'), 'i');
  }

  /** Whether an ID has a word that a rule looks for, or is a part of a label. */
  mayBeRead(id: string): boolean {
    return this.#words.test(id) || (this.#letters !== '' && this.#letters.includes(id.toLowerCase()));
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
