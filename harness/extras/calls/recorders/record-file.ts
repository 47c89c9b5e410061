/** Reads the file of one recorded thread. */
import { createReadStream } from 'node:fs';
import type { RecordedCall } from '../../spans/conventions/index.ts';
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
import { asSetupIfIgnored } from './run-results.ts';

/** What is missing inside a call. */
type Marks = Pick<RecordedCall, 'gap' | 'isCut' | 'unfollowed' | 'unfollowedReason'>;

/** Everything in a record file but its calls. */
export interface RecordIndex {
  process: ProcessRecord | undefined;
  readonly codes: Map<number | undefined, CodeRecord>;
  readonly tests: Map<number | undefined, TestRecord>;
  /** The gaps that concern a file or a process. */
  readonly gaps: GapRecord[];
  /** By call. */
  readonly awaits: Map<number, AwaitRecord>;
  readonly marks: Map<number, Marks>;
  /** The number of calls below each outermost call. */
  readonly sizes: Map<number, number>;
}

const ROOT_FIELD = /"root":(\d+)/u;
const CHUNK_BYTES = 256 * 1024;

const isCallLine = (line: string): boolean => line.startsWith('{"kind":"call"') && line.endsWith('}');

/** Reads a file without parsing its calls. A record about a call may come long after it, so this precedes `treesIn`. */
export async function indexRecords(
  file: string,
  plan: RecordingPlan,
  ignored?: ReadonlySet<string>,
): Promise<RecordIndex> {
  const index: RecordIndex = {
    process: undefined,
    codes: new Map(),
    tests: new Map(),
    gaps: [],
    awaits: new Map(),
    marks: new Map(),
    sizes: new Map(),
  };
  for await (const lines of linesOf(file))
    for (const line of lines) {
      if (isCallLine(line)) countCall(index, line);
      else addRecord(index, parseRecord(line), plan, ignored);
    }
  return index;
}

function countCall({ sizes }: RecordIndex, line: string): void {
  const root = Number(ROOT_FIELD.exec(line)?.[1]);
  if (root > 0) sizes.set(root, (sizes.get(root) ?? 0) + 1);
}

function addRecord(index: RecordIndex, record: CallsRecord, plan: RecordingPlan, ignored?: ReadonlySet<string>): void {
  if (record.kind === 'process') index.process = record;
  else if (record.kind === 'test') index.tests.set(record.id, asSetupIfIgnored(record, ignored));
  else if (record.kind === 'await') index.awaits.set(record.call, record);
  else if (record.kind === 'cut') mark(index, record.call, { isCut: true });
  else if (record.kind === 'gap') addGap(index, record);
  else if (record.kind === 'code') index.codes.set(record.id, masked(record, plan));
}

const masked = (code: CodeRecord, { functions }: RecordingPlan): CodeRecord => ({
  ...code,
  written: maskWritten(code.written, functions),
  registration: maskWritten(code.registration, functions),
});

function addGap(index: RecordIndex, gap: GapRecord): void {
  const { root, call, name = '', reason } = gap;
  if (call !== undefined) {
    const { unfollowed, unfollowedReason = reason } = index.marks.get(call) ?? {};
    mark(index, call, { unfollowed: [...new Set(unfollowed).add(name)], unfollowedReason });
  } else if (root !== undefined) mark(index, root, { gap: reason });
  else index.gaps.push(gap);
}

function mark({ marks }: RecordIndex, call: number, added: Marks): void {
  Object.assign(
    marks.getOrInsertComputed(call, () => ({})),
    added,
  );
}

/** The calls of each outermost call, in batches. A damaged line is added to the gaps of the index. */
export async function* treesIn(file: string, { sizes, gaps }: RecordIndex): AsyncGenerator<CallRecord[][]> {
  const open = new Map<number, CallRecord[]>();
  for await (const lines of linesOf(file)) {
    const complete: CallRecord[][] = [];
    for (const record of lines.filter(isCallLine).map(parseRecord)) {
      if (record.kind === 'gap') gaps.push(record);
      if (record.kind !== 'call') continue;
      const root = record.root ?? record.id;
      const calls = open.getOrInsertComputed(root, () => []);
      if (calls.push(record) <= (sizes.get(root) ?? 0)) continue;
      complete.push(calls);
      open.delete(root);
    }
    yield complete;
  }
  yield [...open.values()];
}

/** The records of a file, in batches. */
export async function* readRecords(file: string): AsyncGenerator<CallsRecord[]> {
  for await (const lines of linesOf(file)) yield lines.map(parseRecord);
}

async function* linesOf(file: string): AsyncGenerator<string[]> {
  let rest = '';
  for await (const chunk of createReadStream(file, { encoding: 'utf8', highWaterMark: CHUNK_BYTES })) {
    const lines = `${rest}${String(chunk)}`.split('\n');
    rest = lines.pop() ?? '';
    yield lines.filter((line) => line !== '');
  }
  if (rest !== '') yield [rest];
}

/** A process that is killed may leave half a line, which becomes a gap. */
function parseRecord(line: string): CallsRecord {
  try {
    return JSON.parse(line) as CallsRecord;
  } catch {
    return { kind: 'gap', reason: 'a process ended while it was writing its calls' };
  }
}
