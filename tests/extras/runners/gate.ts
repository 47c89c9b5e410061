/** Takes a project through the life of a gate under one runner. */
import assert from 'node:assert';
import type { Project } from './project.ts';
import type { Runner } from './runners.ts';

const TESTS = ['stay', 'cancel', 'sum'];
const WHOLE = /2 diagrams: 2 conform/;

const ADVICE = 'the advice for an empty recording works';
const SKIP = 'a test that skips itself midway did not run';

type Step = (project: Project, runner: Runner) => Promise<void>;

/** The claims and their steps, in order. Each step needs the ones before it. */
export const stepsFor = ({ advice, skip }: Runner): readonly (readonly [string, Step])[] =>
  Object.entries(STEPS).filter(
    ([claim]) => (claim !== ADVICE || advice !== undefined) && (claim !== SKIP || skip !== undefined),
  );

const STEPS: Readonly<Record<string, Step>> = {
  async 'a whole run with a warm cache is checked'(project, runner) {
    await warmUp(project, runner);
    await project.expect(`asdrawn init -- ${runner.whole}`, 0, /written: asdrawn.lock/);
    await project.expect('asdrawn check --all-tests', 0, WHOLE);
  },

  async 'a subset passes, and keeps the lock'(project, { only }) {
    const lock = project.read('asdrawn.lock');
    await project.expect(`asdrawn check -- ${only('stay')}`, 0, /partial run/);
    await project.expect(`asdrawn check -u -- ${only('sum')}`, 0, /partial run/);
    assert.equal(project.read('asdrawn.lock'), lock);
  },

  async 'merged shards are a whole run'(project, { only, shards = TESTS.map(only) }) {
    const lock = project.read('asdrawn.lock');
    for (const [at, shard] of shards.entries())
      await project.expect(`asdrawn check --save-result results/${at}.json -- ${shard}`);
    await project.expect('asdrawn merge results --shards 3 --all-tests', 0, WHOLE);
    await project.expect('asdrawn merge results -u');
    assert.equal(project.read('asdrawn.lock'), lock);
    await project.expect('asdrawn merge results/0.json --all-tests', 3, /did not run/);
  },

  async [ADVICE](project, { advice }) {
    assert(advice);
    await project.expect(advice.command);
    await project.expect(`asdrawn check -- ${advice.command}`, 2, new RegExp(`CLI450[^]*hint: .* ${advice.flags}`));
    await project.expect(`asdrawn check --all-tests -- ${advice.command} ${advice.flags}`, 0, WHOLE);
  },

  async [SKIP](project, { skip }) {
    assert(skip);
    const [file, from, to] = skip;
    project.edit(file, from, to);
    await project.expect('asdrawn check --all-tests', 3, /1 test in the lock did not run/);
    project.edit(file, to, from);
  },

  async 'a lost call fails, although the cache has a passing result'(project, runner) {
    project.edit(runner.source, 'nights > 0', 'nights > 9');
    await warmUp(project, runner);
    await project.expect('asdrawn check', 1, /charge\(\)/);
    await project.expect(`asdrawn check -- ${runner.only('stay')}`, 1, /charge\(\)/);
  },
};

async function warmUp(project: Project, { whole, replayed }: Runner): Promise<void> {
  await project.expect(whole);
  if (replayed !== undefined) await project.expect(whole, 0, replayed);
}
