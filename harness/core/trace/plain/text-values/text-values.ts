/**
 * Gives the cells of a table and the values of `key=value` pairs the meaning that JSON would. Text has no types, so a
 * value becomes a number or a boolean only where an expression needs one. Everything else compares strings by their
 * meaning, and `1.10` may be a version.
 */
import { quoteLargeIntegers } from '../../normalize-record.ts';
import { isDoubtful } from '../../../contract/index.ts';
import type { Finding } from '../../findings.ts';
import type { RecordOptions } from '../../record-options.ts';
import type { Attribute } from '../../types.ts';
import { quoted, quotedText } from '../messages.ts';
import { FieldUses } from './field-uses.ts';
import { NumberSpelling, type NumberSample } from './number-spelling.ts';

/** Reads the values of one column or key. */
export interface TextField {
  readonly isAbsent: (text: string) => boolean;
  readonly jsonOf: (text: string) => string;
  /** What `jsonOf` stands for. An integer that a number cannot hold stays text. */
  readonly valueOf: (text: string) => Attribute;
  readonly respell: Respell | undefined;
}

/** Spells the number in a string so that it has a single reading. Undefined for a value that is no string. */
export type Respell = (value: unknown) => string | undefined;

/** So much of the start of a file is its sample. */
export const SAMPLE_CHARS = 1_000_000;

const NO_VALUE = /^(?:|null|NULL|<nil>|\\N)$/u;
const NO_VALUE_CHARS_MAX = '<nil>'.length;
/** `None` and `nil` may be words, as in `compression=None`, but not where a number or a boolean belongs. */
const NO_TYPED_VALUE = /^(?:|null|<?nil>?|\\N|none|undefined)$/iu;
const BOOLEAN = /^(?:true|false)$/iu;
/** `007` and `1e5` may be IDs. */
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+(?:e[+-]?\d{1,2})?|e[+-]\d{1,2})?$/iu;
const NEEDS_ESCAPES = /[^ !#-[\]-\uffff]/;
/** Some logs put IDs into their keys. */
const FIELDS_CACHED_MAX = 10_000;

/** Reads the values of one file, in order. */
export class TextValues {
  /** Set when a value shows that an earlier one may have been misread. The file must then be refused. */
  contradiction: Finding | undefined;
  readonly #options: RecordOptions;
  readonly #sample: NumberSample;
  readonly #fields = new Map<string, TextField>();
  readonly #spellings = new Map<string, NumberSpelling>();
  #uses: FieldUses | undefined;

  constructor(options: RecordOptions, sample: NumberSample) {
    this.#options = options;
    this.#sample = sample;
  }

  /** Whether some value was read, so that other contracts may give other values. */
  get isUsed(): boolean {
    return this.#uses !== undefined;
  }

  fieldOf(name: string): TextField {
    if (this.#fields.size > FIELDS_CACHED_MAX) this.#fields.clear();
    return this.#fields.getOrInsertComputed(name, () => this.#createField(name));
  }

  /** Undefined for a field whose numbers have no part in the check. */
  respellerOf(name: string): Respell | undefined {
    if (!this.#loadUses().isValue(name)) return undefined;
    const spelling = this.#spellings.getOrInsertComputed(name, () => new NumberSpelling(name, this.#sample));
    return (value) => {
      if (typeof value !== 'string') return undefined;
      const spelled = spelling.read(value);
      if (spelling.isContradicted) this.contradiction ??= contradictionOf(name, value);
      return spelled;
    };
  }

  #createField(name: string): TextField {
    const uses = this.#loadUses();
    const respell = this.respellerOf(name);
    const write = uses.isTyped(name) ? jsonOfTyped : jsonOfText;
    const jsonOf = (text: string): string => write(respell?.(text) ?? text);
    const valueOf = uses.isTyped(name)
      ? (text: string) => JSON.parse(quoteLargeIntegers(` ${jsonOf(text)}`)) as Attribute
      : (text: string) => respell?.(text) ?? text;
    return { isAbsent: absenceTest(name, uses), jsonOf, valueOf, respell };
  }

  #loadUses(): FieldUses {
    return (this.#uses ??= new FieldUses(this.#options));
  }
}

const contradictionOf = (name: string, text: string): Finding => ({
  code: 'TRC121',
  message: `${quoted(name)} is ${quotedText(text)} here, but the numbers above it were read with another decimal sign`,
  hint: 'write all its numbers with a decimal point and without separators, as in 1250.5',
});

/** A binding that asks for `error == ""` finds the blank cell. */
function absenceTest(name: string, uses: FieldUses): TextField['isAbsent'] {
  if (uses.isTyped(name)) return (text) => NO_TYPED_VALUE.test(text);
  const pattern = uses.isName(name) ? /^$/u : NO_VALUE;
  const literals = uses.literalsOf(name);
  return (text) => text.length <= NO_VALUE_CHARS_MAX && pattern.test(text) && !literals.includes(text);
}

/** Most values need no escapes, and testing that is faster than `JSON.stringify`. */
const jsonOfText = (text: string): string => (NEEDS_ESCAPES.test(text) ? JSON.stringify(text) : `"${text}"`);

function jsonOfTyped(text: string): string {
  if (BOOLEAN.test(text)) return text.toLowerCase();
  const number = isDoubtful(text) ? text : text.replace(',', '.');
  return NUMBER.test(number) ? number : jsonOfText(text);
}
