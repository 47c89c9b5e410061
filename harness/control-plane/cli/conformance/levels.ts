/** Selects the diagrams and the scenario of a conformance level, and finds the levels that a failing system passes. */
import { join } from 'node:path';
import { isDiagramInLevel, LEVEL_TABLE, LEVELS, levelsUpTo, type Level } from '../../scenario-runner/index.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { defaultScenario, isShippedSpec, shippedSpecs } from '../../../cli/input/shipped-specs.ts';

/** The specs without the diagrams above the level. */
export const specsInLevel = (loaded: LoadedSpecs, level: Level): LoadedSpecs => ({
  ...loaded,
  specs: loaded.specs.filter(({ contract: { spec, binding } }) =>
    // A copy of a diagram is known by the package's binding.
    [spec.file, binding ?? ''].every((file) => isDiagramInLevel({ ...spec, file }, level)),
  ),
});

/** The file of the scenario that a level plays. */
export const scenarioOfLevel = (level: Level): string =>
  level === 'kubernetes' ? defaultScenario() : join(shippedSpecs(), `${level}.scenario.json`);

/** Whether a run of these specs decides a level: they are the package's diagrams, and none is left out. */
export const decidesLevels = ({ specs }: LoadedSpecs): boolean =>
  specs.length === LEVELS.flatMap((level) => LEVEL_TABLE[level].diagrams).length &&
  specs.every(({ contract }) => isShippedSpec(contract.spec.file));

/** Tries the levels below one that failed, from the lowest, and returns the first that fails. */
export async function firstFailingLevel(failed: Level, passes: (level: Level) => Promise<boolean>): Promise<Level> {
  for (const level of levelsUpTo(failed).slice(0, -1)) if (!(await passes(level))) return level;
  return failed;
}

/** Which levels pass, and what the one after them needs. */
export function levelLine(next: Level): string {
  const passed = levelsUpTo(next).slice(0, -1);
  const status = passed.length === 0 ? 'no level passes yet' : `levels that pass: ${passed.join(', ')}`;
  return `${status}; --level ${next} needs ${LEVEL_TABLE[next].needs}`;
}

/** Which levels pass, if the time ran out while the one after them was tried. */
export function undecidedLevelLine(next: Level): string {
  const passed = levelsUpTo(next).slice(0, -1);
  const status = passed.length === 0 ? '' : `levels that pass: ${passed.join(', ')}; `;
  return `${status}the time ran out before --level ${next} was decided`;
}
