/** Checks all diagrams of a project against one trace. The notes of these verdicts take effect only in `judge`. */
import type { CheckOptions } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { EventSource, Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import { checkBeside } from '../driver/check-beside.ts';
import { checkRunsOfStream } from '../driver/check-stream.ts';
import { checkCalls, checkRuns } from '../driver/check.ts';
import type { StreamedCheck, StreamOptions } from '../driver/stream-options.ts';
import { drawnWriteTest, withWritesOfOthers } from './other-diagrams.ts';

interface ProjectOptions extends CheckOptions {
  /** These contracts see no events. */
  readonly unobserved?: ReadonlySet<Contract> | undefined;
}

/** One verdict for each contract. `checkOne` chooses how much each explains. */
export function checkProject(
  contracts: readonly Contract[],
  trace: Trace,
  { unobserved, ...options }: ProjectOptions = {},
  checkOne: (contract: Contract, trace: Trace, options: CheckOptions) => SpecVerdict = checkRuns,
): readonly SpecVerdict[] {
  const traceFor = (contract: Contract): Trace =>
    unobserved?.has(contract) === true ? { ...trace, events: [] } : trace;
  return (
    checkCalls(contracts, trace, options) ??
    contracts.map((contract) => checkOne(withWritesOfOthers(contract, contracts), traceFor(contract), options))
  );
}

/** Like `checkProject`, for a trace of any size. */
export const checkProjectStream = (
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions,
): Promise<StreamedCheck> =>
  checkRunsOfStream(
    contracts.map((contract) => withWritesOfOthers(contract, contracts)),
    source,
    options,
  );

/** Like `checkProject`, but a write that one diagram draws is also left out of the others' lists of unmatched events. */
export function checkTogether(
  contracts: readonly Contract[],
  trace: Trace,
  { knownMissing = [], ...options }: ProjectOptions & { readonly knownMissing?: readonly string[] },
): readonly SpecVerdict[] {
  const observed = contracts.filter((contract) => options.unobserved?.has(contract) !== true);
  const isListedElsewhere = drawnWriteTest(observed, trace, options);
  return checkProject(contracts, trace, options, (contract, own, given) =>
    checkBeside(contract, own, { ...given, knownMissing, isListedElsewhere }),
  );
}
