/** The squares of a system of nodes, smallest first. Each stage is played for every count before the next begins. */
import { PLAIN, type Schedule } from '../schedules.ts';
import { scheduleWith, type Counts, type NodeSquare } from './scenarios.ts';
import { CLIENT, nameOf, type System } from './system.ts';

/** One kind of scenario. `routes` are those that the messages of a cluster of this size have taken. */
export interface Stage {
  readonly name: string;
  readonly squaresOf: (counts: Counts, routes: ReadonlySet<string>) => readonly NodeSquare[];
}

export interface StageOptions {
  readonly seed: number;
  /** The delays of a slow route, the shortest first. */
  readonly delaysMs: readonly number[];
  /** The sizes that get each slow route. */
  readonly slowed: readonly Counts[];
}

const OVERLAPS = [2, 5];
const STREAM_CLIENTS = 24;
const STREAM_DELAYS = 2;

/** The routes between participants, among those that messages have taken. A slow client shows only in its own log. */
export function routesAmong(taken: ReadonlySet<string>, { roles, client }: System): readonly string[] {
  const ends = [...roles.map(({ id }) => id), ...(client.trace === undefined ? [] : [CLIENT])];
  return ends.flatMap((from) => ends.map((to) => `${from}:${to}`)).filter((route) => taken.has(route));
}

/** The numbers of clients that start together. */
export const overlapsOf = ({ client: { count = Infinity } }: System): readonly number[] => [
  ...new Set([1, ...OVERLAPS].map((clients) => Math.min(clients, count))),
];

export function stagesOf(system: System, { seed, delaysMs, slowed }: StageOptions): readonly Stage[] {
  const square = (counts: Counts, clients: number, schedule: Schedule): NodeSquare => ({
    counts,
    clients,
    gapMs: 0,
    schedule,
  });
  const slow = delaysMs.map((ms): Stage => ({
    name: `each route ${ms} ms slow`,
    squaresOf: (counts, taken) =>
      (slowed.includes(counts) ? routesAmong(taken, system) : [])
        .flatMap((route) => slowSchedules(route, ms, { counts, taken, system }))
        .map((schedule) => square(counts, 1, schedule)),
  }));
  // A constant delay keeps the order of a link's messages. So in a stream, only some are late.
  const streams = delaysMs.slice(0, STREAM_DELAYS).map((ms): Stage => ({
    name: `a stream of clients, with one message in four ${ms} ms late`,
    squaresOf(counts, taken) {
      const schedule = scheduleWith(
        Object.fromEntries(routesAmong(taken, system).map((route) => [route, ms])),
        seed % 10_000,
      );
      const clients = Math.min(STREAM_CLIENTS, system.client.count ?? Infinity);
      return clients > 1 ? [{ counts, clients, gapMs: Math.ceil(ms / 2), schedule }] : [];
    },
  }));
  const plain = overlapsOf(system).map((clients): Stage => ({
    name: clients === 1 ? 'each count' : `${clients} clients at once`,
    squaresOf: (counts) => [square(counts, clients, PLAIN)],
  }));
  return [...plain, ...slow, ...streams];
}

/** A route is slow for the last member at each of its ends, and then for all. */
function slowSchedules(
  route: string,
  ms: number,
  { counts, taken, system }: { readonly counts: Counts; readonly taken: ReadonlySet<string>; readonly system: System },
): readonly Schedule[] {
  const ends = route.split(':');
  const schedule = (shown: readonly string[], own: readonly string[]): Schedule => ({
    name: `slow ${shown.join(' → ')} ${ms} ms`,
    delaysMs: { [own.join(':')]: ms },
  });
  const forOne = ends.flatMap((end, at) => {
    const role = system.roles.find(({ id }) => id === end && Number(counts[id]) > 1);
    const members = Array.from({ length: Number(counts[end]) }, (_, index) => (role ? nameOf(role, index + 1) : ''));
    const member = members.findLast((name) => taken.has(ends.with(at, name).join(':')));
    return member === undefined ? [] : [schedule(ends.with(at, `one ${end}`), ends.with(at, member))];
  });
  return [...forOne, schedule(ends, ends)];
}
