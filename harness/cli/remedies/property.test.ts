// Generated programs are changed on purpose. Each remedy is then written as its command would, and the tests run again.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { caseCount, isDeepRun } from '../../testing/case-count.ts';
import { captureIo } from '../../testing/index.ts';
import { CONSTRUCT_NAMES, constructsOf, generate, type Recipe } from '../../testing/programs/generate.ts';
import { DIAGRAM_FILE, filesOf, type Files } from '../../testing/programs/project.ts';
import { faultOf } from '../../testing/programs/property.ts';
import { ProjectRecorder, writeFiles } from '../../testing/programs/recorder.ts';
import { CHANGES } from '../../testing/programs/scope.ts';
import { updateLock } from '../gate/write-lock.ts';
import { loadSpecs } from '../specs.ts';
import { planUpdates } from '../update/plan.ts';
import { writeChanges } from '../update/write-changes.ts';
import { changesBetween } from './changes.ts';
import { findRemedies } from './find.ts';
import { checkProject, type CheckedProject } from './project.ts';

const recorder = new ProjectRecorder();
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-remedies-'));
afterAll(async () => {
  await recorder.dispose();
  rmSync(scratch, { recursive: true });
});

/** Records this code for the diagram as it is in `folder` now. */
async function check(folder: string, code: Files, updateLock = false): Promise<CheckedProject> {
  const paths = [join(folder, DIAGRAM_FILE)];
  const options = { config: join(folder, 'asdrawn.config.yaml'), updateLock };
  const { specs } = await loadSpecs(paths, options);
  const { trace } = await recorder.record(code, 'node', specs[0]!.contract);
  return checkProject({ io: captureIo(), paths, options, trace, diagnostics: [], isOver: true });
}

async function gateOf(code: Files): Promise<{ folder: string; files: Files }> {
  const folder = mkdtempSync(join(scratch, 'gate-'));
  const files = {
    [DIAGRAM_FILE]: code[DIAGRAM_FILE]!,
    'docs/handle.bindings.yaml': 'unawaited: violate\nerrors: violate\n',
    'asdrawn.config.yaml': 'version: 1\n',
  };
  writeFiles(folder, files);
  const { loaded, verdicts } = await check(folder, code, true);
  await updateLock(() => undefined, { specs: loaded.specs, lock: loaded.lock! }, verdicts, []);
  return {
    folder,
    files: {
      ...files,
      'asdrawn.lock': (await loadSpecs([folder], { config: join(folder, 'asdrawn.config.yaml') })).lock!.text!,
    },
  };
}

const recipes: Recipe[] = [
  ...(isDeepRun ? CONSTRUCT_NAMES.map((name, seed) => ({ seed, constructs: [name] })) : []),
  ...Array.from({ length: caseCount(8, 40) }, (_, at) => ({ seed: at + 1, constructs: constructsOf(at + 1) })),
];

test.each(
  recipes.map((recipe) => [`--seeds ${recipe.seed} --constructs ${recipe.constructs.join()}`, recipe] as const),
)(
  'every remedy makes the next check pass, and the earlier code fails unless it says otherwise: %s',
  async (_, recipe) => {
    const earlier = filesOf(generate(recipe), 'node');
    const { folder, files } = await gateOf(earlier);
    for (const fault of isDeepRun ? CHANGES.map((change) => ({ ...faultOf(recipe), change })) : [faultOf(recipe)]) {
      const changed = filesOf(generate({ ...recipe, fault }), 'node');
      writeFiles(folder, files);
      const failed = await check(folder, changed);
      const remedies = (await findRemedies(failed))[0]?.tried.map(({ remedy }) => remedy) ?? [];
      expect({ fault, first: remedies[0]?.rule }).toEqual({ fault, first: expect.stringMatching(/edit|accept/) });
      expect({ fault, steps: remedies[0]!.steps.join() }).not.toEqual({
        fault,
        steps: expect.stringMatching(/unobservable/),
      });
      for (const { rule, steps, stopsChecking } of remedies) {
        writeFiles(folder, files);
        const [planned] = await planUpdates(failed, { selects: () => true, remedy: rule });
        expect(await writeChanges(await changesBetween(failed, planned!.project))).toBeNull();
        expect({ fault, steps, next: (await check(folder, changed)).run.exitCode }).toEqual({ fault, steps, next: 0 });
        // These two changes have an exact edit.
        if (['double', 'swap'].includes(fault.change))
          expect({ fault, stopsChecking }).toEqual({ fault, stopsChecking: [] });
        if (stopsChecking.length === 0)
          expect({ fault, steps, earlier: (await check(folder, earlier)).run.outcome }).not.toEqual({
            fault,
            steps,
            earlier: 'conforms',
          });
      }
    }
  },
);
