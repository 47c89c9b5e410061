import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount } from '../../../../testing/jest/case-count.ts';
import { outline, runProject, type Project, type ProjectRun } from '../../testing/recorded-calls.ts';
import { testId } from '../../lock-entries/index.ts';
import { preloadPath } from '../../../spans/capture/index.ts';
import { RUNNER_MODULES, RUNNER_SUITES } from '../testing/runner-suites.ts';

const SOURCE = { 'src/till.js': 'exports.ring = function ring() {};' };
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-runners-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

/** The code of the runners' hooks in the bundle, and the functions with which they start and end a test. */
const HOOKS =
  /^\/\/ \S+\/runners\/(?!table)[^]*?(?=^var |^\/\/ )|^function (?:startSetup|runStretch|startStretch|endStretch|logResult|shareTest)\([^]*?^\}/gm;
const STATEMENT = /^ +(?=(?:const|return|if|for|switch) |[\w.]+(?: \?*= |\().*;$)/gm;

/** A copy of the preload that logs each statement of a hook. The one numbered FAULT throws, after SPARED executions. */
function faultyPreload(): string {
  const folder = mkdtempSync(join(scratch, 'preload-'));
  cpSync(dirname(preloadPath('calls')), folder, { recursive: true });
  const path = join(folder, 'calls.cjs');
  let count = 0;
  const code = readFileSync(path, 'utf8').replace(HOOKS, (hooks) =>
    hooks.replace(STATEMENT, (indent, at: number) =>
      /[;{}:]/.test(hooks.charAt(at - 2)) ? `fault(${count++});` : indent,
    ),
  );
  const fault = `function fault(site) {
    require('node:fs').appendFileSync('sites.txt', site + ' ');
    if (String(site) !== process.env.FAULT) return;
    fault.count ??= 0;
    if (fault.count++ < Number(process.env.SPARED)) return;
    require('node:fs').appendFileSync('sites.txt', 'thrown ');
    throw new Error('injected');
  }`;
  writeFileSync(path, `${code}\n${fault}`);
  return path;
}

/** What a runner prints about the numbers of its tests. */
const COUNTS = /\d+ (?:tests? )?(?:pass|fail|skip|pend|flak|error)\w*|^\S (?:pass|fail|cancelled|skipped) \d+/gm;
const resultsOf = ({ status, stdout }: ProjectRun) => ({
  status,
  counts: stdout.match(COUNTS),
  steps: stdout.split('STEPS')[1],
});

describe.each([...RUNNER_SUITES])('$name', ({ command, files, failed, passedCount }) => {
  const project = (variables = ''): Project => ({
    files: { ...SOURCE, ...files },
    modules: RUNNER_MODULES,
    command: `NO_COLOR=1 ${variables} ${command} 2>&1; status=$?; echo STEPS; cat steps.txt; cat sites.txt >&2; exit $status`,
  });

  test('reports the final result of each test, under the name that its calls have', async () => {
    const { results, calls } = await runProject(project());
    // Vitest 1 has an outermost suite with an empty name, which is part of the names in existing locks.
    const named = results.failed.map((id) => id.replace('# > ', '#'));
    expect({ ...results, failed: named }).toMatchObject({ failed, passedCount, losses: [] });
    const callers = calls.map(({ test: own }) => testId({ title: own!.name, file: own!.file }));
    expect(callers).toEqual(expect.arrayContaining(results.failed.filter((id) => id.startsWith('till'))));
    // Jest and AVA cannot skip a test that has started.
    expect(callers.filter((id) => results.skipped.includes(id))).toEqual(
      callers.filter((id) => id.endsWith('skips itself')),
    );
    expect(calls[0]?.test?.isSetup).toBe(true);
  });

  test('an error injected into any hook leaves the results of the tests as they were, and is reported', async () => {
    const preload = `NODE_OPTIONS='--require "${faultyPreload()}"'`;
    const plain = resultsOf(await runProject(project(), { isRecorded: false }));
    const sites = [...new Set((await runProject(project(preload))).stderr.trim().split(' '))];
    expect(plain.counts?.length).toBeGreaterThan(1);
    expect(sites.length).toBeGreaterThan(25);
    await fc.assert(
      fc.property(fc.noBias(fc.constantFrom(...sites)), fc.nat(2), async (site, spared) => {
        const run = await runProject(project(`${preload} FAULT=${site} SPARED=${spared}`));
        fc.pre(run.stderr.includes('thrown'));
        expect(resultsOf(run)).toEqual(plain);
        expect(run.results.losses.join()).toMatch(/could not be recorded, because of an error in asdrawn.*injected/);
      }),
      { numRuns: caseCount(3, 10), endOnFailure: true },
    );
  });
});

const nodeTest = (tests: string): Promise<ProjectRun> =>
  runProject({
    files: {
      ...SOURCE,
      'a.test.js': `const { test } = require('node:test'), { ring } = require('./src/till.js');${tests}`,
    },
    command: 'node a.test.js',
  });

test('a test that kills its process has failed', async () => {
  const { results } = await nodeTest("test('a', ring); test('b', () => process.kill(process.pid, 'SIGKILL'));");
  expect(results).toEqual({ failed: ['a.test.js#b'], skipped: [], passedCount: 1, losses: [] });
});

test('tests keep their names if a tracer subscribes to node:test', async () => {
  const tracer = "require('node:diagnostics_channel').subscribe('tracing:node.test:start', () => {});";
  expect(outline(await nodeTest(`${tracer} test('a', (t) => t.test('b', () => ring()));`))).toEqual(['[a > b] ring']);
});

test('a Mocha without titlePath() runs its tests, and they have their names', async () => {
  const run = await runProject({
    files: {
      ...SOURCE,
      'node_modules/mocha/lib/runnable.js':
        'function Runnable() {} Runnable.prototype.run = function () { this.fn(); }; module.exports = Runnable;',
      'a.test.js': `const parent = { title: 'till', parent: { title: '', root: true } }, fn = require('./src/till.js').ring;
        Object.assign(new (require('mocha/lib/runnable.js'))(), { type: 'test', title: 'rings', parent, fn }).run();`,
    },
    command: 'node a.test.js',
  });
  expect([run.status, outline(run), run.results.losses]).toEqual([0, ['[till > rings] Runnable.ring'], []]);
});
