/** Finds the reasons why the assumed roles may be wrong. */
import {
  isFannedOut,
  isPlural,
  type Contract,
  type ContractMessage,
  type Role,
  type RoleDoubt,
} from '../../../contract/index.ts';
import { hasCloseFamily } from './node-names.ts';
import type { Casting, Player } from './players.ts';

/** The first reason, with those that rule out a pass before the others. */
export function doubtAbout(
  contract: Contract,
  roles: readonly Role[],
  casting: Casting,
  absent: readonly number[],
): RoleDoubt | undefined {
  const playersOf = ({ lifeline }: Role): readonly Player[] => casting.players.get(lifeline) ?? [];
  const assumed = roles.filter(({ isProposed }) => !isProposed);
  const namesOf = (role: Role): string[] => playersOf(role).map(({ node }) => node.name);
  const playing = new Set(assumed.flatMap(namesOf));
  const unplayed = absent
    .filter((lifeline) => assumed.every((role) => role.lifeline !== lifeline))
    .filter((lifeline) =>
      firstMessagesOf(contract, lifeline).some(({ index }) => casting.shown.get(lifeline)?.has(index)),
    );
  const tied = assumed.filter((role) => playersOf(role).some(({ isTied }) => isTied));
  const doubts: RoleDoubt[] = [
    ...doubleRoles(
      contract,
      assumed.map((role) => ({ ...role, nodes: namesOf(role) })),
    ),
    ...unplayed.map((lifeline) => ({ kind: 'unplayed' as const, lifeline })),
    ...assumed
      .filter((role) => isUncounted(contract, role))
      .map(({ lifeline }) => ({ kind: 'plural' as const, lifeline })),
    ...tied.map(({ lifeline }) => ({ kind: 'tied' as const, lifeline })),
    ...assumed.flatMap(({ lifeline, nodes }) =>
      nodes
        .filter((node) => !playing.has(node) && !(hasCloseFamily(node) && casting.players.has(lifeline)))
        .map((node) => ({ kind: 'silent' as const, lifeline, node })),
    ),
  ];
  return doubts[0];
}

/** `Backups` outside a fan-out is checked as one backup. Each node that sends the first arrow has its own runs anyway. */
const isUncounted = (contract: Contract, { lifeline, isGroup }: Role): boolean =>
  isGroup &&
  lifeline !== contract.messages[0]?.from &&
  !isFannedOut(contract, lifeline) &&
  contract.lifelines.slice(lifeline, lifeline + 1).some(isPlural);

/** The first message between a participant and another, if it has one. */
export const firstMessagesOf = ({ messages }: Contract, lifeline: number): ContractMessage[] =>
  messages.filter(({ from, to }) => from !== to && [from, to].includes(lifeline)).slice(0, 1);

/**
 * If one node is both `Bank` and `Mail`, a message for the bank may have gone to the wrong node. Peers are no such case:
 * a participant that first appears in a message with its peer is another node in each run.
 */
function doubleRoles(contract: Contract, roles: readonly Role[]): RoleDoubt[] {
  const shared = roles.flatMap(({ lifeline, nodes }, at) => {
    const own = new Set(nodes);
    return roles.slice(at + 1).flatMap((other) =>
      other.nodes
        .filter((node) => own.has(node))
        .slice(0, 1)
        .map((node) => ({ kind: 'double' as const, lifeline, other: other.lifeline, node })),
    );
  });
  let peers = [...contract.lifelines.keys()];
  for (const { lifeline, other } of shared.filter((pair) => meetFirst(contract, [pair.lifeline, pair.other])))
    peers = peers.map((set, _, all) => (set === all[other] || set === all[lifeline] ? lifeline : set));
  return shared.filter(({ lifeline, other }) => peers[lifeline] !== peers[other]);
}

const meetFirst = (contract: Contract, pair: readonly number[]): boolean =>
  pair
    .flatMap((lifeline) => firstMessagesOf(contract, lifeline))
    .some(({ from, to }) => pair.every((lifeline) => [from, to].includes(lifeline)));
