/** The timing of a scenario. */

/** The delays and the delivery order of one scenario. */
export interface Schedule {
  /** The heading of its column. */
  readonly name: string;
  /** By route: a channel of a simulation, or `Sender:Receiver` on a server. */
  readonly delaysMs: Readonly<Record<string, number>>;
  /** The seed of the order in which messages overtake each other, and in a simulation of the node count. A server has none. */
  readonly order?: number | undefined;
}

export const PLAIN: Schedule = { name: 'no delays', delaysMs: {} };

/** `Docker → Kubelet`. */
export const routeName = (route: string): string => route.replace(':', ' → ');

/** `Docker → Kubelet 150 ms, Etcd → ApiServer 3 ms`. */
export const delaysText = ({ delaysMs }: Schedule): string =>
  Object.entries(delaysMs)
    .map(([route, ms]) => `${routeName(route)} ${ms} ms`)
    .join(', ');

/** The number of routes that it delays. */
export const delayCount = ({ delaysMs }: Schedule): number => Object.keys(delaysMs).length;
