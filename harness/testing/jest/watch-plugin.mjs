// A watch plugin (jest.config.ts). Jest misses a save during a run, a moved folder, a folder outside the repository, and an
// included file with an unusual extension. Each would leave a stale result on the screen.
import { stampOf } from './file-stamps.mjs';

const ENTER = '\r';
const ESCAPE = '\u001B';
/** Jest's keys that start a run or open a prompt. */
const COMMAND_KEY = /^[\racfioptu]$/;
const POLL_MS = 2000;

/** @type {{ paths: string[], stamp: string } | undefined} */
let currentRun;

export default class RerunAfterSave {
  #stdin;
  /** @type {NodeJS.Timeout | undefined} */
  #poll;
  /** @type {typeof currentRun} */
  #lastRun;

  /** @param {{ stdin: NodeJS.ReadStream }} streams */
  constructor({ stdin }) {
    this.#stdin = stdin;
  }

  /**
   * @param {import('jest-watcher').JestHookSubscriber} hooks
   * @returns {void}
   */
  apply(hooks) {
    // Our key would interrupt a run, or submit a prompt.
    hooks.onFileChange(() => clearTimeout(this.#poll));
    this.#stdin.on('data', (key) => {
      if (COMMAND_KEY.test(key)) clearTimeout(this.#poll);
      if (key === ESCAPE && currentRun === undefined) this.#rerunWhenChanged();
    });
    hooks.onTestRunComplete(() => {
      this.#lastRun = currentRun;
      currentRun = undefined;
      this.#rerunWhenChanged();
    });
  }

  /** @returns {void} */
  #rerunWhenChanged() {
    clearTimeout(this.#poll);
    const run = this.#lastRun;
    if (run === undefined) return;
    if (run.stamp === stampOf(run.paths)) {
      this.#poll = setTimeout(() => this.#rerunWhenChanged(), POLL_MS).unref();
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
