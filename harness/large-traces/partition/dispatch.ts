/**
 * Groups the events of an index by template, once for all diagrams. A template is a sender, a receiver, a kind and a
 * label whose names and IDs are left open. `GET /orders/a17` and `GET /orders/b52` have one template, unless a diagram
 * can tell them apart. Each diagram then matches one event of each template, and reads only the values of the others.
 */
import { readStatusRule, type Contract } from '../../core/contract/index.ts';
import { setbackOf, setbackWordOf } from '../../core/checker/matching/refusals.ts';
import { readStatus } from '../../core/checker/matching/status.ts';
import { effectOf, isUndo } from '../../core/operations/index.ts';
import type { Attribute, TraceEvent } from '../../core/trace/index.ts';
import { IntColumn, NumberLists, SHAPE, type TraceIndex } from '../indexing/index.ts';
import { replaceCandidates, URL_ATTRIBUTES, ValueWords } from './value-words.ts';

/** A word that stands for a value in a template. Like a value, it fits only a placeholder. */
const standIn = (position: number): string => `qzjxv${position}vxjzq`;
const STAND_IN = /qzjxv(\d+)vxjzq/gu;

/** Whether a text that was read from a template has one of its values. */
export const hasValues = (text: string): boolean => text.includes('qzjxv');

/** The label and URL of the events of one template, with stand-ins for their values. */
export interface Template {
  readonly label: string;
  readonly url: Readonly<Record<string, Attribute>>;
}

interface Candidate extends Template {
  /** See `meaningOf`. Undefined if the template cannot be used, because a diagram has a part of a stand-in. */
  readonly meaning: string | undefined;
}

const WORD = { unknown: 0, value: 1, text: 2 } as const;

export class Dispatch {
  /** The first event of each template, and of each shape that has no values. */
  readonly examples: number[] = [];
  readonly #index: TraceIndex;
  readonly #contracts: readonly Contract[];
  /** Many traces have no word to ask about. */
  #words: ValueWords | undefined;
  /** Undefined for a shape that has no values. */
  readonly #templateOfShape: (Template | undefined)[] = [];
  /** For each shape, where its values begin in `#values`. They are interned in `index.values`. */
  readonly #valueStarts = new IntColumn();
  readonly #values = new IntColumn();
  #valueCount = 0;
  /** By interned word: a `WORD`. */
  readonly #wordKinds = new IntColumn();
  /** By interned text: 1 if it is known to have no values. */
  readonly #isFixed = new IntColumn();
  readonly #outlines = new NumberLists();
  readonly #candidates = new Map<string, Candidate>();

  constructor(contracts: readonly Contract[], index: TraceIndex) {
    this.#index = index;
    this.#contracts = contracts;
    const seen = new Set<Template>();
    for (let shape = 0; shape < index.shapes.size; shape++) {
      const template = this.#findTemplate(shape);
      this.#templateOfShape.push(template);
      if (template === undefined || !seen.has(template)) this.examples.push(index.firstOfShape.get(shape));
      if (template !== undefined) seen.add(template);
    }
  }

  /** The template of an event. Undefined if it shares none, because its label and URL have no values. */
  templateAt(event: number): Template | undefined {
    return this.#templateOfShape[this.#index.shape.get(event)];
  }

  /** Puts the values of an event into a text that was read from its template. */
  withValues(text: string, event: number): string {
    const start = this.#valueStarts.get(this.#index.shape.get(event));
    return text.replace(STAND_IN, (_, position) =>
      this.#index.values.stringOf(this.#values.get(start + Number(position))),
    );
  }

  #findTemplate(shape: number): Template | undefined {
    const { shapes, firstOfShape } = this.#index;
    const outline = shapes.itemsOf(shape).slice();
    const offsets = this.#textOffsetsIn(outline);
    if (offsets.every((offset) => this.#isFixed.get(outline[offset] ?? 0) === 1)) return undefined;
    const values: string[] = [];
    const texts = offsets.map((offset) => this.#withStandIns(outline[offset] ?? 0, values));
    // A pattern may require two words to be equal, so a value must not also remain as text.
    if (values.length === 0 || texts.some((text) => values.some((value) => text.includes(value)))) return undefined;
    for (const offset of offsets) outline[offset] = 0;
    const event = this.#index.contentAt(firstOfShape.get(shape));
    const key = `${this.#outlines.find(outline, outline.length)}\0${texts.join('\0')}`;
    const candidate = this.#candidates.getOrInsertComputed(key, () => this.#candidateOf(event, values));
    if (candidate.meaning !== meaningOf(event)) return undefined;
    this.#valueStarts.set(shape, this.#valueCount);
    for (const value of values) this.#values.set(this.#valueCount++, this.#index.values.numberOf(value));
    return candidate;
  }

  /** Where a shape has its label and the parts of its URL. */
  #textOffsetsIn(items: Int32Array): number[] {
    const offsets: number[] = [SHAPE.label];
    for (let offset: number = SHAPE.attributes; offset < items.length; offset += 2)
      if (URL_ATTRIBUTES.includes(this.#index.attributes[(items[offset] ?? 0) >> 2]?.name ?? ''))
        offsets.push(offset + 1);
    return offsets;
  }

  /** Adds the new values of an interned text to `values`. */
  #withStandIns(text: number, values: string[]): string {
    const recorded = this.#index.texts.stringOf(text);
    const replaced = this.#replaceValues(recorded, values);
    if (replaced === recorded) this.#isFixed.set(text, 1);
    return replaced;
  }

  #replaceValues(text: string, values: string[]): string {
    return replaceCandidates(text, (word) => {
      if (!values.includes(word) && !this.#isValue(word)) return word;
      if (!values.includes(word)) values.push(word);
      return standIn(values.indexOf(word));
    });
  }

  #isValue(word: string): boolean {
    this.#words ??= new ValueWords(this.#contracts);
    const number = this.#index.values.numberOf(word);
    if (this.#wordKinds.get(number) === WORD.unknown)
      this.#wordKinds.set(number, this.#words.isValue(word) ? WORD.value : WORD.text);
    return this.#wordKinds.get(number) === WORD.value;
  }

  #candidateOf(event: TraceEvent, values: string[]): Candidate {
    const url: Record<string, Attribute> = {};
    for (const name of URL_ATTRIBUTES) {
      const value = event.attributes?.[name];
      if (typeof value === 'string') url[name] = this.#replaceValues(value, values);
    }
    const template = { label: this.#replaceValues(event.label, values), url };
    const isUsable = values.every((_, position) => this.#isValue(standIn(position)));
    return { ...template, meaning: isUsable ? meaningOf(asTemplate(event, template)) : undefined };
  }
}

/** The event with stand-ins for its values. */
export const asTemplate = (event: TraceEvent, { label, url }: Template): TraceEvent => ({
  ...event,
  label,
  attributes: { ...event.attributes, ...url },
});

/**
 * The checker knows some words without a diagram: `POST /search` is no write, `POST /refunds` undoes one, and a reply
 * `failed with 404` names a status. An event shares a template only if those mean the same in both.
 */
function meaningOf(event: TraceEvent): string {
  const mayBeReply = event.kind === 'reply' || event.isKindInferred === true;
  const status = mayBeReply && readStatus(event) === undefined ? JSON.stringify(readStatusRule(event.label)) : '';
  return `${effectOf({ ...event, kind: 'call' })}${isUndo(event)}${status}${setbackOf(event)?.kind}${setbackWordOf(event)}`;
}
