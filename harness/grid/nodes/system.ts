/** A system as a config describes it: the commands of its nodes, and of its client. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { foldName, lifelineNamed, type Contract, type Lifeline } from '../../core/contract/index.ts';
import { FAULT_KINDS, WIRE_CLIENT, type FaultKind } from '../../core/trace/index.ts';
import type { ClientSettings, GridNodes, ListSettings, NodeSettings, ReadSettings } from './config.ts';

/** A participant whose nodes are started. */
export interface Role extends NodeSettings {
  /** Its key under `nodes`. */
  readonly participant: string;
  /** The drawn participants that its nodes are. */
  readonly participants: readonly string[];
  /** Its name in a route and in a scenario's ID. */
  readonly id: string;
  /** The numbers of nodes to play. */
  readonly counts: readonly number[];
  /** The name of a node. A star stands for its index. */
  readonly pattern: string;
  /** The names that the binding lists for its nodes. They come before the pattern. */
  readonly names: readonly string[];
  readonly survives: readonly FaultKind[];
}

/** A system that fits its diagrams. */
export interface System {
  readonly roles: readonly Role[];
  readonly client: ClientSettings;
  readonly read: ReadSettings | undefined;
  readonly lists: ReadonlyMap<string, ListSettings>;
  readonly setup: string | undefined;
  readonly trace: GridNodes['trace'];
  readonly isFresh: boolean;
  /** The config says `addresses: shared`. A placeholder may imply that too. */
  readonly isShared: boolean;
  readonly folder: string;
  /** How long a node may need to get ready, and a client to end. */
  readonly waitMs: number;
}

/** The name of the clients in a route. */
export const CLIENT = WIRE_CLIENT;
const WAIT_MS = 20_000;
export const NODES_MAX = 30;

const withCommand = <Settings>(given: string | Settings): Settings | { readonly command: string } =>
  typeof given === 'string' ? { command: given } : given;

/** Throws `FuzzError` for a participant that no diagram has. */
export function systemOf(
  { nodes, client, read, setup, trace, faults = [], fresh = false, addresses, lists = {}, folder = '.' }: GridNodes,
  contracts: readonly Contract[],
  waitMs = WAIT_MS,
): System {
  const roles = Object.entries(nodes).map(([participant, given]) =>
    roleOf(participant, { faults, ...withCommand(given) }, contracts),
  );
  return {
    roles,
    client: withCommand(client),
    read: read === undefined ? undefined : withCommand(read),
    lists: new Map(Object.entries(lists)),
    setup,
    trace,
    isFresh: fresh,
    isShared: addresses === 'shared',
    folder,
    waitMs,
  };
}

function roleOf(participant: string, settings: NodeSettings, contracts: readonly Contract[]): Role {
  const participants = participantsOf(participant, settings, contracts);
  const id = participant.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-');
  const bound = participants
    .flatMap((name) => lifelineIn(contracts, name)?.traced ?? [])
    .find(({ name }) => /^[\w.-]*\*[\w.-]*$/.test(name));
  const pattern = settings.count === undefined ? id : (bound?.name ?? `${id}-*`);
  const [counts, survives] = [countsOf(participant, settings.count ?? 1), faultKindsOf(settings.faults)];
  const role = { ...settings, participant, participants, id, pattern, names: [], counts, survives };
  return { ...role, names: listedNamesOf(role, lifelineIn(contracts, participant)) };
}

/** A node's name is also that of its folder, and a part of a scenario's ID. */
const NODE_NAME = /^\w[\w.-]*$/;

/** None unless the binding has a name for each node, and the usual names would not fit it. */
function listedNamesOf(role: Role, lifeline: Lifeline | undefined): readonly string[] {
  if (role.count === undefined || role.roles !== undefined || lifeline === undefined) return [];
  const listed = [...new Set(lifeline.group?.listed ?? lifeline.traced.map(({ name }) => name))];
  const usual = Array.from({ length: Math.max(...role.counts) }, (_, at) => nameOf(role, at + 1));
  // With the participant's own name among them, they are other names for all of its nodes.
  const isMember = (name: string): boolean => NODE_NAME.test(name) && lifelineNamed([lifeline], name) < 0;
  const isComplete = listed.length >= Math.max(2, usual.length) && listed.every(isMember);
  return isComplete && !usual.every((name) => listed.includes(name)) ? listed : [];
}

const lifelineIn = (contracts: readonly Contract[], name: string): Lifeline | undefined =>
  contracts.flatMap(({ lifelines }) => lifelines[lifelineNamed(lifelines, name)] ?? [])[0];

/** With `roles`, the key need not be drawn itself. */
function participantsOf(key: string, { roles = [] }: NodeSettings, contracts: readonly Contract[]): readonly string[] {
  const isDrawn = (name: string): boolean => lifelineIn(contracts, name) !== undefined;
  const names = [...new Set(roles.length === 0 || isDrawn(key) ? [key, ...roles] : roles)];
  const unknown = names.find((name) => !isDrawn(name));
  if (unknown === undefined) return names;
  const lifelines = contracts.flatMap((contract) => contract.lifelines);
  const group = lifelines.find(({ traced }) => traced.some(({ name }) => name === key));
  const labels = new Set(lifelines.map(({ label }) => label));
  const [place, other] =
    unknown === key ? ['nodes', ', or list those that its members may be as "roles"'] : [`"nodes.${key}.roles"`, ''];
  throw new FuzzError(
    `"${unknown}" under ${place} is no participant of a diagram`,
    group === undefined ? `use one of ${[...labels].join(', ')}${other}` : groupHint(group),
  );
}

const groupHint = ({ id, traced }: Lifeline): string =>
  `write one key for all of them, as in ${id}: { count: ${traced.length}, command: ... }; its nodes get the names in the binding as {name}`;

/** The role with this key under `nodes`. */
export const roleNamed = (name: string, { roles }: System): Role | undefined =>
  roles.find(({ participant }) => foldName(participant) === foldName(name));

/** The roles that its `after` names. */
export const rolesBefore = ({ after = [] }: Role, system: System): readonly Role[] =>
  [after].flat().flatMap((name) => roleNamed(name, system) ?? []);

function countsOf(participant: string, count: number | string): readonly number[] {
  const [, least, most = least] = /^(\d+)(?:\.\.(\d+))?$/.exec(String(count)) ?? [];
  const [min, max] = [Number(least), Number(most)];
  if (min <= max && max <= NODES_MAX) return Array.from({ length: max - min + 1 }, (_, at) => min + at);
  throw new FuzzError(
    `the count of "${participant}" is not valid: ${count}`,
    `write a number or a range up to ${NODES_MAX}, such as 1..5`,
  );
}

/** The kinds that a `faults` key names. Throws `FuzzError` for an unknown one. */
function faultKindsOf(stated: string | readonly string[] = []): readonly FaultKind[] {
  const names = [stated].flat();
  const unknown = names.find((name) => !['all', 'none', ...FAULT_KINDS].includes(name));
  if (unknown !== undefined)
    throw new FuzzError(`unknown fault "${unknown}"`, `write all, none, or a list of ${FAULT_KINDS.join(', ')}`);
  return FAULT_KINDS.filter((kind) => names.includes(kind) || names.includes('all'));
}

/** The name of a role's node. Indexes begin with 1. */
export const nameOf = ({ pattern, names }: Role, index: number): string =>
  names[index - 1] ?? pattern.replace('*', String(index));

/** The ends of a drawn arrow, by the IDs of their roles. An end without nodes, such as the client, has none. */
export interface DrawnRoute {
  readonly arrow: number;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** Whether a fault may start the diagram: the config has faults, and a node sends the first arrow. */
export const mayFollowFault = (contract: Contract, system: System): boolean =>
  system.roles.some(({ survives }) => survives.length > 0) && drawnRoutes(contract, system)[0]?.from !== undefined;

export function drawnRoutes({ lifelines, messages }: Contract, { roles }: System): readonly DrawnRoute[] {
  const idAt = (lifeline: number | null): string | undefined =>
    roles.find(({ participants }) => participants.some((name) => lifelineNamed(lifelines, name) === lifeline))?.id;
  return messages.map(({ drawn, from, to }) => ({ arrow: drawn, from: idAt(from), to: idAt(to) }));
}
