/** Counts the records of each message by their wording. */
import { getOrCompute } from '../../base/collections/index.ts';
import type { Hit } from './matcher.ts';
import { withValues } from './phrase-writer.ts';
import type { Target } from './targets.ts';
import type { LineDoubt, LogRecord, MessageLines, SampledRecord, Wording } from './types.ts';
import { alarmIn, wordingKey } from './wordings.ts';

type Counted = { -readonly [Field in keyof Wording]: Wording[Field] };

/** Further wordings of a message are counted with the last one. Two are enough to prevent a verdict. */
const WORDINGS_MAX = 50;
/** The sample has so many records or characters of all files together. */
const SAMPLE_RECORDS = 20_000;
const SAMPLE_CHARS = 4_000_000;

/** What the files of one log have had so far. */
export class Tally {
  recordCount = 0;
  readonly sample: SampledRecord[] = [];
  readonly #wordings = new Map<Target, Map<string, Counted>>();
  readonly #doubts = new Map<string, LineDoubt>();
  /** By file: the share of the sample that it may still use. */
  readonly #room = new Map<string, number>();
  readonly #fileCount: number;

  constructor(fileCount: number) {
    this.#fileCount = fileCount;
  }

  get doubts(): readonly LineDoubt[] {
    return [...this.#doubts.values()];
  }

  addRecord(record: LogRecord, isTaken: boolean): void {
    this.recordCount++;
    const room = this.#room.get(record.source) ?? 1 / this.#fileCount;
    if (room <= 0) return;
    this.sample.push({ ...record, isTaken });
    this.#room.set(record.source, room - Math.max(1 / SAMPLE_RECORDS, record.raw.length / SAMPLE_CHARS));
  }

  /** `end` separates the send from the receipt, which have a wording each. */
  addHit({ target, found, phrase }: Hit, example: LogRecord, end: string): void {
    const { text } = example;
    const alarm = alarmIn(text, `${target.meaning}\n${phrase}`);
    const own = getOrCompute(this.#wordings, target, () => new Map<string, Counted>());
    const said = [phrase ?? wordingKey(text, found, found.parts ?? [found]), alarm?.toLowerCase(), end].join('\n');
    const key = own.has(said) || own.size < WORDINGS_MAX ? said : '';
    const at = { start: found.start, end: found.end };
    const partsOf = (): Wording['parts'] =>
      (found.parts ?? [at]).flatMap((part) => withValues(text, part, found.values));
    getOrCompute(own, key, () => ({ count: 0, example, at, parts: partsOf(), phrase, alarm, end })).count++;
  }

  addDoubt(kind: LineDoubt['kind'], { arrows, text }: Target, other: string, example: LogRecord): void {
    getOrCompute(this.#doubts, `${kind} ${arrows.join()}`, () => ({ kind, arrows, text, other, example }));
  }

  linesOf(target: Target): MessageLines {
    const { arrows, text, label: words, meaning, phrases } = target;
    const wordings = [...(this.#wordings.get(target)?.values() ?? [])];
    return { arrows, text, words, meaning, phrases, wordings: wordings.sort((one, other) => other.count - one.count) };
  }
}
