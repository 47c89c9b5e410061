/** Checks an audit log against diagrams about any kind of object. Each has its own view of the log's callers. */
import type { Contract } from '../../core/contract/index.ts';
import { collectTrace, sourceOfTrace, type EventSource, type Trace } from '../../core/trace/index.ts';
import { requestsFor } from '../../sources/kubernetes/owners/index.ts';
import { checkStream, type StreamedCheck, type StreamOptions } from './check-stream.ts';

/** Whether the contract was compiled for the kinds and callers of an audit log. */
export const isOfAnyKind = ({ flow }: Contract): boolean => flow?.isOfAnyKind === true;

/** The trace with the senders that the contract expects. */
export const eventsFor = (contract: Contract, trace: Trace): Trace =>
  isOfAnyKind(contract) ? requestsFor(contract, trace) : trace;

/** An audit log is in memory already, so it is not indexed. */
export async function checkAuditLog(
  contracts: readonly Contract[],
  source: EventSource,
  options: StreamOptions,
): Promise<StreamedCheck> {
  const { value: log, diagnostics } = await collectTrace(source);
  const checks: StreamedCheck[] = [];
  for (const contract of contracts) {
    const own = isOfAnyKind(contract) ? sourceOfTrace(requestsFor(contract, log), source.name, diagnostics) : source;
    checks.push(await checkStream([contract], own, { ...options, batchEvents: Infinity }));
  }
  return {
    verdicts: checks.flatMap(({ verdicts }) => verdicts),
    get results() {
      return checks.flatMap(({ results }) => results);
    },
    summary: source.summary(),
  };
}
