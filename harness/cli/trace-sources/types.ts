import type { CallsRequest } from '../../extras/calls/recorders/index.ts';
import type { ProxyTarget, startProxy } from '../../extras/spans/capture/index.ts';
import type { Diagnostic, Read } from '../../core/base/diagnostics/index.ts';
import type { Address, Environment } from '../../extras/spans/receiver/index.ts';
import type { ByteInput } from '../../sources/files/index.ts';
import type { Span, SpanFormat } from '../../sources/span-files/index.ts';
import type { EventSource, FieldMap, Trace, TraceReadOptions } from '../../core/trace/index.ts';
import type { Problem } from '../files/files.ts';
import type { NativeTraceFlags } from '../input/trace-flags.ts';
import type { Io } from '../io.ts';
import type { CommandOptions, CommandResult } from '../../extras/spans/cli/recording/run-command.ts';

export type { Address };

/** The options of `addReceiverOptions`. */
export interface ReceiverFlags {
  readonly listen?: readonly Address[];
  readonly tokenFile?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly corsOrigin?: readonly string[];
  readonly insecure?: boolean;
  readonly maxBatchMb?: number;
}

/** The options of `addTraceOptions`, and what the calling command adds to them. */
export interface TraceOptions extends NativeTraceFlags, ReceiverFlags, Pick<CommandOptions, 'onFailedOutput'> {
  readonly trace?: string | readonly string[];
  readonly endpoint?: string;
  /** The words after `--`. */
  readonly command?: readonly string[];
  /** Where the command runs. Default: the current folder. */
  readonly commandFolder?: string;
  /** The value of `--config`, which decides the project's folder. */
  readonly config?: string | false;
  readonly capture?: boolean;
  readonly calls?: boolean;
  /** What `--calls` records. */
  readonly callsRequest?: CallsRequest;
  readonly maxNestedCalls?: number;
  readonly proxy?: readonly ProxyTarget[];
  readonly maxBodyKb?: number;
  readonly maxCaptureMb?: number;
  readonly saveTrace?: string | undefined;
  /** The trace is used to learn from, and not for a verdict, so it is no error that some tests fail. */
  readonly isSample?: boolean;
  /** Keep the recording of a command for `review`. */
  readonly keepsRecording?: boolean;
  /** When it is no error that the tests reach no participant: if tests in the lock did not run, or always, in a shard. */
  readonly mayBeEmpty?: 'if-partial' | 'always';
  /** Milliseconds. */
  readonly quietPeriod?: number;
  /** Milliseconds. */
  readonly maxWait?: number;
  readonly maxSpans?: number;
  /** Replaces the table of formats when spans are decoded. */
  readonly formats?: readonly SpanFormat[];
  /** How to read a native trace. Default: `traceReadOptions(options, [])`. */
  readonly readOptions?: TraceReadOptions;
  readonly trial?: Trial;
}

/**
 * The settings for one of the many runs of a command in a fault search. The command may fail without making the trace
 * invalid, and its leftover processes are stopped.
 */
export interface Trial {
  /** Adds to the command's whole environment. */
  readonly environment: (env: Environment) => Environment;
  /** The file descriptor for the command's output. */
  readonly output: number;
  /** Starts each proxy of `--proxy`, whatever its protocol. */
  readonly startProxy?: typeof startProxy;
  readonly onSpans: (spans: readonly Span[]) => void;
  /**
   * An earlier run ended promptly (see `isPrompt`). If this one also leaves no process, the default wait for late spans
   * is short.
   */
  readonly expectsPrompt?: boolean | undefined;
  /** `isPrompt`: no process outlived the command, and no span arrived after it. */
  readonly onEnd: (end: Omit<CommandResult, 'survivors'> & { readonly isPrompt: boolean }) => void;
}

/** The content of a trace, in the forms that commands need. */
export interface TraceContent {
  /** Has `bytes` only for a large native trace. */
  readonly source: EventSource;
  /** Texts for code frames, by file name. A large native trace is added when `load` has read it. */
  readonly sources: ReadonlyMap<string, string>;
  /** Reads all events into memory. */
  readonly load: () => Promise<Read<Trace>>;
  /** The start of a large trace, or all of a small one. */
  readonly sample: () => Promise<Read<Trace>>;
  /** Reads that sample again, with further entries of `--field`. Spans have no such fields. */
  readonly sampleWith?: (fields: FieldMap) => Promise<Read<Trace>>;
}

/** The bytes of a trace, before their format is known. */
export interface RawTrace {
  readonly inputs: readonly ByteInput[];
  /** The files that are read or written, which reports must not overwrite. */
  readonly files: readonly string[];
  /** False if more events may follow: the endpoint sent no end marker. */
  readonly isOver: boolean;
  /** Problems with obtaining the trace, whatever it contains. */
  readonly diagnostics: readonly Diagnostic[];
  /** Set if the traced command did not succeed. */
  readonly failure?: { readonly error: Diagnostic; readonly exitCode: number } | undefined;
}

export interface OpenContext {
  readonly io: Io;
  readonly options: TraceOptions;
  /** Registers a resource to dispose of when the command ends. */
  readonly own: <T extends { readonly dispose: () => Promise<void> }>(resource: T) => T;
}

/** The source name of diagnostics about the command after `--`. */
export const COMMAND_SOURCE = '<command>';
export const MEBIBYTE = 1024 * 1024;

export const rawTraceOf = (found: ByteInput | Problem, diagnostics: readonly Diagnostic[] = []): RawTrace => ({
  inputs: 'problem' in found ? [] : [found],
  files: [],
  isOver: true,
  diagnostics: 'problem' in found ? [...diagnostics, found.problem] : diagnostics,
});
