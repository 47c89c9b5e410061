/**
 * Tells the other processes of a command which test is running. A server that was started before the tests, such as
 * Playwright's `webServer`, cannot inherit that from its environment.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plan } from './plan.ts';

const real = { existsSync, readFileSync, rmSync, writeFileSync };
const path = join(plan.folder, 'node-test.json');
let isSharing = false;

/** Publishes a description of the running test, until the next call or until this process exits. */
export function shareTest(text: string): void {
  if (!isSharing)
    process.once('exit', () => {
      real.rmSync(path, { force: true });
    });
  isSharing = true;
  real.writeFileSync(path, text);
}

/** The description that another process has published. */
export function readSharedTest(): string | undefined {
  try {
    return real.existsSync(path) ? real.readFileSync(path, 'utf8') : undefined;
  } catch {
    // That process has just exited.
    return undefined;
  }
}
