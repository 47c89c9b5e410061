/** Connects the CLI to this process: its streams, its uncaught errors and its exit code. */
import { isatty } from 'node:tty';
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import { printable } from '../core/base/diagnostics/index.ts';
import { maskText } from '../core/base/secrets/index.ts';
import { calledAs } from './hints/called-as.ts';
import { startHeartbeat } from './output/heartbeat.ts';
import { EXIT_AUTHOR_ERROR, type ControlPlane } from './io.ts';
import { runProgram } from './program.ts';
import { serveThread } from './serve-thread.ts';
import { readVersion } from './version.ts';

const EXIT_INTERNAL_ERROR = 70;

const messageOf = (error: unknown): string => printable(error instanceof Error ? error.message : String(error));
const codeOf = (error: Error): string => ('code' in error ? String(error.code) : '');

/** Writes synchronously to file descriptor 2, because the stream may be broken or the process about to exit. */
function printFatal(text: string): void {
  try {
    writeSync(2, `asdrawn: ${maskText(text)}\n`);
  } catch {
    // Standard error is unusable. The exit code still reports the failure.
  }
}

/** Errors from writing to standard output. A reader that closes the pipe early (`| head`) is not an error. */
const outputErrors: string[] = [];
process.stdout.on('error', (error: Error) => {
  if (codeOf(error) !== 'EPIPE') outputErrors.push(messageOf(error));
});
// Without a listener, a broken error stream would exit with 1, which means a violation.
process.stderr.on('error', () => undefined);

/** An uncaught error is an internal error, unless the runner of a system under test is listening and reports it. */
for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
  process.on(event, (error: unknown) => {
    if (process.listenerCount(event) === 1) process.exit(internalError(error));
  });
}

let isFinished = false;
process.on('exit', (code) => {
  // Codes from 128 up mean that a signal ended the process.
  if (isFinished || code >= 128) return;
  // An exit without a verdict must not look like a pass.
  printFatal('the process exited before there was a verdict\nhint: does the system under test call exit?');
  process.exitCode = EXIT_AUTHOR_ERROR;
});

function internalError(error: unknown): number {
  isFinished = true;
  printFatal(
    `internal error: ${messageOf(error)}\nhint: this is a bug in asdrawn; please report it with the files that reproduce it`,
  );
  if (process.env['ASDRAWN_DEBUG'] !== undefined) printFatal(error instanceof Error ? (error.stack ?? '') : '');
  return EXIT_INTERNAL_ERROR;
}

/** The end of the input is an empty answer. */
async function ask(question: string): Promise<string> {
  process.stdout.write(question);
  const lines = (await import('node:readline')).createInterface({ input: process.stdin, terminal: false });
  const first = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return first.done === true ? '' : first.value;
}

async function run(controlPlane: ControlPlane): Promise<number> {
  try {
    return await runProgram(
      {
        out: (chunk) => process.stdout.write(chunk),
        err: (chunk) => process.stderr.write(chunk),
        controlPlane,
        openStdin: () => process.stdin,
        command: calledAs(import.meta.url),
        isErrorTerminal: process.stderr.isTTY,
        onActivity: process.stderr.isTTY ? undefined : startHeartbeat(process.argv.slice(2)),
        ask: process.stdout.isTTY && isatty(0) && process.env['CI'] === undefined ? ask : undefined,
        isColour: process.stdout.isTTY && process.env['NO_COLOR'] === undefined,
      },
      process.argv.slice(2),
      readVersion(),
    );
  } catch (error) {
    return internalError(error);
  }
}

const flushed = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => {
    stream.write('', () => {
      resolve();
    });
  });

async function exitWith(code: number): Promise<never> {
  await Promise.all([flushed(process.stdout), flushed(process.stderr)]);
  isFinished = true;
  const [outputError] = outputErrors;
  if (outputError !== undefined)
    printFatal(
      `the output is incomplete: ${outputError}\nhint: check that the destination of standard output has free space`,
    );
  // Exit explicitly, because the system under test may have left sockets or timers open.
  process.exit(outputError === undefined ? code : EXIT_AUTHOR_ERROR);
}

/** Runs the command line of this process and exits, or serves the test matcher in a worker thread. */
export function start(controlPlane: ControlPlane): void {
  // The bundle is a script, which has no top-level await.
  if (isMainThread) void run(controlPlane).then(exitWith);
  else serveThread(readVersion(), controlPlane);
}
