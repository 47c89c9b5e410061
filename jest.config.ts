/** @jest-config-loader-options {"transpileOnly": true, "compilerOptions": {"module": "CommonJS", "moduleResolution": "Bundler"}} */
// `npm run types` checks this file. Checking it at each start of Jest would take seconds.
import type { Config } from 'jest';

const config: Config = {
  // Jest's default runner loads and compiles the whole product again for each test file, which doubles the time of a run.
  // Here the files of a worker share one process, so a test must restore what it changes, such as `process.env`.
  runner: '<rootDir>/harness/testing/runner.mjs',
  // Use all cores. By default Jest leaves one idle, which is half of a small machine.
  maxWorkers: '100%',
  testMatch: ['<rootDir>/{harness,reference-impl,specs,tests}/**/*.test.ts'],
  // These need third-party data that is not in the repository. `npm run test:external` runs them.
  testPathIgnorePatterns: ['/node_modules/', '\\.external\\.test\\.ts$'],
  // `npm test` leaves out the files in slow-tests.txt, unless they are named. `npm run test:full` runs all.
  testSequencer: '<rootDir>/harness/testing/suites.mjs',
  globalTeardown: '<rootDir>/harness/testing/global-teardown.mjs',
  globalSetup: '<rootDir>/harness/testing/global-setup.mjs',
  setupFiles: ['register-hooks.mjs', 'optimizer.ts', 'fixed-seed.ts', 'timeouts.ts'].map(
    (file) => `<rootDir>/harness/testing/${file}`,
  ),
  transform: {},
};

export default config;
