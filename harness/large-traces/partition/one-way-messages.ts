/** An undrawn plain message that nothing seems to answer is in no partition. But a reply in any of them may be its answer. */
import { append, countWhile } from '../../core/base/collections/index.ts';
import { OVERLAPPING_CALLS_MAX } from '../../core/checker/matching/open-calls.ts';
import { foldName } from '../../core/contract/index.ts';
import { HAS, SHAPE } from '../indexing/index.ts';
import type { Partitions } from './partitions.ts';

/** Finds such messages for the checker, which decides what they mean. */
export class OneWayMessages {
  readonly #partitions: Partitions;
  readonly #pairs = new Map<number, string>();
  #byPair: Map<string, number[]> | undefined;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  get exist(): boolean {
    return this.#all().size > 0;
  }

  /** Those between the nodes of these events: the latest before the first event, and all until the last. */
  before(events: readonly number[]): number[] {
    const [first, last] = [events[0], events.at(-1)];
    if (first === undefined || last === undefined || !this.exist) return [];
    return [...new Set(events.map((event) => this.#pairOf(event)))].flatMap((pair) => {
      const own = this.#all().get(pair) ?? [];
      const countBefore = (border: number): number => countWhile(own, (event) => event < border);
      return own.slice(Math.max(0, countBefore(first) - 2 * OVERLAPPING_CALLS_MAX), countBefore(last));
    });
  }

  #all(): ReadonlyMap<string, readonly number[]> {
    if (this.#byPair !== undefined) return this.#byPair;
    const { index, classes, isMember, unlinked } = this.#partitions;
    const byPair = new Map<string, number[]>();
    for (let event = 0; unlinked.exist && event < index.size; event++) {
      const { kind, flags, isBetweenParticipants } = classes.of(event);
      const isInferred = kind === 'async' && (flags & HAS.inferredKind) !== 0;
      if (isInferred && isBetweenParticipants && isMember[event] === 0) append(byPair, this.#pairOf(event), event);
    }
    return (this.#byPair = byPair);
  }

  #pairOf(event: number): string {
    const { shapes, shape, texts } = this.#partitions.index;
    return this.#pairs.getOrInsertComputed(shape.get(event), () =>
      [SHAPE.from, SHAPE.to]
        .map((end) => foldName(texts.stringOf(shapes.at(shape.get(event), end))))
        .sort()
        .join('\n'),
    );
  }
}
