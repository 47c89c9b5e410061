/**
 * Scenarios for the short windows that random timings rarely hit. A window is a request of a component, as an
 * undisturbed run shows it. A scenario holds that request or its reply, plays one outside event, and releases it.
 */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import type { ComponentName, Scenario, Step } from '../scenario-runner/index.ts';
import { requestPattern } from './event-kinds.ts';
import { onOneNode, outsideEvents, type Opening } from './openings.ts';
import type { Enumerated } from './target.ts';

/** A request that a component sent after the trigger of an opening. */
export interface Window {
  readonly opening: Opening;
  /** The sender, the request and the situation, without the names of objects. */
  readonly name: string;
  readonly component: ComponentName;
  readonly request: string;
  /** The number of such requests by the component between the trigger and this one. */
  readonly skip: number;
  readonly afterMs: number;
}

/** The opening without any fault. */
export const undisturbed = ({ setup, trigger }: Opening): Scenario => onOneNode([...setup, ...trigger]);

const COMPONENT_OF: Readonly<Record<string, ComponentName>> = {
  Scheduler: 'scheduler',
  Kubelet: 'kubelet',
  DeploymentController: 'deployment-controller',
};

const componentOf = ({ from }: TraceEvent): ComponentName => COMPONENT_OF[from] ?? 'controller-manager';
const isOfComponent = ({ kind, from }: TraceEvent): boolean =>
  kind === 'call' && from !== 'User' && from !== 'ApiServer';

/** Plays the opening with and without its trigger. The runs are equal up to that, so all later requests are its windows. */
export async function windowsOf(
  opening: Opening,
  play: (scenario: Scenario) => Promise<Trace>,
): Promise<readonly Window[]> {
  const callsOf = ({ events }: Trace): TraceEvent[] => events.map(({ event }) => event).filter(isOfComponent);
  const before = await play({ ...onOneNode([]), steps: opening.setup });
  const requests = callsOf(await play(undisturbed(opening))).slice(callsOf(before).length);
  const triggerTime = before.events.at(-1)?.event.time ?? 0;
  return requests.map((event, index) => {
    const [component, request] = [componentOf(event), requestPattern(event)];
    const isSame = (other: TraceEvent): boolean =>
      componentOf(other) === component && requestPattern(other) === request;
    // A write of a pod's status means something else in each phase.
    const phase = request.endsWith('/status') ? event.attributes?.['k8s.pod.phase'] : undefined;
    return {
      opening,
      name: [event.from, request, phase, opening.situation].filter(Boolean).join(' '),
      component,
      request,
      skip: requests.slice(0, index).filter(isSame).length,
      afterMs: Math.max(0, (event.time ?? 0) - triggerTime),
    };
  });
}

/** Long enough for every component to have reacted to a change. */
const REACTION_MS = 400;
/** A message is held while the trigger takes effect, and then the outside event. */
const HOLD_MS = 3 * REACTION_MS;

/** What a request does. A watch and a call to the runtime have no reply that could be lost. */
type Access = 'write' | 'read' | 'watch' | 'runtime';

interface Disturbance {
  readonly held: 'request' | 'reply';
  readonly fails?: true;
  /** Scenarios of a lower rank are played first. The default number of runs covers rank 0. */
  readonly ranks: Readonly<Partial<Record<Access, number>>>;
  /** The steps while the message is held. */
  readonly around?: (event: readonly Step[], component: ComponentName) => readonly Step[];
}

const DISTURBANCES: readonly Disturbance[] = [
  // The request has taken effect, and its sender will act on an answer that is out of date.
  { held: 'reply', ranks: { write: 0, read: 0, runtime: 0, watch: 1 } },
  // The request fails just after the event, so its retry is the first to meet the new state.
  { held: 'request', fails: true, ranks: { write: 0, read: 1, runtime: 1, watch: 2 } },
  // The request was made for the old state, and arrives in the new one.
  { held: 'request', ranks: { write: 1, read: 2, runtime: 1, watch: 0 } },
  { held: 'reply', fails: true, ranks: { write: 2, read: 2 } },
  // The component has seen the failure, and a pause stretches its back-off.
  {
    held: 'request',
    fails: true,
    ranks: { write: 2 },
    around: (event, component) => [
      { do: 'pause', component },
      { do: 'wait', ms: HOLD_MS },
      ...event,
      { do: 'wait', ms: REACTION_MS },
      { do: 'resume', component },
    ],
  },
];

function accessOf({ request }: Window): Access {
  if (!request.includes('/')) return 'runtime';
  if (request.startsWith('WATCH')) return 'watch';
  return request.startsWith('GET') ? 'read' : 'write';
}

/** The scenarios that disturb the first window of each name, once for each outside event. */
export function windowScenarios(windows: readonly Window[]): readonly Enumerated<Scenario>[] {
  const firsts = windows.filter((window) => windows.find(({ name }) => name === window.name) === window);
  return firsts.flatMap((window) =>
    DISTURBANCES.flatMap((disturbance) => {
      const rank = disturbance.ranks[accessOf(window)];
      if (rank === undefined) return [];
      const listed = (event: readonly Step[], own: number): Enumerated<Scenario> => ({
        scenario: disturbed(window, disturbance, event),
        rank: own,
        window: window.name,
      });
      const meetings = outsideEvents(window.opening).map((event) => listed(event, rank));
      // A failure needs no outside event to show a bug, and an event may repair what the failure has broken.
      return disturbance.fails === true && disturbance.around === undefined ? [listed([], 0), ...meetings] : meetings;
    }),
  );
}

function disturbed(window: Window, { held, fails, around }: Disturbance, event: readonly Step[]): Scenario {
  const { opening, component, request, skip, afterMs } = window;
  return onOneNode([
    ...opening.setup,
    {
      do: 'fault',
      fault: 'hold',
      channel: `${component}.${held}`,
      request,
      ms: HOLD_MS,
      ...(fails && { fails }),
      skip,
    },
    ...opening.trigger,
    { do: 'wait', ms: Math.min(60_000, afterMs + REACTION_MS) },
    ...(around?.(event, component) ?? event),
  ]);
}
