import type { Contract } from '../../core/contract/index.ts';
import {
  sourceOfTrace,
  traceInMemory,
  type EventSource,
  type SourcedEvent,
  type SourceSummary,
  type TraceReadOptions,
} from '../../core/trace/index.ts';
import {
  indexLog,
  readLargeLog,
  indexBatches,
  indexBytes,
  indexSource,
  indexWithLogDomains,
  type ByteSource,
  type IndexedTrace,
  type IndexOptions,
  type Projection,
} from '../../large-traces/indexing/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import { checkSpans, findingsOfSpans } from '../../extras/spans/large-traces/index.ts';
import { isOfSpans, TRACE_SOURCES, verdictOfResult } from '../../sources/index.ts';
import { contractForTranslation, describeTranslation } from '../../sources/kubernetes/own-words/index.ts';
import { projectionOf, restoreQuotes, resultOfFindings, ContractChecker, Dispatch } from '../../large-traces/index.ts';
import type { PartitionResult } from '../../core/checker/results/partition-result.ts';
import { findingsOf, reviewedVerdict } from './check.ts';
import { contractOfTrace, prepareTrace, type PreparedTrace } from './prepare-trace.ts';
import { wholeTraceFor } from './whole-trace.ts';
import { withWritesOfOthers } from './other-diagrams.ts';
import { needsOneClock } from './merged-logs.ts';
import { reviewVerdict } from './review-verdict.ts';
import { reviewedResult } from './reviewed-result.ts';
import { BATCH_EVENTS, PARTITION_EVENTS_MAX, type PartitionOptions } from '../../core/checker/in-memory/options.ts';

/** Options of `checkStream`. */
export interface StreamOptions extends Omit<PartitionOptions, 'complete'>, TraceReadOptions {
  /** As for `check`. A function decides it from what reading the trace found. */
  readonly complete?: boolean | ((summary: SourceSummary) => boolean);
  /** Maximum number of native or plain events. Default: 1,000,000,000. */
  readonly eventsMax?: number;
}

/** The result of `checkStream`. If `summary.diagnostics` includes an error, there are no verdicts or results. */
export interface StreamedCheck {
  /** One verdict per contract. */
  readonly verdicts: readonly SpecVerdict[];
  /** The same in a form that `mergeResults` can combine with the results of other traces. */
  readonly results: readonly PartitionResult[];
  readonly summary: SourceSummary;
  /** The number of events, if the trace was large enough to be indexed. */
  readonly eventCount?: number;
  /** How the events were read, if they are a control plane's in its own words. */
  readonly translation?: readonly string[];
}

const EVENTS_MAX = 1_000_000_000;
/** Sorting needs about a quarter of the memory per event that the full checker does. */
const SORT_FACTOR = 4;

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
  if (log !== undefined)
    return checkEach(contracts, (one) =>
      checkIndexed([one], indexLog(log, one, indexOptions([one], options)), options),
    );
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

const indexOptions = (contracts: readonly Contract[], options: StreamOptions): IndexOptions =>
  indexOptionsFor(projectionOf(contracts), { contracts, partial: options.complete === false, ...options });

/** The options for an index that has the limits and the progress reports of a check. */
export const indexOptionsFor = (projection: Projection, options: StreamOptions): IndexOptions => ({
  eventsMax: EVENTS_MAX,
  ...options,
  projection,
  sortMax: SORT_FACTOR * Math.max(PARTITION_EVENTS_MAX, options.partitionEventsMax ?? 0),
  onProgress: (events) => options.onProgress?.({ phase: 'reading', events }),
});

const hasErrors = ({ diagnostics }: SourceSummary): boolean => diagnostics.some(({ severity }) => severity === 'error');

const resolve = ({ complete, ...options }: StreamOptions, summary: SourceSummary): PartitionOptions =>
  complete === undefined
    ? options
    : { ...options, complete: typeof complete === 'boolean' ? complete : complete(summary) };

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
    const contract = contractOfTrace(withWritesOfOthers(own, contracts), trace);
    const prepared = prepareTrace(contract, trace, given);
    const findings = ofSpans[at] ?? findingsOf(contract, prepared, options);
    return { contract, prepared, findings, ...reviewedVerdict(contract, prepared, findings, options) };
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

async function checkIndexed(
  contracts: readonly Contract[],
  indexed: IndexedTrace,
  options: StreamOptions,
): Promise<StreamedCheck> {
  const { index, summary } = indexed;
  let dispatch: Dispatch | undefined;
  const dispatchOf = (): Dispatch => (dispatch ??= new Dispatch(contracts, index));
  const results = (hasErrors(summary) ? [] : contracts).map((contract) => {
    const proven = needsOneClock(contract) ? indexWithLogDomains(index, summary.merge) : index;
    return new ContractChecker(contract, resolve(options, summary)).checkIndexed(proven, summary, dispatchOf);
  });
  await restoreQuotes(
    results.flatMap(({ instances }) => instances),
    indexed,
  );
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

function verdictsOf(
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
