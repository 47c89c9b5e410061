// Orders the test files of a run (jest.config.ts).
import { join } from 'node:path';
import DefaultSequencer from '@jest/test-sequencer';

/** The diagrams come first. The slow files follow, so that all workers end together. */
const ORDER = [/specs[\\/]diagrams\.test\.ts$/, /\.slow\.test\.ts$/, /./];

/** @type {(test: import('@jest/test-result').Test) => number} */
const rankOf = ({ path }) => ORDER.findIndex((pattern) => pattern.test(path));

/** `--watch` finds the tests of a changed file through imports, and no test imports a diagram. */
const ALWAYS_WATCHED = ['specs/diagrams.test.ts', 'specs/topology.test.ts'];

export default class Sequencer extends DefaultSequencer {
  /** @type {import('@jest/test-result').Test[]} */
  #required;

  /** @param {import('@jest/test-sequencer').TestSequencerOptions} options */
  constructor(options) {
    super(options);
    const { watch, onlyChanged, rootDir } = options.globalConfig;
    const files = watch && onlyChanged ? ALWAYS_WATCHED : [];
    this.#required = files.map((file) => ({ context: options.contexts[0], path: join(rootDir, file) }));
  }

  /**
   * @param {import('@jest/test-result').Test[]} tests
   * @returns {import('@jest/test-result').Test[]}
   */
  sort(tests) {
    const missing = this.#required.filter(({ path }) => !tests.some((test) => test.path === path));
    return super.sort([...tests, ...missing]).sort((a, b) => rankOf(a) - rankOf(b));
  }
}
