/** Keeps the page's data small. */
import { shortened } from '../disclosure/long-text.ts';
import type { Detail, Fact, PackedDetail, PackedText, StepShape, ViolationSource } from './model.ts';

const VALUE_LENGTH_MAX = 2_000;
/** The longest name of a diagram or an instance. */
export const NAME_LENGTH_MAX = 200;

/** Shortens a label or a value. */
export const clip = (text: string): string => shortened(text, VALUE_LENGTH_MAX);

/** JSON that is safe inside a script element, and has no characters that a terminal would interpret. */
export const embeddedJson = (value: unknown): string =>
  JSON.stringify(value).replace(
    /[<>&\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Interns repeated values, and tracks the size of the resulting JSON. */
export class Packer {
  bytes = 0;
  readonly tables: {
    shapes: StepShape[];
    labels: string[];
    facts: Fact[];
    marks: Detail['marks'][];
    sources: ViolationSource[];
  } = {
    shapes: [],
    labels: [],
    facts: [],
    marks: [],
    sources: [],
  };
  /** The tables hold values of different JSON shapes, so they can share one index. */
  readonly #indexes = new Map<string, number>();
  readonly #labels = new Map<string, number>();
  readonly #facts = new Map<string, Map<string, number>>();

  pack({ traceId, steps, marks, explanation, source }: Detail): PackedDetail {
    const { tables } = this;
    const fact = (one: Fact): number => this.#fact(one);
    const detail: PackedDetail = [
      clip(traceId),
      steps.map(({ label, line, column, startMs, durationMs, attributes, ...shape }) => [
        this.#intern(tables.shapes, shape),
        this.#label(clip(label)),
        column === undefined ? line : [line, column],
        startMs,
        durationMs,
        ...attributes.map(fact),
      ]),
      this.#intern(tables.marks, marks),
      explanation.map(fact),
      ...this.#packSource(source),
    ];
    this.count({ detail });
    return detail;
  }

  packText(text: string): PackedText {
    return this.packLabels(text.split(' '));
  }

  packLabels(texts: readonly string[]): readonly number[] {
    return texts.map((text) => this.#label(text));
  }

  /** Labels and facts are most of the data, and are found faster without their JSON. */
  #label(text: string): number {
    return this.#labels.getOrInsertComputed(text, () => this.#add(this.tables.labels, text));
  }

  #fact([name, value]: Fact): number {
    const values = this.#facts.getOrInsertComputed(name, () => new Map<string, number>());
    return values.getOrInsertComputed(value, () => this.#add<Fact>(this.tables.facts, [clip(name), clip(value)]));
  }

  #packSource(source: Detail['source']): [] | [number] {
    return source === undefined ? [] : [this.#intern(this.tables.sources, source)];
  }

  count(value: unknown): void {
    this.bytes += Buffer.byteLength(embeddedJson(value)) + 1;
  }

  #intern<T>(table: T[], value: T): number {
    return this.#indexes.getOrInsertComputed(JSON.stringify(value), () => this.#add(table, value));
  }

  #add<T>(table: T[], value: T): number {
    this.count(value);
    return table.push(value) - 1;
  }
}
