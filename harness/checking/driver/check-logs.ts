import { checkLogs as searchLogs, emptyResult, type CheckLogsOptions } from '../../core/checker/index.ts';
import { lifelinesOfLog } from '../../core/checker/separate-logs/events.ts';
import { foldName, type Contract } from '../../core/contract/index.ts';
import { mergeTraces, readForContract, type Trace } from '../../core/trace/index.ts';
import { specWithMissingEvidence, type SpecVerdict } from '../../core/verdict/index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { checkRuns } from './check.ts';
import { needsOneClock } from './merged-logs.ts';

const ONLY_LINES = 'a log has no senders and receivers; check such logs as one trace, with --trace FILE for each';

/**
 * Checks separate logs that have no common clock. Name each log after its participants: `A`, or `A,B`. Logs that record
 * both ends of each message are merged and checked as one trace. Others conform (`possible`) if some interleaving is a
 * complete run, or, with `cut`, if appending events to the logs can make it one. Events of participants without a log
 * are unobserved, but the order that they imply is still checked.
 */
export function checkRunsOfLogs(
  contract: Contract,
  given: ReadonlyMap<string, Trace>,
  options: CheckLogsOptions = {},
): SpecVerdict {
  const logs = new Map([...given].map(([name, trace]) => [name, readForContract(trace, contract)]));
  if ([...logs.values()].some(({ lines }) => lines !== undefined))
    return specWithMissingEvidence(verdictOfResult(contract, emptyResult()), ONLY_LINES);
  const merged = options.cut === true || needsOneClock(contract) ? undefined : mergeOf(contract, logs);
  const verdict = merged && checkRuns(contract, merged, { complete: true });
  const isDecided = verdict?.outcome === 'conforms' || verdict?.outcome === 'violates';
  return isDecided ? verdict : searchLogs(contract, logs, options);
}

/** Undefined unless each participant of the diagram has one log, which records only its own ends. */
function mergeOf(contract: Contract, logs: ReadonlyMap<string, Trace>): Trace | undefined {
  const logged = [...logs].flatMap(([name, { events }]) => (events.length > 0 && lifelinesOfLog(contract, name)) || []);
  const isEachOnce = logged.length === contract.lifelines.length && new Set(logged).size === logged.length;
  const trace = isEachOnce ? mergeTraces(logs) : undefined;
  const owners = [...(trace?.merge?.logs ?? [])];
  return owners.length > 0 && owners.every((owner) => isOwnLog(contract, ...owner)) ? trace : undefined;
}

function isOwnLog(contract: Contract, participant: string, log: string): boolean {
  const own = (lifelinesOfLog(contract, log) ?? []).flatMap((lifeline) => contract.lifelines[lifeline]?.traced ?? []);
  return [...log.split(','), ...own.map(({ name }) => name)].some((name) => foldName(name) === foldName(participant));
}
