import type { Contract } from '../../contract/index.ts';
import { isReceipt, receiptOf, sendOf, type Occurrence } from '../algebra/occurrence.ts';
import type { ConstraintPlan } from '../automaton/constraint-plan.ts';
import { append } from '../../base/collections/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { LifetimeMonitor } from './lifetimes.ts';
import type { ConstraintViolation, MessageEnds, Observation } from './observation.ts';

/** Checks the constraints that a term cannot express: `ordered` pairs and lifetimes. */
export class ConstraintMonitor {
  readonly #contract: Contract;
  readonly #plan: ConstraintPlan;
  readonly #counts = new Map<Occurrence, number>();
  readonly #sent = new Map<number, MatchedEvent[]>();
  readonly lifetimes: LifetimeMonitor;

  constructor(contract: Contract, plan: ConstraintPlan) {
    this.#contract = contract;
    this.#plan = plan;
    this.lifetimes = new LifetimeMonitor(contract, plan.lifetimes);
  }

  copy(): ConstraintMonitor {
    const copy = new ConstraintMonitor(this.#contract, this.#plan);
    copy.lifetimes.copyFrom(this.lifetimes);
    for (const [occurrence, count] of this.#counts) copy.#counts.set(occurrence, count);
    for (const [message, events] of this.#sent) copy.#sent.set(message, [...events]);
    return copy;
  }

  /** Two monitors with the same key forbid the same future events. */
  get key(): string {
    const pairs = this.#plan.ordered.map(
      ({ earlier, later }) =>
        `${this.#countOf(sendOf(earlier))}-${this.#countOf(receiptOf(earlier))}-${this.#sent.get(later)?.length ?? 0}`,
    );
    return [this.lifetimes.key, ...pairs].join();
  }

  /** Whether observing these ends now would be a violation. */
  forbids(ends: MessageEnds): boolean {
    return this.isTooLate(ends) || this.lifetimes.forbids(ends);
  }

  /** Whether an `ordered` pair puts the message before one that was already sent. */
  isTooLate({ message, occurrences }: MessageEnds): boolean {
    return occurrences.some((occurrence) => this.#checkPairs(message, occurrence).length > 0);
  }

  observe(observation: Observation): readonly ConstraintViolation[] {
    const { message, occurrences, matchedEvent } = observation;
    const violations: ConstraintViolation[] = [];
    for (const occurrence of occurrences) {
      violations.push(...this.#checkPairs(message, occurrence), ...this.lifetimes.observe(observation, occurrence));
      this.#counts.set(occurrence, this.#countOf(occurrence) + 1);
    }
    if (!occurrences.every(isReceipt)) append(this.#sent, message, matchedEvent);
    return violations;
  }

  /** The ends that `ordered` pairs put before this send and that have not come. They may no longer happen. */
  missedPredecessors({ message, occurrences }: Observation): { earlier: number; ends: readonly Occurrence[] }[] {
    if (occurrences.every(isReceipt)) return [];
    const required = this.#sent.get(message)?.length ?? 0;
    return this.#plan.ordered.flatMap(({ earlier, later }) => {
      if (later !== message) return [];
      const ends = [sendOf(earlier), receiptOf(earlier)].filter((end) => this.#countOf(end) < required);
      return ends.length === 0 ? [] : [{ earlier, ends }];
    });
  }

  /** The n-th event of a pair's earlier message must come before the n-th event of its later message. */
  #checkPairs(message: number, occurrence: Occurrence): ConstraintViolation[] {
    return this.#plan.ordered.flatMap(({ earlier, later }): ConstraintViolation[] => {
      const matchedEvent = earlier === message ? this.#sent.get(later)?.[this.#countOf(occurrence)] : undefined;
      return matchedEvent === undefined
        ? []
        : [{ kind: 'out-of-order', message: later, mustFollow: earlier, matchedEvent }];
    });
  }

  #countOf(occurrence: Occurrence): number {
    return this.#counts.get(occurrence) ?? 0;
  }
}
