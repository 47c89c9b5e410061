/** Translates a control plane's own words, for the contracts that expect the events of the implementers' guide. */
import type { Contract } from '../../core/contract/index.ts';
import {
  collectTrace,
  createTraceReader,
  readForContract,
  withMessagesInFlight,
  sourceOfTrace,
  type EventSource,
  type Trace,
} from '../../core/trace/index.ts';
import type { Read } from '../../core/base/diagnostics/index.ts';
import type { CheckOptions } from '../../core/checker/in-memory/options.ts';
import { specWithMissingEvidence, withUncheckedNotes, type SpecVerdict } from '../../core/verdict/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import {
  contractForTranslation,
  describeTranslation,
  doubtOfPass,
  doubtOfPrefix,
  doubtOfViolation,
  isInOwnWords,
  translateControlPlane,
  uncountedNotes,
  unrecordedNotes,
  withDifferences,
} from '../../sources/kubernetes/own-words/index.ts';
import { checkStream as checkStreamAsRecorded, type StreamedCheck, type StreamOptions } from './check-stream.ts';
import { check as checkAsRecorded } from './check.ts';
import { resultWithDoubt } from './result-with-doubt.ts';
import { requestsFor } from '../../sources/kubernetes/owners/index.ts';
import { checkAuditLog, isOfAnyKind } from './audit-log.ts';

/** The start of a trace shows whether it needs translation. */
const HEAD_BYTES = 262_144;
const HEAD_EVENTS = 1000;

/**
 * Checks a trace that is in memory against a contract. It has no side effects, and does not throw for any contract from
 * `compileContract` and any trace from a reader. For large traces, use `checkStream`.
 */
export function check(contract: Contract, given: Trace, options: CheckOptions = {}): SpecVerdict {
  if (isOfAnyKind(contract)) return checkAsRecorded(contract, requestsFor(contract, given), options);
  const recorded = readForContract(given, contract);
  const trace = options.complete === false && !given.ended ? withMessagesInFlight(recorded) : recorded;
  const read = traceFor(contract, trace);
  const checked = checkAsRecorded(contract, read, options);
  const verdict = contract.isOfControlPlane === true ? withDifferences(checked, contract, read) : checked;
  return read === trace
    ? unlessUnread(verdict, contract, trace)
    : withDoubts(verdict, contract, trace, options.complete ?? trace.ended);
}

/**
 * Checks a trace of any size against several contracts, with the same outcomes as `check`. The source may be read more
 * than once. For a file of native or plain events, pass `{ name: file, bytes: () => createReadStream(file) }`.
 */
export async function checkStream(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions = {},
): Promise<StreamedCheck> {
  if ('read' in source && contracts.some(isOfAnyKind)) return checkAuditLog(contracts, source, options);
  if (!contracts.some(({ isOfControlPlane }) => isOfControlPlane) || !isInOwnWords(await headOf(source, options)))
    return checkStreamAsRecorded(contracts, source, options);
  const { value: trace, diagnostics } = await ('read' in source
    ? collectTrace(source)
    : readBytes(source, { contracts, ...options }));
  const summary = sourceOfTrace(trace, source.name, diagnostics).summary();
  const { complete = trace.ended } = options;
  const isComplete = typeof complete === 'boolean' ? complete : complete(summary);
  const verdicts: SpecVerdict[] = [];
  const checks: StreamedCheck[] = [];
  for (const contract of contracts) {
    const read = traceFor(contract, trace);
    const inMemory = sourceOfTrace(read, source.name, diagnostics);
    // The results come from an index, whose events no longer show that they were translated.
    const relaxed = contractForTranslation(contract, read);
    const own = await checkStreamAsRecorded([relaxed], inMemory, { ...options, batchEvents: Infinity });
    const noted = own.verdicts.map((verdict) => withDifferences(verdict, contract, read));
    verdicts.push(...noted.map((verdict) => withDoubts(verdict, contract, trace, isComplete)));
    checks.push(own);
  }
  return {
    verdicts,
    get results() {
      return verdicts.flatMap((verdict, at) => (checks[at]?.results ?? []).map((one) => resultWithDoubt(one, verdict)));
    },
    summary,
    translation: describeTranslation(trace),
  };
}

/** The trace as this contract reads it. */
const traceFor = ({ isOfControlPlane }: Contract, trace: Trace): Trace =>
  isOfControlPlane === true ? translateControlPlane(trace) : trace;

function withDoubts(verdict: SpecVerdict, contract: Contract, recorded: Trace, isComplete: boolean): SpecVerdict {
  if (contract.isOfControlPlane !== true || verdict.outcome === 'vacuous') return verdict;
  if (verdict.outcome === 'violates') {
    const translated = translateControlPlane(recorded);
    const doubt = isComplete ? undefined : doubtOfPrefix(verdict, contract, translated);
    if (doubt === undefined) return unlessUnread(verdict, contract, translated);
    return specWithMissingEvidence(checkAsRecorded(contract, { ...translated, events: [] }), doubt);
  }
  const noted = withUncheckedNotes(verdict, [
    ...unrecordedNotes(contract, translateControlPlane(recorded)),
    ...uncountedNotes(verdict, recorded),
  ]);
  const wrongCount = isComplete ? doubtOfPass(verdict, recorded) : undefined;
  return wrongCount === undefined ? noted : specWithMissingEvidence(noted, wrongCount);
}

/** Drops the violations of a translated trace if they would blame the system for a message that was not understood. */
export function unlessUnread(verdict: SpecVerdict, contract: Contract, translated: Trace): SpecVerdict {
  const isSuspect = contract.isOfControlPlane === true && verdict.outcome === 'violates';
  const doubt = isSuspect ? doubtOfViolation(verdict, contract, translated) : undefined;
  if (doubt === undefined) return verdict;
  return specWithMissingEvidence(checkAsRecorded(contract, { ...translated, events: [] }), doubt);
}

async function headOf(source: EventSource | ByteSource, options: StreamOptions): Promise<Trace> {
  if (!('read' in source)) return (await readBytes(source, options, HEAD_BYTES)).value;
  const { name, bytes } = source.files?.[0] ?? source;
  return bytes === undefined ? (await collectTrace(source, HEAD_EVENTS)).value : headOf({ name, bytes }, options);
}

async function readBytes(source: ByteSource, options: StreamOptions, bytesMax = Infinity): Promise<Read<Trace>> {
  const reader = createTraceReader(source.name, options);
  const decoder = new TextDecoder();
  let left = bytesMax;
  for await (const chunk of source.bytes()) {
    reader.push(decoder.decode(chunk.subarray(0, left), { stream: true }));
    left -= chunk.length;
    if (left <= 0) break;
  }
  return reader.end();
}
