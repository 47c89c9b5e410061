/** Keeps the errors of the recorder's hooks away from the tests, and reports them to the CLI instead. */
import { logRecord } from './run-log.ts';
import { wrap } from './wrap.ts';

const reported: Record<string, boolean> = {};

/** Runs a hook. If it throws, the result is undefined, and the verdict says that `subject` was not recorded. */
export function attempt<T>(subject: string, hook: () => T): T | undefined {
  try {
    return hook();
  } catch (error) {
    report(subject, error);
    return undefined;
  }
}

/** Runs a step of recording one call. A stack overflow is the program's own, and a test may expect it. */
export function attemptInCall<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch (error) {
    if ((error as Partial<Error> | undefined)?.message === 'Maximum call stack size exceeded') throw error;
    report('a call', error);
    return undefined;
  }
}

function report(subject: string, error: unknown): void {
  if (reported[subject] === true) return;
  reported[subject] = true;
  const [cause] = String(error).split('\n');
  const reason = `${subject} could not be recorded, because of an error in asdrawn on Node ${process.version} (${cause})`;
  logRecord({ kind: 'loss', reason });
}

/** Makes a listener that runs as an `attempt`. */
export const guarded =
  <Args extends unknown[], T>(subject: string, hook: (...args: Args) => T) =>
  (...args: Args): T | undefined =>
    attempt(subject, () => hook(...args));

/** How a function ended. */
export interface Outcome {
  readonly value: unknown;
  readonly isThrown: boolean;
}

/** Lets a hook choose when `original` runs. Whatever the hook does, it runs once, and its outcome reaches the caller. */
export function around(subject: string, original: () => unknown, hook: (proceed: () => Outcome) => unknown): unknown {
  let outcome: Outcome | undefined;
  const proceed = (): Outcome => {
    try {
      return (outcome ??= { value: original(), isThrown: false });
    } catch (error) {
      return (outcome = { value: error, isThrown: true });
    }
  };
  attempt(subject, () => hook(proceed));
  const { value, isThrown } = proceed();
  if (isThrown) throw value;
  return value;
}

/** Runs a hook `around` each call of a method. */
export function aroundMethod<Self extends object>(
  subject: string,
  target: Self,
  name: string,
  hook: (self: Self, proceed: () => Outcome, args: unknown[]) => unknown,
): void {
  wrap(target, name, (method, self, args) =>
    around(
      subject,
      () => method.apply(self, args),
      (proceed) => hook(self as Self, proceed, args),
    ),
  );
}
