/** Completes the groups of a trace. A node that is never asked still counts toward a majority. */
import type { Contract, Role } from '../../../contract/index.ts';
import type { Candidate } from './candidates.ts';
import { familyOf, isTemporary } from './node-names.ts';

/** A group gets its whole family, except for other participants. A node of that family that waits for it is in it too. */
export function withFamilies(contract: Contract, roles: readonly Role[], nodes: readonly Candidate[]): Role[] {
  const groups = new Map<number | null, readonly string[]>();
  const namesOf = (lifeline: number | null): Set<string> =>
    new Set([
      ...roles.filter((role) => role.lifeline === lifeline).flatMap((role) => role.nodes),
      ...nodes.filter(({ known }) => known.some((one) => one === lifeline)).map(({ name }) => name),
    ]);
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
