/** Finds the member that leads. It meets a fault between clients, and shows whether a role has moved. */
import type { Trace } from '../../../core/trace/index.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import type { Cluster } from '../cluster.ts';
import type { Node } from '../node.ts';
import type { Observation } from '../recording.ts';
import type { Role } from '../system.ts';

/** The member that has last sent the lowest arrow of a diagram, as a leader has. Otherwise the first, if there is one. */
export function leadingNode(role: Role, { nodes, members, setting }: Cluster, trace: Trace): Node | undefined {
  const own = nodes.filter(({ settings }) => settings === role);
  const [leading] = setting.contracts.flatMap((contract) =>
    quickCheck(contractFor(contract, members), { trace, stuck: null })
      .instances.flatMap(({ timeline = [] }) => timeline)
      .sort((one, other) => Number(other.arrow) - Number(one.arrow) || other.event.seq - one.event.seq)
      .flatMap(({ event }) => own.filter(({ name }) => name === event.from)),
  );
  return leading ?? own[0];
}

/** Undefined without `roles`. */
export function hasRoleMoved(cluster: Cluster, first: Observation, last: Observation): boolean | undefined {
  const roles = cluster.setting.system.roles.filter((role) => role.roles !== undefined);
  const leaderIn = ({ history }: Observation, role: Role): Node | undefined =>
    leadingNode(role, cluster, history.own.read().trace);
  return roles.length === 0 ? undefined : roles.some((role) => leaderIn(first, role) !== leaderIn(last, role));
}
