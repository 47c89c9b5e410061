/**
 * @jest-config-loader ts-node
 * @jest-config-loader-options {"transpileOnly": true, "compilerOptions": {"module": "CommonJS", "moduleResolution": "Bundler"}}
 */
// `npm run types` checks this file. Checking it at each start of Jest would take seconds.
import { buildArgv, type Config } from 'jest';

const config: Config = {
  // Jest first tries this file as an ES module, which has no `__dirname`, and then gives it to ts-node.
  rootDir: __dirname,
  // Jest's default runner loads and compiles the whole product again for each test file, which doubles the time of a run.
  // Here the files of a worker share one process, so a test must restore what it changes, such as `process.env`.
  runner: '<rootDir>/harness/testing/jest/runner.mjs',
  // Use all cores. By default Jest leaves one idle, which is half of a small machine.
  maxWorkers: '100%',
  testMatch: ['<rootDir>/{harness,reference-impl,specs,tests}/**/*.test.ts'],
  testSequencer: '<rootDir>/harness/testing/jest/sequencer.mjs',
  globalTeardown: '<rootDir>/harness/testing/jest/global-teardown.mjs',
  globalSetup: '<rootDir>/harness/testing/jest/global-setup.mjs',
  setupFiles: ['register-hooks.mjs', 'optimizer.ts', 'bundler.ts', 'fixed-seed.ts', 'timeouts.ts'].map(
    (file) => `<rootDir>/harness/testing/jest/${file}`,
  ),
  testResultsProcessor: '<rootDir>/harness/testing/jest/require-match.mjs',
  transform: {},
};

/** Those of harness/notations/document/file-types.ts, which ignores case. Jest does not. */
const DIAGRAM_EXTENSIONS = [
  ...['mmd', 'mermaid', 'puml', 'plantuml', 'pu', 'iuml', 'wsd', 'txt', 'utxt', 'atxt'],
  ...['md', 'markdown', 'mdx', 'mdown', 'mkd', 'myst', 'qmd', 'rmd', 'rst', 'rest', 'adoc', 'asciidoc', 'htm', 'html'],
].flatMap((name) => [name, name.toUpperCase(), name.charAt(0).toUpperCase() + name.slice(1)]);

const WATCH_CONFIG: Config = {
  // Jest watches only the files that it takes for modules.
  moduleFileExtensions: ['js', 'mjs', 'cjs', 'ts', 'mts', 'cts', 'json', 'yaml', 'yml', ...DIAGRAM_EXTENSIONS],
  watchPathIgnorePatterns: ['<rootDir>/reports/', '<rootDir>/dist/'],
  watchPlugins: ['<rootDir>/harness/testing/jest/watch-plugin.mjs'],
};

/** External tests need third-party data that is not in the repository. `npm run test:external` runs them. */
const IGNORED = ['/node_modules/', '\\.external\\.test\\.ts$'];

/** `npm test` leaves out the slow files. `npm run test:full`, `npm test -- PATH` and `--onlyFailures` include them. */
export default async function configure(): Promise<Config> {
  const { _: paths, testPathPatterns = paths, onlyFailures = false, watch, watchAll } = await buildArgv();
  const includesSlow = process.env['ASDRAWN_FULL'] === '1' || testPathPatterns.length > 0 || onlyFailures;
  const isWatching = watch === true || watchAll === true;
  // The files in `specs` share one bundle and have a thread for their plays, so a worker process would only delay them.
  const isOnlySpecs = testPathPatterns.join(' ') === 'specs/diagrams.test.ts specs/topology.test.ts';
  return {
    ...config,
    ...(isOnlySpecs && { maxWorkers: 1 }),
    ...(isWatching && WATCH_CONFIG),
    testPathIgnorePatterns: includesSlow ? IGNORED : [...IGNORED, '\\.slow\\.test\\.ts$'],
  };
}
