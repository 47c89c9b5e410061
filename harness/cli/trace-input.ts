import type { StreamedCheck } from '../checker/index.ts';
import { hasErrors, type Diagnostic, type Read } from '../diagnostics/index.ts';
import { pollRecords, readTraceText, type Trace } from '../trace/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { problem, readText, type Problem } from './files.ts';
import type { Io } from './io.ts';
import { largeFile, Spool, SPOOL_BYTES_MAX, spooled, type LargeTrace } from './streamed-trace.ts';

/** The flags that say where the trace comes from. */
export interface TraceOptions {
  readonly trace?: string;
  readonly endpoint?: string;
}

export function problemOfSource(options: TraceOptions): string | null {
  if (options.trace !== undefined && options.endpoint !== undefined)
    return 'asdrawn check: --trace and --endpoint are two sources\nhint: name one of them';
  if (options.trace === undefined && options.endpoint === undefined)
    return 'asdrawn check: no trace to judge\nhint: add --trace FILE, --trace - for standard input, or --endpoint URL';
  return null;
}

export interface WholeRead {
  readonly trace: Read<Trace>;
  readonly sources: ReadonlyMap<string, string>;
  /** Nothing more will come. A file is over unless it is said to be partial; an endpoint is over when it says so. */
  readonly isOver: boolean;
  /** By spec, where it is known already. */
  readonly verdicts?: readonly (SpecVerdict | null)[];
}

/** A trace that was read; or where it stands, if it is too large to be read whole without need. */
export interface TraceRead extends WholeRead {
  readonly large: LargeTrace | null;
  /** What is to be said of how it came, whatever it holds. */
  readonly told: readonly Diagnostic[];
}

const NOT_READ: TraceRead = {
  trace: { value: { events: [], begun: false, ended: false }, diagnostics: [] },
  sources: new Map(),
  isOver: true,
  large: null,
  told: [],
};

export async function readTrace(io: Io, options: TraceOptions): Promise<TraceRead> {
  if (options.endpoint !== undefined) return readEndpoint(io, options.endpoint);
  const file = options.trace ?? '-';
  const source = file === '-' ? '<stdin>' : file;
  const found = file === '-' ? await readInput(io) : ((await largeFile(file)) ?? (await readText(file)));
  return traceReadOf(found, source, NOT_READ);
}

/** A trace that an endpoint tells is kept as standard input is: it comes once, and may be long. */
async function readEndpoint(io: Io, endpoint: string): Promise<TraceRead> {
  const spool = new Spool(io.temporaryFolder);
  const { source, ended, diagnostics } = await pollRecords(
    endpoint,
    { keep: (lines) => spool.write(Buffer.from(lines)) },
    { bytesMax: SPOOL_BYTES_MAX },
  );
  if (hasErrors(diagnostics)) {
    await spool.dispose();
    return { ...NOT_READ, trace: failedRead(...diagnostics) };
  }
  return traceReadOf(await spool.finish(source), source, { ...NOT_READ, isOver: ended, told: diagnostics });
}

function traceReadOf(found: string | LargeTrace | Problem, source: string, base: TraceRead): TraceRead {
  if (typeof found !== 'string')
    return 'problem' in found ? { ...base, trace: failedRead(found.problem) } : { ...base, large: found };
  return { ...base, trace: toldFirst(base.told, readTraceText(found, source)), sources: new Map([[source, found]]) };
}

const failedRead = (...diagnostics: readonly Diagnostic[]): Read<Trace> => ({
  value: NOT_READ.trace.value,
  diagnostics,
});

const toldFirst = (told: readonly Diagnostic[], { value, diagnostics }: Read<Trace>): Read<Trace> => ({
  value,
  diagnostics: [...told, ...diagnostics],
});

/** All of a large trace, for what the stream could not judge. */
export async function wholeTrace(
  large: LargeTrace,
  { isOver, told }: TraceRead,
  { verdicts = [], reasons = [], diagnostics = [] }: Partial<StreamedCheck>,
): Promise<WholeRead> {
  const text = await large.text();
  if (typeof text === 'string')
    return {
      trace: toldFirst(told, readTraceText(text, large.name)),
      sources: new Map([[large.name, text]]),
      isOver,
      ...(diagnostics.length > 0 ? {} : { verdicts }),
    };
  // What is wrong with it is known all the same.
  if (hasErrors(diagnostics)) return { ...NOT_READ, trace: failedRead(...told, ...diagnostics) };
  const why = reasons.length === 0 ? '' : `, and must be read as a whole: ${reasons.join('; ')}`;
  const unread = { ...text.problem, file: large.name, message: `${text.problem.message}${why}` };
  return { ...NOT_READ, trace: failedRead(...told, unread) };
}

async function readInput(io: Io): Promise<string | LargeTrace | Problem> {
  try {
    return io.openStdin === undefined
      ? await io.readStdin()
      : await spooled(io.openStdin(), '<stdin>', io.temporaryFolder);
  } catch (error) {
    return problem(
      'CLI107',
      '<stdin>',
      error instanceof Error ? error.message : String(error),
      'write the trace to a file and name it with --trace',
    );
  }
}
