import { spawnSync } from 'node:child_process';
import { afterAll, describe, expect, test } from '@jest/globals';
import { caseCount, isDeepRun } from '../../../../testing/jest/case-count.ts';
import { APPLICATION_CONSTRUCTS, CONSTRUCT_NAMES, constructsOf, generate, type Recipe } from './generate.ts';
import { DIAGRAM_FILE, filesOf } from './project.ts';
import { allFaults, faultOf, problemsOf } from './property.ts';
import { ProjectRecorder } from './recorder.ts';
import type { Language } from './scope.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

const canRunPython =
  spawnSync('python3', ['-c', 'import os, sys; assert os.fork and sys.version_info >= (3, 15)']).status === 0;

const alone = CONSTRUCT_NAMES.map((name, seed): Recipe => ({ seed, constructs: [name] }));
const mixed = Array.from({ length: caseCount(6, 100) }, (_, at): Recipe => ({
  seed: at + 1,
  constructs: constructsOf(at + 1),
}));
// Each name is the command line that shows the program: `node harness/extras/calls/testing/programs/main.ts --show NAME`.
const cases = [...alone, ...mixed].map(
  (recipe) => [`--seeds ${recipe.seed} --constructs ${recipe.constructs.join()}`, recipe] as const,
);

function testPrograms(language: Language): void {
  test.each(cases)('%s', async (_, recipe) => {
    const faults = isDeepRun ? allFaults(recipe) : [faultOf(recipe)];
    expect(await problemsOf({ recipe, language, faults }, recorder)).toEqual([]);
  });
}

describe('Node: the true diagram passes in full, and a changed call fails at its arrow', () => {
  testPrograms('node');
});

(canRunPython ? describe : describe.skip)('Python (needs python3 3.10 or later, with fork): the same', () => {
  testPrograms('python');
});

test.each(['node', 'python'] as const)('a fault changes the %s code, but not the diagram', (language) => {
  for (const recipe of [...alone, ...mixed]) {
    const correct = filesOf(generate(recipe), language);
    for (const fault of allFaults(recipe)) {
      const changed = filesOf(generate({ ...recipe, fault }), language);
      expect(changed).not.toEqual(correct);
      expect(changed[DIAGRAM_FILE]).toBe(correct[DIAGRAM_FILE]);
    }
  }
});

// A worker's jobs are not inside the entry, so they get a diagram of their own. truth.slow.test.ts draws applications.
const direct = cases.filter(
  ([, { constructs }]) =>
    !constructs.some((name) => name.startsWith('queued') || APPLICATION_CONSTRUCTS.includes(name)),
);

describe('The diagram that record --calls draws passes in full, and a changed call fails at its arrow', () => {
  const languages: Language[] = canRunPython ? ['node', 'python'] : ['node'];
  test.each(direct)('--draw %s', async (_, recipe) => {
    const faults = isDeepRun ? allFaults(recipe) : [faultOf(recipe)];
    for (const language of isDeepRun ? languages : [languages[recipe.seed % languages.length]!])
      expect(await problemsOf({ recipe, language, faults, isDrawn: true }, recorder)).toEqual([]);
  });
});
