/** Gives every message about an object the names of that object's owners. */
import { isNamed, kindNamed, objectKey, type Message, type Names } from './message.ts';

/** Completes `names`. */
export function addOwners(messages: readonly Message[]): void {
  const named = messages.filter(isNamed);
  const byObject = Map.groupBy(named, objectKey);
  const families = new Map<string, Names>();
  /** By object, with the most recently mentioned last. */
  const workloads = new Map<string, Names>();
  for (const message of named) {
    const key = objectKey(message);
    const names = families.get(key) ?? familyOf(message, byObject.get(key) ?? [], workloads);
    families.set(key, names);
    message.names = names;
    if (names.pod !== undefined) continue;
    workloads.delete(key);
    workloads.set(key, names);
  }
}

/** The owner is a field, or the workload with the longest name that begins the object's name, or the latest workload. */
function familyOf(first: Message, own: readonly Message[], workloads: ReadonlyMap<string, Names>): Names {
  const recorded = own.reduce((all: Names, { names }) => ({ ...names, ...all }), {});
  const kind = kindNamed(recorded);
  if (kind === undefined || kind === 'deployment') return recorded;
  const { [kind]: name = '', ...owners } = recorded;
  if (own.some(({ route, action }) => route === 'user>api' && action === 'create')) return { [kind]: name };
  if (kindNamed(owners) !== undefined) return { ...ownersOf(owners, workloads), ...recorded };
  const possible = [...workloads.values()].filter((workload) => kindNamed(workload) !== kind);
  return { ...(prefixOwner(name, possible) ?? latestOwner(first, possible)), ...recorded };
}

/** A Deployment's ReplicaSet may have no events of its own. */
const ownersOf = (names: Names, workloads: ReadonlyMap<string, Names>): Names | undefined =>
  workloads.get(objectKey({ names })) ??
  prefixOwner(
    nameOf(names),
    [...workloads.values()].filter(({ replicaset }) => replicaset === undefined),
  );

const nameOf = ({ deployment, replicaset = deployment }: Names): string => String(replicaset);

const prefixOwner = (name: string, workloads: readonly Names[]): Names | undefined =>
  workloads
    .filter((workload) => name.startsWith(nameOf(workload)) && /^[-_.]/.test(name.slice(nameOf(workload).length)))
    .sort((one, other) => nameOf(one).length - nameOf(other).length)
    .at(-1);

const latestOwner = ({ from }: Message, workloads: readonly Names[]): Names | undefined =>
  from.name === 'ReplicaSetController'
    ? (workloads.findLast((one) => 'replicaset' in one) ?? workloads.at(-1))
    : workloads.at(-1);

/** A pod that is created under the name of a deleted one is another pod. The second `web-0` becomes `web-0.2`. */
export function separateNamesakes(messages: readonly Message[]): void {
  for (const [pod, own] of Map.groupBy(messages, ({ names }) => names.pod)) {
    if (pod === undefined) continue;
    let generation = 1;
    let isDeleted = false;
    for (const message of own) {
      if (message.action === 'create' && isDeleted) generation++;
      if (['create', 'delete'].includes(String(message.action))) isDeleted = message.action === 'delete';
      if (generation > 1) message.names = { ...message.names, pod: `${pod}.${generation}` };
    }
  }
}

/** An API server may store a Deployment's new pods by itself. Such a write follows from the user's latest request. */
export function addOwnWrites(messages: readonly Message[]): void {
  const requests = new Map<string, Message>();
  const seenPods = new Set<string | undefined>();
  for (const message of messages) {
    const { deployment, pod } = message.names;
    if (deployment === undefined) continue;
    if (message.route === 'user>api' && pod === undefined) requests.set(deployment, message);
    if (message.action === 'persist' && !seenPods.has(pod)) message.cause ??= requests.get(deployment);
    seenPods.add(pod);
  }
}
