// A watch plugin (jest.config.ts). Jest misses a save during a run, a moved folder, and an included file with an unusual
// extension. Each would leave a stale result on the screen.
import { stampOf } from './file-stamps.mjs';

const ENTER = '\r';
const POLL_MS = 2000;

/** @type {{ paths: string[], stamp: string } | undefined} */
let currentRun;

export default class RerunAfterSave {
  #stdin;
  /** @type {NodeJS.Timeout | undefined} */
  #poll;

  /** @param {{ stdin: NodeJS.ReadStream }} streams */
  constructor({ stdin }) {
    this.#stdin = stdin;
  }

  /**
   * @param {import('jest-watcher').JestHookSubscriber} hooks
   * @returns {void}
   */
  apply(hooks) {
    // Each of these may start a run or a prompt, which our key would end.
    hooks.onFileChange(() => clearTimeout(this.#poll));
    this.#stdin.on('data', () => clearTimeout(this.#poll));
    hooks.onTestRunComplete(() => {
      if (currentRun !== undefined) this.#rerunWhenChanged(currentRun);
      currentRun = undefined;
    });
  }

  /**
   * @param {{ paths: string[], stamp: string }} run
   * @returns {void}
   */
  #rerunWhenChanged(run) {
    if (run.stamp === stampOf(run.paths)) {
      this.#poll = setTimeout(() => this.#rerunWhenChanged(run), POLL_MS).unref();
      return;
    }
    console.error('A file has changed since this run started, so the tests run again.');
    // Only a key can start a run for a plugin.
    queueMicrotask(() => this.#stdin.emit('data', ENTER));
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
