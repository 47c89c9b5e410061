import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { CHANNELS, play, type PlayOptions, type SystemUnderTest } from '../scenario-runner/index.ts';
import { startOf } from './schedules.ts';
import type { Simulator, Plane } from './types.ts';

const isRequest = (channel: string): boolean => channel.endsWith('.request');

/** The first failure is reported, and a request that is overtaken in flight is the hardest to follow, so requests come last. */
const ROUTES: readonly string[] = CHANNELS.toSorted((one, other) => Number(isRequest(one)) - Number(isRequest(other)));

/** Plays one scenario at a time, each on a new simulation. */
export const simulatorOf = (system: SystemUnderTest): Simulator => ({
  *playAll(scenarios, options) {
    for (const scenario of scenarios) yield play(system, scenario, options);
  },
});

/** The plane of a simulation, where a schedule is part of the scenario. */
export const simulatedPlane = (simulator: Simulator, { signal, ...options }: PlayOptions): Plane => ({
  isSimulated: true,
  async *play(scenarios, schedule) {
    const unknown = Object.keys(schedule.delaysMs).find((route) => !ROUTES.includes(route));
    if (unknown !== undefined)
      throw new FuzzError(`cannot replay: there is no channel ${unknown}`, `choose among ${ROUTES.join(', ')}`);
    // After an interruption, a scenario is played again only for the report.
    const limit = signal?.aborted === false ? { signal } : {};
    const scheduled = scenarios.map((one) => ({ ...one, start: { ...one.start, ...startOf(schedule) } }));
    for (const playing of simulator.playAll([...scheduled], { ...options, ...limit, areStepsValid: true })) {
      const played = await playing;
      const scenario = scheduled.shift();
      if (scenario === undefined) throw new Error('a simulator yields one result for each scenario');
      limit.signal?.throwIfAborted();
      if (played.kind === 'failed') throw new FuzzError(`${scenario.name}: ${played.message}`, played.hint);
      yield { scenario, played };
    }
  },
  routesOf: () => Promise.resolve(ROUTES),
  fixedTiming: () => undefined,
  async close() {
    await simulator.stop?.();
    return { notes: [] };
  },
});
