/**
 * Groups span events by trace, and numbers the shape of each trace. Two traces have one shape if they are the same tree of
 * operations, apart from their times, their IDs and the words that no diagram knows.
 */
import type { Contract } from '../../../../core/contract/index.ts';
import { NumberLists } from '../../../../large-traces/indexing/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import type { Row } from '../../../../core/checker/results/partition-result.ts';
import { EventContents } from './event-contents.ts';
import { EventOutlines } from './event-outlines.ts';
import { treeOrderOf, type TreeOrder } from './tree-order.ts';
import { Vocabulary } from './vocabulary.ts';

/** The events of one trace ID. */
export interface ShapedTrace {
  readonly traceId: string | undefined;
  readonly events: readonly SourcedEvent[];
  /** Absent if the trace is too large, or has events that a shape cannot describe (see `isDescribable`). */
  readonly shape: Shape | undefined;
}

/** The shape of one trace. */
export interface Shape extends Omit<TreeOrder, 'causes'> {
  readonly id: number;
  /** The words that the shape leaves out. */
  readonly values: readonly string[];
  /** Caches the rows that list this trace's events as unmatched. */
  rows: Map<string, Row<SourcedEvent>> | undefined;
}

/** A trace with more events than this gets no shape, because large traces rarely repeat. */
const EVENTS_MAX = 1_000;
/** The tables are emptied at these sizes. Shapes that recur then get new IDs. */
const PARTS_MAX = 50_000;
const NUMBERS_MAX = 4_000_000;

/** Describes traces for a fixed set of contracts. */
export class TraceShapes {
  readonly #vocabulary: Vocabulary;
  #outlines = new EventOutlines();
  #contents: EventContents;
  #shapes = new NumberLists();
  #firstId = 0;
  #items = new Int32Array(1024);
  #length = 0;
  #values: string[] = [];
  /**
   * The clock names, batch IDs and query strings of the current trace. As with `#values`, the shape records only which
   * of them are equal.
   */
  #names: string[] = [];

  constructor(contracts: readonly Contract[]) {
    this.#vocabulary = new Vocabulary(contracts);
    this.#contents = new EventContents(this.#vocabulary);
  }

  split(events: readonly SourcedEvent[]): ShapedTrace[] {
    return tracesOf(events).map(({ traceId, events: own }) => ({ traceId, events: own, shape: this.#shapeOf(own) }));
  }

  #shapeOf(events: readonly SourcedEvent[]): Shape | undefined {
    const tree = events.length > EVENTS_MAX || !events.every(isDescribable) ? undefined : treeOrderOf(events);
    if (tree === undefined) return undefined;
    if (this.#outlines.size + this.#contents.size > PARTS_MAX || this.#shapes.totalLength > NUMBERS_MAX) this.#clear();
    [this.#length, this.#values, this.#names] = [0, [], []];
    const { positions, ranks, causes } = tree;
    for (const position of positions) {
      const event = events[position]?.event;
      if (event?.span === undefined) return undefined;
      const { sender, receiver, within, batch, outer } = event.span;
      const cause = causes[position] ?? -1;
      const outline = this.#outlines.numberOf(event, event.span);
      const { id, values, query } = this.#contents.of(event, outline, events[cause]?.event);
      this.#push(cause < 0 ? -1 : (ranks[cause] ?? -1));
      this.#push(outline);
      this.#push(id);
      for (const value of values) this.#push(numberIn(this.#values, value));
      this.#push(numberIn(this.#names, sender.clock));
      this.#push(numberIn(this.#names, receiver.clock));
      if (query !== undefined) this.#push(numberIn(this.#names, query));
      if (batch !== undefined) this.#push(numberIn(this.#names, batch));
      if (outer !== undefined) this.#push(numberIn(this.#names, outer));
      if (event.kind === 'self') this.#push(numberIn(this.#names, event.id ?? ''));
      if (within !== undefined) this.#push(ranks[events.findIndex((one) => one.event.id === within)] ?? -1);
    }
    const id = this.#firstId + this.#shapes.find(this.#items, this.#length);
    return { id, positions, ranks, values: this.#values, rows: undefined };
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
    this.#outlines = new EventOutlines();
    this.#contents = new EventContents(this.#vocabulary);
  }
}

/** Groups events by trace, without describing them. */
export const tracesOf = (events: readonly SourcedEvent[]): ShapedTrace[] =>
  Array.from(
    Map.groupBy(events, ({ event }) => event.traceId),
    ([traceId, own]) => ({ traceId, events: own, shape: undefined }),
  );

/**
 * Whether a shape can describe the event. HTTP exchanges and streams are excluded, because their check reads bodies,
 * headers and other traces.
 */
const isDescribable = ({ event: { span, traceId, domain, causes, receivedTime } }: SourcedEvent): boolean =>
  span !== undefined &&
  traceId !== undefined &&
  (span.isExchange ?? span.stream ?? span.serverNames ?? span.omitted ?? span.latestMs ?? span.unseen) === undefined &&
  (domain ?? causes ?? receivedTime) === undefined;

/** Numbers strings in order of first appearance. */
export function numberIn(known: string[], value: string): number {
  const number = known.indexOf(value);
  return number < 0 ? known.push(value) - 1 : number;
}
