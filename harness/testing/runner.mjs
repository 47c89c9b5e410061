// Jest's runner (jest.config.ts): jest-light-runner, with a separate pool for each worker process.
// Version 0.7 sends a pool's configuration to all its workers when the first one asks, so a worker that starts later waits for ever.
// Version 0.8 corrects that, but needs Node 22.
import LightRunner from 'jest-light-runner/child-process';

export default class Runner extends LightRunner {
  /** @type {LightRunner[]} */
  #idle = [];

  /**
   * @param {import('@jest/test-result').Test} test
   * @returns {Promise<import('@jest/test-result').TestResult>}
   */
  async _runTest(test) {
    if (this._runtime !== 'child_process') return super._runTest(test);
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
