import type { Contract } from '../../../core/contract/index.ts';
import type { EventSource, SourcedEvent } from '../../../core/trace/index.ts';
import type { CheckPlan } from '../adaptation/index.ts';
import type { PartitionResult } from '../../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../../core/checker/results/result-builder.ts';
import type { ShapedTrace } from './routing/trace-shapes.ts';
import { splitterOf } from '../../../large-traces/batch-checker.ts';
import { ContractChecker } from '../../../large-traces/contract-checker.ts';
import {
  BATCH_EVENTS,
  PARTITION_EVENTS_MAX,
  partitionLimitReason,
  type PartitionOptions,
} from '../../../core/checker/in-memory/options.ts';
import { grouperOf, WaitingGroups } from './trace-groups.ts';

type Batches = AsyncIterable<readonly SourcedEvent[]>;

/** One contract's check in progress. */
interface Check {
  readonly checker: ContractChecker;
  builder: ResultBuilder;
}

/**
 * Checks span events a few traces at a time, since they are adapted to each contract and so cannot share an index. One pass
 * is enough if the trace ID is the instance and the first batch already gave the final plan. The other contracts share one
 * more pass, or two if their traces must be grouped first. A deadline whose message never came needs a last pass, once the
 * end of the trace is known.
 */
export async function checkSpans(
  contracts: readonly Contract[],
  source: EventSource,
  firstPass: Batches,
  options: PartitionOptions,
): Promise<PartitionResult[]> {
  const checks = contracts.map((contract) => ({
    checker: new ContractChecker(contract, options),
    builder: new ResultBuilder(options.listAll),
    plans: new Set<CheckPlan>(),
  }));
  const split = splitterOf(contracts, options);
  const facts = source.summary();
  for await (const events of rebatch(firstPass, options)) {
    const batch = { ...facts, events, traces: split(events) };
    for (const { checker, builder, plans } of checks) {
      checker.observe(batch);
      if (plans.add(checker.plan).size === 1 && checker.plan.byTrace) checker.checkBatch(batch, builder);
    }
  }
  const hasSameFacts = JSON.stringify(facts) === JSON.stringify(source.summary());
  const again = checks.filter(({ checker, plans }) => !(hasSameFacts && plans.size === 1 && checker.plan.byTrace));
  async function* readTraces(): AsyncGenerator<readonly ShapedTrace[]> {
    for await (const events of withProgress(source.read(), options)) yield split(events);
  }
  async function checkAgain(some: readonly Check[]): Promise<void> {
    if (some.length === 0) return;
    for (const check of some) check.builder = new ResultBuilder(options.listAll);
    const groups = await groupTraces(some, source.summary(), readTraces);
    const feeds = some.map((check, at) => feedOf(check, groups[at], source.summary(), options));
    for await (const traces of readTraces()) for (const feed of feeds) feed.add(traces);
    for (const feed of feeds) feed.flush();
  }
  await checkAgain(again);
  await checkAgain(checks.filter(({ checker }) => checker.hasOutdatedDeadlines || checker.hasOutdatedFields));
  return checks.map(({ builder }) => builder.build());
}

type Facts = ReturnType<EventSource['summary']>;

/** For each check whose instances may span traces: the first trace that each trace must be checked together with. */
async function groupTraces(
  checks: readonly Check[],
  facts: Facts,
  readTraces: () => AsyncIterable<readonly ShapedTrace[]>,
): Promise<(readonly number[] | undefined)[]> {
  const groupers = checks.map(({ checker }) => grouperOf(checker, facts));
  if (groupers.some((grouper) => grouper !== undefined))
    for await (const traces of readTraces()) for (const grouper of groupers) grouper?.add(traces);
  return groupers.map((grouper) => grouper?.finish());
}

/** Collects traces, and checks them whenever complete groups fill a batch. */
function feedOf(
  { checker, builder }: Check,
  groups: readonly number[] | undefined,
  facts: Facts,
  { batchEvents = BATCH_EVENTS, partitionEventsMax = PARTITION_EVENTS_MAX }: PartitionOptions,
): { readonly add: (traces: readonly ShapedTrace[]) => void; readonly flush: () => void } {
  const waiting = groups && new WaitingGroups(groups, partitionEventsMax);
  const pending: ShapedTrace[] = [];
  let count = 0;
  const checkPending = (): void => {
    const traces = pending.splice(0).sort((a, b) => (a.events[0]?.event.seq ?? 0) - (b.events[0]?.event.seq ?? 0));
    count = 0;
    if (traces.length === 0) return;
    const events: SourcedEvent[] = [];
    for (const trace of traces) for (const event of trace.events) events.push(event);
    if (checker.plan.spans === null) events.sort((a, b) => a.event.seq - b.event.seq);
    checker.checkBatch({ ...facts, events, traces }, builder);
  };
  const addComplete = (traces: readonly ShapedTrace[]): void => {
    for (const trace of traces) {
      pending.push(trace);
      count += trace.events.length;
    }
    if (count > batchEvents) checkPending();
  };
  return {
    add(traces) {
      if (waiting === undefined) addComplete(traces);
      else for (const trace of traces) addComplete(waiting.add(trace));
    },
    flush() {
      if (waiting?.hasOverflowed === true) builder.addReason(partitionLimitReason(partitionEventsMax));
      checkPending();
    },
  };
}

async function* withProgress(batches: Batches, { onProgress }: PartitionOptions): Batches {
  let events = 0;
  for await (const batch of batches) {
    onProgress?.({ phase: 'reading', events: (events += batch.length) });
    yield batch;
  }
}

async function* rebatch(batches: Batches, options: PartitionOptions): AsyncGenerator<SourcedEvent[]> {
  const { batchEvents = BATCH_EVENTS } = options;
  const pending: SourcedEvent[] = [];
  for await (const batch of withProgress(batches, options)) {
    for (const event of batch) pending.push(event);
    if (pending.length > batchEvents) yield pending.splice(0);
  }
  if (pending.length > 0) yield pending;
}
