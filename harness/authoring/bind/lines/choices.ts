/** A set of lines that an arrow may be, and the phrase that takes them. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { alarmFinder, compilePhrase, phraseOf, type KeptRange, type LogRecord } from '../../../core/trace/index.ts';
import { quotableLine, type Contract } from '../../../core/contract/index.ts';

/** One possible `line`. */
export interface Choice {
  readonly example: LogRecord;
  /** The parts of the example that its phrase keeps. */
  readonly ranges: readonly KeptRange[];
  readonly phrase: string;
  /** The records of the sample that the phrase takes. */
  readonly lines: readonly LogRecord[];
  /** Those of them with a negation or an error. */
  readonly alarmed: readonly LogRecord[];
  /** If the lines do not have the label: the share of its words that they have. */
  readonly likeness?: number;
}

/** Tries phrases on the first records of a log. */
export class LogSample {
  readonly records: readonly LogRecord[];
  readonly #contract: Contract;
  readonly #lines = new Map<string, readonly LogRecord[]>();

  constructor(records: readonly LogRecord[], contract: Contract) {
    this.records = records;
    this.#contract = contract;
  }

  /** A binding is committed, so its comments have only the values that a report has. */
  quote(line: string): string {
    return quotableLine(line, this.#contract);
  }

  linesWith(phrase: string): readonly LogRecord[] {
    return getOrCompute(this.#lines, phrase, () => {
      const find = compilePhrase(phrase);
      return this.records.filter(({ text }) => find(text) !== undefined);
    });
  }

  /** `meaning` is the arrow's label with the branches around it. */
  choiceOf(example: LogRecord, ranges: readonly KeptRange[], meaning: string): Choice {
    const phrase = phraseOf(example.text, ranges);
    const lines = this.linesWith(phrase);
    return {
      example,
      ranges,
      phrase,
      lines,
      alarmed: lines.filter(alarmFinder(meaning)),
    };
  }
}

/** Of the choices that take the same lines, the first. A phrase that takes none is dropped. */
export function distinctChoices(choices: readonly Choice[]): readonly Choice[] {
  const keyOf = ({ lines }: Choice): string => lines.map(({ source, line }) => `${source}:${line}`).join();
  const keys = choices.map(keyOf);
  return choices.filter(({ lines }, at) => lines.length > 0 && keys.indexOf(String(keys[at])) === at);
}

/** The ranges with a value as `{name}`, and with the word and the punctuation that say where the value stands. */
export function withCapture(text: string, ranges: readonly KeptRange[], value: KeptRange): readonly KeptRange[] {
  const before = /(?:(?<![\p{L}\p{N}_.-])[\p{L}_]+)?[^\p{L}\p{N}]{0,4}$/u.exec(
    text.slice(Math.max(0, value.start - 40), value.start),
  );
  const after = /^[^\p{L}\p{N}\s.:]?/u.exec(text.slice(value.end, value.end + 1));
  const kept = [...ranges, { start: value.start - String(before).length, end: value.end + String(after).length }];
  const parts = kept.flatMap((range) => [
    { ...range, end: Math.min(range.end, value.start) },
    { ...range, start: Math.max(range.start, value.end) },
  ]);
  return [...parts.filter(({ start, end }) => start < end), value];
}
