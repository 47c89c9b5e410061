/** @jest-config-loader-options {"transpileOnly": true, "compilerOptions": {"module": "CommonJS", "moduleResolution": "Bundler"}} */
// `npm run types` checks this file. Checking it at each start of Jest would take seconds.
import { buildArgv, type Config } from 'jest';

const config: Config = {
  // Jest's default runner loads and compiles the whole product again for each test file, which doubles the time of a run.
  // Here the files of a worker share one process, so a test must restore what it changes, such as `process.env`.
  runner: '<rootDir>/harness/testing/runner.mjs',
  // Use all cores. By default Jest leaves one idle, which is half of a small machine.
  maxWorkers: '100%',
  testMatch: ['<rootDir>/{harness,reference-impl,specs,tests}/**/*.test.ts'],
  testSequencer: '<rootDir>/harness/testing/sequencer.mjs',
  globalTeardown: '<rootDir>/harness/testing/global-teardown.mjs',
  globalSetup: '<rootDir>/harness/testing/global-setup.mjs',
  setupFiles: ['register-hooks.mjs', 'optimizer.ts', 'fixed-seed.ts', 'timeouts.ts'].map(
    (file) => `<rootDir>/harness/testing/${file}`,
  ),
  transform: {},
};

/** External tests need third-party data that is not in the repository. `npm run test:external` runs them. */
const IGNORED = ['/node_modules/', '\\.external\\.test\\.ts$'];

/** `npm test` leaves out the slow files. `npm run test:full`, `npm test -- PATH` and `--onlyFailures` include them. */
export default async function configure(): Promise<Config> {
  const { _: paths, testPathPatterns = paths, onlyFailures = false } = await buildArgv();
  const includesSlow = process.env['ASDRAWN_FULL'] === '1' || testPathPatterns.length > 0 || onlyFailures;
  return { ...config, testPathIgnorePatterns: includesSlow ? IGNORED : [...IGNORED, '\\.slow\\.test\\.ts$'] };
}
