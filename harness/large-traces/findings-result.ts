/** Reduces the findings of a check in memory to a result that can be saved and merged. */
import type { PartitionOptions } from '../core/checker/in-memory/options.ts';
import { emptyResult, withMarks, type PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { plainEvent, tabulate } from '../core/checker/results/tabulate.ts';
import { danglingIdWarnings } from '../core/checker/summary/dangling-ids.ts';
import type { Findings } from '../core/checker/summary/findings.ts';
import { latenciesOf } from '../core/checker/summary/latencies.ts';
import { undrawnWriteKey, undrawnWritesIn } from '../core/checker/summary/undrawn-writes.ts';
import type { Contract } from '../core/contract/index.ts';
import type { Trace } from '../core/trace/index.ts';
import { isOfSpans } from '../sources/index.ts';
import { ContractChecker } from './contract-checker.ts';
import { withoutValueMarks } from './values.ts';
import { suspicionIn } from './trace-tables.ts';

/** `trace` is the one that was checked. The result has the same tables as that of an index. */
export function resultOfFindings(
  contract: Contract,
  trace: Trace,
  findings: Findings,
  options: PartitionOptions,
): PartitionResult {
  const { valuePlan } = findings;
  const builder = new ResultBuilder(options.listAll);
  for (const instance of findings.instances) builder.addInstance(instance);
  builder.addTables(tabulate(findings), 1);
  if (findings.marks !== undefined) builder.add(withMarks(emptyResult(), findings.marks));
  addEvents(builder, findings);
  addUnmatched(builder, findings);
  if (valuePlan === undefined) {
    new ContractChecker(contract, options).addPlan(trace, builder);
    return builder.build();
  }
  const isOfOperations = isOfSpans(trace);
  if (isOfOperations) new ContractChecker(contract, options).addPlan(trace, builder);
  else new ContractChecker(findings.contract, options).addPlan({ ...trace, events: findings.trace.events }, builder);
  builder.count(isOfOperations ? 'spanValues' : 'values', JSON.stringify(valuePlan), valuePlan);
  const result = builder.build();
  return { ...result, tables: withoutValueMarks(result.tables) };
}

function addEvents(builder: ResultBuilder, { contract, trace, inside, standing, repeats }: Findings): void {
  builder.addTotal('events', trace.events.length + (repeats?.events ?? 0));
  for (const [message, { length }] of standing) builder.count('preconditions', String(message), message, length);
  for (const [arrow, samples] of latenciesOf(contract, inside))
    for (const latencyMs of samples) builder.latenciesOf(arrow).add(latencyMs);
  const suspicionOf = suspicionIn(contract);
  for (const sourced of trace.events) {
    const { kind, from, to, domain, attributes = {} } = sourced.event;
    const key = suspicionOf(sourced.event) ?? [kind, from, to, domain, ...Object.keys(attributes)].join();
    builder.count('examples', key, plainEvent(sourced));
  }
}

function addUnmatched(builder: ResultBuilder, { contract, trace, inside, unmatched }: Findings): void {
  for (const sourced of unmatched) {
    const { from, to, kind, label } = sourced.event;
    builder.count('unmatched', JSON.stringify([from, to, kind, label]), plainEvent(sourced));
  }
  for (const write of undrawnWritesIn({ contract, inside, unmatched }))
    builder.count('undrawnWrites', undrawnWriteKey(write), write);
  for (const { field, text } of danglingIdWarnings(
    [...inside.map(({ sourced }) => sourced), ...unmatched],
    trace.events,
  ))
    builder.count('dangling', String(field === 'replyTo'), text);
}
