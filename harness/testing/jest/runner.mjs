// Jest's runner (jest.config.ts): jest-light-runner, with a separate pool for each worker process.
// Version 0.7 sends a pool's configuration to all its workers when the first one asks, so a worker that starts later waits for ever.
// Version 0.8 corrects that, but needs Node 22.
import LightRunner from 'jest-light-runner/child-process';
import { buildCliFor } from './build-cli.mjs';

export default class Runner extends LightRunner {
  /** @type {LightRunner[]} */
  #idle = [];

  /**
   * @param {Parameters<LightRunner['runTests']>} args
   * @returns {Promise<void>}
   */
  async runTests(...args) {
    const { watch, watchAll } = this._globalConfig;
    const isWatching = watch || watchAll;
    const files = args[0].map(({ path }) => path);
    buildCliFor(files, { isWatching });
    if (!isWatching) return super.runTests(...args);
    // Node never loads a module again, so only a new process sees an edit.
    this._runtime = 'child_process';
    await super.runTests(...args);
    const pools = this.#idle.splice(0).flatMap((worker) => [...worker._testRunners.values()]);
    await Promise.all(pools.map(({ pool }) => pool.destroy()));
  }

  /**
   * @param {import('@jest/test-result').Test} test
   * @returns {Promise<import('@jest/test-result').TestResult>}
   */
  async _runTest(test) {
    const result = await (this._runtime === 'child_process' ? this.#runInWorker(test) : super._runTest(test));
    // Jest would print PASS for a file in which `-t` matches nothing.
    const isSkipped = result.numPendingTests > 0 && result.numPendingTests === result.testResults.length;
    return { ...result, skipped: isSkipped };
  }

  /**
   * @param {import('@jest/test-result').Test} test
   * @returns {Promise<import('@jest/test-result').TestResult>}
   */
  async #runInWorker(test) {
    const worker = this.#idle.pop() ?? this.#newWorker();
    try {
      return await worker._runTest(test);
    } finally {
      this.#idle.push(worker);
    }
  }

  /** @returns {LightRunner} */
  #newWorker() {
    // With one worker, the constructor would choose to run in Jest's own process.
    return Object.assign(new LightRunner({ ...this._globalConfig, maxWorkers: 1 }), { _runtime: this._runtime });
  }
}
