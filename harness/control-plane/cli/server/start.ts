/** Starts the server of `conformance -- COMMAND`, waits until it answers, and stops it afterwards. */
import { setTimeout as sleep } from 'node:timers/promises';
import { printable } from '../../../core/base/diagnostics/index.ts';
import { problem, warning, type Problem } from '../../../cli/files/files.ts';
import { Interrupted, interruptible, overdueText, type Interruption } from '../../../cli/lifecycle/interrupt.ts';
import { EXIT_AUTHOR_ERROR, refuse, type Io } from '../../../cli/io.ts';
import { printDiagnostics } from '../../../cli/output/print-diagnostics.ts';
import { endOfOutput } from '../../../cli/processes/hidden-output.ts';
import type { ProcessGroup } from '../../../processes/process-group.ts';
import { COMMAND_SOURCE } from '../../../cli/trace-sources/types.ts';
import { TemporaryFile } from '../../../sources/files/index.ts';
import { loadTarget, TargetError } from '../../kubernetes/index.ts';
import type { TargetOptions } from '../target/options.ts';
import type { ServerFlags } from './options.ts';
import { isInUse, whyNotReady } from './readiness.ts';
import { stopProcesses } from '../../../processes/stop.ts';
import { endOf, startServer } from './server-process.ts';

const START_MS = 60_000;
const POLL_MS = 100;
/** A server that crashes drops its connections a moment before its exit is reported. */
const EXIT_LAG_MS = 250;
const STDERR = 2;

type Options = ServerFlags & TargetOptions & { readonly verbose?: boolean };

/** Runs `work` while the server is up, and returns the exit code. Without a command, it only runs `work`. */
export async function withServer(io: Io, options: Options, work: () => Promise<number>): Promise<number> {
  const { command, commandFolder: folder, target } = options;
  if (command === undefined) return work();
  if (target === undefined)
    return refuse(
      io,
      "asdrawn: a command after -- needs --target\nhint: add --target with the URL of the server's API",
    );
  const blocked = await targetProblem(target);
  if (blocked !== undefined) return fail(io, blocked);
  // Without a temporary file, the output is shown.
  const hidden = options.verbose === true ? undefined : await TemporaryFile.create().catch(() => undefined);
  try {
    const server = await startServer(command, { output: hidden?.handle.fd ?? STDERR, folder });
    if ('problem' in server) return fail(io, server);
    return await useServer({ io, server, hidden }, options, work).finally(() => stop(io, server));
  } finally {
    await hidden?.remove();
  }
}

async function targetProblem(target: string): Promise<Problem | undefined> {
  try {
    const url = new URL((await loadTarget()).parseServerUrl(target));
    const hint = 'stop the program that has this port; to test that program, leave out the command';
    const message = `${url.host} is already in use, so the command was not started`;
    return (await isInUse(url)) ? problem('CLI460', '--target', message, hint) : undefined;
  } catch (error) {
    if (error instanceof TargetError) return problem(error.code, '--target', error.message, error.hint);
    throw error;
  }
}

interface Started {
  readonly io: Io;
  readonly server: ProcessGroup;
  readonly hidden: TemporaryFile | undefined;
}

/** `work` has its own handlers for signals, with which it cleans up on a server that is still running. */
async function useServer(started: Started, options: Options, work: () => Promise<number>): Promise<number> {
  const unready = await interruptible((interruption) => waitUntilReady(started.server, options, interruption));
  if (unready !== undefined) return failWithOutput(started, unready);
  const code = await work();
  if (code === 0) return code;
  await sleep(EXIT_LAG_MS);
  const end = endOf(started.server);
  if (end !== undefined) await failWithOutput(started, failure(`the server ${end} during the run`, KEEP_RUNNING));
  return code;
}

const KEEP_RUNNING = 'the command must start the server, and keep running until asdrawn stops it';

const failure = (message: string, hint: string): Problem => problem('CLI461', COMMAND_SOURCE, message, hint);

async function waitUntilReady(
  server: ProcessGroup,
  { target, endpoint, timeout = START_MS }: Options,
  interruption: Interruption,
): Promise<Problem | undefined> {
  // An invalid endpoint gets its error when it is read.
  const urls = [target, endpoint].flatMap((text = '') =>
    /^https?:/i.test(text) && URL.canParse(text) ? new URL(text) : [],
  );
  const deadline = performance.now() + timeout;
  for (;;) {
    const reason = await whyNotReady(urls, interruption.signal);
    if (interruption.signal.aborted) throw new Interrupted(interruption);
    const end = endOf(server);
    if (end !== undefined) return failure(`the server ${end} before it was ready`, KEEP_RUNNING);
    if (reason === undefined) return undefined;
    if (performance.now() > deadline)
      return failure(
        `the server did not answer within ${timeout / 1000} s (${reason})`,
        'check that it listens at the addresses of --target and --endpoint, or raise --timeout',
      );
    await sleep(POLL_MS);
  }
}

async function failWithOutput({ io, hidden }: Started, failed: Problem): Promise<number> {
  const lines = hidden === undefined ? [] : await endOfOutput(hidden);
  if (lines.length > 0)
    io.err(`the server's last output:\n${lines.map((line) => `  | ${printable(line)}\n`).join('')}`);
  return fail(io, failed);
}

function fail(io: Io, failed: Problem): number {
  printDiagnostics(io, [failed.problem], new Map());
  return EXIT_AUTHOR_ERROR;
}

async function stop(io: Io, server: ProcessGroup): Promise<void> {
  if (await stopProcesses(server)) return;
  const message = `${overdueText('the server')}, so it was killed`;
  const hint = 'let it exit on SIGTERM; if it is a container, stop it by hand, and start it with docker run --init';
  printDiagnostics(io, [warning('CLI462', COMMAND_SOURCE, message, hint)], new Map());
}
