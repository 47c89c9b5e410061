// A watch plugin (jest.config.ts). Jest ignores a file that is saved during a run, which would leave a stale result on the screen.
import { stampOf } from './file-stamps.mjs';

const ENTER = '\r';

/** @type {{ paths: string[], stamp: string } | undefined} */
let currentRun;

export default class RerunAfterSave {
  #stdin;

  /** @param {{ stdin: NodeJS.ReadStream }} streams */
  constructor({ stdin }) {
    this.#stdin = stdin;
  }

  /**
   * @param {import('jest-watcher').JestHookSubscriber} hooks
   * @returns {void}
   */
  apply(hooks) {
    hooks.onTestRunComplete(() => {
      const run = currentRun;
      currentRun = undefined;
      if (run === undefined || run.stamp === stampOf(run.paths)) return;
      console.error('A file was saved during this run, so the tests run again.');
      // Only a key can start a run for a plugin.
      queueMicrotask(() => this.#stdin.emit('data', ENTER));
    });
  }
}

/**
 * Plugins have no hook for the start of a run, so global-setup.mjs calls this.
 * @param {string[]} paths The files and folders that the run reads.
 * @returns {void}
 */
export function noteRunStart(paths) {
  currentRun = { paths, stamp: stampOf(paths) };
}
