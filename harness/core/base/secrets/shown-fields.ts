/** Chooses the fields whose values may leave the machine. A list of secret names would never be complete. */
import { getOrCompute } from '../collections/index.ts';
import { CONVENTION_FIELDS, LINE_PARTS } from './convention-fields.ts';
import { customShownFields } from './custom.ts';

/** What a diagram and its binding refer to. */
export interface UsedNames {
  /** The fields whose values they read. A star stands for any text. */
  readonly fields: readonly string[];
  /** Their participants, labels, phrases and expressions. */
  readonly texts: readonly string[];
}

/** In `shop: calling capture`, the name of the logger looks like that of a field. */
const STEP_WORD =
  /^(?:(?:send|call|publish|start|receiv|handl|process|complet|finish|skipp?|fail|retry|reject)(?:e|s|es|ed|ing)?|sent|recv|got|done|about|to|no|not|never|can|cannot|could|couldn|t|did|didn|will|would|unable|error|timeout|timed)$/;

/** No wording is longer, and a very long text could exhaust the stack of a regular expression. */
const WITHOUT_DIGITS = /^\P{N}{0,1000}$/u;

/** The fields that some diagrams, their bindings, the conventions and the config use. */
export class ShownFields {
  readonly #names: ReadonlySet<string>;
  readonly #patterns: readonly RegExp[];
  readonly #drawn: string;
  readonly #words: ReadonlySet<string>;
  readonly #values: ReadonlySet<string>;
  readonly #answers = new Map<string, boolean>();

  constructor(used: readonly UsedNames[]) {
    const own = [...used.flatMap(({ fields }) => fields), ...customShownFields()];
    this.#names = new Set(own.filter((name) => !name.includes('*')).map(fold));
    this.#patterns = [CONVENTIONS, patternOf(own.filter((name) => name.includes('*')))];
    this.#drawn = used.flatMap(({ texts }) => texts).join('\n');
    this.#words = new Set(wordsOf(this.#drawn));
    this.#values = new Set(this.#drawn.match(/(?<=["'])[^"'\n]*(?=["'])|(?<==)[^\s"'=&,;)]+/g));
  }

  /** As in a check, `orderId` is also `order_id` and `request.orderId`. */
  has(name: string): boolean {
    const isNamed = (one: string): boolean => this.#names.has(fold(one));
    return getOrCompute(
      this.#answers,
      name,
      () => [name, name.replace(/^.*\./s, '')].some(isNamed) || this.#patterns.some((pattern) => pattern.test(name)),
    );
  }

  /** The same for a field inside a line. */
  hasInLine(name: string): boolean {
    return this.has(name) || LINE_PARTS.test(name);
  }

  /** Whether a value has only words of the diagrams and bindings, and words for the steps of a message. */
  isWording(value: string): boolean {
    return WITHOUT_DIGITS.test(value) && wordsOf(value).every((word) => this.#words.has(word) || STEP_WORD.test(word));
  }

  /** Whether a diagram or a binding has exactly this text. */
  isDrawn(text: string): boolean {
    return this.#drawn.includes(text);
  }

  /** Whether they have it as a value, as in `state=granted` and `kind == 'refresh'`. */
  spellsOut(value: string): boolean {
    return this.#values.has(value);
  }
}

const fold = (name: string): string => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

function patternOf(names: readonly string[]): RegExp {
  const sources = names.map((name) => name.replace(/[^\w*]/g, '\\$&').replaceAll('*', '.*'));
  return new RegExp(`^(?:${sources.join('|')})$`, 's');
}

const CONVENTIONS = patternOf(CONVENTION_FIELDS);
