/** A system as a config describes it: the commands of its nodes, and of its client. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { lifelineNamed, type Contract } from '../../core/contract/index.ts';
import { FAULT_KINDS, type FaultKind } from '../../core/trace/index.ts';

/** How to start the nodes of one participant. */
export interface NodeSettings {
  readonly command: string;
  /** A number, or a range such as `1..5`. Without it, there is one node. */
  readonly count?: number | string;
  /** A phrase that a node prints when it is ready. Default: its port is open. */
  readonly ready?: string;
  /** The file or the URL of its trace. Default: its output. With `false`, only other nodes log its messages. */
  readonly trace?: string | boolean;
  readonly endpoint?: string;
  /** Replaces the `faults` of the system. */
  readonly faults?: string | readonly string[];
}

/** The command that starts one run. */
export interface ClientSettings {
  readonly command: string;
  /** The most clients at a time. */
  readonly count?: number;
  readonly trace?: 'stdout';
}

/** Any system whose nodes talk over TCP. A plain string is a command. */
export interface GridNodes {
  /** By participant. */
  readonly nodes: Readonly<Record<string, string | NodeSettings>>;
  readonly client: string | ClientSettings;
  /** Starts new nodes for each scenario, whose start is then a part of it. */
  readonly fresh?: boolean;
  /** What the nodes should survive: `all`, `none`, or some of `crash`, `disconnect`, `pause` and `partition`. */
  readonly faults?: string | readonly string[] | undefined;
  /** Where the commands run. Default: the current folder. */
  readonly folder?: string;
}

/** A participant whose nodes are started. */
export interface Role extends NodeSettings {
  readonly participant: string;
  /** Its name in a route and in a scenario's ID. */
  readonly id: string;
  /** The numbers of nodes to play. */
  readonly counts: readonly number[];
  /** The name of a node. A star stands for its index. */
  readonly pattern: string;
  readonly survives: readonly FaultKind[];
}

/** A system that fits its diagrams. */
export interface System {
  readonly roles: readonly Role[];
  readonly client: ClientSettings;
  readonly isFresh: boolean;
  readonly folder: string;
  /** How long a node may need to get ready, and a client to end. */
  readonly waitMs: number;
}

/** The name of the clients in a route. */
export const CLIENT = 'client';
const WAIT_MS = 20_000;
export const NODES_MAX = 30;

const withCommand = <Settings>(given: string | Settings): Settings | { readonly command: string } =>
  typeof given === 'string' ? { command: given } : given;

/** Throws `FuzzError` for a participant that no diagram has. */
export function systemOf(
  { nodes, client, faults = [], fresh = false, folder = '.' }: GridNodes,
  contracts: readonly Contract[],
  waitMs = WAIT_MS,
): System {
  const roles = Object.entries(nodes).map(([participant, given]) =>
    roleOf(participant, { faults, ...withCommand(given) }, contracts),
  );
  return { roles, client: withCommand(client), isFresh: fresh, folder, waitMs };
}

function roleOf(participant: string, settings: NodeSettings, contracts: readonly Contract[]): Role {
  const [lifeline] = contracts.flatMap(({ lifelines }) => lifelines[lifelineNamed(lifelines, participant)] ?? []);
  if (lifeline === undefined) {
    const labels = new Set(contracts.flatMap(({ lifelines }) => lifelines.map(({ label }) => label)));
    throw new FuzzError(
      `"${participant}" under nodes is no participant of a diagram`,
      `use one of ${[...labels].join(', ')}`,
    );
  }
  const id = participant.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-');
  const bound = lifeline.traced.map(({ name }) => name).find((name) => /^[\w.-]*\*[\w.-]*$/.test(name));
  const pattern = settings.count === undefined ? id : (bound ?? `${id}-*`);
  const [counts, survives] = [countsOf(participant, settings.count ?? 1), faultKindsOf(settings.faults)];
  return { ...settings, participant, id, pattern, counts, survives };
}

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
export const nameOf = ({ pattern }: Role, index: number): string => pattern.replace('*', String(index));

/** The ends of a drawn arrow, by the IDs of their roles. An end without nodes, such as the client, has none. */
export interface DrawnRoute {
  readonly arrow: number;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

export function drawnRoutes({ lifelines, messages }: Contract, { roles }: System): readonly DrawnRoute[] {
  const idAt = (lifeline: number | null): string | undefined =>
    roles.find(({ participant }) => lifelineNamed(lifelines, participant) === lifeline)?.id;
  return messages.map(({ drawn, from, to }) => ({ arrow: drawn, from: idAt(from), to: idAt(to) }));
}
