import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { Environment } from '../../receiver/index.ts';
import { TemporaryFile } from '../../../../sources/files/index.ts';
import type { Problem } from '../../../../cli/files/files.ts';
import { deliverSignals, Interrupted, overdueText, type Interruption } from '../../../../cli/lifecycle/interrupt.ts';
import { includingDetached } from '../../../../processes/detached-processes.ts';
import { endOfOutput } from '../../../../cli/processes/hidden-output.ts';
import { cannotRun } from '../../../../cli/processes/cannot-run.ts';
import { startGroup, type ProcessGroup } from '../../../../processes/process-group.ts';
import { graceMs } from '../../../../processes/stop.ts';

/** How long the command may clean up after the timeout. */
const KILL_AFTER_MS = 10_000;
/** A process needs a moment to end after SIGKILL. One that is blocked in the kernel may never end. */
const WAIT_AFTER_KILL_MS = 2000;
const POLL_MS = 50;
const NOTICE_AFTER_MS = 2000;

export interface CommandOptions {
  readonly env: Environment;
  /** Default: the current folder. */
  readonly folder?: string | undefined;
  readonly interruption: Interruption;
  readonly timeoutMs?: number | undefined;
  /** Replaces the time that the command gets to clean up after a signal. */
  readonly killAfterMs?: number;
  readonly err: (text: string) => void;
  /** Runs when the command has ended, while its remaining processes are still managed. */
  readonly afterExit: (hasSurvivors: boolean) => Promise<void>;
  /** The file descriptor for the command's output. Default: standard error. */
  readonly output?: number | undefined;
  /** Hides the command's output, and gets its last lines if the command fails. */
  readonly onFailedOutput?: ((lines: readonly string[]) => void) | undefined;
  /** How long to wait for the processes that the command leaves running. Default: not at all. */
  readonly survivorsWaitMs?: number | undefined;
  /** Stop the processes that the command leaves running. `afterExit` then runs again. */
  readonly stopsSurvivors?: boolean;
}

export interface CommandResult {
  /** Null if the command succeeded, or else a sentence on how it ended. */
  readonly failure: string | null;
  /** The command ended by itself, and not by a signal or the timeout. */
  readonly hasExited: boolean;
  /** The processes that the command left running. */
  readonly survivors: readonly string[];
  /** When the timeout stopped the command, in milliseconds since the epoch. */
  readonly timedOutAtMs?: number | undefined;
}

/** Runs the user's command without a shell. The timeout stops all its processes. So does a signal, which throws `Interrupted`. */
export async function runCommand(
  command: readonly string[],
  options: CommandOptions,
): Promise<CommandResult | Problem> {
  const { interruption, onFailedOutput } = options;
  // Without a temporary file, the output is shown.
  const hidden = onFailedOutput && (await TemporaryFile.create().catch(() => undefined));
  try {
    const result = await runToEnd(command, { output: hidden?.handle.fd, ...options });
    await deliverSignals();
    if (interruption.signal.aborted) throw new Interrupted(interruption);
    if (hidden && 'failure' in result && result.failure !== null) onFailedOutput(await endOfOutput(hidden));
    return result;
  } finally {
    await hidden?.remove();
  }
}

async function runToEnd(command: readonly string[], options: CommandOptions): Promise<CommandResult | Problem> {
  let group: ProcessGroup;
  try {
    const start = (variables: Environment): ProcessGroup =>
      startGroup(command, { ...options.env, ...variables }, undefined, options);
    group = options.stopsSurvivors === true ? includingDetached(start) : start({});
  } catch (error) {
    return cannotRun(command, error);
  }
  const stopper = new Stopper(group, options);
  try {
    const failure = await failureOf(group).catch((error: unknown) => cannotRun(command, error));
    if (failure !== null && typeof failure !== 'string') return failure;
    await stopper.commandEnded();
    const hasSurvivors = group.members().length > 0;
    if (failure === null) await stopper.survivorsEnded();
    await afterExit(options, hasSurvivors);
    await stopper.commandEnded();
    const reason = stopper.reason ?? failure;
    const hasExited = reason === failure && group.leader.exitCode !== null;
    if (options.stopsSurvivors === true && (await stopper.stopSurvivors())) await afterExit(options, true);
    return { failure: reason, hasExited, survivors: group.members(), timedOutAtMs: stopper.timedOutAtMs };
  } finally {
    stopper.dispose();
    group.release();
  }
}

/** Nothing is checked after a signal, so it ends the wait for late spans. */
async function afterExit(options: CommandOptions, hasSurvivors: boolean): Promise<void> {
  const { signal } = options.interruption;
  if (!signal.aborted) await Promise.race([options.afterExit(hasSurvivors), once(signal, 'abort')]);
}

async function failureOf({ leader }: ProcessGroup): Promise<string | null> {
  await once(leader, 'exit');
  if (leader.exitCode === null) return `the command was ended by ${leader.signalCode ?? 'a signal'}`;
  return leader.exitCode === 0 ? null : `the command failed with exit code ${leader.exitCode}`;
}

/** Stops a group on an interruption or the timeout. */
class Stopper {
  reason: string | undefined;
  timedOutAtMs: number | undefined;
  readonly #group: ProcessGroup;
  readonly #options: CommandOptions;
  readonly #timeout: NodeJS.Timeout | undefined;
  readonly #timers: NodeJS.Timeout[] = [];
  #waitsUntilMs = Infinity;

  constructor(group: ProcessGroup, options: CommandOptions) {
    this.#group = group;
    this.#options = options;
    const { timeoutMs, interruption } = options;
    if (timeoutMs !== undefined)
      this.#timeout = setTimeout(() => {
        this.timedOutAtMs = Date.now();
        this.#stop('SIGTERM', `the command did not finish within ${timeoutMs / 1000}s (--timeout)`);
      }, timeoutMs);
    if (interruption.signal.aborted) this.#onInterrupt();
    else interruption.signal.addEventListener('abort', this.#onInterrupt);
  }

  /** If the group is being stopped, waits for all of it: `npm` and `sh` exit while their children still clean up. */
  async commandEnded(): Promise<void> {
    clearTimeout(this.#timeout);
    while (this.reason !== undefined && performance.now() < this.#waitsUntilMs && this.#group.members().length > 0)
      await delay(POLL_MS);
  }

  /** A worker that outlives the command may still send spans. A signal ends the wait. */
  async survivorsEnded(): Promise<void> {
    const { survivorsWaitMs = 0, err } = this.#options;
    const text = `waiting up to ${survivorsWaitMs / 1000}s for the processes that the command left running (--max-wait)\n`;
    const notice = setTimeout(err, NOTICE_AFTER_MS, text);
    const untilMs = performance.now() + survivorsWaitMs;
    while (this.reason === undefined && performance.now() < untilMs && this.#group.members().length > 0)
      await delay(POLL_MS);
    clearTimeout(notice);
  }

  /** Stops the processes that the command left running, and returns whether there were any. */
  async stopSurvivors(): Promise<boolean> {
    if (this.#group.members().length === 0) return false;
    this.#stop('SIGTERM', 'the command left processes running');
    await this.commandEnded();
    return true;
  }

  dispose(): void {
    clearTimeout(this.#timeout);
    for (const timer of this.#timers) clearTimeout(timer);
    this.#options.interruption.signal.removeEventListener('abort', this.#onInterrupt);
  }

  readonly #onInterrupt = (): void => {
    const { interruption, err, killAfterMs = graceMs() } = this.#options;
    this.#timers.push(setTimeout(err, killAfterMs, `${overdueText('the command')}, so it was killed\n`));
    this.#stop(interruption.name() ?? 'SIGTERM', 'the command was interrupted', killAfterMs);
  };

  #stop(signal: NodeJS.Signals, reason: string, killAfterMs = KILL_AFTER_MS): void {
    this.reason ??= reason;
    this.#group.signal(signal);
    const kill = (): void => {
      this.#waitsUntilMs = performance.now() + WAIT_AFTER_KILL_MS;
      this.#group.signal('SIGKILL');
    };
    this.#timers.push(setTimeout(kill, killAfterMs));
  }
}
