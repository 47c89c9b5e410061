import type { Config } from 'jest';

const config: Config = {
  testEnvironment: '<rootDir>/harness/testing/environment.mjs',
  // Use all cores. By default Jest leaves one idle, which is half of a small machine.
  maxWorkers: '100%',
  // Node never frees the ES modules of a finished test file, and collecting garbage in a large heap takes seconds.
  workerIdleMemoryLimit: '500MB',
  // Tests that start processes can take many seconds on a busy machine.
  testTimeout: 60_000,
  testMatch: ['<rootDir>/{harness,reference-impl,specs}/**/*.test.ts'],
  globalSetup: '<rootDir>/harness/testing/global-setup.mjs',
  setupFiles: ['<rootDir>/harness/testing/fixed-seed.ts'],
  extensionsToTreatAsEsm: ['.ts'],
  // Use Chevrotain's bundle, because importing its hundreds of modules one by one costs 200 ms per test file.
  moduleNameMapper: { '^chevrotain$': '<rootDir>/node_modules/chevrotain/lib/chevrotain.mjs' },
  transform: {
    '^.+\\.ts$': [
      '@swc/jest',
      { jsc: { target: 'es2022', parser: { syntax: 'typescript' } }, module: { type: 'es6' }, sourceMaps: 'inline' },
    ],
  },
};

export default config;
