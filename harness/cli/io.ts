import type { Command, Option } from 'commander';
import type { Diagnostic } from '../core/base/diagnostics/index.ts';
import type { PlaneTraces } from './trace-sources/plane-traces.ts';
import type { WarningLog } from './output/warning-log.ts';

/** A command's input and output. Tests replace it to run commands in-process. */
export interface Io {
  /** Under `runProgram`, `out` and `err` escape whatever a CI runner would execute, such as `##[error]`. */
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Prints our own workflow commands to standard output. Their arguments must be escaped. */
  readonly annotate: (text: string) => void;
  /** Prints a report to standard output. It is masked already, and masking its text could change a line to paste. */
  readonly printReport?: (text: string) => void;
  /** The command line has `--verbose`. */
  readonly isVerbose?: boolean;
  /** Streams standard input, since a trace may be too large for a string. */
  readonly openStdin: () => AsyncIterable<Buffer> | Iterable<Buffer>;
  /** Where to buffer a large trace that can be read only once. Default: the system's temporary folder. */
  readonly temporaryFolder?: string;
  readonly isColour: boolean;
  /** Standard error is a terminal, so a progress line can be overwritten. */
  readonly isErrorTerminal?: boolean;
  /** Sets the text of the lines that long work prints without a terminal. It must be printable and masked. */
  readonly onActivity?: ((activity: string) => void) | undefined;
  /** Asks the user a question, and returns the answer. Present only on a terminal. */
  readonly ask?: ((question: string) => Promise<string>) | undefined;
  /** The prefix of suggested commands: `npx asdrawn`, or `npm run -s asdrawn --` in a checkout. */
  readonly command: string;
  /** A failing check does not search for remedies, which can take many times as long as its verdict. */
  readonly skipsRemedies?: boolean;
  readonly controlPlane: ControlPlane;
  readonly warnings?: WarningLog;
  /** Receives the errors that are printed. */
  readonly onErrors?: (errors: readonly Diagnostic[]) => void;
  /** Called when the reports have been written. */
  readonly onReported?: (exitCode: number) => void;
}

/**
 * The implementation of a command. It gets the command's arguments, its options, and then standard output without secret
 * masking, for the user's own document, which must stay intact. It returns the exit code.
 */
type Implementation = (io: Io, ...rest: never[]) => Promise<number>;

/** Makes the action of a command. `load` imports the implementation, and is called only if the command runs. */
export type Run = (load: () => Promise<Implementation>) => (this: Command) => Promise<void>;

/** What the control plane adds to the CLI. `harness/main.ts` registers it, so that this folder need not import it. */
export interface ControlPlane extends PlaneTraces {
  readonly addCommands: (program: Command, run: Run) => void;
  /** The options of `fuzz` that select a control plane. */
  readonly addTargetOptions: (command: Command) => Command;
  readonly levelOption: () => Option;
  /** Runs `fuzz` without `-- COMMAND`. `options` are those that the command declared. */
  readonly fuzz: (io: Io, paths: readonly string[], options: object) => Promise<number>;
}

/** Thrown after an error in the user's input has been printed. The command ends with `EXIT_AUTHOR_ERROR`. */
export class Stopped extends Error {}

/** The exit code for an invalid diagram, binding, trace or command line. See docs/reference/verdicts.md. */
export const EXIT_AUTHOR_ERROR = 2;

/** Prints an error in the command line, and returns the exit code for it. */
export function refuse(io: Io, message: string): number {
  io.err(`${message}\n`);
  return EXIT_AUTHOR_ERROR;
}

/** Erases a progress line. `err` escapes all control sequences, except this one at the start of a text on a terminal. */
export const CLEAR_LINE = '\r\u001b[K';
