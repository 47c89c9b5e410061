import { spawnSync } from 'node:child_process';
import { afterAll, expect, test } from '@jest/globals';
import { caseCount } from '../../../../testing/jest/case-count.ts';
import { constructsOf, generate, recipeWithWrites } from './generate.ts';
import { filesOf } from './project.ts';
import { faultOf } from './property.ts';
import { ProjectRecorder } from './recorder.ts';
import { redrawingFaultsOf } from './redrawing.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

const canRunPython =
  spawnSync('python3', ['-c', 'import os, sys; assert os.fork and sys.version_info >= (3, 15)']).status === 0;

test.each(Array.from({ length: caseCount(6, 30) }, (_, at) => at + 4))(
  'update gives what record gives, with the same words: seed %i',
  async (seed) => {
    const language = canRunPython && seed % 5 === 0 ? 'python' : 'node';
    const recipe = seed % 2 === 1 ? recipeWithWrites(seed) : { seed, constructs: constructsOf(seed) };
    const versions = [recipe, { ...recipe, fault: faultOf(recipe) }].map((one) => filesOf(generate(one), language));
    // The reverse of a dropped call is a new one.
    const [before, after] = seed % 4 === 0 ? versions.reverse() : versions;
    expect(await redrawingFaultsOf({ before: before!, after: after!, language }, recorder)).toEqual([]);
  },
);
