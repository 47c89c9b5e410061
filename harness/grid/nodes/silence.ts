/** Silence is no evidence: finds the nodes whose logs, and the clients whose runs, are missing. */
import { foldName, type Contract } from '../../core/contract/index.ts';
import { isInFlight, type Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { LogText } from '../types.ts';
import { quickCheck } from '../verdicts.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import type { History } from './history.ts';
import { drawnRoutes, type Role, type System } from './system.ts';

/** A node that should have a log, and what is known of it apart from that. */
export interface LoggingNode {
  readonly name: string;
  readonly role: Role;
  readonly isSilent: boolean;
  /** It may have taken part, and no node of its participant has ever logged a line. */
  readonly isUnproven: boolean;
}

/** `routes` are those that the scenario's messages took. A node without proxies may have had any message. */
export function loggingNodes(
  { nodes, links, logs }: Cluster,
  { whole, own }: History,
  routes: readonly string[],
): readonly LoggingNode[] {
  const active = new Set(routes.flatMap((route) => route.split(':')));
  const linked = new Set(links.flatMap(({ from, to }) => [from.name, to.name]));
  // A node that has ended holds nothing back.
  const logging = nodes.filter(({ name, exit }) => exit === undefined && logs.some((log) => log.name === name));
  const proven = new Set(logging.filter(({ name }) => whole.has(sourceOf(name))).map(({ role }) => role));
  return logging.map(({ name, role, settings }) => ({
    name,
    role: settings,
    isSilent: !own.has(sourceOf(name)),
    isUnproven: !proven.has(role) && (active.has(name) || !linked.has(name)),
  }));
}

/** One sentence for each participant whose missing log could change the diagram's verdict. */
export function missingLogs(
  nodes: readonly LoggingNode[],
  trace: Trace,
  contract: Contract,
  system: System,
): readonly string[] {
  const unlogged = new Set(trace.merge?.unlogged.map(foldName));
  const senders = new Set(trace.events.map(({ event }) => foldName(event.from)));
  const isMissing = ({ name, isSilent, isUnproven }: LoggingNode): boolean =>
    isSilent ? isUnproven || senders.has(foldName(name)) : unlogged.has(foldName(name));
  const missing = nodes.filter(isMissing);
  return system.roles.flatMap((role) => {
    const names = missing.filter((node) => node.role === role).map(({ name }) => name);
    return names.length > 0 && needsLog(role, trace, contract, system) ? silenceText(role, names) : [];
  });
}

/** A participant that only receives needs no log, if its senders have logged the arrival of each drawn message. */
function needsLog({ id }: Role, trace: Trace, contract: Contract, system: System): boolean {
  const own = drawnRoutes(contract, system).filter(({ from, to }) => from === id || to === id);
  if (own.length === 0) return false;
  if (own.some(({ from }) => from === id) || trace.events.some(({ event }) => isInFlight(event))) return true;
  const { arrows } = quickCheck(contract, { trace, stuck: null });
  return own.some(({ arrow }) => arrows[arrow]?.events === 0);
}

function silenceText({ participant, trace, endpoint }: Role, names: readonly string[]): string {
  const place = endpoint ?? trace;
  const causes = [
    'it may buffer its output, so flush each line',
    typeof place === 'string' ? `or ${place} may not be its log` : 'or name its log file as "trace"',
    `if only other nodes log its messages, write "trace: false" for ${participant}`,
  ];
  return `${names.join(', ')} logged no message in this scenario; ${causes.join('; ')}`;
}

/** The ID of a run as a word of a log. */
const RUN_ID = /(?<![a-z\d])r\d+(?!\d)/g;

/** Those of these IDs that no log has. */
export function unloggedRuns(runs: readonly string[], logs: readonly LogText[]): readonly string[] {
  const logged = new Set(logs.flatMap(({ text }) => text.match(RUN_ID) ?? []));
  return runs.filter((run) => !logged.has(run));
}

/** How many clients a verdict has runs for. One run may serve several, and then has a request from each. */
export function clientsServed(
  { arrows, instances, unlisted = 0 }: SpecVerdict,
  contract: Contract,
  system: System,
): number {
  const requests = drawnRoutes(contract, system)
    .filter(({ from, to }) => from === undefined && to !== undefined)
    .map(({ arrow }) => arrows[arrow]?.events ?? 0);
  return Math.max(instances.length + unlisted, ...requests);
}
