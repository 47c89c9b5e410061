/** Says which messages a scenario's delays apply to, so that the report can mark them. */
import type { SlowLink } from '../../../report/index.ts';
import type { AnyCell } from '../../grid/index.ts';
import { COMPONENTS, type ComponentName } from '../../scenario-runner/index.ts';

type Messages = Omit<SlowLink, 'ms'>;

const API = ['ApiServer'];
const PARTICIPANTS: Readonly<Record<ComponentName, readonly string[]>> = {
  scheduler: ['Scheduler'],
  kubelet: ['Kubelet'],
  'controller-manager': ['ControllerManager', 'ReplicaSetController', 'GarbageCollector'],
  'deployment-controller': ['DeploymentController'],
};

/** The messages on each channel of a simulation. */
const CHANNEL_MESSAGES: ReadonlyMap<string, Messages> = new Map<string, Messages>([
  ...COMPONENTS.flatMap((name): [string, Messages][] => [
    [`${name}.request`, { from: PARTICIPANTS[name], to: API }],
    [`${name}.reply`, { from: API, to: PARTICIPANTS[name], kind: 'reply' }],
    [`${name}.watch`, { from: API, to: PARTICIPANTS[name], kind: 'async' }],
  ]),
  ['store', { from: API, to: ['Etcd'] }],
  ['store.watch', { from: ['Etcd'], to: API, kind: 'async' }],
  ['runtime', { from: ['Kubelet'], to: ['Docker'] }],
  ['runtime.stop', { from: ['Kubelet'], to: ['Docker'], label: 'StopContainer' }],
]);

/** These pass on the store's notifications, so they show its delay in a diagram without the store. */
const WATCH_EVENTS: Messages = { from: API, to: Object.values(PARTICIPANTS).flat(), kind: 'async' };

/** The links that a scenario has delayed or held. */
export const slowLinksOf = (cell: AnyCell): readonly SlowLink[] => [
  ...delayedLinksOf(cell),
  ...('start' in cell.scenario ? [] : (cell.scenario.held ?? [])),
];

/** One link for each delay. On nodes, a schedule with an `order` delays only some messages. */
const delayedLinksOf = ({ schedule, scenario }: AnyCell): readonly SlowLink[] =>
  Object.entries(schedule.delaysMs).flatMap(([route, ms]) => {
    const ends = route.split(':');
    const messages = CHANNEL_MESSAGES.get(route) ?? { from: ends.slice(0, 1), to: ends.slice(1) };
    const link = { ...messages, ms, isOccasional: 'clients' in scenario && schedule.order !== undefined };
    return route === 'store.watch' ? [link, { ...WATCH_EVENTS, ms, isOccasional: true }] : link;
  });
