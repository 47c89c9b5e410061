/** The routes that messages have taken, such as `store:cache` and `store:cache-2`. Only those can be made slow. */
import type { Contract } from '../../core/contract/index.ts';
import { PLAIN, routeName } from '../schedules.ts';
import { unproxiedLine } from '../unvaried.ts';
import { UNKNOWN_SENDER } from './proxy-types.ts';
import type { Counts, NodeSquare } from './scenarios.ts';
import { CLIENT, drawnRoutes, type System } from './system.ts';

export class TakenRoutes {
  readonly #system: System;
  /** By size and route: the fewest clients that took it without delays. Infinity if it needed a delay. */
  readonly #fewestClients = new Map<Counts, Map<string, number>>();

  constructor(system: System) {
    this.#system = system;
  }

  add({ counts, clients, schedule }: NodeSquare, routes: readonly string[]): void {
    const known = this.#fewestClients.getOrInsertComputed(counts, () => new Map<string, number>());
    const needed = schedule === PLAIN ? clients : Infinity;
    for (const route of routes) known.set(route, Math.min(needed, known.get(route) ?? Infinity));
  }

  /** Infinity if no scenario of this size took the route without delays. */
  clientsFor(route: string, counts: Counts): number {
    return this.#fewestClients.get(counts)?.get(route) ?? Infinity;
  }

  /** Those between participants, at one size or at any. A slow client shows only in its own log. */
  all(counts?: Counts): readonly string[] {
    const { roles, client } = this.#system;
    const ends = [...roles.map(({ id }) => id), UNKNOWN_SENDER.role, ...(client.trace === undefined ? [] : [CLIENT])];
    const taken = [...this.#fewestClients].filter(([size]) => size === (counts ?? size));
    return ends
      .flatMap((from) => ends.map((to) => `${from}:${to}`))
      .filter((route) => taken.some(([, routes]) => routes.has(route)));
  }

  /** One line for each drawn route between two participants that no proxy has seen. */
  unseen(contract: Contract): readonly string[] {
    const drawn = drawnRoutes(contract, this.#system)
      .filter(({ from, to }) => from !== undefined && to !== undefined && from !== to)
      .map(({ from, to }) => `${from}:${to}`);
    const seen = this.all();
    const lineFor = (route: string): string =>
      route.split(':').some((end) => seen.includes(`${UNKNOWN_SENDER.role}:${end}`))
        ? `slow ${routeName(route)} (the sender of a shared address is unknown, so messages were delayed by their receiver, as from "${UNKNOWN_SENDER.name}")`
        : unproxiedLine(route);
    return [...new Set(drawn)].filter((route) => !seen.includes(route)).map(lineFor);
  }
}
