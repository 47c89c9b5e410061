/** Turns the file of one recorded thread into spans. */
import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { storesOf, writeCall, type RecordedCall } from '../../traces/conventions/index.ts';
import { maskText } from '../../base/secrets/index.ts';
import { createResource, type Span, type SpanAttributes } from '../../traces/spans/index.ts';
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
  /** The calls that have others inside. */
  readonly parents: Set<number>;
}

const STATEMENT_CHARS_MAX = 2_000;

/** Reads a file once. An outermost call is written after the calls inside it, so this must precede `spansOf`. */
export async function indexRecords(file: string): Promise<RecordIndex> {
  const index: RecordIndex = {
    process: undefined,
    codes: new Map(),
    tests: new Map(),
    gaps: [],
    awaits: new Map(),
    unfollowed: new Map(),
    setupRoots: new Set(),
    parents: new Set(),
  };
  for await (const record of recordsOf(file)) {
    if (record.kind === 'process') index.process = record;
    else if (record.kind === 'code') index.codes.set(record.id, record);
    else if (record.kind === 'test') index.tests.set(record.id, record);
    else if (record.kind === 'await') index.awaits.set(record.call, record);
    else if (record.kind === 'gap') addGap(index, record);
    else if (record.parent !== undefined) index.parents.add(record.parent);
    else if (index.tests.get(record.test ?? -1)?.isSetup === true) index.setupRoots.add(record.id);
  }
  return index;
}

function addGap({ gaps, unfollowed }: RecordIndex, gap: GapRecord): void {
  if (gap.call === undefined) gaps.push(gap);
  else if (unfollowed.get(gap.call)?.some(({ name }) => name === gap.name) !== true)
    unfollowed.set(gap.call, [...(unfollowed.get(gap.call) ?? []), gap]);
}

/**
 * The spans of a file's calls. `number` makes their trace IDs differ from those of other files. A library call that
 * succeeded and has nothing inside is left out unless the plan names it or is broad: such calls are most of a recording.
 */
export async function* spansOf(
  file: string,
  number: number,
  index: RecordIndex,
  plan: RecordingPlan,
): AsyncGenerator<Span> {
  const undrawn = new Set([...index.codes.values()].filter((code) => isUndrawnLibrary(code, plan)));
  const resource = createResource({
    'service.name': index.process?.language ?? 'process',
    'process.pid': index.process?.pid ?? 0,
  });
  const gaps = new Map(index.gaps.map(({ root, reason }) => [root, reason]));
  for await (const call of recordsOf(file)) {
    if (call.kind !== 'call' || index.setupRoots.has(call.root ?? call.id)) continue;
    const { id, parent, root = id, start, end = start, http, error, ranCallback, delayMs } = call;
    const code = index.codes.get(call.code ?? -1);
    const isLeaf = !index.parents.has(id) && error === undefined && call.statement === undefined;
    if (code !== undefined && undrawn.has(code) && isLeaf) continue;
    const test = index.tests.get(call.test ?? -1);
    const role = http === undefined ? 'function' : http.role === 'server' ? 'request' : 'outgoing';
    const own = {
      isOpen: call.end === undefined,
      ranCallback,
      delayMs,
      test: test?.name,
      mocked: test?.mocked,
      gap: gaps.get(id),
      unfollowed: index.unfollowed.get(id)?.flatMap(({ name }) => name ?? []),
      unfollowedReason: index.unfollowed.get(id)?.[0]?.reason,
      ...timingOf(call, index.awaits.get(id)),
    };
    yield {
      traceId: `${hex(number + 1)}${hex(root)}`,
      spanId: hex(id),
      parentSpanId: parent === undefined ? undefined : hex(parent),
      name: code?.name ?? http?.method ?? 'call',
      kind: role === 'function' ? 'internal' : (http?.role ?? 'client'),
      ...{ startMs: start / 1000, endMs: end / 1000, status: error === undefined ? 'unset' : 'error' },
      attributes: { ...writeCall({ ...code, ...own, role }), ...operationAttributes(call) },
      ...{ links: [], resource, scope: 'asdrawn', source: file, line: 1 },
    };
  }
}

function timingOf({ start, handedOff, isUnsent }: CallRecord, awaited: AwaitRecord | undefined): Partial<RecordedCall> {
  return {
    isUnsent,
    queuedMs: handedOff === undefined ? undefined : (start - handedOff) / 1000,
    awaitedAfterMs: awaited?.at === undefined ? undefined : (awaited.at - start) / 1000,
    isUnawaited: awaited !== undefined && awaited.at === undefined,
  };
}

function isUndrawnLibrary(
  { name, library, module, isMock, owners = [], receiver = [] }: CodeRecord,
  plan: RecordingPlan,
): boolean {
  const names = [library, owners[0], ...receiver, ...storesOf({ library, receiver })].join(' ').toLowerCase();
  const isDrawn =
    plan.repeatsMax !== undefined || plan.functions.includes(name) || plan.objects.some((word) => names.includes(word));
  return library !== undefined && module === undefined && isMock !== true && !isDrawn;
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

/** A process that is killed may leave half a line, which becomes a gap. */
async function* recordsOf(file: string): AsyncGenerator<CallsRecord> {
  for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
    if (line === '') continue;
    try {
      yield JSON.parse(line) as CallsRecord;
    } catch {
      yield { kind: 'gap', reason: 'a process ended while it was writing its calls' };
    }
  }
}
