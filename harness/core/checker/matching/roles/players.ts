/** Gives each node the fewest roles that explain its drawn messages. */
import { append } from '../../../base/collections/index.ts';
import type { ContractMessage } from '../../../contract/index.ts';
import type { Candidate } from './candidates.ts';
import type { Route } from './routes.ts';

/** A node in the role of an absent participant. */
export interface Player {
  readonly node: Candidate;
  /** The participant's messages that the node has. */
  readonly messages: ReadonlySet<number>;
  /** Another participant has the same messages, so only the order of the trace chose this one. */
  readonly isTied: boolean;
}

/** By participant: the messages that one text, sent or received by a node, may be. */
type Sighting = ReadonlyMap<number | null, readonly number[]>;

export interface Casting {
  /** By participant, in the order in which they first appear. */
  readonly players: ReadonlyMap<number, readonly Player[]>;
  /** By participant: the messages that some node has which may be it. */
  readonly shown: ReadonlyMap<number | null, ReadonlySet<number>>;
}

/** A proxy sends the same `INVITE` as its caller, so a node's role follows from all its messages together. */
export function castPlayers(candidates: readonly Candidate[], routes: readonly Route[]): Casting {
  const sightings = sightingsOf(candidates, routes);
  const all = [...sightings.values()].flatMap((own) => [...own.values()]);
  const lifelines = new Set(all.flatMap((one) => [...one.keys()]));
  const shown = new Map(Array.from(lifelines, (lifeline) => [lifeline, messagesOf(all, lifeline)]));
  const players = new Map<number, Player[]>();
  for (const [node, own] of sightings) {
    let open = [...own.values()].filter((one) => !node.known.some((lifeline) => one.has(lifeline)));
    while (open.length > 0) {
      const [lifeline, ...tied] = bestRoles(node, open, { players, shown });
      if (lifeline === undefined) throw new Error('A node is sighted only in the roles that it may have.');
      const isTied = open.some((one) => one.has(lifeline) && tied.some((other) => one.has(other)));
      append(players, lifeline, { node, messages: messagesOf([...own.values()], lifeline), isTied });
      open = open.filter((one) => !one.has(lifeline));
    }
  }
  return { players, shown };
}

const messagesOf = (sightings: readonly Sighting[], lifeline: number | null): Set<number> =>
  new Set(sightings.flatMap((one) => one.get(lifeline) ?? []));

/** The roles that explain most, and of those the ones that lack least. The one with the fewest players comes first. */
function bestRoles(node: Candidate, open: readonly Sighting[], { players, shown }: Casting): number[] {
  const explained = (lifeline: number): number => open.filter((one) => one.has(lifeline)).length;
  const lacking = (lifeline: number): number => new Set(shown.get(lifeline)).size - messagesOf(open, lifeline).size;
  const taken = (lifeline: number): number => (players.get(lifeline) ?? []).length;
  const fullest = withMost([...node.reasons.keys()], explained);
  return withMost(fullest, (lifeline) => -lacking(lifeline)).sort((one, other) => taken(one) - taken(other));
}

function withMost(lifelines: readonly number[], scoreOf: (lifeline: number) => number): number[] {
  const most = Math.max(...lifelines.map(scoreOf));
  return lifelines.filter((lifeline) => scoreOf(lifeline) === most);
}

const ENDS = ['from', 'to'] as const;

/** The distinct sightings of each node that has any. */
function sightingsOf(
  candidates: readonly Candidate[],
  routes: readonly Route[],
): Map<Candidate, Map<string, Sighting>> {
  const byName = new Map(candidates.map((node) => [node.name, node]));
  const nodeNamed = (name: string): Candidate => byName.get(name) ?? noSuchNode();
  const sightings = new Map<Candidate, Map<string, Sighting>>();
  for (const route of routes) {
    const messages = route.messages.filter((one) => ENDS.every((end) => mayBe(nodeNamed(route[end]), one[end])));
    for (const end of ENDS.filter((one) => messages.some((message) => message[one] !== null))) {
      const own = sightings.getOrInsertComputed(nodeNamed(route[end]), () => new Map<string, Sighting>());
      own.set(`${end} ${messages.map(({ index }) => index).join()}`, sightingOf(messages, end));
    }
  }
  return sightings;
}

function noSuchNode(): never {
  throw new Error('Candidates and routes come from the same events.');
}

/** A found or lost message has no participant at one end. */
const mayBe = ({ known, reasons }: Candidate, lifeline: number | null): boolean =>
  lifeline === null || known.includes(lifeline) || reasons.has(lifeline);

function sightingOf(messages: readonly ContractMessage[], end: 'from' | 'to'): Sighting {
  const byLifeline = new Map<number | null, number[]>();
  for (const message of messages) append(byLifeline, message[end], message.index);
  return byLifeline;
}
