/** Opens the trace that a command line names: files, standard input, an endpoint, or the spans of a command. */
import { hasErrors, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { pollRecords } from '../../sources/endpoint/index.ts';
import { endpointOptions, fieldFlags } from '../input/trace-flags.ts';
import { EXIT_AUTHOR_ERROR, refuse, Stopped, type Io } from '../io.ts';
import { flagsText, shellWord } from '../hints/shell-word.ts';
import { printDiagnostics } from '../output/print-diagnostics.ts';
import { testCommand } from '../hints/test-command.ts';
import { commandArguments } from './command-arguments.ts';
import { openContent, readOptionsOf } from './content.ts';
import { formatsOf } from './formats.ts';
import { printReading } from './native-content.ts';
import { UnreadableTrace } from '../../sources/event-files/index.ts';
import { Spool, SPOOL_BYTES_MAX } from './spool.ts';
import { findTraceFiles, isUrl } from './trace-files.ts';
import { rawTraceOf, type OpenContext, type RawTrace, type TraceContent, type TraceOptions } from './types.ts';

export type { TraceOptions };

/** An open trace. Its diagnostics come from `load`, `sample` or `source.summary`, and the caller prints them. */
export interface OpenedTrace extends TraceContent, Pick<RawTrace, 'inputs' | 'files' | 'isOver'> {
  /** The failure of the traced command, if any, to include in reports. `withTrace` prints it. */
  readonly errors: readonly Diagnostic[];
}

/**
 * Opens the trace, calls `use` and cleans up. Returns the exit code of `use`, unless the trace could not be opened or the
 * traced command failed; both are reported here.
 */
export async function withTrace(
  io: Io,
  options: TraceOptions,
  use: (opened: OpenedTrace) => Promise<number>,
): Promise<number> {
  const usageError = problemOfSource(options);
  if (usageError !== null) return refuse(io, usageError);
  const resources: { readonly dispose: () => Promise<void> }[] = [];
  const own: OpenContext['own'] = (resource) => {
    resources.push(resource);
    return resource;
  };
  try {
    const raw = await obtain({ io, options, own });
    const code = await useContent(raw, { io, options, own }, use);
    if (raw.failure === undefined) return code;
    printDiagnostics(io, [raw.failure.error], new Map());
    return raw.failure.exitCode;
  } finally {
    for (const resource of resources) await resource.dispose();
  }
}

/** True if the options name a trace. */
export const hasTraceSource = (options: TraceOptions): boolean => sourceFlags(options).length > 0;

/** The arguments that select the same trace again, for the end of a suggested command. */
export const traceArguments = (options: TraceOptions): string =>
  `${flagsText({ 'time-unit': options.timeUnit })}${fieldFlags(options)} ${sourceArguments(options)}`.trimStart();

function sourceArguments(options: TraceOptions): string {
  const { trace, saveTrace, endpoint, command } = options;
  const files = [saveTrace ?? trace ?? []].flat();
  if (files.length > 0) return files.map((file) => `--trace ${shellWord(file)}`).join(' ');
  if (endpoint !== undefined) return `--endpoint ${shellWord(endpoint)}`;
  return command === undefined ? '--trace FILE' : commandArguments(options);
}

/** The error message if the options do not name exactly one source. */
function problemOfSource(options: TraceOptions): string | null {
  const [first, second] = sourceFlags(options);
  const recorder = (['calls', 'capture', 'proxy'] as const).find((name) => Boolean(options[name]));
  if (recorder !== undefined && options.command === undefined)
    return `asdrawn: --${recorder} records a command, but none was given\nhint: end the line with -- COMMAND, such as -- ${testCommand()}`;
  if (first === undefined)
    return 'asdrawn: no trace was given\nhint: add --trace FILE, --trace - for standard input, --endpoint URL, or -- COMMAND (with --calls or --capture if it has no OpenTelemetry)';
  if (second !== undefined) return `asdrawn: ${first} and ${second} are two sources\nhint: use only one of them`;
  if (options.command?.length === 0) return `asdrawn: no command follows --\nhint: for example, -- ${testCommand()}`;
  if (options.saveTrace !== undefined && (options.command ?? options.listen) === undefined)
    return 'asdrawn: --save-trace saves received spans, but no receiver is started\nhint: use it with -- COMMAND or --listen';
  return null;
}

function sourceFlags({ trace = [], endpoint, command, listen }: TraceOptions): readonly string[] {
  return [
    [trace].flat().length > 0 && '--trace',
    endpoint !== undefined && '--endpoint',
    command === undefined ? listen !== undefined && '--listen' : '-- COMMAND',
  ].filter((flag) => flag !== false);
}

async function obtain(context: OpenContext): Promise<RawTrace> {
  const { trace = [], endpoint = urlIn([trace].flat()), command, listen } = context.options;
  if ((command ?? listen) !== undefined)
    return (await import('../../extras/spans/cli/recording/receive.ts')).receiveSpans(context);
  return endpoint === undefined ? findTraceFiles([trace].flat(), context) : readEndpoint(endpoint, context);
}

/** `--trace URL` means `--endpoint URL`, unless it is one of several. */
const urlIn = (paths: readonly string[]): string | undefined => (paths.length === 1 ? paths.find(isUrl) : undefined);

async function readEndpoint(endpoint: string, { io, options, own }: OpenContext): Promise<RawTrace> {
  const spool = own(new Spool(io.temporaryFolder));
  const reading = { eventsMax: Infinity, ...readOptionsOf(options), formats: await formatsOf(io) };
  const { source, ended, spanPages, diagnostics } = await pollRecords(
    endpoint,
    { keep: (lines) => spool.write(Buffer.from(lines)) },
    { bytesMax: SPOOL_BYTES_MAX, ...reading, ...endpointOptions(options, io) },
  );
  if (spanPages.length > 0) return { inputs: spanPages, files: [], isOver: ended, diagnostics };
  return { ...rawTraceOf(await spool.finish(source), diagnostics), isOver: ended };
}

async function useContent(
  raw: RawTrace,
  context: OpenContext,
  use: (opened: OpenedTrace) => Promise<number>,
): Promise<number> {
  const fail = (...more: readonly Diagnostic[]): number => {
    printDiagnostics(context.io, [...raw.diagnostics, ...more], new Map());
    return EXIT_AUTHOR_ERROR;
  };
  if (hasErrors(raw.diagnostics)) return fail();
  try {
    const errors = raw.failure === undefined ? [] : [raw.failure.error];
    const content = await openContent(raw, context);
    if ('problem' in content) return fail(content.problem);
    printReading(context.io, content.source.summary().diagnostics);
    return await use({ ...content, inputs: raw.inputs, files: raw.files, isOver: raw.isOver, errors });
  } catch (error) {
    // The failure of the command is still to be reported.
    if (error instanceof Stopped) return EXIT_AUTHOR_ERROR;
    if (error instanceof UnreadableTrace) return fail(error.problem);
    throw error;
  }
}
