/** Says which nodes were assumed to be which participants, and withdraws a verdict that rests on a doubtful assumption. */
import type { Findings } from './findings.ts';
import { nounOf, type Contract, type RoleDoubt, type Roles } from '../../contract/index.ts';
import { ASSUMED_ROLES, type Finding } from '../../verdict/index.ts';
import { entryLines, roleEntries } from '../matching/roles/index.ts';
import { lifelineAt } from '../monitor/members/layout.ts';
import { firstOf, NAMED_MAX } from './arrow-names.ts';
import { groupsOf } from '../../base/collections/index.ts';

/** The note on the assumed nodes. */
export function assumedRoleNotes(contract: Contract): string[] {
  const { roles } = contract;
  if (roles === undefined) return [];
  const found = roles.found.filter(({ isProposed }) => !isProposed);
  const claims = groupsOf(found, ({ nodes }) => nodes.join()).map((alike) => {
    const labels = alike.map(({ lifeline }) => lifelineAt(contract, lifeline).label);
    return `${labels.join(' or ')} is ${firstOf(alike[0].nodes, NAMED_MAX)}`;
  });
  // A binding would make a message to the wrong node pass.
  const advice = doubtOfRoles(contract) ? [] : [`to confirm that, ${adviceFor(contract, { ...roles, found })}`];
  return [`${ASSUMED_ROLES}: ${[...claims, ...advice].join('; ')}`];
}

function adviceFor(contract: Contract, { found, nodes }: Roles): string {
  const lines = entryLines(roleEntries(contract, found, nodes));
  return `add ${lines.map((line) => `\`${line}\``).join(' and ')} to the binding`;
}

/** Why the trace cannot pass, although its runs may. */
export function doubtOfRoles(contract: Contract): Finding | undefined {
  const { roles } = contract;
  const isDecisive = roles?.doubt?.kind === 'double' || roles?.doubt?.kind === 'unplayed';
  return isDecisive ? findingOf(contract) : undefined;
}

/** Any violation may be due to the roles, if others are possible. */
export function otherRolesDoubt({ contract }: Pick<Findings, 'contract'>): () => Finding | undefined {
  const finding = findingOf(contract);
  return () => finding;
}

function findingOf(contract: Contract): Finding | undefined {
  const { roles } = contract;
  return roles?.doubt && { kind: 'missing-evidence', text: describe(contract, roles, roles.doubt) };
}

function describe(contract: Contract, roles: Roles, doubt: RoleDoubt): string {
  const { label } = lifelineAt(contract, doubt.lifeline);
  const advice = adviceFor(contract, roles);
  switch (doubt.kind) {
    case 'double':
      return `${doubt.node} has the messages of both ${label} and ${lifelineAt(contract, doubt.other).label}, so one may have gone to the wrong node; name their nodes under \`participants\` in the binding, where they may share a pattern such as node-*`;
    case 'plural':
      return `${label} is several nodes, but the diagram does not say how many take part; put each round of its arrows in "loop for each ${nounOf(lifelineAt(contract, doubt.lifeline))}", and add ", until a majority" or ", until 2" if not all must answer`;
    case 'tied':
      return `another participant has the same messages as ${label}, so their nodes may be swapped; if they are not, ${advice}`;
    case 'silent':
      return `${doubt.node} has no message with a drawn text, so it may not be a member of ${label}; if it is, ${advice}, and otherwise list the members under \`groups\``;
    case 'unplayed': {
      const proposed = roles.found.find(({ lifeline }) => lifeline === doubt.lifeline);
      return proposed === undefined
        ? `only the nodes of other participants have the messages of ${label}; name each participant's node under \`participants\` in the binding`
        : `${label} does not occur in this trace, but ${firstOf(proposed.nodes, NAMED_MAX)} had its messages; if that is ${label}, ${advice}`;
    }
  }
}
