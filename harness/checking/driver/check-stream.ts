import type { Contract } from '../../core/contract/index.ts';
import {
  sourceOfTrace,
  traceInMemory,
  type EventSource,
  type SourcedEvent,
  type SourceSummary,
} from '../../core/trace/index.ts';
import {
  readLargeLog,
  indexBatches,
  indexBytes,
  indexSource,
  type ByteSource,
} from '../../large-traces/indexing/index.ts';
import { checkSpans, findingsOfSpans } from '../../extras/spans/large-traces/index.ts';
import { isOfSpans, TRACE_SOURCES, verdictOfResult } from '../../sources/index.ts';
import { contractForTranslation, describeTranslation } from '../../sources/kubernetes/own-words/index.ts';
import { resultOfFindings } from '../../large-traces/index.ts';
import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import { checkIndexed, checkLog, verdictsOf } from './check-indexed.ts';
import { hasErrors, indexOptions, resolve, type StreamedCheck, type StreamOptions } from './stream-options.ts';
import { checkRuns, findingsOf, reviewedVerdict } from './check.ts';
import { contractOfTrace, prepareTrace, type PreparedTrace } from './prepare-trace.ts';
import { wholeTraceFor } from './whole-trace.ts';
import { reviewedResult } from './reviewed-result.ts';
import { BATCH_EVENTS } from '../../core/checker/in-memory/options.ts';

/** Like `checkStream`, but the notes of its verdicts have not taken effect. */
export async function checkRunsOfStream(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions = {},
): Promise<StreamedCheck> {
  const whole = await wholeTraceFor(contracts, source, options);
  if (whole !== undefined) {
    const { events, ...facts } = whole.value;
    return checkInMemory(contracts, events, { ...facts, diagnostics: whole.diagnostics }, options);
  }
  const log = await readLargeLog(filesOf(source), indexOptions(contracts, options));
  if (log !== undefined) return checkEach(contracts, (one) => Promise.resolve(checkLog(one, log, options)));
  if (!('read' in source) || contracts.every((one) => preparedSource(source, one, options) === source))
    return checkFiles(contracts, source, options);
  const each = await checkEach(contracts, (one) => checkSource([one], preparedSource(source, one, options), options));
  return hasErrors(each.summary) ? each : Object.assign(each, { summary: source.summary() });
}

/** Empty for a source that has only events. */
function filesOf(source: EventSource | ByteSource): readonly ByteSource[] {
  if ('files' in source) return source.files;
  return source.bytes === undefined ? [] : [{ name: source.name, bytes: source.bytes }];
}

async function checkFiles(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: StreamOptions,
): Promise<StreamedCheck> {
  if ('read' in source) return checkSource(contracts, source, options);
  return checkIndexed(contracts, await indexBytes(source, indexOptions(contracts, options)), options);
}

async function checkEach(
  contracts: readonly Contract[],
  checkOne: (contract: Contract) => Promise<StreamedCheck>,
): Promise<StreamedCheck> {
  const checks: StreamedCheck[] = [];
  for (const one of contracts) checks.push(await checkOne(one));
  const summaries = checks.map(({ summary }) => summary);
  return {
    verdicts: checks.flatMap(({ verdicts }) => verdicts),
    get results() {
      return checks.flatMap(({ results }) => results);
    },
    summary: summaries.reduce((first, other) => (hasErrors(first) || !hasErrors(other) ? first : other)),
  };
}

/** A large trace in memory will be indexed. So it gets the steps that a reader applies to a file before that. */
function preparedSource(source: EventSource, contract: Contract, options: StreamOptions): EventSource {
  const trace = traceInMemory(source);
  const read = trace && prepareTrace(contract, trace, options).recorded;
  return read === undefined || read === trace ? source : sourceOfTrace(read, source.name, source.summary().diagnostics);
}

async function checkSource(
  contracts: readonly Contract[],
  source: EventSource,
  options: StreamOptions,
): Promise<StreamedCheck> {
  if ((source.bytes ?? source.files) !== undefined)
    return checkIndexed(contracts, await indexSource(source, indexOptions(contracts, options)), options);
  if (source.summary().calls !== undefined) return checkRecordedCalls(contracts, source, options);
  const { head, batches } = await peek(source, options.batchEvents ?? BATCH_EVENTS);
  if (batches === null) return checkInMemory(contracts, head, source.summary(), options);
  if (head[0]?.event.span === undefined)
    return checkIndexed(contracts, await indexBatches(source, batches, indexOptions(contracts, options)), options);
  const byTrace = source.isBatchedByTrace === true ? source : { ...source, read: () => asOneBatch(source.read()) };
  const results = await checkSpans(
    contracts,
    byTrace,
    byTrace === source ? batches : asOneBatch(batches),
    resolve(options, source.summary()),
  );
  return verdictsOf(contracts, results, source.summary());
}

/** Reads the source for its calls, usually once, and again if it also has other events. */
async function checkRecordedCalls(
  contracts: readonly Contract[],
  source: EventSource,
  options: StreamOptions,
): Promise<StreamedCheck> {
  const { calls, ...summary } = source.summary();
  if (calls === undefined || hasErrors(summary)) return verdictsOf(contracts, [], summary);
  const { RecordingChecker, isCallEvent } = TRACE_SOURCES.calls();
  const checker = new RecordingChecker(contracts, calls, resolve(options, summary));
  let count = 0;
  do {
    for await (const events of source.read()) {
      checker.add(events);
      count += events.length;
      options.onProgress?.({ phase: 'reading', events: count });
    }
  } while (checker.beginsAnotherPass());
  async function* read(): Batches {
    for await (const events of source.read()) yield events.filter((one) => !isCallEvent(one));
  }
  const { otherContracts } = checker;
  const others = { ...source, read, summary: () => summary };
  const results = otherContracts.length === 0 ? [] : (await checkRunsOfStream(otherContracts, others, options)).results;
  return verdictsOf(contracts, checker.finish(results, verdictOfResult, summary.losses), source.summary());
}

/** A small trace is one partition, and so is one that had to be read whole. */
function checkInMemory(
  contracts: readonly Contract[],
  events: readonly SourcedEvent[],
  summary: SourceSummary,
  given: StreamOptions,
): StreamedCheck {
  if (hasErrors(summary)) return verdictsOf(contracts, [], summary);
  const trace = { ...summary, events };
  const options = resolve(given, summary);
  const ofSpans = contracts.length > 1 && isOfSpans(trace) ? findingsOfSpans(contracts, trace, options) : [];
  const all = contracts.map((own, at) => {
    const contract = contractOfTrace(own, trace);
    const prepared = prepareTrace(contract, trace, given);
    const findings = ofSpans[at] ?? findingsOf(contract, prepared, options);
    const reviewed = reviewedVerdict(contract, prepared, findings, options);
    return {
      contract,
      prepared,
      findings,
      ...reviewed,
      ...(trace.wire && { verdict: checkRuns(own, trace, options) }),
    };
  });
  const isTranslated = all.some(({ prepared }) => prepared.translated !== prepared.recorded);
  let results: PartitionResult[] | undefined;
  return {
    verdicts: all.map(({ verdict }) => verdict),
    get results() {
      results ??= all.map(({ contract, prepared, findings, ...reviewed }) =>
        reviewedResult(
          resultOfFindings(indexedContract(contract, prepared), prepared.trace, findings, options),
          reviewed,
        ),
      );
      return results;
    },
    summary,
    ...(isTranslated && { translation: describeTranslation(trace) }),
  };
}

/** The events of an index no longer show that they were translated, so the contract is adapted first. */
const indexedContract = (contract: Contract, { recorded, translated }: PreparedTrace): Contract =>
  translated === recorded ? contract : contractForTranslation(contract, translated);

type Batches = AsyncIterable<readonly SourcedEvent[]>;

/** Reads just over `count` events. `batches` yields all events without reading these again; it is null if there are no more than `count`. */
async function peek(
  source: EventSource,
  count: number,
): Promise<{ head: readonly SourcedEvent[]; batches: Batches | null }> {
  const iterator = source.read()[Symbol.asyncIterator]();
  const head: SourcedEvent[] = [];
  while (head.length <= count) {
    const next = await iterator.next();
    if (next.done === true) return { head, batches: null };
    for (const event of next.value) head.push(event);
  }
  async function* batches(): Batches {
    yield head;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  return { head, batches: batches() };
}

async function* asOneBatch(batches: Batches): Batches {
  const all: (readonly SourcedEvent[])[] = [];
  for await (const batch of batches) all.push(batch);
  yield all.flat();
}
