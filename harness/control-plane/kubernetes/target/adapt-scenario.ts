import type { Scenario, StartOptions, Step } from '../../scenario-runner/index.ts';

/** A scenario that needs only the API, and one sentence for each part that was left out. */
export interface AdaptedScenario {
  readonly scenario: Scenario;
  readonly omissions: readonly string[];
}

/** Takes the place of an omitted step, so that the later steps keep their numbers. */
const NO_OPERATION: Step = { do: 'wait', ms: 0 };

/** Removes the parts of a scenario that need control over the target's processes. */
export function adaptScenario(scenario: Scenario): AdaptedScenario {
  const { start, steps } = scenario;
  const omissions = ignoredOptions(start).map((key) => `start.${key} was ignored: the target is already running`);
  const paused = new Set<string>();
  const adapted = steps.map((step, index): Step => {
    const omit = (reason: string, replacement: Step): Step => {
      omissions.push(`step ${index + 1} (${step.do}) was not performed: ${reason}`);
      return replacement;
    };
    if (step.do === 'pause') paused.add(step.component);
    if (step.do === 'resume') paused.delete(step.component);
    if (step.do === 'pause' || step.do === 'resume')
      return omit(`the target's ${step.component} cannot be controlled through the API`, NO_OPERATION);
    if (step.do === 'fault') return omit('faults need a simulated system', NO_OPERATION);
    if (step.do !== 'await' || paused.size === 0) return step;
    return omit('its pod counts assume a paused component, so the run waited for the cluster to settle instead', {
      do: 'settle',
    });
  });
  const plain = { nodes: start.nodes, dispatch: start.dispatch, replyDelaysMs: [], watchDelaysMs: [], mutants: [] };
  return { scenario: { ...scenario, start: plain, steps: adapted }, omissions };
}

function ignoredOptions(start: StartOptions): readonly string[] {
  const keys = ['replyDelaysMs', 'watchDelaysMs', 'mutants', 'latencyMs', 'choices'] as const;
  return keys.filter((key) => Object.keys(start[key] ?? {}).length > 0);
}
