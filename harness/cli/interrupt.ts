import { constants } from 'node:os';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Under npm, one Ctrl-C arrives twice: from the terminal, and forwarded by npm. */
const DUPLICATE_MS = 500;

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
    process.on(name, listener);
    return { name, listener };
  });
  try {
    return await work({
      signal: controller.signal,
      code: () => (first === null ? null : codeOf(first)),
      name: () => first,
    });
  } finally {
    for (const { name, listener } of listeners) process.off(name, listener);
  }
}
