/** The checks that the library exports. Each ends with `conclude`, as the gate of the CLI does. */
import type { CheckLogsOptions, CheckOptions, PartitionResult } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { isLargeLog, type EventSource, type Trace } from '../../core/trace/index.ts';
import { conclude, type Scope, type SpecVerdict } from '../../core/verdict/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import { verdictOfResult } from '../../sources/index.ts';
import { checkLog } from './check-indexed.ts';
import { checkRunsOfLogs } from './check-logs.ts';
import { checkRunsOfStream } from './check-stream.ts';
import { checkRuns } from './check.ts';
import type { StreamedCheck, StreamOptions } from './stream-options.ts';
import { withoutWritesOf } from './writes-of-others.ts';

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
  conclude(checkLargeLog(contract, trace, options) ?? checkRuns(contract, trace, options), contract, scopeOf(options));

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
  conclude(checkRunsOfLogs(contract, logs, options), contract, { sure: options.sure, partial: options.cut });

/**
 * Checks a trace of any size against several contracts, with the same outcomes as `check`. The source may be read more
 * than once. For a file of native or plain events, pass `{ name: file, bytes: () => createReadStream(file) }`.
 */
export async function checkStream(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions & Sure = {},
): Promise<StreamedCheck> {
  const checked = await checkRunsOfStream(contracts, source, options);
  // A copy would compute `results`, which few callers need.
  return Object.assign(checked, { verdicts: concludeAll(checked.verdicts, contracts, scopeOf(options)) });
}

/** The verdict of a merged result. Pass `complete: false` if its batches are only a part of the traffic. */
export const concludeResult = (
  contract: Contract,
  result: PartitionResult,
  options: Pick<CheckOptions, 'complete'> & Sure = {},
): SpecVerdict => conclude(verdictOfResult(contract, result), contract, scopeOf(options));

/** Concludes verdicts that are in the order of their contracts. */
export const concludeAll = (
  verdicts: readonly SpecVerdict[],
  contracts: readonly Contract[],
  scope: Scope,
): SpecVerdict[] =>
  contracts.flatMap((contract, at) => {
    const verdict = verdicts[at];
    const others = contracts.filter((other) => other !== contract);
    return verdict === undefined ? [] : conclude(withoutWritesOf(others, verdict), contract, scope);
  });
