import { HAS, NO_EVENT, type SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { blockingCalls } from '../adaptation/unawaited.ts';
import { TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinBounds } from '../automaton/compile.ts';
import { Automaton } from '../automaton/lazy-dfa.ts';
import { DfaMonitor, type Suspect } from '../fast-path/monitor.ts';
import { isSupportedByDfa } from '../fast-path/supports.ts';
import { errorOf, isUnanswered } from '../matching/error-replies.ts';
import { Labeller, type LabelledEvent } from '../matching/matcher.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { countErrorReply, countMatched } from '../results/tabulate.ts';
import { arrowsOf } from '../summary/latencies.ts';
import type { PartitionChecker } from './partition-checker.ts';

/** The result of a partition that the DFA accepted, or else the runs that stopped it. */
export type DfaResult =
  | { readonly result: PartitionResult; readonly unmatched: readonly number[]; readonly isUncorrelated: boolean }
  | { readonly result: null; readonly suspects: readonly Suspect[] };

const DECLINED: DfaResult = { result: null, suspects: [] };
/** A JavaScript Map holds at most 2^24 entries. */
const LINK_DISTANCE_MAX = 8_000_000;

/** Tries to accept a large partition with the lazy DFA, without holding its events in memory. */
export function monitorPartition(checker: PartitionChecker, events: readonly number[]): DfaResult {
  const {
    partitions,
    context,
    input: { plan, classes },
    options,
  } = checker;
  const { contract } = plan;
  const hasTraceIds =
    plan.shape !== 'flow' || classes.all.every(({ isMatchable, flags }) => !isMatchable || flags & HAS.traceId);
  const distance = linkDistance(checker, events);
  if (partitions.hasSeveralClocks || partitions.index.hasIrregularIds || distance > LINK_DISTANCE_MAX) return DECLINED;
  if (plan.spans !== null || plan.losses.length > 0 || (contract.instance === 'traceId' && !hasTraceIds))
    return DECLINED;
  const found = withinBounds((): DfaResult => {
    const machine = machineOf(contract, options.termsMax ?? TERMS_MAX);
    if (!isSupportedByDfa(machine)) return DECLINED;
    const isKeyedByTrace = contract.key.length === 0 && hasTraceIds;
    const monitor = new DfaMonitor({
      machine,
      dfa: new Automaton(machine),
      partitions,
      context,
      events,
      isKeyedByTrace,
    });
    const feeder = new Feeder(checker, events, monitor, distance);
    const { builder, unmatched } = feeder.feed();
    const monitored = monitor.finish(builder.addInstance.bind(builder));
    if (!monitored.isAccepted) return { result: null, suspects: monitored.suspects };
    for (const [message, count] of monitored.reused)
      for (const arrow of arrowsOf(contract, [message])) builder.count('shared', String(arrow), arrow, count);
    return { result: builder.build(), unmatched, isUncorrelated: monitored.isUncorrelated };
  });
  return typeof found === 'string' ? DECLINED : found;
}

/** Rechecks a run that stopped the DFA, with its ancestors. Returns it if the full checker confirms a violation. */
export function confirmedViolation(
  checker: PartitionChecker,
  { key, run, events, isComplete }: Suspect,
): InstanceVerdict | undefined {
  const { index } = checker.partitions;
  const needed = new Set(events);
  for (const event of events)
    for (const link of [index.parent, index.replyTo])
      if (index.eventOf(link.get(event)) >= 0) needed.add(index.eventOf(link.get(event)));
  const linked = checker.partitions.withAncestors([...needed].sort((a, b) => a - b));
  const findings = checker.check(linked, { complete: checker.input.complete && isComplete });
  const matched = new Set(findings.inside.map(({ index: at }) => linked[at]));
  // Out of context, events can match differently. The violation counts only if the same events matched.
  const isIsolated = matched.size === events.length && events.every((event) => matched.has(event));
  const first = findings.instances.find((instance) => JSON.stringify(instance.key) === JSON.stringify(key));
  return isIsolated && first?.outcome === 'violates' ? { ...first, run } : undefined;
}

/** How many events the matcher has to remember so that it finds every ancestor. */
function linkDistance({ partitions: { index }, input }: PartitionChecker, events: readonly number[]): number {
  if (input.plan.contract.messages.some(({ match }) => match.via !== undefined)) return events.length;
  const reach = new Int32Array(index.size);
  let distance = 0;
  for (const event of events) {
    const cause = index.eventOf(index.parent.get(event));
    const call = index.eventOf(index.replyTo.get(event));
    reach[event] = cause === NO_EVENT ? 0 : event - cause + (reach[cause] ?? 0);
    distance = Math.max(distance, reach[event] ?? 0, call === NO_EVENT ? 0 : event - call);
  }
  return Math.min(distance, events.length);
}

/** Matches the events one at a time, passes them to the monitor, and counts what a verdict reports about them. */
class Feeder {
  readonly builder: ResultBuilder;
  readonly unmatched: number[] = [];
  readonly #checker: PartitionChecker;
  readonly #events: readonly number[];
  readonly #monitor: DfaMonitor;
  readonly #matcher: Labeller;
  /** By event class and list of messages. */
  readonly #examples: Map<readonly number[], { readonly first: LabelledEvent; count: number }>[];
  /** The position of each call's reply. */
  readonly #repliedAt: Float64Array;
  /** Calls without a reply arrow: the call that each is nested in, and when its own reply arrived. */
  readonly #blocking = new Map<number, { readonly outer: number; resultAt: number }>();

  constructor(checker: PartitionChecker, events: readonly number[], monitor: DfaMonitor, distance: number) {
    const { hasParents, unlinked } = checker.partitions;
    // The same limit applies to open calls, which only matter if links are missing.
    const rememberedMax = 2 * Math.max(distance + 1, hasParents && !unlinked.exist ? 0 : 500_000);
    this.builder = new ResultBuilder(checker.options.listAll);
    this.#checker = checker;
    this.#events = events;
    this.#monitor = monitor;
    this.#matcher = new Labeller(checker.input.plan.contract, {
      ...checker.matchingOf(events, new Set()),
      rememberedMax,
    });
    this.#examples = checker.input.classes.all.map(() => new Map());
    this.#repliedAt = new Float64Array(events.length).fill(Infinity);
  }

  feed(): this {
    this.#events.forEach((event, at) => {
      this.#add(event, at);
    });
    for (const { first, count } of this.#examples.flatMap((examples) => [...examples.values()]))
      countMatched(this.builder, first, count);
    if ([...this.#blocking.values()].some(({ outer, resultAt }) => (this.#repliedAt[outer] ?? 0) < resultAt)) {
      const key = 'a reply may have been sent while a nested call without a reply arrow was still open';
      const fix = 'draw the reply of that call, or draw the call as an async arrow';
      this.builder.count('warnings', key, { key, fix, count: 1, isUnchecked: true });
    }
    return this;
  }

  #add(event: number, at: number): void {
    const {
      partitions: { index, classes, isMember },
      input: {
        plan: { contract },
      },
    } = this.#checker;
    const sourced = index.eventAt(event);
    const label = this.#matcher.label(sourced.event);
    const { messages, wrongStatus } = label;
    const call = this.#monitor.positionOf(index.replyTo.get(event));
    const { number, kind, isBetweenParticipants } = classes.of(event);
    if (kind === 'reply') this.#noteReply(sourced, this.#matcher.closed?.call.number ?? call, messages);
    if (isMember[event] === 0) return;
    if (messages.length + wrongStatus.length === 0) {
      if (isBetweenParticipants) this.unmatched.push(event);
      return;
    }
    if (wrongStatus.length === 0 && messages.every((one) => contract.standing.some(({ message }) => message === one)))
      return;
    this.#monitor.add(at, sourced.event, label, call);
    const example = this.#examples[number]?.get(messages);
    if (example !== undefined) example.count++;
    else this.#examples[number]?.set(messages, { first: { ...label, index: at, sourced }, count: 1 });
    if (this.#checker.hasLatency(event)) this.#checker.addLatency(this.builder, event, arrowsOf(contract, messages));
    if (kind === 'call' && messages.every((message) => blockingCalls(contract).has(message)))
      this.#blocking.set(at, { outer: label.call ?? NO_EVENT, resultAt: 0 });
  }

  #noteReply({ event }: SourcedEvent, call: number, messages: readonly number[]): void {
    if (call === NO_EVENT) return;
    const { contract } = this.#checker.input.plan;
    const blocking = this.#blocking.get(call);
    if (blocking !== undefined) blocking.resultAt = event.receivedSeq ?? event.seq;
    if (messages.length > 0) this.#repliedAt[call] = event.seq;
    const status = messages.length === 0 ? errorOf(event) : null;
    if (status === null) return;
    const [arrow] = arrowsOf(
      contract,
      this.#monitor.messagesAt(call).filter((message) => isUnanswered(contract, message)),
    );
    if (arrow !== undefined) countErrorReply(this.builder, arrow, status);
  }
}
