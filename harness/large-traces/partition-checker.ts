import { HAS } from './indexing/index.ts';
import type { MergeFacts, SourcedEvent, Trace } from '../core/trace/index.ts';
import { type CheckPlan, type Prepared, runsOfAdapted, sourceOf } from '../sources/index.ts';
import type { MatcherOptions } from '../core/checker/matching/matcher.ts';
import type { EventClasses } from './partition/event-classes.ts';
import { Partitions } from './partition/partitions.ts';
import { TraceContext } from './partition/trace-context.ts';
import type { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { Warnings } from '../core/checker/summary/counted.ts';
import {
  checkPartition,
  type PartitionFindings,
  type Surroundings,
} from '../core/checker/in-memory/check-partition.ts';
import type { LatestTimes } from './latest-times.ts';
import { PARTITION_EVENTS_MAX, type PartitionOptions } from '../core/checker/in-memory/options.ts';

/** An indexed trace, or one batch of it, ready to be checked against one contract. */
export interface IndexedInput extends Pick<Surroundings, 'begun' | 'complete' | 'isMerged'> {
  readonly plan: CheckPlan;
  readonly merge?: MergeFacts | undefined;
  readonly hasWholeSeconds?: true | undefined;
  readonly timesLack?: Trace['timesLack'];
  readonly classes: EventClasses;
  /**
   * The reasons why violations in some traces are unreliable, by trace ID. They were found while adapting span events,
   * before those were indexed.
   */
  readonly gaps?: Prepared['gaps'];
  /** The results of earlier batches, which count towards the listing and alignment limits. */
  readonly earlier: Pick<ResultBuilder, 'listedCount' | 'hasRoomFor'>;
  /** True if events that were left out of the index record their parents. */
  readonly hasParents?: boolean;
  /** Shared by the batches of one trace of spans. The times of this batch are added to it. */
  readonly latestTimes?: LatestTimes;
  /** Called for each latency that is recorded. */
  readonly onLatency?: (event: number, arrows: readonly number[]) => void;
}

/** Skips the search for fixes, in a check whose failures are not reported. */
export const UNALIGNED = { aligned: { failed: Infinity, incomplete: 0, abandoned: 0 } };

/** Runs the full checker on chosen events of an index, with the facts of the entire trace. */
export class PartitionChecker {
  readonly input: IndexedInput;
  readonly options: PartitionOptions;
  readonly partitions: Partitions;
  readonly context: TraceContext;
  /** The most events that may be checked together. */
  readonly eventsMax: number;
  readonly #surroundings: Surroundings;

  constructor(input: IndexedInput, options: PartitionOptions) {
    const { plan, classes, begun, complete, isMerged } = input;
    this.input = input;
    this.options = options;
    this.eventsMax = options.partitionEventsMax ?? PARTITION_EVENTS_MAX;
    this.partitions = new Partitions(plan, classes, input.hasParents);
    const context = (this.context = new TraceContext(plan.contract, this.partitions));
    this.#surroundings = {
      begun,
      complete,
      isMerged,
      // With several clocks, all events form one partition. It contains the precondition events itself, so none are
      // passed in.
      preconditions: this.partitions.hasSeveralClocks
        ? undefined
        : new Map([...context.preconditions].map(([message, { first }]) => [message, [first]])),
      nearMissesOf: (matched) => context.nearMissesOf(matched),
    };
  }

  eventsAt(events: readonly number[]): SourcedEvent[] {
    return events.map((event) => this.partitions.index.eventAt(event));
  }

  check(numbers: readonly number[], overrides: Partial<Surroundings> = {}): PartitionFindings {
    const { plan, gaps, begun } = this.input;
    const events = this.eventsAt(numbers);
    const prepared =
      gaps === undefined
        ? sourceOf(plan.contract, { events }).findRuns(plan, events)
        : runsOfAdapted({ plan, gaps, events, statesMax: undefined, warnings: new Warnings() });
    const matching = this.matchingOf(numbers, new Set(begun ? events.map(({ event }) => event.id ?? '') : []));
    const outside = this.context.outsideOf(numbers);
    return checkPartition(prepared, { matching, outside, ...this.#surroundings, ...overrides }, this.options);
  }

  matchingOf(events: readonly number[], calls: ReadonlySet<string>): MatcherOptions {
    const { hasParents, unlinked } = this.partitions;
    const unanswered = new Set<number>();
    if (!hasParents) for (const [at, event] of events.entries()) if (unlinked.isUnanswered(event)) unanswered.add(at);
    return {
      hasParents,
      hasReplyTo: !unlinked.exist,
      unanswered,
      rememberedMax: Infinity,
      ...(this.input.begun && { calls }),
    };
  }

  /** Records an event's time from send to receipt, if one clock measured both. */
  addLatency(builder: ResultBuilder, event: number, arrows: readonly number[]): void {
    const { index } = this.partitions;
    if (!this.hasLatency(event)) return;
    this.input.onLatency?.(event, arrows);
    for (const arrow of arrows) builder.latenciesOf(arrow).add(index.receivedTime.get(event) - index.time.get(event));
  }

  hasLatency(event: number): boolean {
    const { index } = this.partitions;
    return (
      (~index.flagsOf(event) & (HAS.time | HAS.receivedTime)) === 0 &&
      index.domain.get(event) === index.receivedDomain.get(event)
    );
  }
}
