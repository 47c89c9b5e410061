/**
 * Groups span events by trace, and numbers the shape of each trace. Two traces have one shape if they are the same tree of
 * operations, apart from their times, their IDs and the words that no diagram knows.
 */
import type { Contract } from '../../../contract/index.ts';
import { effectOf, isUndo } from '../../../conventions/index.ts';
import { NumberLists, type SourcedEvent, type SpanEnd, type SpanFacts, type TraceEvent } from '../../../trace/index.ts';
import { isFromBrowser } from '../../adaptation/http-clients.ts';
import { groupBy } from '../../base/group-by.ts';
import { STATUS_ATTRIBUTES } from '../../matching/status.ts';
import { treeOrderOf, type TreeOrder } from './tree-order.ts';
import { Vocabulary } from './vocabulary.ts';

/** The events of one trace ID. */
export interface ShapedTrace {
  readonly traceId: string | undefined;
  readonly events: readonly SourcedEvent[];
  /** Absent if the trace is too large, or has events that the description does not cover. */
  readonly shape: Shape | undefined;
}

/** The shape of one trace. */
export interface Shape extends TreeOrder {
  readonly id: number;
  /** The words that the shape leaves out. */
  readonly values: readonly string[];
}

/** Larger traces rarely repeat. */
const EVENTS_MAX = 1_000;
/** The tables are emptied at these sizes. Shapes that recur then get new IDs. */
const TEXTS_MAX = 50_000;
const NUMBERS_MAX = 4_000_000;
const LABELS_CACHED_MAX = 5_000;

/** Describes traces for a fixed set of contracts. */
export class TraceShapes {
  readonly #vocabulary: Vocabulary;
  readonly #texts = new Map<unknown, number>();
  readonly #labels = new Map<string, { readonly pattern: number; readonly values: readonly string[] }>();
  #shapes = new NumberLists();
  #firstId = 0;
  #items = new Int32Array(1024);
  #length = 0;
  #values: string[] = [];
  /** The clocks and batches of the current trace. Like values, they count only as equal or different. */
  #names: string[] = [];

  constructor(contracts: readonly Contract[]) {
    this.#vocabulary = new Vocabulary(contracts);
  }

  split(events: readonly SourcedEvent[]): ShapedTrace[] {
    return tracesOf(events).map((trace) => ({ ...trace, shape: this.#shapeOf(trace.events) }));
  }

  #shapeOf(events: readonly SourcedEvent[]): Shape | undefined {
    const tree = events.length > EVENTS_MAX || !events.every(isDescribable) ? undefined : treeOrderOf(events);
    if (tree === undefined) return undefined;
    if (this.#texts.size > TEXTS_MAX || this.#shapes.totalLength > NUMBERS_MAX) this.#clear();
    [this.#length, this.#values, this.#names] = [0, [], []];
    for (const position of tree.positions) {
      const [event, cause] = [events[position]?.event, tree.causes[position] ?? -1];
      if (event?.span === undefined) return undefined;
      this.#push(tree.ranks[cause] ?? -1);
      this.#describeEvent(event);
      if (event.kind !== 'reply' || event.attributes !== events[cause]?.event.attributes)
        this.#describeAttributes(event);
      this.#describeSpan(event.span);
      const { within } = event.span;
      if (within !== undefined) this.#push(tree.ranks[events.findIndex((one) => one.event.id === within)] ?? -1);
    }
    return { ...tree, id: this.#firstId + this.#shapes.find(this.#items, this.#length), values: this.#values };
  }

  #describeEvent(event: TraceEvent): void {
    const { kind, point, status, from, to, label } = event;
    this.#pushExact(kind);
    this.#pushExact(from);
    this.#pushExact(to);
    this.#pushExact(status);
    this.#pushExact(point);
    // The label of a reply is its status.
    if (kind === 'reply') this.#pushExact(label);
    else {
      this.#pushLabel(label);
      this.#pushExact(effectOf(event));
      this.#push(Number(isFromBrowser(event)));
    }
  }

  #describeAttributes({ attributes = {} }: TraceEvent): void {
    const { 'http.request.method': method, 'url.path': path, 'url.query': query } = attributes;
    this.#push(-2);
    this.#pushExact(method);
    this.#pushLabel(path);
    if (this.#vocabulary.readsQuery || typeof query !== 'string') this.#pushLabel(query);
    else this.#push(-1 - numberIn(this.#names, query));
    for (const name of STATUS_ATTRIBUTES) this.#pushExact(attributes[name]);
  }

  /** A field without a case is compared by identity, so a new field of `SpanFacts` can only make shapes more specific. */
  #describeSpan(span: SpanFacts): void {
    this.#describeEnd(span.sender);
    this.#describeEnd(span.receiver);
    this.#push(span.labels.length);
    for (const label of span.labels) this.#pushLabel(label);
    let field: keyof SpanFacts;
    for (field in span) {
      const value = span[field];
      if (value === undefined || field === 'sender' || field === 'receiver' || field === 'labels') continue;
      // Code sites appear only in failing instances, and `replay.ts` compares them there.
      if (field === 'code') continue;
      this.#pushExact(field);
      if (field === 'failures') this.#push(span.failures?.length ?? 0);
      else if (field === 'batch') this.#push(numberIn(this.#names, span.batch ?? ''));
      else if (field === 'component') this.#pushExact(JSON.stringify([span.component?.names, span.component?.failed]));
      else if (field !== 'within') this.#pushExact(value);
    }
    this.#push(-1);
  }

  #describeEnd({ clock, aliases }: SpanEnd): void {
    this.#push(numberIn(this.#names, clock));
    this.#push(aliases?.length ?? -1);
    if (aliases !== undefined) for (const alias of aliases) this.#pushExact(alias);
  }

  #pushLabel(label: unknown): void {
    if (typeof label !== 'string') {
      this.#push(-1);
      this.#pushExact(label);
      return;
    }
    let known = this.#labels.get(label);
    if (known === undefined) {
      const { pattern, values } = this.#vocabulary.generalize(label);
      if (this.#labels.size >= LABELS_CACHED_MAX) this.#labels.clear();
      this.#labels.set(
        label,
        (known = { pattern: 2 * this.#numberOf(`label ${pattern}`) + Number(isUndo({ label })), values }),
      );
    }
    this.#push(known.pattern);
    for (const value of known.values) this.#push(numberIn(this.#values, value));
  }

  #pushExact(value: unknown): void {
    this.#push(value === undefined ? 0 : this.#numberOf(value));
  }

  #numberOf(value: unknown): number {
    let number = this.#texts.get(value);
    if (number === undefined) this.#texts.set(value, (number = this.#texts.size + 1));
    return number;
  }

  #push(item: number): void {
    if (this.#length === this.#items.length) {
      const items = new Int32Array(2 * this.#length);
      items.set(this.#items);
      this.#items = items;
    }
    this.#items[this.#length++] = item;
  }

  #clear(): void {
    this.#firstId += this.#shapes.size;
    this.#shapes = new NumberLists();
    this.#texts.clear();
    this.#labels.clear();
  }
}

/** Groups events by trace, without describing them. */
export const tracesOf = (events: readonly SourcedEvent[]): ShapedTrace[] =>
  Array.from(
    groupBy(events, ({ event }) => event.traceId),
    ([traceId, own]) => ({ traceId, events: own, shape: undefined }),
  );

/** The check of HTTP exchanges and streams reads bodies, headers and other traces. */
const isDescribable = ({ event: { span, traceId, domain, causes, receivedTime } }: SourcedEvent): boolean =>
  span !== undefined &&
  traceId !== undefined &&
  (span.isExchange ?? span.stream ?? span.serverNames ?? span.omitted ?? span.latestMs) === undefined &&
  (domain ?? causes ?? receivedTime) === undefined;

/** Numbers strings in order of first appearance. */
export function numberIn(known: string[], value: string): number {
  const number = known.indexOf(value);
  return number < 0 ? known.push(value) - 1 : number;
}
