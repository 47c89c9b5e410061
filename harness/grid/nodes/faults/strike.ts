/** Does one fault to the processes and links of some nodes. */
import type { FaultKind } from '../../../core/trace/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Node } from '../node.ts';
import type { LinkFault } from '../proxy-types.ts';
import { CLIENT } from '../system.ts';
import type { Fault } from './fault.ts';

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
export async function strike({ kind, failover }: Fault, nodes: readonly Node[], cluster: Cluster): Promise<boolean> {
  const { processes, links } = EFFECTS[kind];
  const stopped = processes === undefined ? [] : nodes;
  for (const node of stopped) node.isDown = true;
  const results = await Promise.all(stopped.map(async (node) => node.process?.freeze()));
  for (const { process } of stopped) {
    if (processes === 'kill') process?.release('SIGKILL');
    await cluster.tell({ kind: 'leave', pid: process?.pid });
  }
  const ends = { nodes: nodes.map(({ name }) => name), spared: failover?.id === 'peers' ? [CLIENT] : [] };
  if (links !== undefined) await cluster.tell({ kind: 'strike', fault: links, ...ends });
  await cluster.tell({ kind: 'gates', table: {} });
  return results.every(Boolean);
}

/** Holds the node's messages back, apart from those of its clients. A crash then loses them. */
export async function cutOffPeers({ name }: Node, cluster: Cluster): Promise<void> {
  await cluster.tell({ kind: 'strike', fault: 'hold', nodes: [name], spared: [CLIENT] });
  await cluster.tell({ kind: 'gates', table: {} });
}

/** A node that was killed must still be started again. */
export async function heal(kind: FaultKind, nodes: readonly Node[], cluster: Cluster): Promise<void> {
  for (const node of nodes) {
    node.process?.release('SIGCONT');
    node.isDown = kind === 'crash';
  }
  await cluster.tell({ kind: 'heal' });
}
