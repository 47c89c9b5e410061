import { groupsOf } from '../../core/base/collections/index.ts';
import { arrowsOfEvents } from '../../checking/driver/index.ts';
import { foldName, type Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { fanOutTargets } from './fan-out.ts';
import { groupEvents, type CallNode } from './align/call-tree.ts';
import { likenessOfNames } from './align/name-similarity.ts';

/** Groups of traced names that are one participant (`worker-1`, `worker-2`), keyed by the first name of each group. */
export type Pools = ReadonlyMap<string, readonly string[]>;

/** At most this many names are compared. */
const NAMES_MAX = 1_000;
const ALIKE = 0.5;

/**
 * Finds the pools: names that a binding lists for one participant, `peers` (see `matchedPeers`), and names that differ only in a number or ID, are
 * not drawn individually, and exchange messages of the same form.
 */
export function poolsOf(contract: Contract, trace: Trace, peers: readonly (readonly string[])[] = []): Pools {
  const { lifelines } = contract;
  const names = namesIn(trace);
  const drawn = lifelines.map(({ traced }) => new Set(traced.map(({ name }) => foldName(name))));
  const drawnFor = (name: string): number => drawn.filter((own) => own.has(foldName(name))).length;
  const listed = lifelines.map(({ traced }, lifeline) =>
    traced.some(({ when }) => when !== undefined)
      ? []
      : names.filter((name) => drawn[lifeline]?.has(foldName(name)) === true && drawnFor(name) === 1),
  );
  // If two lifelines resemble the stem of some names, the diagram may draw the replicas individually, so they form no pool.
  const isDrawnOnce = ([first = '']: readonly string[]): boolean =>
    lifelines.filter(({ label }) => likenessOfNames(label, foldName(stemOf(first))) >= ALIKE).length < 2;
  const alike = alikeNodes(
    trace,
    names.filter((one) => drawnFor(one) === 0),
  ).filter(isDrawnOnce);
  const replicas = [...listed, ...peers, ...alike].filter((own) => own.length > 1);
  const targets = fanOutTargets(contract, trace).filter((name) => !replicas.flat().includes(name));
  const pools = targets.length > 1 ? [...replicas, targets] : replicas;
  return new Map(pools.flatMap((own) => (own[0] === undefined ? [] : [[own[0], own] as const])));
}

/** The groups of names that differ only in a number or ID, and exchange messages of the same form. */
export function alikeNodes(trace: Trace, names = namesIn(trace)): string[][] {
  const suffixed = names.filter((name) => stemOf(name).length >= 2 && stemOf(name) !== name);
  const groups = groupsOf(suffixed, (name) => foldName(stemOf(name))).filter(({ length }) => length > 1);
  const nodes = groups.length === 0 ? [] : groupEvents(trace.events.map(({ event }) => event));
  return groups.filter((own) => doTheSame(own, nodes));
}

/** `worker-*`, if the names differ only in their suffixes. */
export function poolPattern(names: readonly string[]): string | undefined {
  const patterns = new Set(
    names.map((name) =>
      stemOf(name) === name ? '' : `${name.slice(0, stemOf(name).length + 1).replace(/\d$/u, '')}*`,
    ),
  );
  return patterns.size === 1 && !patterns.has('') ? [...patterns][0] : undefined;
}

/**
 * For each participant, the untraced receivers of the calls that its arrows match without a binding. One server may
 * have several names, such as those of its gRPC services.
 */
export function matchedPeers(contract: Contract, trace: Trace): readonly (readonly string[])[] {
  const peers = new Map<string | null | undefined, Set<string>>();
  for (const [at, [arrow]] of arrowsOfEvents(contract, trace).entries()) {
    const event = trace.events[at]?.event;
    if (arrow === undefined || event?.kind !== 'call' || event.span?.receiver.aliases === undefined) continue;
    peers.getOrInsertComputed(contract.drawn[arrow]?.to, () => new Set()).add(event.to);
  }
  const all = [...peers.values()];
  // A name that two participants share, such as `postgresql`, belongs to neither.
  return all.map((own) => [...own].filter((name) => all.every((other) => other === own || !other.has(name))));
}

/** Renames every member of a pool (see `Pools`) to the pool's first name. */
export function withPools(trace: Trace, pools: Pools): Trace {
  if (pools.size === 0) return trace;
  const speakers = new Map([...pools].flatMap(([first, own]) => own.map((name) => [name, first] as const)));
  const speakerFor = (name: string): string => speakers.get(name) ?? name;
  return {
    ...trace,
    events: trace.events.map((sourced) => {
      const { from, to } = sourced.event;
      return { ...sourced, event: { ...sourced.event, from: speakerFor(from), to: speakerFor(to) } };
    }),
  };
}

function namesIn({ events }: Trace): readonly string[] {
  const names = new Set<string>();
  for (const { event } of events) {
    if (names.size >= NAMES_MAX) break;
    names.add(event.from).add(event.to);
  }
  return [...names];
}

/** Strips an instance suffix: `worker-2`, `worker2` and `worker-7f9c6-x2x4z` all become `worker`. */
function stemOf(name: string): string {
  const stem = name.replace(/(?:[-_.:](?=[^-_.:]*\d)[0-9a-z]+)+$/iu, '');
  return stem === name ? name.replace(/\d+$/u, '') : stem;
}

/** Whether each name shares at least one form of message with the first. */
function doTheSame([first = '', ...others]: readonly string[], nodes: readonly CallNode[]): boolean {
  const formsOf = (name: string): readonly string[] =>
    nodes.flatMap(({ from, to, kind, text }) =>
      [from, to].flatMap((end, side) => (end === name ? [`${side} ${kind} ${text}`] : [])),
    );
  const own = new Set(formsOf(first));
  return others.every((name) => formsOf(name).some((form) => own.has(form)));
}
