import { MASK } from '../../../core/base/secrets/index.ts';
import { expressionFor, isNamingKey, isOfOneMessage, isTransport, nameFor } from '../attributes.ts';
import type { CallNode, CallTree } from './call-tree.ts';
import type { Mapping } from './problem.ts';

/** A parameter that identifies the instance. */
interface KeyParameter {
  readonly kind: 'parameter';
  readonly name: string;
  /** A CEL expression for the attribute that holds it, if any. */
  readonly from: string | null;
  /** The token that holds it, for each node whose label does. */
  readonly positions: ReadonlyMap<CallNode, number>;
  readonly values: number;
}

/** How the checker separates concurrent runs. */
export type InstanceKey =
  | KeyParameter
  | { readonly kind: 'traceId' }
  /** The requests of a flow share the values with these names. Without names, any ID joins them. */
  | { readonly kind: 'join'; readonly names: readonly string[] }
  | { readonly kind: 'none' };

/** A place in the events of one node that may hold the key: a token position or an attribute name. */
interface Slot {
  readonly node: CallNode;
  readonly entry: CallNode;
  readonly place: number | string;
  readonly values: ReadonlySet<string>;
}

const PARAMETERS_TRIED = 2;
const SLOTS_MAX = 300;

/** The ways to identify an instance that are worth verifying, in order of preference. */
export function instanceKeys(tree: CallTree, { choices }: Mapping): readonly InstanceKey[] {
  const messages = choices.filter((choice) => choice.kind === 'message');
  const hasTraceIds = messages.every(({ node }) =>
    node.events.every((event) => tree.events[event]?.traceId !== undefined),
  );
  const isOneRequest = new Set(messages.map(({ seen }) => seen.entry)).size === 1;
  if (hasTraceIds && isOneRequest) return [{ kind: 'traceId' }];
  const slots = messages.flatMap(({ node, seen }) => slotsOf(tree, node, seen.entry)).slice(0, SLOTS_MAX);
  const parameters = groupsOf(slots)
    // If there are trace IDs, a parameter is worth trying only if it links requests to several entry points.
    .filter((group) => !hasTraceIds || reach(group) > 1)
    .filter((group) => !group.some(({ place }) => isOfOneMessage(String(place), tree.events)))
    .slice(0, PARAMETERS_TRIED)
    .map((group) => parameterOf(tree, group));
  return hasTraceIds ? [{ kind: 'traceId' }, ...parameters] : [...parameters, { kind: 'none' }];
}

function slotsOf({ events, shapes, roots }: CallTree, node: CallNode, entry: CallNode): readonly Slot[] {
  const places = new Map<number | string, Set<string>>();
  for (const event of node.events) {
    for (const [at, { text, variable }] of shapes[event]?.tokens.entries() ?? [])
      if (variable !== undefined && !text.includes(MASK)) places.getOrInsertComputed(at, () => new Set()).add(text);
    for (const [name, value] of Object.entries(events[event]?.attributes ?? {}))
      if (!isTransport(name) && (typeof value === 'string' || isNamingKey(name)))
        places.getOrInsertComputed(name, () => new Set()).add(String(value));
  }
  const requests = new Set(node.events.map((event) => roots[event])).size;
  return [...places]
    .filter(([place, { size }]) => size <= requests && size * 5 >= requests && (size > 1 || typeof place === 'number'))
    .map(([place, values]) => ({ node, entry, place, values }));
}

const reach = (group: readonly Slot[]): number => new Set(group.map(({ entry }) => entry)).size;

/** Groups the slots that hold the same values. The group that links the most entry points comes first. */
function groupsOf(slots: readonly Slot[]): readonly (readonly Slot[])[] {
  const groups: Slot[][] = [];
  for (const slot of slots.toSorted((a, b) => b.values.size - a.values.size)) {
    const group = groups.find(([first]) => [...slot.values].every((value) => first?.values.has(value)));
    if (group === undefined) groups.push([slot]);
    else group.push(slot);
  }
  // Drop a group that has a single value at a single entry point, since that may just be a constant.
  return groups
    .filter((group) => reach(group) > 1 || (group[0]?.values.size ?? 0) > 1)
    .sort((a, b) => reach(b) - reach(a));
}

function parameterOf({ events }: CallTree, group: readonly Slot[]): KeyParameter {
  const attribute = group.map(({ place }) => place).find((place) => typeof place === 'string');
  const tokens = group.flatMap(({ node, place }) => (typeof place === 'number' ? [[node, place] as const] : []));
  return {
    kind: 'parameter',
    name: attribute === undefined ? 'id' : nameFor(attribute),
    from: attribute === undefined ? null : expressionFor(attribute, events),
    positions: new Map(tokens.reverse()),
    values: group[0]?.values.size ?? 0,
  };
}

/** The ID attribute that the most entry points have, if at least two do. */
export function sharedIdAttribute({ nodes, events }: CallTree): string | undefined {
  const counts = new Map<string, number>();
  for (const node of nodes.filter(({ parent }) => parent === null))
    for (const name of Object.keys(events[node.events[0] ?? -1]?.attributes ?? {}))
      if (isNamingKey(name) && !isTransport(name)) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].filter(([, count]) => count > 1).sort((a, b) => b[1] - a[1])[0]?.[0];
}
