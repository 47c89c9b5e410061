import { spawnSync } from 'node:child_process';
import { afterAll, describe, expect, test } from '@jest/globals';
import { isDeepRun } from '../../../../testing/jest/case-count.ts';
import { falsehoodsOf } from './falsehoods.ts';
import { generate, recipeWithWrites } from './generate.ts';
import { DIAGRAM_FILE, filesOf } from './project.ts';
import { faultOf } from './property.ts';
import { ProjectRecorder } from './recorder.ts';
import { REMEDIED_CHANGES } from './scope.ts';
import { untruthsOf } from './truth.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

const canRunPython =
  spawnSync('python3', ['-c', 'import os, sys; assert os.fork and sys.version_info >= (3, 15)']).status === 0;

/** The short list has every construct of an application. */
const SEEDS = isDeepRun ? Array.from({ length: 6 }, (_, at) => at + 1) : [1, 2, 4, 6];

// Each name is the command line that shows the program: `node harness/extras/calls/testing/programs/main.ts --show NAME`.
describe('a recorded diagram is true of its program, also after a remedy', () => {
  for (const seed of SEEDS) {
    const language = canRunPython && seed > 3 && seed % 4 !== 3 ? 'python' : 'node';
    test(`--truth --seeds ${seed}${language === 'python' ? ' --python' : ''}`, async () => {
      const recipe = recipeWithWrites(seed);
      expect(await untruthsOf({ recipe, language, faults: [faultOf(recipe, REMEDIED_CHANGES)] }, recorder)).toEqual([]);
    });
  }
});

describe('the comparison with the program', () => {
  const program = generate({ seed: 1, constructs: ['nestedReturn'], hasWrites: true });
  const diagram = filesOf(program, 'node')[DIAGRAM_FILE]!;

  test('accepts the true diagram', () => {
    expect(falsehoodsOf(diagram, program)).toEqual([]);
  });

  test.each([
    ['Desk does not call', /\w+(?=->>db)/u, 'Desk'],
    ['is not drawn', /.*->>db.*\n/u, ''],
    ['follows the exit', /alt several items(.*?)else one item/su, 'opt several items$1end\nopt one item'],
  ])('notices "%s"', (text, from, to) => {
    expect(falsehoodsOf(diagram.replace(from, to), program).join()).toContain(text);
  });
});
