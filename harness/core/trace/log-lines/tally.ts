/** Counts the records of each message by their wording. */
import type { Hit } from './matcher.ts';
import { withValues } from './phrase-writer.ts';
import type { Target } from './targets.ts';
import type { FailedLines, LineDoubt, LogRecord, MessageLines, TextRange, Wording } from './types.ts';
import { alarmFinder, wordingKey } from './wordings.ts';

type Counted<Lines> = Lines & { count: number };

/** Counts the records that say the same. */
export type Counter = Counted<Pick<Wording, 'alarm'>>;

/** Further wordings of a message are counted with the last one. Two are enough to prevent a verdict. */
const WORDINGS_MAX = 50;
const UNTAKEN_MAX = 2000;

/** What the files of one log have had so far. */
export class Tally {
  readonly untaken: LogRecord[] = [];
  /** The counters of the latest record. Undefined if the next record of its shape may be counted elsewhere. */
  countersOfRecord: Counter[] | undefined;
  readonly #wordings = new Map<Target, Map<string, Counted<Wording>>>();
  readonly #doubts = new Map<string, LineDoubt>();
  readonly #failures = new Map<string, Counted<FailedLines>>();
  /** By meaning and phrase. */
  readonly #alarmFinders = new Map<string, ReturnType<typeof alarmFinder>>();

  get failures(): readonly FailedLines[] {
    return [...this.#failures.values()];
  }

  get doubts(): readonly LineDoubt[] {
    return [...this.#doubts.values()];
  }

  beginRecord(): void {
    this.countersOfRecord = [];
  }

  /** Takes a record that has the label of a target, but none of its phrases. Before the first run, nothing can fail. */
  addMention(target: Target, example: LogRecord, isOfRun: boolean): void {
    const { text, meaning, phrases } = target;
    const alarm = isOfRun ? this.#alarmIn(example, [meaning, ...phrases].join('\n')) : undefined;
    if (alarm !== undefined)
      this.#count(this.#failures.getOrInsertComputed(`${text} ${alarm}`, () => ({ text, alarm, count: 0, example })));
    const isListed = alarm === undefined && this.untaken.length < UNTAKEN_MAX;
    if (isListed) this.untaken.push(example);
    if (isListed || !isOfRun) this.countersOfRecord = undefined;
  }

  /** `end` separates the send from the receipt, which have a wording each. */
  addHit({ target, found, phrase }: Hit, example: LogRecord, end: string): void {
    const { text } = example;
    const alarm = this.#alarmIn(example, `${target.meaning}\n${phrase}`, found);
    const own = this.#wordings.getOrInsertComputed(target, () => new Map<string, Counted<Wording>>());
    const said = [
      phrase ?? wordingKey(text, found, found.parts ?? [found]),
      found.form,
      alarm?.toLowerCase(),
      end,
    ].join('\n');
    const key = own.has(said) || own.size < WORDINGS_MAX ? said : '';
    const at = { start: found.start, end: found.end };
    const partsOf = (): Wording['parts'] =>
      (found.parts ?? [at]).flatMap((part) => withValues(text, part, found.values));
    this.#count(
      own.getOrInsertComputed(key, () => ({
        count: 0,
        example,
        at,
        parts: partsOf(),
        phrase,
        form: found.form,
        alarm,
        end,
      })),
    );
  }

  addDoubt(kind: LineDoubt['kind'], { arrows, text }: Target, other: string, example: LogRecord): void {
    this.#doubts.getOrInsertComputed(`${kind} ${arrows.join()}`, () => ({ kind, arrows, text, other, example }));
  }

  linesOf(target: Target): MessageLines {
    const { arrows, text, label: words, meaning, phrases } = target;
    const wordings = [...(this.#wordings.get(target)?.values() ?? [])];
    return { arrows, text, words, meaning, phrases, wordings: wordings.sort((one, other) => other.count - one.count) };
  }

  #count(counter: Counter): void {
    counter.count++;
    this.countersOfRecord?.push(counter);
  }

  #alarmIn(record: LogRecord, drawn: string, label?: TextRange): string | undefined {
    return this.#alarmFinders.getOrInsertComputed(drawn, () => alarmFinder(drawn))(record, label);
  }
}
