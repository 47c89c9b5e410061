/** The arrows at which a fault can strike, and their names in a scenario's ID. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import { drawnRoutes, type System } from '../system.ts';

/** An arrow. Several diagrams may have it. */
export interface Point {
  /** Such as `log-decision`, or `ack.2` for the second arrow with that label. */
  readonly id: string;
  readonly label: string;
  /** The IDs of the roles at its ends. */
  readonly roles: readonly string[];
  readonly places: readonly { readonly contract: Contract; readonly arrow: number }[];
}

/** The place of a fault that no arrow triggers. It is played for the diagrams that no client starts. */
export const BETWEEN_CLIENTS: Point = { id: 'no.arrow', label: 'no arrow', roles: [], places: [] };

const slugOf = (label: string): string =>
  label
    .replace(/\(.*/s, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('-') ?? 'arrow';

/** In the order of the diagrams. An arrow between two participants without nodes is none. */
export function pointsOf(contracts: readonly Contract[], system: System): readonly Point[] {
  const all = contracts.flatMap((contract) => {
    const routes = groupsOf(drawnRoutes(contract, system), ({ arrow }) => arrow).map(([first]) => first);
    const own = routes.map(({ arrow, from, to }) => {
      const label = String(contract.drawn[arrow]?.text);
      return {
        contract,
        arrow,
        label,
        roles: [...new Set([from ?? [], to ?? []].flat())],
        key: `${from} ${to} ${label}`,
      };
    });
    return groupsOf(own, ({ key }) => key)
      .flatMap((equal) => equal.map((one, at) => ({ ...one, key: `${at} ${one.key}` })))
      .sort((one, other) => one.arrow - other.arrow);
  });
  const distinct = groupsOf(all, ({ key }) => key).filter(([{ roles }]) => roles.length > 0);
  const slugs = distinct.map(([{ label }]) => slugOf(label));
  return distinct.map((places, at) => {
    const [{ label, roles }] = places;
    const number = slugs.slice(0, at + 1).filter((slug) => slug === slugs[at]).length;
    return { id: `${slugs[at]}${number > 1 ? `.${number}` : ''}`, label, roles, places };
  });
}
