import { test } from '@jest/globals';

/** Each command adds signal handlers, and Node warns about more than ten. */
const AT_ONCE = 8;
const TIMEOUT_MS = 600_000;

/**
 * Returns a `test` for bodies that mostly wait. Our runner runs `test.concurrent` in turn, so the first of these tests starts
 * them all. With `-t`, each runs in its own turn, or the skipped ones would run too and keep Jest from exiting.
 */
export function testsTogether(atOnce = AT_ONCE): (name: string, body: () => Promise<void>) => void {
  if (process.env['ASDRAWN_TEST_PATTERN'])
    return (name, body) => {
      test(name, body, TIMEOUT_MS);
    };
  let start: (() => void) | undefined;
  const started = new Promise<void>((resolve) => (start = resolve));
  const ends: Promise<unknown>[] = [];
  return (name, body) => {
    const result = (ends.at(-atOnce) ?? started).then(body);
    ends.push(result.catch(() => undefined));
    test(
      name,
      () => {
        start?.();
        return result;
      },
      TIMEOUT_MS,
    );
  };
}
