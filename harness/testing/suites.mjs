// Chooses and orders the test files of a run (jest.config.ts).
import DefaultSequencer from '@jest/test-sequencer';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The absolute paths of the files that `npm test` leaves out, slowest first. */
export const SLOW_FILES = readFileSync(join(import.meta.dirname, 'slow-tests.txt'), 'utf8')
  .split(/\r?\n/)
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => join(import.meta.dirname, '../..', line));

/** Jest would start this small file last, although it takes longest. */
const DIAGRAMS = join(import.meta.dirname, '../../specs/diagrams.test.ts');

/**
 * True for `npm test` without a path.
 * @param {import('@jest/types').Config.GlobalConfig} config
 * @returns {boolean}
 */
export const isQuickRun = (config) =>
  process.env['ASDRAWN_FULL'] !== '1' && !config.testPathPatterns.isSet() && !config.onlyFailures;

export default class Sequencer extends DefaultSequencer {
  #isQuick;

  /** @param {import('@jest/test-sequencer').TestSequencerOptions} options */
  constructor(options) {
    super(options);
    this.#isQuick = isQuickRun(options.globalConfig);
  }

  /**
   * Starts the slow files first, so that all workers end together. In a fresh clone Jest knows only the sizes of files.
   * @param {import('@jest/test-result').Test[]} tests
   * @returns {import('@jest/test-result').Test[]}
   */
  sort(tests) {
    const quick = super.sort(tests.filter(({ path }) => !SLOW_FILES.includes(path)));
    quick.sort((a, b) => Number(b.path === DIAGRAMS) - Number(a.path === DIAGRAMS));
    const slow = SLOW_FILES.flatMap((file) => tests.filter(({ path }) => path === file));
    return this.#isQuick ? quick : [...slow, ...quick];
  }

  /**
   * Deals the files out in turn, slowest first, so that the shards take about equally long. The order must be the same on
   * every machine, so it cannot use the times in Jest's cache.
   * @param {import('@jest/test-result').Test[]} tests
   * @param {import('@jest/test-sequencer').ShardOptions} options
   * @returns {import('@jest/test-result').Test[]}
   */
  shard(tests, { shardIndex, shardCount }) {
    const paths = tests.map(({ path }) => path).sort();
    const order = [...new Set([...SLOW_FILES, ...paths])].filter((path) => paths.includes(path));
    return tests.filter(({ path }) => order.indexOf(path) % shardCount === shardIndex - 1);
  }
}
