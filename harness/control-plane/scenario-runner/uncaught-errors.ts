import { asError } from './timeouts.ts';

export interface UncaughtErrors {
  /** Aborted on the first error, because the state of the system is unknown after it. */
  readonly signal: AbortSignal;
  readonly first: () => Error | null;
  readonly end: () => void;
}

/** Records uncaught errors. A system under test shares our process, so an error in its timers would otherwise crash asdrawn. */
export function watchUncaughtErrors(source: NodeJS.EventEmitter): UncaughtErrors {
  const controller = new AbortController();
  let first: Error | null = null;
  const listener = (error: unknown): void => {
    first ??= asError(error);
    controller.abort();
  };
  source.on('uncaughtException', listener);
  source.on('unhandledRejection', listener);
  return {
    signal: controller.signal,
    first: () => first,
    end: () => {
      source.off('uncaughtException', listener);
      source.off('unhandledRejection', listener);
    },
  };
}
