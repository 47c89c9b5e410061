import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { contentOf, headOf, type ByteInput } from '../../sources/files/index.ts';
import { holdsSpans, type SpanFormat } from '../../sources/span-files/index.ts';
import { hasEventLine, namesEventFields } from '../../core/trace/index.ts';
import { filesBelow, problem, reasonOf, warning, type Problem } from '../files.ts';
import { hasTraceExtension } from './file-names.ts';
import { formatsOf } from './formats.ts';
import { CHUNK_BYTES, Spool } from './spool.ts';
import { findHeader } from '../../sources/event-files/index.ts';
import { rawTraceOf, type OpenContext, type RawTrace } from './types.ts';

const STDIN = '<stdin>';
const HEAD_BYTES = 4096;

/** The URL is not quoted, because it may have a password. */
const IS_URL = problem(
  'CLI101',
  '--trace',
  'only files can be read here, and this is a URL',
  'to read the trace of a running system, use --endpoint URL as the only source',
);

export const isUrl = (path: string): boolean => /^https?:\/\//i.test(path);

/** Finds the inputs that `--trace` names: files, folders, pipes, and `-` for standard input. */
export async function findTraceFiles(paths: readonly string[], context: OpenContext): Promise<RawTrace> {
  const parts: RawTrace[] = [];
  for (const path of new Set(paths))
    parts.push(path === '-' ? await readStdin(context) : await openPath(path, context));
  const inputs = [
    ...new Map(parts.flatMap((part) => part.inputs).map((input) => [resolve(input.name), input])).values(),
  ];
  const files = inputs.map(({ name }) => name).filter((name) => name !== STDIN);
  return { inputs, files, isOver: true, diagnostics: parts.flatMap((part) => part.diagnostics) };
}

export const unreadable = (file: string, error: unknown): Problem =>
  problem(
    'CLI101',
    file,
    `cannot be read: ${reasonOf(error)}`,
    'check the path, and that the file is complete and not damaged',
  );

async function openPath(path: string, context: OpenContext): Promise<RawTrace> {
  if (isUrl(path)) return rawTraceOf(IS_URL);
  const found = await filesBelow(path);
  if ('problem' in found) return rawTraceOf(found);
  try {
    if (found.isFolder) return await openFolder(path, found.files, found.strayLinks, await formatsOf(context.io));
    // A pipe, such as <(kubectl logs ...), can be read only once.
    return rawTraceOf(
      (await stat(path)).isFile() ? await fileInput(path) : await spoolStream(createReadStream(path), path, context),
    );
  } catch (error) {
    return rawTraceOf(unreadable(path, error));
  }
}

/** The size is fixed here, so that every pass reads the same bytes of a file that is still growing. */
async function fileInput(name: string): Promise<ByteInput> {
  const { size } = await stat(name);
  return {
    name,
    read: () => (size === 0 ? [] : createReadStream(name, { highWaterMark: CHUNK_BYTES, end: size - 1 })),
  };
}

async function openFolder(
  folder: string,
  files: readonly string[],
  strayLinks: readonly string[],
  formats: readonly SpanFormat[],
): Promise<RawTrace> {
  const inputs: ByteInput[] = [];
  const logs: ByteInput[] = [];
  const diagnostics = strayLinks
    .filter(hasTraceExtension)
    .map((link) => skipped(link, 'the link is broken or leaves the folder'));
  for (const file of files) {
    const input = await fileInput(file);
    // A file that cannot be read is kept, so that reading it reports the error.
    const kind = await classify(input, formats).catch(() => 'trace');
    if (kind === 'trace') inputs.push(input);
    else if (LOG_NAME.test(file)) logs.push(input);
    if (kind === 'other-json') diagnostics.push(skipped(file, 'the content is not in a known trace format'));
  }
  if (inputs.length > 0) return { inputs, files: [], isOver: true, diagnostics };
  // Beside a trace, a log without senders and receivers is just the output of some program.
  const unread = diagnostics.filter(({ file }) => !LOG_NAME.test(file));
  if (logs.length > 0) return { inputs: logs, files: [], isOver: true, diagnostics: unread };
  return rawTraceOf(
    problem(
      'CLI401',
      folder,
      'this folder contains no trace files',
      'pass OTLP, Jaeger, Zipkin or native trace files to --trace, or logs whose names end in .log',
    ),
    diagnostics,
  );
}

const LOG_NAME = /\.(?:log|jsonl|ndjson)(?:[.-]\d+)?(?:\.gz)?$/i;

/** Text that is typical of a native trace. */
const NATIVE_FIELD = /"(?:seq|from)"\s*:|"kind"\s*:\s*"(?:begin|end)"/;

/** Whether the start of a file looks like native or plain events. */
export const holdsEvents = (head: string): boolean =>
  NATIVE_FIELD.test(head) || namesEventFields(head) || hasEventLine(head);

/** Verdicts and results quote events, and are often written next to the traces. */
const OWN_OUTPUT = /"specs"\s*:/;

async function classify(input: ByteInput, formats: readonly SpanFormat[]): Promise<'trace' | 'other-json' | 'other'> {
  const head = (await headOf(contentOf(input), HEAD_BYTES)).toString('latin1', 0, HEAD_BYTES);
  if (/\.[ct]sv(?:\.gz)?$/i.test(input.name)) return findHeader(head) === undefined ? 'other' : 'trace';
  if (/\.log(?:\.\d+)?(?:\.gz)?$/i.test(input.name) && hasEventLine(head)) return 'trace';
  return classifyByContent(input, head, formats);
}

async function classifyByContent(
  input: ByteInput,
  head: string,
  formats: readonly SpanFormat[],
): ReturnType<typeof classify> {
  if (!/^\s*[[{]/.test(head)) return (await isTraceWithoutJsonStart(input, head, formats)) ? 'trace' : 'other';
  if ((await holdsSpans(input, { formats })) || (holdsEvents(head) && !OWN_OUTPUT.test(head))) return 'trace';
  return head.includes(':') || /[\]}]\s*$/.test(head) || !hasTraceExtension(input.name) ? 'other-json' : 'trace';
}

/** Such a trace is binary, damaged, or has a prefix on each line. Skipping it could hide violations. */
async function isTraceWithoutJsonStart(
  input: ByteInput,
  head: string,
  formats: readonly SpanFormat[],
): Promise<boolean> {
  if (hasTraceExtension(input.name)) return head.trim() !== '';
  if (LOG_NAME.test(input.name)) return holdsSpans(input, { formats });
  return (head.startsWith('\n') || head.startsWith('\0')) && holdsSpans(input);
}

const skipped = (file: string, reason: string): Diagnostic =>
  warning('CLI402', file, `skipped: ${reason}`, 'if this is a trace, pass it to --trace by name');

async function readStdin(context: OpenContext): Promise<RawTrace> {
  try {
    return rawTraceOf(await spoolStream(context.io.openStdin(), STDIN, context));
  } catch (error) {
    return rawTraceOf(problem('CLI107', STDIN, reasonOf(error), 'write the trace to a file and pass that to --trace'));
  }
}

async function spoolStream(
  chunks: AsyncIterable<Buffer> | Iterable<Buffer>,
  name: string,
  { io, own }: OpenContext,
): Promise<ByteInput | Problem> {
  const spool = own(new Spool(io.temporaryFolder));
  for await (const chunk of chunks) if (!(await spool.write(chunk))) break;
  return spool.finish(name);
}
