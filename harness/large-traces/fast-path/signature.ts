import { HAS, type NumberLists } from '../indexing/index.ts';
import type { Partitions } from '../partition/partitions.ts';
import type { TraceContext } from '../partition/trace-context.ts';

/** Numbers values in order of first appearance, starting again for each partition. */
class Renumbering {
  /** The values seen so far, by their new number. */
  readonly values: number[] = [];
  size = 0;
  readonly #numbers: Int32Array;

  constructor(valueCount: number) {
    this.#numbers = new Int32Array(valueCount);
  }

  numberOf(value: number): number {
    const number = this.#numbers[value] ?? 0;
    if (number < this.size && this.values[number] === value) return number;
    this.values[this.size] = value;
    return (this.#numbers[value] = this.size++);
  }
}

/**
 * Describes a partition by everything that its verdict depends on: the class of each event, which values and IDs are equal,
 * the order of sends and receipts on each clock, and which time limits are exceeded. Partitions with the same signature are
 * one variant, as in process mining, and get the same verdict up to the names of their values.
 */
export class Signatures {
  /** The values of the partition that was described last. */
  readonly values: Renumbering;
  readonly #ids: Renumbering;
  readonly #domains: Renumbering;
  readonly #partitions: Partitions;
  readonly #context: TraceContext;
  readonly #hasPositions: boolean;
  readonly #positions: { readonly sorted: number[]; size: number }[] = [];
  #items = new Int32Array(256);
  #length = 0;

  constructor(partitions: Partitions, context: TraceContext) {
    const { index, classes } = partitions;
    this.values = new Renumbering(index.values.size);
    this.#ids = new Renumbering(index.ids.size);
    this.#domains = new Renumbering(index.texts.size);
    this.#partitions = partitions;
    this.#context = context;
    this.#hasPositions = partitions.hasSeveralClocks || classes.all.some(({ flags }) => flags & HAS.receivedSeq);
  }

  /** Returns the number of the partition's signature in `known`. */
  variantOf(events: readonly number[], known: NumberLists): number {
    this.#length = this.values.size = this.#ids.size = this.#domains.size = 0;
    this.#push(4 * events.length + (this.#partitions.hasParents ? 2 : 0) + (this.#hasPositions ? 1 : 0));
    for (const event of events) this.#describeEvent(event);
    if (this.#hasPositions) for (const event of events) this.#describeOrder(event);
    if (this.#context.preconditions.size > 0) this.#describePreconditions(events);
    return known.find(this.#items, this.#length);
  }

  #describeEvent(event: number): void {
    const { index, classes, unlinked, hasParents, isMember } = this.#partitions;
    const eventClass = classes.of(event);
    const { flags } = eventClass;
    this.#push(2 * eventClass.id + (isMember[event] ?? 0));
    if (flags & HAS.id) this.#push(this.#ids.numberOf(index.id.get(event)));
    if (flags & HAS.parent) this.#push(this.#ids.numberOf(index.parent.get(event)));
    if (flags & (HAS.replyTo | HAS.likelyReplyTo)) this.#push(this.#ids.numberOf(index.replyTo.get(event)));
    if (flags & HAS.traceId) this.#push(this.values.numberOf(index.traceId.get(event)));
    for (let slot = 0; slot < eventClass.columns.length; slot++)
      this.#push(this.values.numberOf(classes.valueAt(event, eventClass, slot)));
    if (!hasParents) this.#push(Number(unlinked.isUnanswered(event)));
  }

  #describeOrder(event: number): void {
    const { index, classes } = this.#partitions;
    this.#place(index.domain.get(event), index.seq.get(event));
    if (classes.of(event).flags & HAS.receivedSeq)
      this.#place(index.receivedDomain.get(event), index.receivedSeq.get(event));
    if (index.causes.get(event) !== 0)
      for (const cause of index.causesOf(event)) this.#push(-2 - this.#ids.numberOf(cause));
  }

  /** Inserts a position among the earlier ones of its clock, and records where it went. */
  #place(domain: number, position: number): void {
    const knownDomains = this.#domains.size;
    const number = this.#domains.numberOf(domain);
    const clock = (this.#positions[number] ??= { sorted: [], size: 0 });
    if (number === knownDomains) clock.size = 0;
    const { sorted } = clock;
    let at = clock.size++;
    for (; at > 0 && (sorted[at - 1] ?? 0) > position; at--) sorted[at] = sorted[at - 1] ?? 0;
    sorted[at] = position;
    this.#push(number);
    this.#push(2 * at + (at > 0 && sorted[at - 1] === position ? 1 : 0));
  }

  #describePreconditions(events: readonly number[]): void {
    const { seq, receivedSeq } = this.#partitions.index;
    for (const [message, { first }] of this.#context.preconditions) {
      this.#push(-2 - message);
      for (const event of events) this.#push(Number(first < seq.get(event)) + Number(first < receivedSeq.get(event)));
    }
  }

  #push(item: number): void {
    if (this.#length === this.#items.length) {
      const items = new Int32Array(2 * this.#length);
      items.set(this.#items);
      this.#items = items;
    }
    this.#items[this.#length++] = item;
  }
}
