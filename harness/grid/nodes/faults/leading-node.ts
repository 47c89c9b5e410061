/** Chooses the member that meets a fault between clients. */
import type { Trace } from '../../../core/trace/index.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import type { Cluster } from '../cluster.ts';
import type { Node } from '../node.ts';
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
