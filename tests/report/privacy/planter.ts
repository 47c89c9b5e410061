/** Makes private values, and finds them again in an output. */
import { createHash } from 'node:crypto';

const SYLLABLES = ['vor', 'quen', 'thal', 'bris', 'mok', 'ulf', 'zan', 'drev', 'osk', 'wyn'];
const CHARACTERS = 'abcdefghjkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';
/** These surnames are English words too. */
const SURNAMES = ['Shepherd', 'Thatcher', 'Sparrow', 'Falcon', 'Heather', 'Walnut'];

/** English words that say something about a person. */
const CONDITIONS = ['diabetes', 'pregnant', 'bankrupt', 'divorced', 'asthma', 'refugee'];

/** Each value has a mark that no other text has. */
export class Planter {
  readonly #numbers: Iterator<number, never>;
  readonly #marks = new Map<string, string>();

  constructor(numbers: Iterator<number>) {
    this.#numbers = numbers as Iterator<number, never>;
  }

  pick<Item>(items: ArrayLike<Item>): Item {
    return items[this.#numbers.next().value % items.length] as Item;
  }

  /** A value without spaces: a name, a number, a token or an e-mail address. */
  word(position: string): string {
    const name = this.#row(SYLLABLES, 4);
    const mark = this.pick([name, name.replace(/^./, (one) => one.toUpperCase()), this.#digits(), this.#token()]);
    this.#marks.set(mark, position);
    return this.pick([mark, mark, mark, `${mark}@mail.example`]);
  }

  /** A value that may have spaces: also a full name, or a number in groups. */
  value(position: string): string {
    const [surname, groups] = [this.pick(SURNAMES), this.#digits().replace(/(\d{4})(?!$)/g, '$1 ')];
    this.#marks.set(surname, 'a surname').set(groups.slice(5), position);
    return this.pick([this.word(position), `Ann ${surname}`, groups]);
  }

  /** A sentence with a value in one of the forms that logs have. */
  text(position: string): string {
    const value = this.value(position);
    const named = [`holder=${value}`, `holder: ${value}`, `holder="${value}"`, `{'holder': '${value}'}`];
    const others = [`for ${value}`, `for "${value}"`, `<holder>${value}</holder>`, `[holder ${value}]`];
    const nested = [`card.number=${value}`, `card number: ${value}`, `password ${value}`, `verify(${value})`];
    const word = this.word(`${position}, as a name`);
    const asNames = [
      `with ${word}= attached`,
      `by ${word}(admin)`,
      `{"${word}": 3}`,
      `{"holder": {"number": "${value}"}}`,
    ];
    return `refused ${this.pick([...named, ...others, ...nested, ...asNames, `as ${this.#condition(position)}`])}`;
  }

  /** No other text has this word, so that no two runs share it. */
  #condition(position: string): string {
    const word = CONDITIONS.find((one) => !this.#marks.has(one)) ?? this.word(position);
    this.#marks.set(word, position);
    return word;
  }

  /** Undrawn fields, also one whose path ends with the drawn `number`, and the key of a map. */
  fields(position: string): Record<string, string> {
    const names = ['holder', 'userId', 'card.number', 'secret', `points.${this.word(`${position}: a key`)}`];
    return Object.fromEntries(names.map((name) => [name, this.value(`${position}: ${name}`)]));
  }

  /** The planted values in a text, in any case or as a digest, each with the text before it. */
  foundIn(text: string): string[] {
    const folded = text.toLowerCase();
    return [...this.#marks].flatMap(([mark, position]) => {
      const forms = [mark, encodeURIComponent(mark), createHash('sha256').update(mark).digest('hex').slice(0, 16)];
      const at = Math.max(...forms.map((form) => folded.indexOf(form.toLowerCase())));
      return at < 0 ? [] : `${position}: ${text.slice(Math.max(0, at - 120), at + mark.length)}`;
    });
  }

  #row(items: ArrayLike<string>, length: number): string {
    return Array.from({ length }, () => this.pick(items)).join('');
  }

  #digits(): string {
    return `4${this.#row('0123456789', 15)}`;
  }

  #token(): string {
    return `${this.#row(CHARACTERS, 6)}7${this.#row(CHARACTERS, 7)}`;
  }
}
