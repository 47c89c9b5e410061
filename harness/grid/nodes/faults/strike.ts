/** Does one fault to a node's processes and links. */
import type { FaultKind } from '../../../core/trace/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Node } from '../node.ts';
import type { LinkFault } from '../proxy-types.ts';

interface Effects {
  readonly processes?: 'stop' | 'kill';
  readonly links?: LinkFault;
}

const EFFECTS: Readonly<Record<FaultKind, Effects>> = {
  crash: { processes: 'kill', links: 'reset' },
  disconnect: { links: 'reset' },
  pause: { processes: 'stop' },
  partition: { links: 'hold' },
};

/** Whether it is done to processes, and not only to links. */
export const strikesProcesses = (kind: FaultKind): boolean => EFFECTS[kind].processes !== undefined;

/** Opens the gates too. Returns whether it has struck each process. */
export async function strike(kind: FaultKind, node: Node, cluster: Cluster): Promise<boolean> {
  const { processes, links } = EFFECTS[kind];
  node.isDown = processes !== undefined;
  const hasStruck = processes === undefined || (await node.process?.freeze());
  if (processes === 'kill') node.process?.release('SIGKILL');
  await cluster.tell({ kind: 'leave', pid: node.process?.pid });
  if (links !== undefined) await cluster.tell({ kind: 'strike', fault: links, node: node.name });
  await cluster.tell({ kind: 'gates', table: {} });
  return hasStruck === true;
}

/** A node that was killed must still be started again. */
export async function heal(kind: FaultKind, node: Node, cluster: Cluster): Promise<void> {
  node.process?.release('SIGCONT');
  node.isDown = kind === 'crash';
  await cluster.tell({ kind: 'heal' });
}
