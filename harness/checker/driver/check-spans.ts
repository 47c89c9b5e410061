import type { Contract } from '../../contract/index.ts';
import type { EventSource, SourcedEvent } from '../../trace/index.ts';
import type { CheckPlan } from '../adaptation/plan.ts';
import { draftsByTrace, prepareEvents } from '../adaptation/prepare.ts';
import { assignRuns, summarize } from '../adaptation/runs.ts';
import { groupBy } from '../base/group-by.ts';
import { DisjointSets } from '../partition/disjoint-sets.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import type { RequestSummary, RunAssignment } from '../runs/types.ts';
import { ContractChecker } from './contract-checker.ts';
import { matchEvents } from './match-events.ts';
import { BATCH_EVENTS, PARTITION_EVENTS_MAX, partitionLimitReason, type PartitionOptions } from './options.ts';

type Batches = AsyncIterable<readonly SourcedEvent[]>;

/**
 * Checks span events a few traces at a time, since they are adapted to each contract and so cannot share an index. One pass
 * is enough if the trace ID is the instance and the first batch already gave the final plan.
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
  const facts = source.summary();
  for await (const events of rebatch(firstPass, options))
    for (const { checker, builder, plans } of checks) {
      checker.observe({ ...facts, events });
      if (plans.add(checker.plan).size === 1 && checker.plan.byTrace) checker.checkBatch({ ...facts, events }, builder);
    }
  const hasSameFacts = JSON.stringify(facts) === JSON.stringify(source.summary());
  const results: PartitionResult[] = [];
  for (const { checker, builder, plans } of checks)
    results.push(
      hasSameFacts && plans.size === 1 && checker.plan.byTrace
        ? builder.build()
        : await checkAgain(checker, source, options),
    );
  return results;
}

async function checkAgain(
  checker: ContractChecker,
  source: EventSource,
  options: PartitionOptions,
): Promise<PartitionResult> {
  const builder = new ResultBuilder(options.listAll);
  const facts = source.summary();
  const { partitionEventsMax = PARTITION_EVENTS_MAX } = options;
  const onOverflow = (): void => {
    builder.addReason(partitionLimitReason(partitionEventsMax));
  };
  const { plan } = checker;
  let batches: Batches | undefined;
  if (plan.joining !== undefined) {
    const { runs, groups } = await groupRuns(plan, source);
    checker.plan = { ...plan, runs };
    batches = readGroups(source, groups, partitionEventsMax, onOverflow);
  } else if (!plan.byTrace)
    batches = readGroups(source, await groupTraces(plan, source), partitionEventsMax, onOverflow);
  for await (const events of rebatch(batches ?? source.read(), options))
    checker.checkBatch({ ...facts, events: events.sort((a, b) => a.event.seq - b.event.seq) }, builder);
  return builder.build();
}

async function* rebatch(
  batches: Batches,
  { batchEvents = BATCH_EVENTS, onProgress }: PartitionOptions,
): AsyncGenerator<SourcedEvent[]> {
  const pending: SourcedEvent[] = [];
  let events = 0;
  for await (const batch of batches) {
    for (const event of batch) pending.push(event);
    onProgress?.({ phase: 'reading', events: (events += batch.length) });
    if (pending.length > batchEvents) yield pending.splice(0);
  }
  if (pending.length > 0) yield pending;
}

async function* tracesOf(source: EventSource): AsyncGenerator<readonly SourcedEvent[]> {
  for await (const batch of source.read()) yield* groupBy(batch, ({ event }) => event.traceId).values();
}

/** For each trace, the first trace that it must be checked together with, because they share a key value. */
async function groupTraces(plan: CheckPlan, source: EventSource): Promise<readonly number[]> {
  const { key, exclusive, standing } = plan.contract;
  const sets = new DisjointSets();
  const firstByValue = new Map<string, number>();
  const relevant: number[] = [];
  let isSplittable = exclusive !== true && standing.length === 0;
  let count = 0;
  for await (const events of tracesOf(source)) {
    const trace = count++;
    const { matched, preconditions } = matchEvents(
      plan.contract,
      prepareEvents(plan, events).events,
      { hasParents: true, hasReplyTo: true },
      null,
    );
    if (matched.length + preconditions.size === 0) continue;
    relevant.push(trace);
    const values = new Set(matched.flatMap((event) => key.flatMap((name) => event.values.get(name) ?? [])));
    isSplittable &&= values.size > 0;
    for (const value of values) {
      if (!firstByValue.has(value)) firstByValue.set(value, trace);
      sets.join(firstByValue.get(value) ?? trace, trace);
    }
  }
  if (!isSplittable) for (const trace of relevant) sets.join(relevant[0] ?? trace, trace);
  return Array.from({ length: count }, (_, trace) => sets.rootOf(trace));
}

/** The runs of a flow, and for each trace the first trace of its run. */
async function groupRuns(plan: CheckPlan, source: EventSource): Promise<{ runs: RunAssignment; groups: number[] }> {
  const [traceIds, requests]: [string[], RequestSummary[]] = [[], []];
  for await (const events of tracesOf(source)) {
    traceIds.push(events[0]?.event.traceId ?? '');
    const request = plan.spans && summarize(plan, draftsByTrace(plan, plan.spans, events).flat());
    if (request !== null) requests.push(request);
  }
  const runs = assignRuns(plan, requests);
  const sets = new DisjointSets();
  const joinByRun = sets.joinerByValue();
  for (const [trace, traceId] of traceIds.entries())
    for (const { index } of runs.get(traceId) ?? []) joinByRun(trace, index);
  return { runs, groups: traceIds.map((_, trace) => sets.rootOf(trace)) };
}

/** Yields each group when its last trace has been read. Stops if more than `eventsMax` events are waiting for that. */
async function* readGroups(
  source: EventSource,
  groups: readonly number[],
  eventsMax: number,
  onOverflow: () => void,
): Batches {
  const lasts = new Int32Array(groups.length);
  groups.forEach((group, trace) => (lasts[group] = trace));
  const open = new Map<number, SourcedEvent[]>();
  let [trace, waiting] = [0, 0];
  for await (const events of tracesOf(source)) {
    const group = groups[trace] ?? 0;
    const all = open.get(group) ?? [];
    for (const event of events) all.push(event);
    open.set(group, all);
    if ((waiting += events.length) > eventsMax) {
      onOverflow();
      return;
    }
    if (lasts[group] !== trace++) continue;
    open.delete(group);
    waiting -= all.length;
    yield all;
  }
}
