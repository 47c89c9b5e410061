/** The same small suite for each Node test runner. Its tests pass and fail in several ways. */

/** `failed` are the IDs of the tests that fail. */
export interface RunnerSuite {
  readonly name: string;
  readonly command: string;
  readonly files: Readonly<Record<string, string>>;
  readonly failed: readonly string[];
  readonly passedCount: number;
}

/** A `node_modules` folder with all runners, as `.ci/versions` installs it. Without it, Jest and node:test are tested. */
export const RUNNER_MODULES: string | undefined = process.env['ASDRAWN_RUNNER_MODULES'];

const testFile = (head: string, more: string): string => `${head}
const step = (name) => { require('node:fs').appendFileSync('steps.txt', name + '\\n'); require('./src/till.js').ring(); };
let attempts = 0;
const flaky = () => { step('flaky'); if (attempts++ === 0) throw new Error('first attempt'); };
describe('till', () => {
  beforeEach(() => step('hook'));
  it('passes', () => step('passes'));
  it('throws', () => { step('throws'); throw new Error('no'); });
  it('rejects', async () => { await null; step('rejects'); throw new Error('no'); });
  it('resolves', async () => { await null; step('resolves'); });
  it.skip('is skipped', () => step('skipped'));
  ${more}
});`;

const BROKEN = "require('./missing.js');";
const BROKEN_ID = 'broken.test.js#(outside its tests)';
const LATE = "it('fails late', (done) => { step('late'); setTimeout(done, 1, new Error('no')); });";
const skipsItself = (skip: string, parameter = ''): string =>
  `it('skips itself', function (${parameter}) { step('midway'); ${skip}; });`;
const idsOf = (prefix: string): string[] =>
  ['fails late', 'rejects', 'throws'].map((one) => `till.test.js#${prefix}${one}`);
const FAILED = idsOf('till > ');

const SUITES: readonly RunnerSuite[] = [
  {
    name: 'node:test',
    command: 'node --test',
    files: {
      'till.test.js': testFile(
        "const { describe, it, beforeEach } = require('node:test');",
        `${LATE.replace('(done)', '(_, done)')} it.todo('is not ready', flaky); ${skipsItself('t.skip()', 't')}`,
      ),
      'broken.test.js': `require('node:test'); ${BROKEN}`,
    },
    failed: [BROKEN_ID, ...FAILED],
    passedCount: 2,
  },
  {
    name: 'Jest',
    command: 'jest -i --transform {}',
    files: {
      'till.test.js': testFile('jest.retryTimes(1);', `${LATE} it('is flaky', flaky);`),
      'broken.test.js': BROKEN,
    },
    failed: [BROKEN_ID, ...FAILED],
    passedCount: 3,
  },
  {
    name: 'Mocha',
    command: 'mocha --retries 1 till.test.js',
    files: { 'till.test.js': testFile('', `${LATE} it('is flaky', flaky); ${skipsItself('this.skip()')}`) },
    failed: FAILED,
    passedCount: 3,
  },
  {
    name: 'Vitest',
    command: 'vitest run --globals --retry 1',
    files: {
      'till.test.js': testFile(
        '',
        `it('fails late', () => { step('late'); expect.soft(1).toBe(2); }); it('is flaky', flaky); ${skipsItself('t.skip()', 't')}`,
      ),
      'broken.test.js': BROKEN,
    },
    failed: [BROKEN_ID, ...FAILED],
    passedCount: 3,
  },
  {
    name: 'AVA',
    command: 'ava --serial till.test.js',
    files: {
      'package.json': '{ "ava": { "failWithoutAssertions": false } }',
      'till.test.js': testFile(
        "const ava = require('ava'), it = ava.default ?? ava, { beforeEach } = it, describe = (_, run) => run();",
        "it('fails late', (t) => { step('late'); t.plan(1); });",
      ),
    },
    failed: idsOf(''),
    passedCount: 2,
  },
  {
    name: 'Playwright',
    command: 'playwright test --workers 1',
    files: {
      'till.test.js': testFile(
        "const { test: it, expect } = require('@playwright/test'), { describe, beforeEach } = it;",
        `it('fails late', () => { step('late'); expect.soft(1).toBe(2); });
        ${skipsItself('it.skip()')}
        describe('retried', () => { describe.configure({ retries: 1 }); it('is flaky', () => { attempts = it.info().retry; flaky(); }); });`,
      ),
    },
    failed: FAILED,
    passedCount: 3,
  },
];

export const RUNNER_SUITES: readonly RunnerSuite[] = RUNNER_MODULES === undefined ? SUITES.slice(0, 2) : SUITES;
