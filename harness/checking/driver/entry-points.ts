/** The checks that the library exports. Each ends in the gate, as the commands do. */
import type { CheckLogsOptions, CheckOptions, PartitionResult } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { isLargeLog, type EventSource, type Trace } from '../../core/trace/index.ts';
import type { Scope, SpecVerdict } from '../../core/verdict/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { checkProjectStream, judge, judgeDiagram } from '../gate/index.ts';
import { checkLog } from './check-indexed.ts';
import { checkRunsOfLogs } from './check-logs.ts';
import { checkRuns } from './check.ts';
import type { StreamedCheck, StreamOptions } from './stream-options.ts';

/** `sure` also fails what was only assumed, like `--sure`. */
type Sure = Pick<Scope, 'sure'>;

/** `complete: false` says that the trace is only a part of the traffic, like `--partial`. */
const scopeOf = ({ sure, complete }: Sure & { readonly complete?: unknown }): Scope => ({
  sure,
  partial: complete === false,
});

/**
 * Checks a trace that is in memory against a contract. It has no side effects, and does not throw for any contract from
 * `compileContract` and any trace from a reader. For large traces, use `checkStream`.
 */
export const check = (contract: Contract, trace: Trace, options: CheckOptions & Sure = {}): SpecVerdict =>
  judgeAlone(
    contract,
    checkLargeLog(contract, trace, options) ?? checkRuns(contract, trace, options),
    scopeOf(options),
  );

/** Undefined for any other trace. */
function checkLargeLog(contract: Contract, trace: Trace, options: CheckOptions): SpecVerdict | undefined {
  const { lines, faults, begun, ended, losses, unobservable } = trace;
  if (lines === undefined || faults !== undefined || !isLargeLog(lines.log)) return undefined;
  const facts = { begun, ended, ...(losses && { losses }), ...(unobservable && { unobservable }) };
  return checkLog(contract, lines.log, { ...options, listAll: true }, facts).verdicts[0];
}

/** Checks separate logs that have no common clock. Name each log after its participants: `A`, or `A,B`. */
export const checkLogs = (
  contract: Contract,
  logs: ReadonlyMap<string, Trace>,
  options: CheckLogsOptions & Sure = {},
): SpecVerdict =>
  judgeAlone(contract, checkRunsOfLogs(contract, logs, options), { sure: options.sure, partial: options.cut });

/**
 * Checks a trace of any size against several contracts, with the same outcomes as `check`. The source may be read more
 * than once. For a file of native or plain events, pass `{ name: file, bytes: () => createReadStream(file) }`.
 */
export async function checkStream(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions & Sure = {},
): Promise<StreamedCheck> {
  const checked = await checkProjectStream(contracts, source, options);
  const { run } = judge({ contracts, ...scopeOf(options) }, checked.verdicts);
  // A copy would compute `results`, which few callers need.
  return Object.assign(checked, { verdicts: run.specs });
}

/** The verdict of a merged result. Pass `complete: false` if its batches are only a part of the traffic. */
export const concludeResult = (
  contract: Contract,
  result: PartitionResult,
  options: Pick<CheckOptions, 'complete'> & Sure = {},
): SpecVerdict => judgeAlone(contract, verdictOfResult(contract, result), scopeOf(options));

/** The project of these checks is one diagram. */
const judgeAlone = (contract: Contract, checked: SpecVerdict, scope: Scope): SpecVerdict =>
  judgeDiagram({ contracts: [contract], ...scope }, contract, checked);
