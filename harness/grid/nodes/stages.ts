/** The squares of a system of nodes, smallest first. Each stage is played for every count before the next begins. */
import * as fc from 'fast-check';
import { FAULT_KINDS } from '../../core/trace/index.ts';
import { PLAIN, type Schedule } from '../schedules.ts';
import type { Stage, Variations } from '../workload.ts';
import type { FaultPlan } from './faults/plan.ts';
import { randomSquares } from './faults/random.ts';
import type { TakenRoutes } from './routes.ts';
import { plainSquare, scheduleWith, withFaults, withHold, type Counts, type NodeSquare } from './scenarios.ts';
import { nameOf, type System } from './system.ts';
import type { TraceChoice, TraceKind } from './wire/choice.ts';
import { SHORT_HOLD_MS } from './wire/hold.ts';
import { holdsAt, type HoldPlan } from './wire/plan.ts';

/** What the squares are chosen from. */
export interface Planning {
  readonly system: System;
  readonly sizes: readonly Counts[];
  /** The sizes that get each slow route. */
  readonly slowed: readonly Counts[];
  /** The delays of a slow route, the shortest first. */
  readonly delaysMs: readonly number[];
  readonly seed: number;
  /** The number of random scenarios of each kind. */
  readonly generated: number;
  readonly taken: TakenRoutes;
  readonly faults: FaultPlan;
  readonly holds: HoldPlan;
  /** How long the second hold of an arrow lasts. */
  readonly outageMs: number;
  readonly isQuick: boolean;
  /** One client is played several times, for a sync or a read. */
  readonly isRepeated: boolean;
  readonly choice: TraceChoice;
}

/** One kind of scenario. It has a stage for each of its values, such as each delay. */
interface Kind {
  readonly valuesOf: (planning: Planning) => readonly number[];
  readonly nameOf: (value: number, planning: Planning) => string;
  /** It is played only with this trace. */
  readonly needs?: TraceKind;
  /** Its faults may start a diagram that no client does. */
  readonly startsDiagrams?: true;
  readonly squaresOf: (value: number, counts: Counts, planning: Planning) => readonly NodeSquare[];
}

/** A sync in the background may fall into one run by chance. */
const PLAYS_IN_A_ROW = 5;
const OVERLAPS = [2, 5];
const STREAM_CLIENTS = 24;
const SHORT_DELAYS = 2;
const SHRINK_PLAYS_MAX = 12;
/** The short faults, and then those that last for the outage. */
const FAULT_STAGES = [FAULT_KINDS.slice(0, 2), FAULT_KINDS.slice(2)];

const wantedFaults = (stage: number, { system }: Planning): readonly string[] =>
  (FAULT_STAGES[stage] ?? []).filter((kind) => system.roles.some(({ survives }) => survives.includes(kind)));

const KINDS: readonly Kind[] = [
  { valuesOf: () => [1], nameOf: () => 'each count', squaresOf: (_, counts) => [plainSquare(counts)] },
  {
    valuesOf: ({ isRepeated }) => (isRepeated ? [PLAYS_IN_A_ROW] : []),
    nameOf: (plays) => `${plays} clients in a row`,
    squaresOf: (plays, counts) => [
      { ...plainSquare(counts), earlier: Array.from({ length: plays - 1 }, () => plainSquare(counts)) },
    ],
  },
  {
    needs: 'wire',
    valuesOf: ({ outageMs }) => [...new Set([SHORT_HOLD_MS, outageMs])],
    nameOf: (ms) => `each arrow held for ${ms} ms`,
    squaresOf: holdSquares,
  },
  {
    needs: 'wire',
    valuesOf: ({ system: { read }, outageMs }) => (read === undefined || read.eventually === true ? [] : [outageMs]),
    nameOf: () => 'a read while one member is behind',
    squaresOf: lagSquares,
  },
  {
    valuesOf: (planning) => overlapsOf(planning).slice(1),
    nameOf: (clients) => `${clients} clients at once`,
    squaresOf: (clients, counts, planning) =>
      clients > clientsMaxOf(planning) ? [] : [{ counts, clients, gapMs: 0, schedule: PLAIN }],
  },
  {
    needs: 'logs',
    valuesOf: ({ delaysMs }) => delaysMs,
    nameOf: (ms) => `each route ${ms} ms slow`,
    squaresOf: slowSquares,
  },
  {
    valuesOf: ({ delaysMs }) => delaysMs.slice(0, SHORT_DELAYS),
    nameOf: (ms) => `a stream of clients, with one message in four ${ms} ms late`,
    squaresOf: streamSquares,
  },
  {
    valuesOf: (planning) => [...FAULT_STAGES.keys()].filter((at) => wantedFaults(at, planning).length > 0),
    nameOf: (at, planning) => `faults: ${wantedFaults(at, planning).join(' and ')}`,
    startsDiagrams: true,
    squaresOf: (at, counts, { faults }) =>
      faults.faultsOf(FAULT_STAGES[at] ?? [], counts).map((one) => withFaults(counts, [one])),
  },
  {
    valuesOf: ({ faults, generated }) => (faults.isWanted ? [generated] : []),
    nameOf: () => 'two faults in a row, and delays',
    squaresOf: (count, counts, { faults, taken, delaysMs, seed }) =>
      randomSquares(counts, faults.faultsOf(FAULT_KINDS, counts), {
        ...{ count, seed },
        ...{ routes: taken.all(counts), delayMs: Number(delaysMs[0]) },
      }),
  },
];

/** All diagrams get the same squares. */
export function stagesOf(planning: Planning): readonly Stage<NodeSquare>[] {
  const { choice, sizes } = planning;
  const fits = ({ needs }: Kind): boolean => needs === undefined || needs === (choice.kind ?? needs);
  return KINDS.filter(fits).flatMap((kind) =>
    kind.valuesOf(planning).map((value) => ({
      name: kind.nameOf(value, planning),
      startsDiagrams: kind.startsDiagrams,
      squaresFor: () => (fits(kind) ? sizes.flatMap((counts) => kind.squaresOf(value, counts, planning)) : []),
    })),
  );
}

const clientsMaxOf = ({ system, holds }: Planning): number =>
  holds.needsClientsAlone ? 1 : (system.client.count ?? Infinity);

/** The numbers of clients that start together. */
const overlapsOf = (planning: Planning): readonly number[] => [
  ...new Set([1, ...OVERLAPS].map((clients) => Math.min(clients, clientsMaxOf(planning)))),
];

/** The delays of streams and random scenarios. On the wire, a longer one could cause a time-out that no hold explains. */
const shortDelaysOf = ({ delaysMs, choice }: Planning): readonly number[] =>
  delaysMs.slice(0, choice.kind === 'wire' ? 1 : SHORT_DELAYS);

/** A long hold looks for a time-out, which any members show. The hold of a reply shows that of its request too. */
function holdSquares(ms: number, counts: Counts, { holds, slowed, isQuick }: Planning): readonly NodeSquare[] {
  const places = holds.placesAt(counts).filter(({ isAwaited }) => isAwaited);
  if (ms === SHORT_HOLD_MS) return places.flatMap((place) => holdsAt(place, ms)).map((hold) => withHold(counts, hold));
  const chosen = slowed.includes(counts) ? places.filter(({ hasReply }) => !(isQuick && hasReply)) : [];
  return chosen.map(({ point }) => withHold(counts, { point, members: 'first', ms }));
}

/** The client gets its answer, and is read back while one member is behind. */
function lagSquares(ms: number, counts: Counts, { holds }: Planning): readonly NodeSquare[] {
  return holds
    .placesAt(counts)
    .filter(({ mayLag }) => mayLag)
    .map(({ point }) => withHold(counts, { point, members: 'one', ms }));
}

/** A route is slow for one member at each of its ends, and then for all. It gets as many clients as it took to reach it. */
function slowSquares(ms: number, counts: Counts, { system, slowed, taken }: Planning): readonly NodeSquare[] {
  const routes = slowed.includes(counts) ? taken.all(counts) : [];
  return routes.flatMap((slowRoute) => {
    const [ends, clients] = [slowRoute.split(':'), taken.clientsFor(slowRoute, counts)];
    const square = (shown: readonly string[], own: readonly string[]): NodeSquare => ({
      ...{ counts, clients, gapMs: 0, slowRoute },
      schedule: { name: `slow ${shown.join(' → ')} ${ms} ms`, delaysMs: { [own.join(':')]: ms } },
    });
    const forOne = ends.flatMap((end, at) => {
      const role = system.roles.find(({ id }) => id === end && Number(counts[id]) > 1);
      const members = Array.from({ length: Number(counts[end]) }, (_, index) => (role ? nameOf(role, index + 1) : ''));
      const member = members.findLast((name) => taken.clientsFor(ends.with(at, name).join(':'), counts) === clients);
      return member === undefined ? [] : [square(ends.with(at, `one ${end}`), ends.with(at, member))];
    });
    return clients === Infinity ? [] : [...forOne, square(ends, ends)];
  });
}

/** A constant delay keeps the order of a link's messages. So in a stream, only some are late. */
function streamSquares(ms: number, counts: Counts, planning: Planning): readonly NodeSquare[] {
  const { seed, taken } = planning;
  const schedule = scheduleWith(Object.fromEntries(taken.all(counts).map((route) => [route, ms])), seed % 10_000);
  const clients = Math.min(STREAM_CLIENTS, clientsMaxOf(planning));
  return clients > 1 && shortDelaysOf(planning).includes(ms)
    ? [{ counts, clients, gapMs: Math.ceil(ms / 2), schedule }]
    : [];
}

type Choice = [counts: Counts, clients: number, delaysMs: Schedule['delaysMs']];

/** With `failing`, its clients stay as they are. */
export function variationsOf(planning: Planning, failing: NodeSquare | undefined): Variations<NodeSquare, Choice> {
  const { sizes, delaysMs, taken } = planning;
  const overlaps = overlapsOf(planning);
  const anyDelay = fc.constantFrom(0, 0, ...shortDelaysOf(planning));
  const byRoute = <Value>(valueOf: (route: string) => Value): Record<string, Value> =>
    Object.fromEntries(taken.all().map((route) => [route, valueOf(route)]));
  const anyDelays = fc.record(
    byRoute(() => anyDelay),
    { noNullPrototype: true },
  );
  return {
    choices: fc.tuple(fc.constantFrom(...sizes), fc.constantFrom(...overlaps), anyDelays),
    first: [
      failing?.counts ?? sizes.at(-1) ?? {},
      Math.max(...overlaps),
      byRoute((route) => failing?.schedule.delaysMs[route] ?? Number(delaysMs[0])),
    ],
    shrinkPlaysMax: SHRINK_PLAYS_MAX,
    squareOf: ([counts, clients, delays]) => ({
      ...{ clients, gapMs: 0, ...failing, counts },
      schedule: scheduleWith(delays, failing?.schedule.order),
    }),
  };
}
