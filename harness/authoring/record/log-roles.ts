/** Names the nodes of a plain log by what they do in each run, so that one diagram holds for any of them. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { familyOf, isBlank } from '../../core/checker/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { Grouped } from './groups.ts';
import { mapEvents } from './log-runs.ts';

/** The participants of a run, in the order in which they appear. */
const ROLES = ['Initiator', 'Responder', 'Partner', 'Delegate', 'Assistant', 'Observer'];

/**
 * `vault-a` and `vault-b` become `vault`. Addresses, and peers that talk to each other, get one role if they enter their
 * run by the same message from the same participant. Each event must have a trace ID.
 */
export function withRoleNames(trace: Trace): Grouped {
  const lasting = lastingNames(trace);
  const runs = new Map<string | undefined, { readonly entry: string; readonly names: Map<string, string> }>();
  const entrances = new Map<string, Map<string, number>>();
  const groups = new Set<string>();
  const renamed = mapEvents(trace, (event) => {
    const { entry, names } = runs.getOrInsertComputed(event.traceId, () => ({
      entry: event.label,
      names: new Map<string, string>(),
    }));
    const places = entrances.getOrInsertComputed(entry, () => new Map<string, number>());
    const nameOf = (node: string, entrance: string): string =>
      names.getOrInsertComputed(node, () => {
        const place = places.getOrInsertComputed(entrance, () => places.size);
        const name = lasting.get(node) ?? ROLES[place] ?? `Role ${place + 1}`;
        if ([...names.values()].includes(name)) groups.add(name);
        return name;
      });
    const from = nameOf(event.from, event.label);
    return { ...event, from, to: nameOf(event.to, `${from}\n${event.label}`) };
  });
  return { trace: renamed, names: [...groups] };
}

/** The participant of each node that is the same one in every run. */
function lastingNames({ events }: Trace): ReadonlyMap<string, string> {
  const nodes = [...new Set(events.flatMap(({ event }) => [event.from, event.to]))].filter((name) => !isBlank(name));
  const arePeers = (family: readonly string[]): boolean =>
    events.some(({ event: { from, to } }) => from !== to && family.includes(from) && family.includes(to));
  const nameOf = (node: string): string => familyOf(node) ?? node;
  return new Map(
    groupsOf(nodes, nameOf)
      .filter((family) => !arePeers(family))
      .flatMap((family) => family.map((node) => [node, family.length > 1 ? nameOf(node) : node])),
  );
}
