/** Groups requests by the values that they share, without a diagram to say where a run ends. */
import type { RequestSummary } from '../checker/index.ts';
import type { Request } from './discover.ts';
import type { EntryPoint } from './entry-points.ts';

/** A request, and its entry point unless no diagram draws it. An undrawn request may still connect others. */
export interface Visit extends RequestSummary {
  readonly request: Request;
  readonly entry: EntryPoint | undefined;
}

/** The requests of one run, in the order of their start. */
export type Group = readonly Visit[];

type Value = Visit['values'][number];

/** Fewer equal runs may be a coincidence. */
export const RUNS_MIN = 3;

export const entriesIn = (visits: Group): EntryPoint[] => [...new Set(visits.flatMap(({ entry }) => entry ?? []))];

/**
 * The runs of each flow. Cookies and tokens may outlive a run, so the requests are grouped both with and without them.
 * The grouping that connects the most entry points wins, and a grouping whose runs recur beats a grouping whose runs do
 * not.
 */
export function clustersOf(visits: Group): readonly (readonly Group[])[] {
  const { varies, isIssued, isReissued } = factsOf(visits);
  const choices: readonly ((value: Value) => boolean)[] = [
    (value) => varies(value) && !value.isAmbient,
    varies,
    (value) => varies(value) || isIssued(value),
  ];
  const groupings = choices.map((isChosen) =>
    byEntryPoints(groupsOf(visits, (one) => isChosen(one) && (one.isUnique || isIssued(one)) && !isReissued(one))),
  );
  const repeating = groupings.filter((clusters) => clusters.some(({ length }) => length >= RUNS_MIN));
  const reachOf = (clusters: readonly (readonly Group[])[]): number =>
    entriesIn(clusters.flat(2)).length - clusters.length / visits.length;
  return (repeating.length > 0 ? repeating : groupings).reduce((best, one) =>
    reachOf(one) > reachOf(best) ? one : best,
  );
}

/**
 * Tests on shared values. `isReissued`: one entry point returns the same value repeatedly, as with the signature of a
 * deleted cookie, so the value identifies no run.
 */
function factsOf(visits: Group): Record<'varies' | 'isIssued' | 'isReissued', (value: Value) => boolean> {
  const texts = new Map<string, Set<string>>();
  const issuers = new Map<string, Set<EntryPoint | undefined>>();
  const [known, reissued] = [new Set<string>(), new Set<string>()];
  for (const { values, entry } of visits) {
    for (const { name, text } of values) texts.set(name, (texts.get(name) ?? new Set<string>()).add(text));
    const sent = new Set(values.flatMap(({ text, isSent }) => (isSent ? [text] : [])));
    for (const text of new Set(values.map((value) => value.text))) {
      if (!known.has(text) && !sent.has(text)) issuers.set(text, new Set());
      known.add(text);
      if (sent.has(text)) continue;
      if (issuers.get(text)?.has(entry) === true) reissued.add(text);
      issuers.get(text)?.add(entry);
    }
  }
  return {
    varies: ({ name }) => (texts.get(name)?.size ?? 0) > 1,
    isIssued: ({ text }) => issuers.has(text),
    isReissued: ({ text }) => reissued.has(text),
  };
}

/**
 * The groups of two or more drawn requests that share values. A value in a response links its request only if no
 * earlier message had that value.
 */
function groupsOf(visits: Group, isChosen: (value: Value) => boolean): Group[] {
  const known = new Set<string>();
  const linksOf = ({ values }: Visit): string[] => {
    const texts = values.filter((one) => isChosen(one) && (one.isSent || !known.has(one.text))).map(({ text }) => text);
    for (const text of texts) known.add(text);
    return texts;
  };
  return connected(visits, linksOf)
    .map((group) => group.filter(({ entry }) => entry !== undefined))
    .filter(({ length }) => length > 1);
}

/** Groups that have an entry point in common are runs of one flow. */
const byEntryPoints = (groups: readonly Group[]): (readonly Group[])[] => connected(groups, entriesIn);

/** The connected components of items that share keys, each in the order of the items. */
function connected<Item>(items: readonly Item[], keysOf: (item: Item) => readonly unknown[]): Item[][] {
  const parents = items.map((_, at) => at);
  const rootOf = (start: number): number => {
    let at = start;
    while (parents[at] !== at) at = parents[at] = parents[parents[at] ?? at] ?? at;
    return at;
  };
  const owners = new Map<unknown, number>();
  for (const [at, item] of items.entries())
    for (const key of keysOf(item)) {
      parents[rootOf(at)] = rootOf(owners.get(key) ?? at);
      owners.set(key, at);
    }
  const components = new Map<number, Item[]>();
  for (const [at, item] of items.entries()) {
    const component = components.get(rootOf(at)) ?? [];
    components.set(rootOf(at), component);
    component.push(item);
  }
  return [...components.values()];
}
