// A setup file (jest.config.ts). jest-light-runner ignores timeouts, so a test that hangs would block the whole run.
import { addEventHandler } from 'jest-circus';

/** Tests that start processes can take many seconds on a busy machine. */
const DEFAULT_TIMEOUT_MS = process.env['ASDRAWN_DEEP'] === undefined ? 120_000 : 900_000;

function withTimeout<Body extends (...args: never[]) => unknown>(body: Body, timeoutMs: number): Body {
  // A proxy keeps `length`, from which Jest knows whether the body takes a callback.
  return new Proxy(body, {
    apply: (target, self, args: unknown[]) => {
      let timer: NodeJS.Timeout | undefined;
      const timeout = new Promise((_, reject) => {
        timer = setTimeout(() => {
          reject(new Error(`exceeded the timeout of ${String(timeoutMs)} ms`));
        }, timeoutMs);
      });
      const result = Promise.resolve().then((): unknown => Reflect.apply(target, self, args));
      return Promise.race([result, timeout]).finally(() => {
        clearTimeout(timer);
      });
    },
  });
}

addEventHandler((event, { currentDescribeBlock: { children, hooks } }) => {
  if (event.name !== 'add_test' && event.name !== 'add_hook') return;
  const added = (event.name === 'add_test' ? children : hooks).at(-1);
  if (added !== undefined && 'fn' in added)
    added.fn = withTimeout(added.fn, Math.max(event.timeout ?? 0, DEFAULT_TIMEOUT_MS));
});
