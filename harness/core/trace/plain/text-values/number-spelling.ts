/** Decides for a whole column whether `1.500` and `1,500` have decimals or thousands. */
import { withDoubtMark } from '../../../contract/index.ts';

type DecimalSign = '.' | ',';

const SIGNS: readonly DecimalSign[] = ['.', ','];
const NUMBERS: Readonly<Record<DecimalSign, RegExp>> = {
  '.': /^[+-]?(?:\d+|[1-9]\d{0,2}(?:[,'’\s]\d{3})+)(?:\.\d+)?$/u,
  ',': /^[+-]?(?:\d+|[1-9]\d{0,2}(?:[.'’\s]\d{3})+)(?:,\d+)?$/u,
};
const GROUP_SIGNS: Readonly<Record<DecimalSign, RegExp>> = { '.': /[,'’\s]/gu, ',': /[.'’\s]/gu };
const HAS_SEPARATOR = /^[+-]?\d+[.,'’\s][\d.,'’\s]*$/u;
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/u;
const PLAIN_DECIMAL = /^-?\d+\.(?:\d\d?|\d{4,})$/;
const IP_ADDRESS = /^\d+(?:\.\d{3}){3}$/u;
/** A program that writes `1.500` for one and a half also writes `999.000`. A spreadsheet that groups thousands writes `999`. */
const SIGNS_OF_GROUPING = [/^[+-]?[1-9]\d{0,2}\.\d\d0$/u, /^[+-]?[1-9]\d{0,2}$/u];

/** The decimal sign that a value proves. */
function signIn(text: string): DecimalSign | undefined {
  const fitting = SIGNS.filter((sign) => NUMBERS[sign].test(text));
  return fitting.length === 1 && !IP_ADDRESS.test(text) ? fitting[0] : undefined;
}

/** The first values of a file, each with the name of its column or key. */
type Entries = readonly (readonly [name: string, text: string])[];

/** What the first values say about a column. `usualSign` applies while it shows none; without it, `1.500` is in doubt. */
interface Evidence {
  readonly signs: readonly DecimalSign[];
  readonly usualSign?: DecimalSign;
}

/** The first values of a file. Most files have no ambiguous number, so they are read only on demand. */
export class NumberSample {
  readonly #read: () => Entries;
  readonly #delimiter: string | undefined;
  #byName: ReadonlyMap<string, Entries> | undefined;
  #mayUseCommas = false;

  /** `delimiter` is that of a table. Spreadsheets write semicolons where the comma is the decimal sign. */
  constructor(read: () => Entries, delimiter?: string) {
    this.#read = read;
    this.#delimiter = delimiter;
  }

  evidenceFor(name: string): Evidence {
    const texts = (this.#byName ??= this.#load()).get(name)?.map(([, text]) => text) ?? [];
    const signs = texts.flatMap((text) => signIn(text) ?? []);
    const seemsGrouped = SIGNS_OF_GROUPING.every((pattern) => texts.some((text) => pattern.test(text)));
    return this.#mayUseCommas || seemsGrouped ? { signs } : { signs, usualSign: '.' };
  }

  #load(): ReadonlyMap<string, Entries> {
    const entries = this.#read();
    this.#mayUseCommas =
      this.#delimiter === ';' || entries.some(([, text]) => text.includes(',') && signIn(text) === ',');
    return Map.groupBy(entries, ([name]) => name);
  }
}

/** The spelling of the numbers in one column, or under one key. */
export class NumberSpelling {
  /** A value has shown that an earlier one may have been misread. */
  isContradicted = false;
  readonly #name: string;
  readonly #sample: NumberSample;
  readonly #signs = new Set<DecimalSign>();
  #evidence: Evidence | undefined;
  /** The sign by which an ambiguous value was read. */
  #usedSign: DecimalSign | undefined;

  constructor(name: string, sample: NumberSample) {
    this.#name = name;
    this.#sample = sample;
  }

  /** The next value, spelled so that it has a single reading or is visibly in doubt. Other text stays as it is. */
  read(text: string): string {
    if (!HAS_SEPARATOR.test(text)) return text;
    // Most decimals end here, which keeps large logs fast.
    if (this.#signs.has('.') && PLAIN_DECIMAL.test(text)) return text;
    if (AMBIGUOUS.test(text)) return this.#readAmbiguous(text);
    const shown = signIn(text);
    if (shown !== undefined) this.#learn(shown);
    const sign = shown ?? this.#signOfColumn();
    return sign === undefined ? text : withoutGroups(text, sign);
  }

  #readAmbiguous(text: string): string {
    const own = this.#signOfColumn();
    const sign = this.#signs.size === 0 && text.includes('.') ? this.#evidence?.usualSign : own;
    if (sign === undefined) return withDoubtMark(text);
    this.#usedSign = sign;
    // With a fourth decimal, `1,500` can no longer be taken for thousands.
    return withoutGroups(text, sign).replace(/,\d+/u, '$&0');
  }

  #learn(sign: DecimalSign): void {
    this.#signs.add(sign);
    this.isContradicted ||= (this.#usedSign ?? sign) !== sign;
  }

  /** Undefined if the column shows no sign, or both. */
  #signOfColumn(): DecimalSign | undefined {
    if (this.#evidence === undefined) {
      this.#evidence = this.#sample.evidenceFor(this.#name);
      for (const sign of this.#evidence.signs) this.#signs.add(sign);
    }
    return this.#signs.size === 1 ? this.#signs.values().next().value : undefined;
  }
}

const withoutGroups = (text: string, sign: DecimalSign): string =>
  NUMBERS[sign].test(text) ? text.replace(GROUP_SIGNS[sign], '') : text;
