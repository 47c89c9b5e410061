/** Reads a stream into memory if `prepareTrace` needs all its events at once. */
import { textsOf } from '../../sources/files/index.ts';
import type { Read } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import {
  collectTrace,
  createTraceReader,
  type EventSource,
  type Trace,
  type TraceReadOptions,
} from '../../core/trace/index.ts';
import type { ByteSource } from '../../large-traces/indexing/index.ts';
import { isInOwnWords } from '../../sources/kubernetes/own-words/index.ts';
import { isOfAnyKind } from './prepare-trace.ts';

/** The start of a trace shows whether it needs translation. */
const HEAD_CHARS = 262_144;
const HEAD_EVENTS = 1000;

/** Undefined unless the source is an audit log for a diagram about any kind of object, has faults, or needs translation. */
export async function wholeTraceFor(
  contracts: readonly Contract[],
  source: EventSource | ByteSource,
  options: TraceReadOptions,
): Promise<Read<Trace> | undefined> {
  if ('read' in source && (contracts.some(isOfAnyKind) || 'faults' in source.summary())) return collectTrace(source);
  if (!contracts.some(({ isOfControlPlane }) => isOfControlPlane) || !isInOwnWords(await headOf(source, options)))
    return undefined;
  return 'read' in source ? collectTrace(source) : readBytes(source, { contracts, ...options });
}

async function headOf(source: EventSource | ByteSource, options: TraceReadOptions): Promise<Trace> {
  if (!('read' in source)) return (await readBytes(source, options, HEAD_CHARS)).value;
  const { name, bytes } = source.files?.[0] ?? source;
  return bytes === undefined ? (await collectTrace(source, HEAD_EVENTS)).value : headOf({ name, bytes }, options);
}

async function readBytes(source: ByteSource, options: TraceReadOptions, charsMax = Infinity): Promise<Read<Trace>> {
  const reader = createTraceReader(source.name, options);
  let left = charsMax;
  for await (const text of textsOf(source.bytes())) {
    reader.push(text.slice(0, left));
    left -= text.length;
    if (left <= 0) break;
  }
  return reader.end();
}
