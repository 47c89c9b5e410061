/** Completes the groups of a trace. A node that is never asked still counts toward a majority. */
import type { Contract, Role } from '../../../contract/index.ts';
import type { Candidate } from './candidates.ts';
import { familyOf, isTemporary } from './node-names.ts';
import type { Route } from './routes.ts';
import { groupsOf } from '../../../base/collections/index.ts';

/** A group gets its whole family, except for other participants. A node of that family that waits for it is in it too. */
export function withFamilies(contract: Contract, roles: readonly Role[], nodes: readonly Candidate[]): Role[] {
  const groups = new Map<number | null, readonly string[]>();
  const namesOf = (lifeline: number | null): Set<string> => namesOn(lifeline, roles, nodes);
  const busy = new Set([...contract.lifelines.keys()].flatMap((lifeline) => [...namesOf(lifeline)]));
  for (const { lifeline, hub } of contract.fanOuts ?? []) {
    const [own, waiting] = [namesOf(lifeline), namesOf(hub)];
    const members = relativesOf(own, lifeline, nodes)
      .filter(({ name, reasons }) => own.has(name) || waiting.has(name) || (reasons.has(lifeline) && !busy.has(name)))
      .map(({ name }) => name);
    groups.set(lifeline, members);
    if (members.some((name) => waiting.has(name))) groups.set(hub, [...new Set([...members, ...waiting])]);
  }
  return roles.map((role) => {
    const members = groups.get(role.lifeline);
    return members === undefined ? role : { ...role, nodes: members, isGroup: true };
  });
}

/** `vault-east` and `vault-west` are related by the participant's word. */
function relativesOf(names: ReadonlySet<string>, lifeline: number, nodes: readonly Candidate[]): Candidate[] {
  const keyOf = ({ name, reasons }: Candidate): string =>
    familyOf(name) ?? (reasons.get(lifeline) === 'word' ? '' : name);
  const families = new Set(nodes.filter(({ name }) => names.has(name)).map(keyOf));
  return nodes.filter((node) => families.has(keyOf(node)));
}

/** If two participants have a node in common, any of their nodes may be either one. */
export const withPeers = (roles: readonly Role[]): Role[] =>
  roles.map((role) => {
    const own = new Set(role.nodes.filter((node) => !isTemporary(node)));
    const peers = roles.filter(({ nodes }) => nodes.some((node) => own.has(node)));
    return peers.length < 2
      ? role
      : { ...role, nodes: [...new Set(peers.flatMap(({ nodes }) => nodes))], isGroup: true };
  });

/**
 * If no node has the messages of a fan-out, its group may still be there, and never be asked. These are the nodes
 * without a role that exchange other messages with the node that should ask.
 */
export function unaskedGroups(
  { fanOuts = [] }: Contract,
  roles: readonly Role[],
  nodes: readonly Candidate[],
  routes: readonly Route[],
): Role[] {
  const busy = new Set(roles.flatMap((role) => role.nodes));
  const idle = nodes.filter(({ name, known }) => known.length === 0 && !busy.has(name));
  const unplayed = fanOuts.filter(({ lifeline }) => roles.every((role) => role.lifeline !== lifeline));
  return groupsOf(unplayed, ({ lifeline }) => lifeline).flatMap(([{ lifeline, hub }]) => {
    const waiting = namesOn(hub, roles, nodes);
    const partners = new Set(
      routes
        .map(({ from, to }) => [from, to])
        .filter((ends) => ends.some((end) => waiting.has(end)))
        .flat(),
    );
    const own = idle.filter(
      ({ name, reasons }) => partners.has(name) && (reasons.get(lifeline) ?? 'other') !== 'other',
    );
    return own.length === 0 ? [] : { lifeline, nodes: own.map(({ name }) => name), isGroup: true, isProposed: false };
  });
}

const namesOn = (lifeline: number | null, roles: readonly Role[], nodes: readonly Candidate[]): Set<string> =>
  new Set([
    ...roles.filter((role) => role.lifeline === lifeline).flatMap((role) => role.nodes),
    ...nodes.filter(({ known }) => known.some((one) => one === lifeline)).map(({ name }) => name),
  ]);
