/** Describes the fields of a log by their names and values, for the guesses that a refusal prints. */
import { endWithin, wordsOf } from './fields.ts';
import { textNamed, type Row } from './layout.ts';
import { namesIn } from './shapes.ts';

/** What some records have in one field. */
export interface Profile {
  readonly name: string;
  /** The lower-case words of the name, with spaces. */
  readonly words: string;
  /** By record. Empty where it has no value. */
  readonly texts: readonly string[];
  readonly values: ReadonlySet<string>;
  /** The share of the records that have a value. */
  readonly share: number;
}

const PROFILED_RECORDS_MAX = 500;
const RUN_RECORDS = 50;
const PROFILED_FIELDS_MAX = 300;

/** Describes the fields of a sample of these records. */
export function profilesOf(all: readonly Row[]): readonly Profile[] {
  const step = Math.ceil(all.length / PROFILED_RECORDS_MAX);
  // Runs of neighbors, because every fourth record may be the same step of a protocol.
  const rows = all.filter((_, at) => Math.floor(at / RUN_RECORDS) % step === 0);
  return namesIn(rows)
    .slice(0, PROFILED_FIELDS_MAX)
    .map((name) => {
      const texts = rows.map((row) => textNamed(name, row));
      const filled = texts.filter(Boolean);
      return {
        name,
        words: wordsOf(name).join(' '),
        texts,
        values: new Set(filled),
        share: filled.length / rows.length,
      };
    })
    .filter(({ values }) => values.size > 0);
}

/** The items with a positive score, the best first. */
export const bestOf = <Item>(items: readonly Item[], scoreOf: (item: Item) => number): readonly Item[] =>
  items
    .map((item) => ({ item, score: scoreOf(item) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score)
    .map(({ item }) => item);

/** The sum of the weights whose condition holds. */
export const weigh = (...terms: readonly (readonly [weight: number, share: boolean | number])[]): number =>
  terms.reduce((sum, [weight, share]) => sum + weight * Number(share), 0);

/** The share of the distinct values that pass a test. */
export const shareOf = ({ values }: Profile, test: (value: string) => unknown): number =>
  [...values].filter(test).length / values.size;

/** Whether a value has a word, as the type of a message does. */
export const hasLetters = (value: string): boolean => /\p{L}{2}/u.test(value) && !/^(?:true|false|\[.*)$/.test(value);

/** Whether some values name a send, and others a receipt. */
export const hasBothEnds = ({ values }: Profile): boolean =>
  new Set([...values].flatMap((one) => endWithin(one) ?? [])).size === 2;
/** Whether each value names a send or a receipt, and both occur. */
export const namesEnds = (profile: Profile): boolean => shareOf(profile, endWithin) === 1 && hasBothEnds(profile);
