/** Groups the requests of a diagram by the object that a run is about. */
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import { did, kindOf, lineageOf, type ApiObject, type ObjectRequest } from './objects.ts';
import type { Flow } from '../../../core/contract/index.ts';

/** A request as one of the messages that it matches. */
export interface Candidate extends ObjectRequest {
  readonly matched: MatchedEvent;
  readonly message: number;
}

/** By the object of a run. `undefined` has the requests about objects that show no owner. */
export type Families = ReadonlyMap<ApiObject | undefined, readonly Candidate[]>;

/** Finds the object of the run that a request belongs to. */
export type RootFinder = (request: ObjectRequest) => ApiObject | undefined;

/**
 * A run is about the opening object, or about one of its owners if that brings in more arrows: the replacement of a
 * deleted pod belongs to its StatefulSet.
 */
export function chooseRoots(candidates: readonly Candidate[], flow: Flow, all: readonly ApiObject[]): RootFinder {
  const opening = candidates.filter(({ message }) => message === flow.start).flatMap(({ object }) => lineageOf(object));
  const copies = copiesIn(candidates, flow);
  const choices = [...new Set(opening.map(kindOf))].map((kind) => {
    const rootOf = rootFinder(all.filter((one) => kindOf(one) === kind && !copies.has(one)));
    return { rootOf, reach: reachOf(familiesOf(candidates, rootOf), flow) };
  });
  return choices.sort((one, other) => other.reach - one.reach)[0]?.rootOf ?? rootFinder([]);
}

/** If the user's request opens a run, an object that the operator is drawn to create opens none, whatever its kind. */
function copiesIn(candidates: readonly Candidate[], { operator, steps, start = -1 }: Flow): ReadonlySet<ApiObject> {
  const callers = operator?.isShared === false && steps[start]?.isInput === true ? operator.callers : [];
  const creations = candidates.filter(
    (one) => callers.includes(one.caller) && did(one, 'create') && !did(one, 'failed'),
  );
  return new Set(creations.map(({ object }) => object));
}

/** A request about an object whose owner is in no run is left out. */
export function familiesOf(candidates: readonly Candidate[], rootOf: RootFinder): Families {
  const families = Map.groupBy(candidates, rootOf);
  const strays = (families.get(undefined) ?? []).filter(({ object }) => object.owner === undefined);
  return families.set(undefined, strays);
}

/** The most messages that one family has through owner references. What precedes the user's request is not due to it. */
function reachOf(families: Families, { start, steps }: Flow): number {
  let most = 0;
  for (const [root, own] of families) {
    const owned = own.filter(({ object }) => lineageOf(object).some((one) => one === root));
    const opening = owned.find(({ message }) => message === start);
    if (opening === undefined) continue;
    const due = steps[opening.message]?.isInput === true ? owned.slice(owned.indexOf(opening)) : owned;
    most = Math.max(most, new Set(due.map(({ message }) => message)).size);
  }
  return most;
}

/** An object goes with its owner, its Namespace, the object that it mentions, or the run that created its Namespace. */
function rootFinder(roots: readonly ApiObject[]): RootFinder {
  const isRoot = new Set<ApiObject | undefined>(roots);
  const byName = Map.groupBy(
    roots.filter(({ exists }) => exists),
    ({ name }) => name,
  );
  const known = new Map<ApiObject, readonly ApiObject[]>();
  const rootOf: RootFinder = ({ object, index }) => {
    const lineage = lineageOf(object);
    const [top = object] = lineage.slice(-1);
    const named = (): readonly ApiObject[] => known.getOrInsertComputed(top, () => rootsNamedBy(top, byName));
    const creation = object.home?.changes.find((one) => did(one, 'create'));
    return (
      [object.home, ...lineage].findLast((one) => isRoot.has(one)) ??
      named().findLast(({ since }) => since <= index) ??
      (creation && rootOf(creation))
    );
  };
  return rootOf;
}

/**
 * An object in another namespace can have no owner, and a Secret is logged without one. It goes with the object whose
 * name is in its labels, its name or its namespace. The longest name counts: `shop-eu-tls` is not of `shop`.
 */
function rootsNamedBy(object: ApiObject, byName: ReadonlyMap<string, readonly ApiObject[]>): readonly ApiObject[] {
  const mentioned = [...object.mentions, ...stretchesOf(object.name)].sort((one, other) => other.length - one.length);
  for (const name of [...mentioned, ...stretchesOf(object.namespace)].filter(Boolean)) {
    const roots = byName.get(name) ?? [];
    const near = roots.filter(({ namespace }) => namespace === object.namespace || mentioned.includes(namespace));
    const found = near.length > 0 ? near : roots;
    const isOwnNamespace = near.length > 0 && !mentioned.includes(name);
    if (!isOwnNamespace && isUnambiguous(found)) return found;
  }
  return [];
}

/** Objects of one name can be told apart by time if no two of them exist at once. */
function isUnambiguous(objects: readonly ApiObject[]): boolean {
  const isGoneBefore = (one: ApiObject, { since }: ApiObject): boolean =>
    one.changes.some((change) => did(change, 'delete') && change.index < since);
  const overlaps = (next: ApiObject, at: number): boolean =>
    objects.slice(Math.max(0, at - 1), at).some((one) => one.namespace !== next.namespace && !isGoneBefore(one, next));
  return objects.length > 0 && !objects.some(overlaps);
}

/** Each run of whole parts of a name, the longest first: `a-b` has `a-b`, `a` and `b`. */
function stretchesOf(name: string): readonly string[] {
  const parts = name.split(/[-.:]/);
  return parts
    .flatMap((_, start) => parts.slice(start).map((__, length) => parts.slice(start, start + length + 1).join('-')))
    .sort((one, other) => other.length - one.length);
}
