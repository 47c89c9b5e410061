/**
 * A signal normally ends the process at once, also during synchronous work, which would delay a handler. So handlers
 * exist only while something needs cleaning up.
 */
import { once } from 'node:events';
import { constants } from 'node:os';
import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises';
import { graceMs } from '../../processes/stop.ts';
import type { Io } from '../io.ts';

/** The signals with which a user or a CI server ends a command. */
export const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Under npm, one Ctrl-C arrives twice: from the terminal, and forwarded by npm. */
const DUPLICATE_MS = 500;
/** The time that killed processes need to end. */
const KILL_MS = 250;

/** For each `interruptible` in progress, the function that adds or removes its handlers. */
const scopes = new Set<(method: 'on' | 'off') => void>();

/** The exit code that a shell reports for a program killed by this signal. */
const codeOf = (name: (typeof SIGNALS)[number]): number => 128 + constants.signals[name];

export interface Interruption {
  readonly signal: AbortSignal;
  /** The exit code for the first signal, or null if there was none. */
  readonly code: () => number | null;
  /** The first signal, or null. */
  readonly name: () => NodeJS.Signals | null;
}

/**
 * Runs work that must clean up when the user interrupts it. The first signal aborts the work; a later one exits at once.
 */
export async function interruptible<T>(work: (interruption: Interruption) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  let first: (typeof SIGNALS)[number] | null = null;
  let firstAt: number | undefined;
  const listeners = SIGNALS.map((name) => {
    const listener = (): void => {
      firstAt ??= performance.now();
      if (performance.now() - firstAt > DUPLICATE_MS) process.exit(codeOf(name));
      first ??= name;
      controller.abort();
    };
    return { name, listener };
  });
  const setHandlers = (method: 'on' | 'off'): void => {
    for (const { name, listener } of listeners) process[method](name, listener);
  };
  setHandlers('on');
  scopes.add(setHandlers);
  try {
    return await work({
      signal: controller.signal,
      code: () => (first === null ? null : codeOf(first)),
      name: () => first,
    });
  } finally {
    scopes.delete(setHandlers);
    setHandlers('off');
  }
}

/** Like `interruptible`, but exits if the clean-up takes longer than the grace period and `extraMs`. */
export function interruptibleWithDeadline<T>(
  io: Io,
  work: (interruption: Interruption) => Promise<T>,
  extraMs = 0,
): Promise<T> {
  let deadline: NodeJS.Timeout | undefined;
  return interruptible(async (interruption) => {
    const giveUp = (): void => {
      io.err(`asdrawn: interrupted; ${overdueText('the system')}, so its processes or objects may remain\n`);
      process.exit(interruption.code());
    };
    interruption.signal.addEventListener('abort', () => (deadline = setTimeout(giveUp, graceMs() + extraMs)));
    return work(interruption);
  }).finally(() => {
    clearTimeout(deadline);
  });
}

/** The result of the work, or undefined after a signal. The work is then awaited only for the grace period. */
export async function untilOverdue<T>({ signal }: Interruption, work: Promise<T>): Promise<T | undefined> {
  const done = new AbortController();
  const options = { signal: done.signal };
  const overdue = once(signal, 'abort', options).then(() => delay(graceMs() + KILL_MS, undefined, options));
  try {
    const result = await Promise.race([work, overdue]);
    return signal.aborted ? undefined : result;
  } finally {
    done.abort();
  }
}

/** Runs long work that needs no clean-up without the handlers of the innermost `interruptible`. */
export async function killable<T>(work: () => T | Promise<T>): Promise<T> {
  const setHandlers = [...scopes].at(-1);
  await deliverSignals();
  setHandlers?.('off');
  try {
    return await work();
  } finally {
    setHandlers?.('on');
  }
}

/** A signal that came during synchronous work is lost if its handler goes before the event loop has polled again. */
export async function deliverSignals(): Promise<void> {
  await nextTurn();
  await nextTurn();
}

/** Says that the grace period is over, and how to raise it. */
export const overdueText = (subject: string): string =>
  `${subject} did not stop within ${graceMs() / 1000} s (ASDRAWN_GRACE_SECONDS)`;

/** Ends an asdrawn command once a signal has stopped the user's command. `runProgram` reports it. */
export class Interrupted extends Error {
  readonly exitCode: number;

  constructor(interruption: Interruption) {
    super('the command was interrupted');
    this.exitCode = interruption.code() ?? codeOf('SIGTERM');
  }
}
