/** Chooses the files of a folder that are its trace. Every other file is named as skipped. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { relative } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { someAndMore } from '../../core/base/text/index.ts';
import {
  hasEventLine,
  isScenarioRecord,
  isWireRecord,
  isLogOfLines,
  namesEventFields,
  rotatedFileOf,
  withLimits,
} from '../../core/trace/index.ts';
import { findHeader } from '../../sources/event-files/index.ts';
import { contentOf, headOf, textOf, type ByteInput } from '../../sources/files/index.ts';
import { holdsSpans, type SpanFormat } from '../../sources/span-files/index.ts';
import { problem, warning } from '../files/files.ts';
import { hasTraceExtension } from './file-names.ts';
import { formatsOf } from './formats.ts';
import { markersOfSkipped } from './skipped-logs.ts';
import { CHUNK_BYTES } from './spool.ts';
import { rawTraceOf, type OpenContext, type RawTrace } from './types.ts';

/** `other-json` looks like a trace, but is in no known format. */
type Kind = 'spans' | 'events' | 'log' | 'empty-log' | 'record' | 'wire' | 'other-json' | 'other';

interface Entry {
  readonly input: ByteInput;
  readonly kind: Kind;
}

const HEAD_BYTES = 4096;
const LOG_HEAD_BYTES = 65_536;
const FILES_SHOWN = 8;
/** For a name without compression and rotation. */
const LOG_NAME = /\.(?:log|out|jsonl|ndjson|clef)(?:-\d+)?$|(?:^|[\\/])(?:syslog|messages)$/i;

/** The size is fixed here, so that every pass reads the same bytes of a file that is still growing. */
export async function fileInput(name: string): Promise<ByteInput> {
  const { size } = await stat(name);
  return {
    name,
    read: () => (size === 0 ? [] : createReadStream(name, { highWaterMark: CHUNK_BYTES, end: size - 1 })),
  };
}

/** `files` are all that are below the folder. */
export async function openFolder(
  folder: string,
  { files, strayLinks }: { readonly files: readonly string[]; readonly strayLinks: readonly string[] },
  context: OpenContext,
): Promise<RawTrace> {
  const formats = await formatsOf(context.io);
  const entries: Entry[] = [];
  for (const file of files) {
    const input = await fileInput(file);
    // A file that cannot be read is kept, so that reading it reports the error.
    entries.push({ input, kind: await classify(input, formats).catch((): Kind => 'events') });
  }
  const chosen = await chosenAmong(entries, context);
  const diagnostics = [
    ...strayLinks
      .filter((link) => hasTraceExtension(link) || LOG_NAME.test(rotatedFileOf(link).log))
      .map((link) => skipped(link, 'the link is broken or leaves the folder')),
    ...skippedAmong(
      entries.filter((entry) => !chosen.has(entry)),
      folder,
    ),
  ];
  if (chosen.size > 0)
    return { inputs: await inputsOf(chosen, entries, context), files: [], isOver: true, diagnostics };
  const hint = 'pass OTLP, Jaeger, Zipkin or native trace files to --trace, or logs whose names end in .log';
  return rawTraceOf(problem('CLI401', folder, 'this folder contains no trace files', hint), diagnostics);
}

async function inputsOf(
  chosen: ReadonlySet<Entry>,
  all: readonly Entry[],
  { options }: OpenContext,
): Promise<ByteInput[]> {
  const readsLogs = [...chosen].some(({ kind }) => kind === 'log');
  const others = all.filter(({ kind }) => readsLogs && kind === 'other').map(({ input }) => input);
  return [...[...chosen].map(({ input }) => input), ...(await markersOfSkipped(others, options.readOptions ?? {}))];
}

/** Beside a trace, a log without senders and receivers is just the output of some program. The files of a rotation stay together. */
async function chosenAmong(entries: readonly Entry[], context: OpenContext): Promise<ReadonlySet<Entry>> {
  const logOf = ({ input }: Entry): string => rotatedFileOf(input.name).log;
  const traces = entries.filter(({ kind }) => ['spans', 'events', 'wire'].includes(kind));
  const names = new Set(traces.map(logOf));
  const logs = entries.filter(({ kind }) => kind === 'log');
  const readsLogs = logs.length > 0 && (await areLogs(traces, context));
  const read = [...traces, ...logs.filter((one) => readsLogs || names.has(logOf(one)))];
  const beside = entries.filter(({ kind }) => read.length > 0 && ['empty-log', 'record'].includes(kind));
  return new Set(entries.filter((one) => read.includes(one) || beside.includes(one)));
}

/** A log's JSON may have a `from` that is no sender. */
async function areLogs(traces: readonly Entry[], { options }: OpenContext): Promise<boolean> {
  for (const { input, kind } of traces) {
    const head = kind === 'spans' ? undefined : await headOf(contentOf(input), LOG_HEAD_BYTES).catch(() => undefined);
    const text = textOf(head?.subarray(0, LOG_HEAD_BYTES) ?? new Uint8Array());
    if (text === '' || !isLogOfLines([{ source: input.name, text }], withLimits(options.readOptions ?? {})))
      return false;
  }
  return true;
}

function skippedAmong(entries: readonly Entry[], folder: string): readonly Diagnostic[] {
  const others = entries.flatMap(({ input, kind }) => (kind === 'other-json' ? [] : relative(folder, input.name)));
  return [
    ...entries.flatMap(({ input, kind }) =>
      kind === 'other-json' ? skipped(input.name, 'the content is not in a known trace format') : [],
    ),
    ...(others.length === 0 ? [] : [skipped(folder, someAndMore(others, FILES_SHOWN))]),
  ];
}

const skipped = (file: string, reason: string): Diagnostic =>
  warning('CLI402', file, `skipped: ${reason}`, 'if this is a trace, pass it to --trace by name');

/** Text that is typical of a native trace. */
const NATIVE_FIELD = /"(?:seq|from)"\s*:|"kind"\s*:\s*"(?:begin|end)"/;

/** Whether the start of a file looks like native or plain events. */
export const holdsEvents = (head: string): boolean =>
  NATIVE_FIELD.test(head) || namesEventFields(head) || hasEventLine(head);

/** Verdicts and results quote events, and are often written next to the traces. */
const OWN_OUTPUT = /"specs"\s*:/;

async function classify(input: ByteInput, formats: readonly SpanFormat[]): Promise<Kind> {
  const head = (await headOf(contentOf(input), HEAD_BYTES)).toString('latin1', 0, HEAD_BYTES);
  if (isScenarioRecord(head.replace(/^\xEF\xBB\xBF/, ''))) return 'record';
  if (isWireRecord(head)) return 'wire';
  const { log: name } = rotatedFileOf(input.name);
  if (/\.[ct]sv$/i.test(name)) return findHeader(head) === undefined ? 'other' : 'events';
  if (!LOG_NAME.test(name)) return classifyByContent(input, head, formats);
  if (head === '') return 'empty-log';
  if (await holdsSpans(input, { formats })) return 'spans';
  const hasEvents = JSON_START.test(head) ? holdsEvents(head) : hasEventLine(head);
  return hasEvents && !OWN_OUTPUT.test(head) ? 'events' : kindOfOtherLines(name, head);
}

const JSON_START = /^\s*[[{]/;

/** JSON lines that begin with other text are damaged, or have a prefix. Skipping them could hide violations. */
const kindOfOtherLines = (name: string, head: string): Kind =>
  hasTraceExtension(name) && head.trim() !== '' && !(JSON_START.test(head) && head.includes(':')) ? 'events' : 'log';

async function classifyByContent(input: ByteInput, head: string, formats: readonly SpanFormat[]): Promise<Kind> {
  if (!JSON_START.test(head)) return (await isTraceWithoutJsonStart(input, head)) ? 'spans' : 'other';
  if (await holdsSpans(input, { formats })) return 'spans';
  if (holdsEvents(head) && !OWN_OUTPUT.test(head)) return 'events';
  return head.includes(':') || /[\]}]\s*$/.test(head) || !hasTraceExtension(input.name) ? 'other-json' : 'events';
}

/** Such a trace is binary or damaged. */
async function isTraceWithoutJsonStart(input: ByteInput, head: string): Promise<boolean> {
  if (hasTraceExtension(input.name)) return head.trim() !== '';
  return (head.startsWith('\n') || head.startsWith('\0')) && holdsSpans(input);
}
