import { constants } from 'node:os';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Under npm, one Ctrl-C arrives twice: from the terminal, and forwarded by npm. */
const DUPLICATE_MS = 500;

/** The exit code of a shell for a program that a signal ended. */
const codeOf = (name: (typeof SIGNALS)[number]): number => 128 + constants.signals[name];

export interface Interruption {
  readonly signal: AbortSignal;
  /** The exit code if there was one, or null. */
  readonly code: () => number | null;
}

/**
 * Runs work that must clean up when the user interrupts it. The first signal aborts the work; a later one exits at once.
 */
export async function interruptible<T>(work: (interruption: Interruption) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  let code: number | null = null;
  let firstAt: number | undefined;
  const listeners = SIGNALS.map((name) => {
    const listener = (): void => {
      firstAt ??= performance.now();
      if (performance.now() - firstAt > DUPLICATE_MS) process.exit(codeOf(name));
      code ??= codeOf(name);
      controller.abort();
    };
    process.on(name, listener);
    return { name, listener };
  });
  try {
    return await work({ signal: controller.signal, code: () => code });
  } finally {
    for (const { name, listener } of listeners) process.off(name, listener);
  }
}
