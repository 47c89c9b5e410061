import { getOrCompute } from '../../../harness/core/base/collections/index.ts';
import { play, type Played, type Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/simulation/index.ts';

/** A scenario that was played to its end, or until it got stuck. */
export interface Run {
  readonly scenario: Scenario;
  readonly played: Extract<Played, { kind: 'played' }>;
}

/** Plays scenarios on the simulated reference. Each is played once, however many diagrams ask for it. */
export class Simulator {
  readonly #runs = new Map<string, Promise<Run>>();

  run(scenario: Scenario): Promise<Run> {
    return getOrCompute(this.#runs, JSON.stringify([scenario.start, scenario.steps]), async () => {
      const played = await play(system, scenario, { areStepsValid: true });
      if (played.kind === 'failed') throw new Error(`${scenario.name}: ${played.message}`);
      return { scenario, played };
    });
  }

  runs(): Promise<readonly Run[]> {
    return Promise.all(this.#runs.values());
  }
}

/** Why the run did not end, and the invariants that it broke. */
export const problemsOf = ({ stuck, broken }: Run['played']): readonly string[] =>
  stuck === null ? broken.map(({ invariant, message }) => `${invariant}: ${message}`) : [`stuck: ${stuck}`];
