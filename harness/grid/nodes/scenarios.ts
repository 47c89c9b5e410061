/** The scenarios of a system of nodes, and their IDs, such as `backup=3,clients=2/primary:backup-3=200`. */
import { counted } from '../../core/base/text/index.ts';
import type { SlowLink } from '../../report/index.ts';
import { delayCount, delaysText, PLAIN, type Schedule } from '../schedules.ts';
import { DELAY_MAX_MS, entriesIn, entryText, invalidId, withValue } from '../ids.ts';
import type { Place } from '../types.ts';
import { faultId, faultText, faultWithId, listsFaults, placeText, type Fault } from './faults/fault.ts';
import type { Point } from './faults/points.ts';
import { UNKNOWN_SENDER, type End } from './proxy-types.ts';
import { CLIENT, nameOf, NODES_MAX, type System } from './system.ts';
import { holdId, holdText, holdWithId, isHoldId, type Hold } from './wire/hold.ts';

/** By the ID of a role: its number of nodes. */
export type Counts = Readonly<Record<string, number>>;

/** One square of the grid. With an `order` in its schedule, only one message in four is late. */
export interface NodeSquare {
  readonly counts: Counts;
  readonly clients: number;
  /** The time between the starts of two clients. */
  readonly gapMs: number;
  readonly schedule: Schedule;
  /** The route between two participants that it slows, for one member or for all. */
  readonly slowRoute?: string;
  /** The scenarios that the same nodes play before it. */
  readonly earlier?: readonly NodeSquare[];
  /** They are played on new nodes, one after the other, each with its own clients. */
  readonly faults?: readonly Fault[];
  readonly hold?: Hold | undefined;
}

/** A scenario of a system of nodes. `steps` are in words. */
export interface NodeScenario {
  readonly name: string;
  /** The number of nodes of the participants that have a count. */
  readonly counts: readonly number[];
  readonly steps: readonly string[];
  /** With faults: which node met each, and what the clients got. */
  readonly struck?: readonly string[];
  readonly answers?: string;
  /** With a hold: the links on which its arrow waited. */
  readonly held?: readonly SlowLink[];
}

const CLIENTS_MAX = 200;
const EARLIER_MAX = 1000;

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

const clientsText = ({ clients, gapMs }: NodeSquare): string =>
  gapMs > 0 ? `a stream of ${clients} clients` : `${counted(clients, 'client')}${clients > 1 ? ' at once' : ''}`;

const nodeCount = ({ counts }: NodeSquare, system: System): number =>
  countedRoles(system).reduce((sum, { id }) => sum + Number(counts[id]), 0);

/** One client, without delays. */
export const plainSquare = (counts: Counts): NodeSquare => ({ counts, clients: 1, gapMs: 0, schedule: PLAIN });
export const isPlain = ({ clients, schedule }: NodeSquare): boolean => clients === 1 && schedule === PLAIN;
const requestsIn = (squares: readonly NodeSquare[]): number => squares.reduce((sum, { clients }) => sum + clients, 0);

/** The square with these faults. Its column is named after their kinds. */
export const withFaults = (counts: Counts, faults: readonly Fault[], schedule = PLAIN): NodeSquare => ({
  ...plainSquare(counts),
  faults,
  schedule: { ...schedule, name: faults.map(({ kind }) => kind).join(', then ') },
});

/** One client, while an arrow is held. Its column is named after the hold. */
export const withHold = (counts: Counts, hold: Hold): NodeSquare => ({
  ...plainSquare(counts),
  hold,
  schedule: { ...PLAIN, name: holdText(hold) },
});

/** `after 30 requests`, or nothing on new nodes. */
function historyTexts({ earlier = [] }: NodeSquare): readonly string[] {
  const scenarios = earlier.every(isPlain) ? '' : ` in ${counted(earlier.length, 'scenario')}`;
  return earlier.length === 0 ? [] : [`after ${counted(requestsIn(earlier), 'request')}${scenarios}`];
}

export const placeOf = (square: NodeSquare, system: System): Place => ({
  id: idOf(square, system),
  operation: square.faults?.map(placeText).join(', then ') ?? [clientsText(square), ...historyTexts(square)].join(', '),
  replicas: countedRoles(system)
    .map(({ id }) => square.counts[id])
    .join(' + '),
  schedule: square.schedule,
  size: { steps: square.clients, replicas: nodeCount(square, system) },
  hasOverlap: square.clients > 1,
  history: historyTexts(square)[0],
  faultCount: square.faults?.length,
  isHeld: square.hold && true,
});

export function scenarioOf(square: NodeSquare, system: System): NodeScenario {
  const { counts, gapMs, schedule, faults } = square;
  const nodes = (roles: System['roles']): readonly string[] =>
    roles.map(({ id, participant }) => `${counts[id]} × ${participant}`);
  const start = `start ${nodes(system.roles).join(', ')}`;
  if (faults !== undefined) {
    const name = [...nodes(countedRoles(system)), faults.map(faultText).join(', then ')].join(', ');
    return { name, counts: [nodeCount(square, system)], steps: [start] };
  }
  const timing =
    schedule.order === undefined && delayCount(schedule) > 0 ? `slow ${delaysText(schedule)}` : schedule.name;
  const run = `run ${clientsText(square)}${gapMs > 0 ? `, one every ${gapMs} ms` : ''}`;
  return {
    name: [...nodes(countedRoles(system)), clientsText(square), timing, ...historyTexts(square)].join(', '),
    counts: [nodeCount(square, system)],
    steps: [start, [run, ...historyTexts(square)].join(', ')],
  };
}

/** A failure may need only the number of requests, one after another, or else the very scenarios before it. */
export function withHistory(square: NodeSquare, earlier: readonly NodeSquare[]): readonly NodeSquare[] {
  const plain = plainSquare(square.counts);
  const length = Math.min(requestsIn([...earlier, square]) - 1, EARLIER_MAX);
  const byNumber = length === 0 ? [] : [{ ...plain, earlier: Array.from({ length }, () => plain) }];
  const isOnlyNumber = earlier.length === 0 || [...earlier, square].every(isPlain);
  return isOnlyNumber ? byNumber : [...byNumber, { ...square, earlier }];
}

/** The square with its slow member replaced by one that messages did reach. Undefined if there is none. */
export function withOtherMember(
  square: NodeSquare,
  routes: readonly string[],
  nodes: readonly End[],
): NodeSquare | undefined {
  const { schedule } = square;
  const [[slow, ms] = ['', 0]] = Object.entries(schedule.delaysMs);
  const ends = slow.split(':');
  const alternatives = ends.flatMap((end, at) => {
    const role = nodes.find(({ name }) => name === end)?.role;
    return nodes.filter((node) => node.role === role).map(({ name }) => ends.with(at, name).join(':'));
  });
  const other = alternatives.find((route) => routes.includes(route));
  return other === undefined ? undefined : { ...square, schedule: { ...schedule, delaysMs: { [other]: ms } } };
}

/** Says all that a replay needs. Earlier scenarios come first, each before a `+`, unless they are only a number of requests. */
export function idOf(square: NodeSquare, system: System): string {
  const { counts, clients, gapMs, schedule, earlier = [], faults = [], hold } = square;
  if (!earlier.every(isPlain))
    return [...earlier, square].map((one) => idOf({ ...one, earlier: [] }, system)).join('+');
  const row = [
    ...countedRoles(system).map(({ id }) => [id, counts[id]] as const),
    ['clients', clients] as const,
    ['every', gapMs || undefined] as const,
    ['after', earlier.length || undefined] as const,
  ];
  const timing = [...Object.entries(schedule.delaysMs), ['order', schedule.order] as const];
  return [row, timing]
    .map((entries) =>
      entries
        .filter(([, value]) => value !== undefined)
        .map(entryText)
        .join(),
    )
    .concat(faults.map(faultId).join(), hold === undefined ? '' : holdId(hold))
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
export function squareOf(id: string, system: System, points: readonly Point[]): NodeSquare {
  const at = id.lastIndexOf('/');
  if (isHoldId(id.slice(at + 1))) {
    const square = squareWithHistory(at < 0 ? 'clients=1' : id.slice(0, at), system, points);
    return { ...withHold(square.counts, holdWithId(id.slice(at + 1), points)), earlier: square.earlier ?? [] };
  }
  if (!listsFaults(id.slice(at + 1)) || id.includes('+')) return squareWithHistory(id, system, points);
  const faults = id
    .slice(at + 1)
    .split(',')
    .map((one) => faultWithId(one, system.roles, points));
  const { counts, schedule } = singleSquareOf(at < 0 ? 'clients=1' : id.slice(0, at), system);
  return withFaults(counts, faults, schedule);
}

function squareWithHistory(id: string, system: System, points: readonly Point[]): NodeSquare {
  const parts = id.split('+');
  const square = singleSquareOf(String(parts.pop()), system);
  const earlier = [
    ...parts.map((part) => (part.includes('hold:') ? squareOf(part, system, points) : singleSquareOf(part, system))),
    ...(square.earlier ?? []),
  ];
  if (earlier.length > EARLIER_MAX) throw invalidId(`at most ${EARLIER_MAX} scenarios may come before another`);
  if (earlier.some(({ counts }) => JSON.stringify(counts) !== JSON.stringify(square.counts)))
    throw invalidId('scenarios that are joined by "+" must have the same counts');
  return { ...square, earlier };
}

function singleSquareOf(id: string, system: System): NodeSquare {
  const [rowText = '', ...timingTexts] = id.split('/');
  const {
    clients = 1,
    every = 0,
    after = 0,
    ...named
  } = Object.fromEntries(entriesIn(rowText, DELAY_MAX_MS).map(withValue));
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
    ...Object.keys(delays).flatMap((route) =>
      route.split(':').filter((end) => ![CLIENT, UNKNOWN_SENDER.name, ...ends].includes(end)),
    ),
  ];
  if (unknown.length > 0) throw invalidId(`the system has no "${unknown.join('", "')}"`);
  if (clients > CLIENTS_MAX || Object.values(counts).some((count) => count > NODES_MAX))
    throw invalidId(`a scenario has at most ${CLIENTS_MAX} clients, and ${NODES_MAX} nodes of each participant`);
  const earlier = Array.from({ length: after }, () => plainSquare(counts));
  return { counts, clients, gapMs: every, schedule: scheduleWith(delays, order), earlier };
}
