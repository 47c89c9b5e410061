import type { Contract } from '../../core/contract/index.ts';
import type { SourcedEvent } from '../../core/trace/index.ts';
import { TraceMatcher, type MatchedEvent } from '../../core/checker/matching/matcher.ts';
import { misdirectedEvents, type Misdirected } from '../../core/checker/violations/misdirected.ts';
import type { Outside } from '../../core/checker/in-memory/outside.ts';
import { OneWayMessages } from './one-way-messages.ts';
import type { Partitions } from './partitions.ts';

/**
 * The limit on near misses (events that nearly match an arrow) that are kept for each key value. They only improve the
 * text of a violation.
 */
const NEAR_MISSES_MAX = 100;

/** The facts about an entire trace that no single partition can supply. */
export class TraceContext {
  /** By message: the position of the first event that satisfies a precondition, and the number of such events. */
  readonly preconditions = new Map<number, { readonly first: number; count: number }>();
  readonly #oneWayMessages: OneWayMessages;
  readonly #contract: Contract;
  readonly #partitions: Partitions;
  /** By message: the first event that may be it. */
  readonly #firstEvents = new Map<number, number>();
  #nearMisses: Map<string, number[]> | undefined;

  constructor(contract: Contract, partitions: Partitions) {
    this.#contract = contract;
    this.#partitions = partitions;
    this.#oneWayMessages = new OneWayMessages(partitions);
    for (const { candidates, firstEvent } of partitions.classes.all)
      for (const { message } of candidates)
        this.#firstEvents.set(message.index, Math.min(firstEvent, this.#firstEvents.get(message.index) ?? Infinity));
    if (contract.standing.length > 0) this.#findPreconditions();
  }

  /** Whether events outside a partition may change what its failure means, so that equal partitions may fail differently. */
  get affectsFailures(): boolean {
    this.#nearMisses ??= this.#findNearMisses();
    return this.#nearMisses.size > 0 || this.#oneWayMessages.exist;
  }

  /** Answers the checker's questions about the rest of the trace, for a partition with these events. */
  outsideOf(events: readonly number[]): Outside {
    const { index } = this.#partitions;
    const [first = Infinity] = events;
    return {
      earlierMessages: () => [...this.#firstEvents].flatMap(([message, event]) => (event < first ? message : [])),
      oneWayMessages: () => this.#oneWayMessages.before(events).map((event) => index.eventAt(event)),
    };
  }

  /** The events outside all partitions that nearly match an arrow, and may belong to the instances of these events. */
  nearMissesOf(matched: readonly MatchedEvent[]): readonly SourcedEvent[] {
    const byValue = (this.#nearMisses ??= this.#findNearMisses());
    const values = new Set(['', ...matched.map((event) => this.#keyValueOf(event))]);
    return [...values]
      .flatMap((value) => byValue.get(value) ?? [])
      .map((event) => this.#partitions.index.eventAt(event));
  }

  #findPreconditions(): void {
    const { index, classes, hasParents } = this.#partitions;
    const matcher = new TraceMatcher(this.#contract, { hasParents });
    const events = new Set<number>();
    for (let event = 0; event < index.size; event++) {
      const { isPrecondition, slots } = classes.of(event);
      if (isPrecondition || slots.some(({ role }) => role === 'relay')) events.add(event);
    }
    for (const event of events)
      for (const link of [index.parent, index.replyTo])
        if (index.eventOf(link.get(event)) >= 0) events.add(index.eventOf(link.get(event)));
    for (const at of Int32Array.from(events).sort()) {
      const { messages } = matcher.label(index.eventAt(at).event);
      for (const { message } of this.#contract.standing) {
        if (!messages.includes(message)) continue;
        const { first = index.seq.get(at), count = 0 } = this.preconditions.get(message) ?? {};
        this.preconditions.set(message, { first, count: count + 1 });
      }
    }
  }

  #findNearMisses(): Map<string, number[]> {
    const { index, classes, isMember } = this.#partitions;
    const byValue = new Map<string, number[]>();
    const isFar = new Uint8Array(index.shapes.size);
    for (let event = 0; event < index.size; event++) {
      const { isBetweenParticipants, isPrecondition } = classes.of(event);
      if (isMember[event] === 1 || !isBetweenParticipants || isPrecondition || isFar[index.shape.get(event)] === 1)
        continue;
      const [near] = misdirectedEvents(this.#contract, [index.eventAt(event)]);
      if (near === undefined) isFar[index.shape.get(event)] = 1;
      else {
        const known = byValue.get(this.#keyValueOf(near)) ?? [];
        if (known.length < NEAR_MISSES_MAX) byValue.set(this.#keyValueOf(near), [...known, event]);
      }
    }
    return byValue;
  }

  #keyValueOf({ values, sourced }: Pick<Misdirected, 'values' | 'sourced'>): string {
    const parameter = this.#contract.key.at(-1);
    return (parameter === undefined ? sourced.event.traceId : values.get(parameter)) ?? '';
  }
}
