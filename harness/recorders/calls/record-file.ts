/** Turns the file of one recorded thread into spans. */
import { createReadStream } from 'node:fs';
import { writeCall, type RecordedCall } from '../../traces/conventions/index.ts';
import { maskText } from '../../base/secrets/index.ts';
import { createResource, type Span, type SpanAttributes } from '../../traces/spans/index.ts';
import { maskWritten } from './mask-written.ts';
import type {
  AwaitRecord,
  CallRecord,
  CallsRecord,
  CodeRecord,
  GapRecord,
  ProcessRecord,
  RecordingPlan,
  TestRecord,
} from './protocol.ts';
import { Pruning } from './pruning.ts';
import { asSetupIfFailed } from './run-results.ts';

/** Everything in a record file but its calls. */
export interface RecordIndex {
  process: ProcessRecord | undefined;
  readonly codes: Map<number, CodeRecord>;
  readonly tests: Map<number, TestRecord>;
  readonly gaps: GapRecord[];
  /** By call. */
  readonly awaits: Map<number, AwaitRecord>;
  readonly unfollowed: Map<number, GapRecord[]>;
  /** The outermost calls of set-up code. They and the calls inside them are no runs. */
  readonly setupRoots: Set<number>;
  /** The number of calls in the tree of each outermost call. */
  readonly sizes: Map<number, number>;
  readonly pruning: Pruning;
  /** `fuzz --calls` finds a missing `await` by delaying that call, so that its finding can be replayed. */
  readonly isSearch: boolean;
}

const STATEMENT_CHARS_MAX = 2_000;
const PLAIN_FIELDS: ReadonlySet<string> = new Set(['kind', 'id', 'parent', 'root', 'code', 'start', 'end']);

/** Reads a file once. An outermost call is written after the calls inside it, so this must precede `spansOf`. */
export async function indexRecords(
  file: string,
  plan: RecordingPlan,
  failed?: ReadonlySet<string>,
): Promise<RecordIndex> {
  const index: RecordIndex = {
    process: undefined,
    codes: new Map(),
    tests: new Map(),
    gaps: [],
    awaits: new Map(),
    unfollowed: new Map(),
    setupRoots: new Set(),
    sizes: new Map(),
    pruning: new Pruning(plan),
    isSearch: plan.delay !== undefined,
  };
  for await (const records of readRecords(file))
    for (const record of records)
      addRecord(index, record.kind === 'test' ? asSetupIfFailed(record, failed) : record, plan);
  return index;
}

function addRecord(index: RecordIndex, record: CallsRecord, { functions }: RecordingPlan): void {
  if (record.kind === 'process') index.process = record;
  else if (record.kind === 'test') index.tests.set(record.id, record);
  else if (record.kind === 'await') index.awaits.set(record.call, record);
  else if (record.kind === 'gap') addGap(index, record);
  else if (record.kind === 'code') {
    const [written, registration] = [record.written, record.registration].map((text) => maskWritten(text, functions));
    index.codes.set(record.id, { ...record, written, registration });
    index.pruning.addCode(record);
  } else addCall(index, record);
}

function addCall({ tests, setupRoots, sizes, pruning }: RecordIndex, call: CallRecord): void {
  const { id, root = id, parent, test = -1 } = call;
  sizes.set(root, (sizes.get(root) ?? 0) + 1);
  if (parent === undefined && tests.get(test)?.isSetup === true) setupRoots.add(id);
  else pruning.addCall(call);
}

function addGap({ gaps, unfollowed, pruning }: RecordIndex, gap: GapRecord): void {
  pruning.keep(gap.call ?? gap.root ?? 0);
  if (gap.call === undefined) gaps.push(gap);
  else if (unfollowed.get(gap.call)?.some(({ name }) => name === gap.name) !== true)
    unfollowed.set(gap.call, [...(unfollowed.get(gap.call) ?? []), gap]);
}

/** The spans of a file's calls, in batches. `number` makes their trace IDs differ from those of other files. */
export async function* spansOf(file: string, number: number, index: RecordIndex): AsyncGenerator<Span[]> {
  const resource = createResource({
    'service.name': index.process?.language ?? 'process',
    'process.pid': index.process?.pid ?? 0,
  });
  const attributesOf = attributeWriter(index);
  const spanOf = (call: CallRecord): Span => {
    const { id, root = id, start, end = start, http, error } = call;
    const parent = index.pruning.parentOf(call);
    return {
      traceId: `${hex(number + 1)}${hex(root)}`,
      spanId: hex(id),
      parentSpanId: parent === undefined ? undefined : hex(parent),
      name: index.codes.get(call.code ?? -1)?.name ?? http?.method ?? 'call',
      kind: http?.role ?? 'internal',
      startMs: start / 1000,
      endMs: end / 1000,
      status: error === undefined ? 'unset' : 'error',
      attributes: attributesOf(call),
      links: [],
      resource,
      scope: 'asdrawn',
      source: file,
      line: 1,
    };
  };
  const isKept = (record: CallsRecord): record is CallRecord =>
    record.kind === 'call' && !index.setupRoots.has(record.root ?? record.id) && index.pruning.isKept(record);
  for await (const records of readRecords(file)) yield records.filter(isKept).map(spanOf);
}

/** Most calls have only the attributes of their code, and share them. */
function attributeWriter(index: RecordIndex): (call: CallRecord) => SpanAttributes {
  const gaps = new Map(index.gaps.map(({ root, reason }) => [root, reason]));
  const shared = new Map<number | undefined, SpanAttributes>();
  const write = (call: CallRecord): SpanAttributes => {
    const { id, http, ranCallback, delayMs } = call;
    const test = index.tests.get(call.test ?? -1);
    const role = http === undefined ? 'function' : http.role === 'server' ? 'request' : 'outgoing';
    const own = {
      isOpen: call.end === undefined,
      ranCallback,
      delayMs,
      test: test?.name,
      testFile: test?.file,
      mocked: test?.mocked,
      gap: gaps.get(id),
      unfollowed: index.unfollowed.get(id)?.flatMap(({ name }) => name ?? []),
      unfollowedReason: index.unfollowed.get(id)?.[0]?.reason,
      ...timingOf(call, index.isSearch && (delayMs ?? 0) === 0 ? undefined : index.awaits.get(id)),
    };
    return { ...writeCall({ ...index.codes.get(call.code ?? -1), ...own, role }), ...operationAttributes(call) };
  };
  return (call) => {
    const isPlain = call.end !== undefined && Object.keys(call).every((field) => PLAIN_FIELDS.has(field));
    if (!isPlain || gaps.has(call.id) || index.unfollowed.has(call.id) || index.awaits.has(call.id)) return write(call);
    const attributes = shared.get(call.code) ?? Object.freeze(write(call));
    shared.set(call.code, attributes);
    return attributes;
  };
}

function timingOf({ start, handedOff, isUnsent }: CallRecord, awaited: AwaitRecord | undefined): Partial<RecordedCall> {
  return {
    isUnsent,
    queuedMs: handedOff === undefined ? undefined : (start - handedOff) / 1000,
    awaitedAfterMs: awaited?.at === undefined ? undefined : (awaited.at - start) / 1000,
    isUnawaited: awaited !== undefined && awaited.at === undefined,
  };
}

const hex = (id: number): string => id.toString(16).padStart(16, '0');

function operationAttributes({ http, statement, error }: CallRecord): SpanAttributes {
  return {
    ...(error !== undefined && { 'error.type': error }),
    ...(statement !== undefined && { 'db.query.text': maskLiterals(statement) }),
    ...(http && { 'http.request.method': http.method }),
    ...(http && { [http.role === 'server' ? 'http.target' : 'url.full']: maskText(http.url) }),
    ...(http?.status !== undefined && { 'http.response.status_code': http.status }),
  };
}

/** Replaces the strings and numbers in a statement. A double-quoted text is a name, unless it is compared or listed. */
export const maskLiterals = (statement: string): string =>
  statement
    .slice(0, STATEMENT_CHARS_MAX)
    .replace(/'(?:[^'\\]|\\.|'')*(?:'|$)|\$\$.*?(?:\$\$|$)|--[^\n]*|\/\*.*?\*\//gsu, (text) =>
      /^[-/]/u.test(text) ? '' : '?',
    )
    .replace(/(?<=\bVALUES\s*\(.*|[=<>]\s*|\bLIKE\s+)"[^"]*"(?!\.)|(?<![\w$.?:"])\d[\w.]*/gisu, '?');

/** The records of a file, in batches. */
export async function* readRecords(file: string): AsyncGenerator<CallsRecord[]> {
  let rest = '';
  for await (const chunk of createReadStream(file, 'utf8')) {
    const lines = `${rest}${String(chunk)}`.split('\n');
    rest = lines.pop() ?? '';
    yield lines.filter((line) => line !== '').map(parseRecord);
  }
  if (rest !== '') yield [parseRecord(rest)];
}

/** A process that is killed may leave half a line, which becomes a gap. */
function parseRecord(line: string): CallsRecord {
  try {
    return JSON.parse(line) as CallsRecord;
  } catch {
    return { kind: 'gap', reason: 'a process ended while it was writing its calls' };
  }
}
