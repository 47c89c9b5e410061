/** Extends the scenario of a level for the diagrams that it does not exercise. */
import { hasErrors } from '../../../core/base/diagnostics/index.ts';
import { type SpecVerdict, withNotes } from '../../../core/verdict/index.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { SystemUnderTest } from '../../scenario-runner/index.ts';
import { exercisesFor, lackOf, reachedArrows, type Exercise } from '../../scenario-search/index.ts';
import { checkDiagrams, playScenario, type Run, type RunOptions } from './run.ts';

interface Context {
  readonly system: SystemUnderTest;
  readonly loaded: LoadedSpecs;
  readonly options: RunOptions;
}

/**
 * Plays the scenario again with the operations that its diagrams still need. A run that exercises every diagram is
 * returned as it is, and so is a run of the user's own scenario.
 */
export async function withExercises(context: Context, run: Run, signal: AbortSignal): ReturnType<typeof playScenario> {
  const { system, options } = context;
  const lacks = new Map(wantedExercises(context, run).map((one) => [one, lackOf(one, system, options.level)]));
  // Each round but the last leaves out one operation that the API rejected.
  for (;;) {
    const added = [...lacks.keys()].filter((one) => lacks.get(one) === undefined);
    if (added.length === 0) return { ...run, lacks };
    const steps = [...run.scenario.steps, ...added.flatMap((one) => one.steps)];
    const longer = await playScenario(system, { ...run.scenario, steps }, options, signal);
    if ('played' in longer) return { ...longer, omissions: run.omissions, lacks };
    const owners = [...run.scenario.steps.map(() => undefined), ...added.flatMap((one) => one.steps.map(() => one))];
    const rejected = owners.find((_, index) => index === longer.step);
    if (rejected === undefined) return longer;
    lacks.set(rejected, `${rejected.operation}, which the system rejected at ${longer.message}`);
  }
}

function wantedExercises({ loaded, options }: Context, { played }: Run): readonly Exercise[] {
  if (options.scenario !== undefined || played.broken.length > 0 || hasErrors(played.diagnostics)) return [];
  const { verdicts, skipped } = checkDiagrams(loaded, played);
  return loaded.specs.flatMap(({ contract }, at) => (skipped.has(contract) ? [] : neededBy(contract, verdicts[at])));
}

function neededBy(contract: Contract | undefined, verdict: SpecVerdict | undefined): readonly Exercise[] {
  if (contract === undefined || verdict === undefined) return [];
  return ['vacuous', 'conforms'].includes(verdict.outcome) ? exercisesFor(contract, reachedArrows(verdict)) : [];
}

/** Says which operation the diagram needs and the system lacks. */
export function withLack(verdict: SpecVerdict, contract: Contract | undefined, { lacks }: Run): SpecVerdict {
  const lacking = neededBy(contract, verdict).flatMap((one) => lacks?.get(one) ?? []);
  if (lacking.length === 0) return verdict;
  const reason = `this diagram needs ${lacking.join(', or ')}`;
  return verdict.outcome === 'vacuous'
    ? { ...verdict, reason }
    : withNotes(verdict, [{ kind: 'refused-operation', text: reason }]);
}
