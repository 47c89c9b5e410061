/** Scenarios in which one watch is down, so that its component acts on new objects with one cache out of date. */
import type { Scenario, Step } from '../scenario-runner/index.ts';
import { now, onOneNode, outsideEvents } from './openings.ts';
import type { Enumerated } from './target.ts';
import type { Window } from './windows.ts';

/** `Recreate` comes first, because it relies on counts from two controllers. */
const STRATEGIES = ['Recreate', 'RollingUpdate'] as const;
/** Long enough for the other watches to be back, or for the components to have reacted. */
const REACTION: Step = { do: 'wait', ms: 400 };
const OUTAGE_MS = 2_000;

/** Each watch among the windows is down while a Deployment is created, and while each outside event follows. */
export function staleCacheScenarios(windows: readonly Window[]): readonly Enumerated<Scenario>[] {
  const watches = windows.filter(({ request }) => request.startsWith('WATCH'));
  const distinct = new Map(watches.map((watch) => [`${watch.component} ${watch.request}`, watch]));
  return [...distinct.values()].flatMap(({ component, request }) =>
    STRATEGIES.flatMap((strategy, rank) => {
      const create: Step = { do: 'create', kind: 'deployment', name: 'front', replicas: 1, strategy };
      return outsideEvents({ setup: [], trigger: [create] }).map((event) => ({
        rank,
        scenario: onOneNode([
          { do: 'fault', fault: 'hold', channel: `${component}.request`, request, ms: OUTAGE_MS, skip: 0 },
          now({ fault: 'expire-watch-now', component }),
          REACTION,
          create,
          REACTION,
          ...event,
        ]),
      }));
    }),
  );
}
