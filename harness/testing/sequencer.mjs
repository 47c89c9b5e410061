// Orders the test files of a run (jest.config.ts).
import DefaultSequencer from '@jest/test-sequencer';

/** The diagrams come first. The slow files follow, so that all workers end together. */
const ORDER = [/specs[\\/]diagrams\.test\.ts$/, /\.slow\.test\.ts$/, /./];

/** @type {(test: import('@jest/test-result').Test) => number} */
const rankOf = ({ path }) => ORDER.findIndex((pattern) => pattern.test(path));

export default class Sequencer extends DefaultSequencer {
  /**
   * @param {import('@jest/test-result').Test[]} tests
   * @returns {import('@jest/test-result').Test[]}
   */
  sort(tests) {
    return super.sort(tests).sort((a, b) => rankOf(a) - rankOf(b));
  }
}
