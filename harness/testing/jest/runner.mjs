// Jest's runner (jest.config.ts): jest-light-runner, after a build of the CLI if the tests need one.
import LightRunner from 'jest-light-runner/child-process';
import { buildCliFor } from './build-cli.mjs';

export default class Runner extends LightRunner {
  /** @type {boolean} */
  #isWatching;

  /** @param {import('@jest/types').Config.GlobalConfig} config */
  constructor(config) {
    const isWatching = config.watch || config.watchAll;
    // Node never loads a module again, so only a new process sees an edit. One worker would be Jest's own process.
    super(isWatching ? { ...config, maxWorkers: Math.max(config.maxWorkers, 2) } : config);
    this.#isWatching = isWatching;
  }

  /**
   * @param {Parameters<LightRunner['runTests']>} args
   * @returns {Promise<void>}
   */
  runTests(...[tests, watcher, onStart, onResult, onFailure]) {
    const files = tests.map(({ path }) => path);
    buildCliFor(files, { isWatching: this.#isWatching });
    return super.runTests(tests, watcher, onStart, (test, result) => onResult(test, markSkipped(result)), onFailure);
  }
}

/**
 * Jest would print PASS for a file in which `-t` matches nothing.
 * @param {import('@jest/test-result').TestResult} result
 * @returns {import('@jest/test-result').TestResult}
 */
function markSkipped(result) {
  return { ...result, skipped: result.numPendingTests > 0 && result.numPendingTests === result.testResults.length };
}
