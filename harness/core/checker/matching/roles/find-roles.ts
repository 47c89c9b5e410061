/**
 * The rule for absent participants. A participant that has neither a node of its name nor a binding is the nodes that
 * send or receive its drawn messages: those with the last word of its name, or else those whose names say nothing.
 */
import type { Contract, Lifeline, Role, Roles } from '../../../contract/index.ts';
import type { SourcedEvent } from '../../../trace/index.ts';
import { candidatesAmong, REASONS, type KnownNodes } from './candidates.ts';
import { doubtAbout, firstMessagesOf } from './doubts.ts';
import { unaskedGroups, withFamilies, withPeers } from './families.ts';
import { isTemporary } from './node-names.ts';
import { castPlayers, type Player } from './players.ts';
import { routesIn } from './routes.ts';

/** The result if no participant is absent. */
export const NO_ROLES: Roles = { found: [], nodes: [] };

/** The nodes of the absent participants. One event of each `routeKeyOf` is enough. */
export function findRoles(contract: Contract, known: KnownNodes, events: readonly SourcedEvent[]): Roles {
  const absent = absentAmong(contract, known);
  if (absent.length === 0) return NO_ROLES;
  const candidates = candidatesAmong(contract, known, absent);
  if (candidates.every(({ reasons }) => reasons.size === 0)) return NO_ROLES;
  const routes = routesIn(contract, events);
  const casting = castPlayers(candidates, routes);
  const played = absent.flatMap((lifeline) => rolesOf(contract, lifeline, casting.players.get(lifeline) ?? []));
  const unasked = unaskedGroups(contract, played, candidates, routes);
  const found = withFamilies(contract, [...played, ...unasked], candidates);
  return { found: withPeers(found), nodes: [...known.keys()], doubt: doubtAbout(contract, found, casting, absent) };
}

/** The participants that the rule applies to. The Kubernetes vocabulary has its own names for components. */
export function absentAmong({ lifelines, isOfControlPlane, isBindingShipped }: Contract, known: KnownNodes): number[] {
  if (isOfControlPlane ?? isBindingShipped) return [];
  const present = new Set([...known.values()].flat());
  return lifelines.flatMap((lifeline, index) => (present.has(index) || isBound(lifeline) ? [] : index));
}

const isBound = ({ isMapped, group }: Lifeline): boolean =>
  [isMapped, group?.listed, group?.expression].some((entry) => entry !== undefined);

/** The role of the players that have the best reason, if there are any. */
const rolesOf = (contract: Contract, lifeline: number, players: readonly Player[]): Role[] =>
  REASONS.map((reason) => ({ reason, own: players.filter(({ node }) => node.reasons.get(lifeline) === reason) }))
    .filter(({ own }) => own.length > 0)
    .slice(0, 1)
    .map(({ reason, own }) => ({
      lifeline,
      nodes: own.map(({ node }) => node.name),
      isGroup: own.length > 1 && !areOneNode(contract, lifeline, own),
      isProposed: reason === 'other',
    }));

/** A proxy receives on one port, and sends from others. Separate nodes would each have the participant's first message. */
const areOneNode = (contract: Contract, lifeline: number, players: readonly Player[]): boolean =>
  players.some(({ node }) => isTemporary(node.name)) &&
  firstMessagesOf(contract, lifeline).some(({ index }) => players.some(({ messages }) => !messages.has(index)));
