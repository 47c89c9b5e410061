/** The scenarios of a system of nodes, and their IDs, such as `backup=3,clients=2/primary:backup-3=200`. */
import { counted } from '../../../core/base/text/index.ts';
import { delaysText, PLAIN, type Schedule } from '../schedules.ts';
import { DELAY_MAX_MS, entriesIn, entryText, invalid, withValue } from '../squares.ts';
import type { NodeScenario } from '../types.ts';
import { CLIENT, nameOf, NODES_MAX, type System } from './system.ts';

/** By the ID of a role: its number of nodes. */
export type Counts = Readonly<Record<string, number>>;

/** One square of the grid. With an `order` in its schedule, only one message in four is late. */
export interface NodeSquare {
  readonly counts: Counts;
  readonly clients: number;
  /** The time between the starts of two clients. */
  readonly gapMs: number;
  readonly schedule: Schedule;
}

const CLIENTS_MAX = 200;

/** Each role's counts with the others at their smallest, and all growing together. The smallest come first. */
export function sizesOf({ roles }: System): readonly Counts[] {
  const at = (indexOf: (role: number) => number): Counts =>
    Object.fromEntries(roles.map(({ id, counts }, role) => [id, Number(counts[indexOf(role)] ?? counts.at(-1))]));
  const sizes = roles.flatMap(({ counts }, varied) =>
    counts.flatMap((_, step) => [at((role) => (role === varied ? step : 0)), at(() => step)]),
  );
  return [...new Map(sizes.map((size) => [JSON.stringify(size), size])).values()].sort(
    (one, other) => totalOf(one) - totalOf(other),
  );
}

const totalOf = (counts: Counts): number => Object.values(counts).reduce((sum, count) => sum + count, 0);

const countedRoles = ({ roles }: System): System['roles'] => roles.filter(({ count }) => count !== undefined);

/** The heading of a square's group of rows. */
export const operationOf = ({ clients, gapMs }: NodeSquare): string =>
  gapMs > 0 ? `a stream of ${clients} clients` : `${counted(clients, 'client')}${clients > 1 ? ' at once' : ''}`;

/** The counts of the roles that have one: `3`, or `3 + 2`. */
export const replicasOf = ({ counts }: NodeSquare, system: System): string =>
  countedRoles(system)
    .map(({ id }) => counts[id])
    .join(' + ');

export function scenarioOf(square: NodeSquare, system: System): NodeScenario {
  const { counts, clients, gapMs, schedule } = square;
  const nodes = (roles: System['roles']): readonly string[] =>
    roles.map(({ id, participant }) => `${counts[id]} × ${participant}`);
  const timing = schedule.order === undefined && schedule !== PLAIN ? `slow ${delaysText(schedule)}` : schedule.name;
  return {
    name: [...nodes(countedRoles(system)), operationOf(square), timing].join(', '),
    counts: [countedRoles(system).reduce((sum, { id }) => sum + Number(counts[id]), 0)],
    clients,
    steps: [
      `start ${nodes(system.roles).join(', ')}`,
      `run ${operationOf(square)}${gapMs > 0 ? `, one every ${gapMs} ms` : ''}`,
    ],
  };
}

/** Says all that a replay needs. */
export function idOf({ counts, clients, gapMs, schedule }: NodeSquare, system: System): string {
  const row = [
    ...countedRoles(system).map(({ id }) => [id, counts[id]] as const),
    ['clients', clients] as const,
    ['every', gapMs || undefined] as const,
  ];
  const timing = [...Object.entries(schedule.delaysMs), ['order', schedule.order] as const];
  return [row, timing]
    .map((entries) =>
      entries
        .filter(([, value]) => value !== undefined)
        .map(entryText)
        .join(),
    )
    .filter((text) => text !== '')
    .join('/');
}

/** The schedule with those of the delays that are not 0. */
export function scheduleWith(delays: Schedule['delaysMs'], order?: number): Schedule {
  const delaysMs = Object.fromEntries(Object.entries(delays).filter(([, ms]) => ms > 0));
  if (Object.keys(delaysMs).length === 0) return PLAIN;
  const longest = Math.max(...Object.values(delaysMs));
  return {
    name: order === undefined ? 'other delays' : `one message in four up to ${longest} ms late`,
    delaysMs,
    order,
  };
}

/** The square with this ID. Throws `FuzzError` if there is none. */
export function squareOf(id: string, system: System): NodeSquare {
  const [rowText = '', ...timingTexts] = id.split('/');
  const { clients = 1, every = 0, ...named } = Object.fromEntries(entriesIn(rowText, DELAY_MAX_MS).map(withValue));
  const { order, ...delays } = Object.fromEntries(
    timingTexts.flatMap((text) => entriesIn(text, DELAY_MAX_MS)).map(withValue),
  );
  const counts = { ...sizesOf(system)[0], ...named };
  const ends = system.roles.flatMap((role) => [
    role.id,
    ...Array.from({ length: Number(counts[role.id]) }, (_, at) => nameOf(role, at + 1)),
  ]);
  const unknown = [
    ...Object.keys(named).filter((name) => !countedRoles(system).some((role) => role.id === name)),
    ...Object.keys(delays).flatMap((route) => route.split(':').filter((end) => end !== CLIENT && !ends.includes(end))),
  ];
  if (unknown.length > 0) throw invalid(`the system has no "${unknown.join('", "')}"`);
  if (clients > CLIENTS_MAX || Object.values(counts).some((count) => count > NODES_MAX))
    throw invalid(`a scenario has at most ${CLIENTS_MAX} clients, and ${NODES_MAX} nodes of each participant`);
  return { counts, clients, gapMs: every, schedule: scheduleWith(delays, order) };
}
