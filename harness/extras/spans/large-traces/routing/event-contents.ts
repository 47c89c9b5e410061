/** Numbers the contents of span events: their labels, and the attributes that the checker reads without an expression. */
import { effectOf, isUndo } from '../../../../core/operations/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { isFromBrowser } from '../../adaptation/index.ts';
import { clausesOf } from '../../conventions/index.ts';
import { alarmKeyOf } from '../../../../core/checker/matching/failure-fields.ts';
import { outcomeKeyOf } from '../../../../core/checker/matching/outcome-fields.ts';
import { STATUS_ATTRIBUTES } from '../../../../core/checker/matching/status.ts';
import type { Vocabulary } from './vocabulary.ts';

/**
 * The content of an event as a number. `values` and `query` are kept apart from it, because it only matters whether
 * they equal those of other events.
 */
export interface Content {
  readonly id: number;
  /** The words of its labels and path that no diagram knows. */
  readonly values: readonly string[];
  /** Its query string, unless a diagram reads queries. */
  readonly query: string | undefined;
}

interface Cached {
  readonly outline: number;
  readonly label: string;
  readonly labels: readonly string[] | undefined;
  readonly content: Content;
}

const CACHED_MAX = 2_000;
/** The limit on cached contents for one attributes object. They are searched linearly. */
const VARIANTS_MAX = 8;
const NO_VALUES: readonly string[] = [];

/** Gives equal contents one number. */
export class EventContents {
  readonly #vocabulary: Vocabulary;
  readonly #numbers = new Map<unknown, number>();
  readonly #labels = new Map<string, { readonly pattern: number; readonly values: readonly string[] }>();
  /**
   * Contents by attributes object. The object works as a key, because events with equal attributes share one frozen
   * object.
   */
  readonly #byAttributes = new Map<TraceEvent['attributes'], Cached[]>();

  constructor(vocabulary: Vocabulary) {
    this.#vocabulary = vocabulary;
  }

  get size(): number {
    return this.#numbers.size;
  }

  /** The content of an event. `cause` is the event's call or parent. */
  of(event: TraceEvent, outline: number, cause: TraceEvent | undefined): Content {
    const { kind, label, attributes, span } = event;
    if (kind === 'reply' && attributes === cause?.attributes && span?.labels.length === 0)
      return { id: -this.#numberOf(label), values: NO_VALUES, query: undefined };
    const labels = span?.labels;
    const cached = this.#byAttributes.get(attributes);
    if (cached !== undefined)
      for (const one of cached)
        if (one.outline === outline && one.label === label && one.labels === labels) return one.content;
    const content = this.#describe(event);
    if (cached === undefined ? !Object.isFrozen(attributes) : cached.length === VARIANTS_MAX) return content;
    if (this.#byAttributes.size >= CACHED_MAX) this.#byAttributes.clear();
    this.#byAttributes.set(attributes, [...(cached ?? []), { outline, label, labels, content }]);
    return content;
  }

  #describe(event: TraceEvent): Content {
    const { kind, label, attributes = {}, span } = event;
    const {
      'http.request.method': method,
      'url.path': path,
      'url.query': query,
      'db.query.text': statement,
    } = attributes;
    const isQueryHidden = typeof query === 'string' && !this.#vocabulary.readsQuery;
    const values: string[] = [];
    // The label of a reply is its status, so it is kept exactly instead of having its unknown words removed.
    let key = kind === 'reply' ? `=${this.#numberOf(label)}` : this.#patternOf(label, values);
    for (const other of span?.labels ?? NO_VALUES) key += this.#patternOf(other, values);
    key += ` ${this.#patternOf(path, values)}${isQueryHidden ? '?' : this.#patternOf(query, values)}`;
    key += ` ${this.#numberOf(method)} ${effectOf(event)} ${isFromBrowser(event)}`;
    const reply: TraceEvent = { ...event, kind: 'reply' };
    key += ` ${this.#numberOf(alarmKeyOf(reply) + outcomeKeyOf(reply, this.#vocabulary.branchLabels))}`;
    key += ` ${this.#numberOf(statement === undefined ? undefined : clausesOf(String(statement)).join())}`;
    for (const name of STATUS_ATTRIBUTES)
      if (attributes[name] !== undefined) key += ` ${this.#numberOf(name)}=${this.#numberOf(attributes[name])}`;
    return { id: this.#numberOf(key), values, query: isQueryHidden ? query : undefined };
  }

  /** Describes a text without its unknown words, and appends those to `values`. */
  #patternOf(text: unknown, values: string[]): string {
    if (typeof text !== 'string') return `=${this.#numberOf(text)}`;
    let known = this.#labels.get(text);
    if (known === undefined) {
      const general = this.#vocabulary.generalize(text);
      known = {
        pattern: 2 * this.#numberOf(general.pattern) + Number(isUndo({ label: text })),
        values: general.values,
      };
      if (this.#labels.size >= CACHED_MAX) this.#labels.clear();
      this.#labels.set(text, known);
    }
    for (const value of known.values) values.push(value);
    return `~${known.pattern}`;
  }

  #numberOf(value: unknown): number {
    let number = this.#numbers.get(value);
    if (number === undefined) this.#numbers.set(value, (number = this.#numbers.size + 1));
    return number;
  }
}
