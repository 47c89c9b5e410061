import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { CHANNELS, play, type PlayOptions, type SystemUnderTest } from '../scenario-runner/index.ts';
import { startOf } from './schedules.ts';
import type { Stage } from './types.ts';

const isRequest = (channel: string): boolean => channel.endsWith('.request');

/** The first failure is reported, and a request that is overtaken in flight is the hardest to follow, so requests come last. */
const ROUTES: readonly string[] = CHANNELS.toSorted((one, other) => Number(isRequest(one)) - Number(isRequest(other)));

/** Plays each scenario on a new simulation. */
export const simulatedStage = (system: SystemUnderTest, { signal, ...options }: PlayOptions): Stage => ({
  isSimulated: true,
  async *play(scenarios, schedule) {
    const unknown = Object.keys(schedule.delaysMs).find((route) => !ROUTES.includes(route));
    if (unknown !== undefined)
      throw new FuzzError(`cannot replay: there is no channel ${unknown}`, `choose among ${ROUTES.join(', ')}`);
    // After an interruption, a scenario is played again only for the report.
    const limit = signal?.aborted === false ? { signal } : {};
    for (const written of scenarios) {
      const scenario = { ...written, start: { ...written.start, ...startOf(schedule) } };
      const played = await play(system, scenario, { ...options, ...limit, areStepsValid: true });
      limit.signal?.throwIfAborted();
      if (played.kind === 'failed') throw new FuzzError(`${scenario.name}: ${played.message}`, played.hint);
      yield { scenario, played };
    }
  },
  routesOf: () => Promise.resolve(ROUTES),
  close: () => Promise.resolve({ notes: [] }),
});
