// Generated programs are changed on purpose. Each remedy is then written as its command would, and the tests run again.
import { afterAll, expect, test } from '@jest/globals';
import { caseCount, isDeepRun } from '../../../testing/jest/case-count.ts';
import { applyRemedy, Gate, remediesFor } from '../../../extras/calls/testing/programs/gate.ts';
import {
  CONSTRUCT_NAMES,
  constructsOf,
  generate,
  type ConstructName,
  type Recipe,
} from '../../../extras/calls/testing/programs/generate.ts';
import { filesOf } from '../../../extras/calls/testing/programs/project.ts';
import { faultOf } from '../../../extras/calls/testing/programs/property.ts';
import { ProjectRecorder } from '../../../extras/calls/testing/programs/recorder.ts';
import { CHANGES } from '../../../extras/calls/testing/programs/scope.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

const recipes: Recipe[] = [
  ...(isDeepRun ? CONSTRUCT_NAMES.map((name, seed) => ({ seed, constructs: [name] })) : []),
  ...Array.from({ length: caseCount(8, 40) }, (_, at) => ({ seed: at + 1, constructs: constructsOf(at + 1) })),
];

// These diagrams leave out an early return or a second entry. A redrawing takes its fragments from the source, so it may add one.
const OPTIONAL = /^that every run has /;
const LOSSES: Partial<Record<ConstructName, RegExp>> = {
  guard: OPTIONAL,
  innerGuard: OPTIONAL,
  drawnReturn: OPTIONAL,
  nestedReturn: OPTIONAL,
  hook: /^the count of /,
};

test.each(
  recipes.map((recipe) => [`--seeds ${recipe.seed} --constructs ${recipe.constructs.join()}`, recipe] as const),
)(
  'every remedy makes the next check pass, and the earlier code fails unless it says otherwise: %s',
  async (_, recipe) => {
    const earlier = filesOf(generate(recipe), 'node');
    const gate = new Gate(recorder);
    await gate.init(earlier);
    for (const fault of isDeepRun ? CHANGES.map((change) => ({ ...faultOf(recipe), change })) : [faultOf(recipe)]) {
      const changed = filesOf(generate({ ...recipe, fault }), 'node');
      gate.reset();
      const failed = await gate.check(changed);
      const remedies = await remediesFor(failed);
      expect({ fault, first: remedies[0]?.rule }).toEqual({ fault, first: expect.stringMatching(/edit|accept/) });
      expect({ fault, steps: remedies[0]!.steps.join() }).not.toEqual({
        fault,
        steps: expect.stringMatching(/unobservable/),
      });
      for (const { rule, steps, stopsChecking } of remedies) {
        gate.reset();
        await applyRemedy(failed, rule);
        expect({ fault, steps, next: (await gate.check(changed)).run.exitCode }).toEqual({ fault, steps, next: 0 });
        // These two changes have an exact edit.
        const isExact = ['double', 'swap'].includes(fault.change);
        const losses = stopsChecking.filter((loss) => !recipe.constructs.some((name) => LOSSES[name]?.test(loss)));
        if (isExact) expect({ fault, losses }).toEqual({ fault, losses: [] });
        if (isExact || stopsChecking.length === 0)
          expect({ fault, steps, earlier: (await gate.check(earlier)).run.outcome }).not.toEqual({
            fault,
            steps,
            earlier: 'conforms',
          });
      }
    }
  },
);
