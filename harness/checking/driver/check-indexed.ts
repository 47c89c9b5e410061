/** Checks a trace that is in an index. */
import type { InstanceVerdict } from '../../core/verdict/index.ts';
import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Log, SourceSummary } from '../../core/trace/index.ts';
import { ContractChecker, Dispatch, restoreQuotes } from '../../large-traces/index.ts';
import { indexLog, indexWithLogDomains, type IndexedTrace } from '../../large-traces/indexing/index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { needsOneClock } from './merged-logs.ts';
import { reviewVerdict } from './review-verdict.ts';
import { reviewedResult } from './reviewed-result.ts';
import { hasErrors, indexOptions, resolve, type StreamedCheck, type StreamOptions } from './stream-options.ts';

/** The source is read again for the events that the verdicts quote. */
export async function checkIndexed(
  contracts: readonly Contract[],
  indexed: IndexedTrace,
  options: StreamOptions,
): Promise<StreamedCheck> {
  const results = resultsOf(contracts, indexed, options);
  await restoreQuotes(instancesOf(results), indexed);
  return reviewed(contracts, results, indexed, options);
}

/** Checks a log without senders and receivers. `facts` replace what it says about itself. */
export function checkLog(
  contract: Contract,
  log: Log,
  options: StreamOptions,
  facts: Partial<SourceSummary> = {},
): StreamedCheck {
  const read = indexLog(log, contract, indexOptions([contract], options));
  const indexed = { ...read, summary: { ...read.summary, ...facts } };
  const results = resultsOf([contract], indexed, options);
  restoreQuotes(instancesOf(results), indexed);
  return reviewed([contract], results, indexed, options);
}

const instancesOf = (results: readonly PartitionResult[]): readonly InstanceVerdict[] =>
  results.flatMap(({ instances }) => instances);

function resultsOf(
  contracts: readonly Contract[],
  { index, summary }: IndexedTrace<unknown>,
  options: StreamOptions,
): readonly PartitionResult[] {
  let dispatch: Dispatch | undefined;
  const dispatchOf = (): Dispatch => (dispatch ??= new Dispatch(contracts, index));
  return (hasErrors(summary) ? [] : contracts).map((contract) => {
    const proven = needsOneClock(contract) ? indexWithLogDomains(index, summary.merge) : index;
    return new ContractChecker(contract, resolve(options, summary)).checkIndexed(proven, summary, dispatchOf);
  });
}

function reviewed(
  contracts: readonly Contract[],
  results: readonly PartitionResult[],
  { index, summary }: IndexedTrace<unknown>,
  options: StreamOptions,
): StreamedCheck {
  const checked = { ...verdictsOf(contracts, results, summary), eventCount: index.size };
  if ((summary.merge ?? summary.lines) === undefined) return checked;
  const events = Array.from({ length: index.shapes.size }, (_, shape) => index.eventAt(index.firstOfShape.get(shape)));
  const trace = { ...summary, events };
  const prepared = { recorded: trace, translated: trace, trace };
  const all = contracts.flatMap((contract, at) => {
    const [assembled, result] = [checked.verdicts[at], results[at]];
    if (assembled === undefined || result === undefined) return [];
    const verdict = reviewVerdict(assembled, contract, prepared, resolve(options, summary));
    return { verdict, result: reviewedResult(result, { assembled, verdict }) };
  });
  return { ...checked, verdicts: all.map(({ verdict }) => verdict), results: all.map(({ result }) => result) };
}

/** No verdicts if the trace could not be read. */
export function verdictsOf(
  contracts: readonly Contract[],
  results: readonly PartitionResult[],
  summary: SourceSummary,
): StreamedCheck {
  if (hasErrors(summary)) return { verdicts: [], results: [], summary };
  const verdicts = contracts.flatMap((contract, at) =>
    results[at] === undefined ? [] : [verdictOfResult(contract, results[at])],
  );
  return { verdicts, results, summary };
}
