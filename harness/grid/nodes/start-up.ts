/** Starts the nodes of a cluster in order, and waits until they are ready. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { isOpen } from '../../processes/ports.ts';
import type { LogText } from '../types.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import { sizeOf } from './log-bytes.ts';
import { lastOutput, phraseTest, type NodeLog } from './logs.ts';
import { IN_USE, NodeFailure, PortTaken, startFailure, type Node } from './node.ts';
import { FIRST_PORT, peerPortsIn } from './placeholders.ts';
import type { Link } from './proxy-types.ts';
import type { Role, System } from './system.ts';

const POLL_MS = 20;

/** Something that a node must do before it is ready. */
interface Condition {
  readonly isMet: () => boolean | Promise<boolean>;
  /** What the node has failed to do, and the advice, if it takes too long. */
  readonly fault: string;
  readonly hint: string;
}

/** A node starts once those that it connects to are ready. Nodes that need each other start together. */
export async function startNodes(cluster: Cluster): Promise<void> {
  const { system } = cluster.setting;
  for (let waiting = system.roles; waiting.length > 0;) {
    const next = nextToStart(waiting, system);
    const nodes = cluster.nodes.filter(({ settings }) => next.includes(settings));
    await Promise.all(nodes.map((node) => startNode(cluster, node, nodes)));
    waiting = waiting.filter((role) => !next.includes(role));
  }
}

/** The roles that need no other waiting role, or else all. */
function nextToStart(waiting: readonly Role[], system: System): readonly Role[] {
  const free = waiting.filter((role) =>
    peerPortsIn(role.command, system).every(({ role: one }) => one === role || !waiting.includes(one)),
  );
  return free.length > 0 ? free : waiting;
}

/**
 * The proxies to a node listen only once it does, so that a connection before that is refused. A node with a phrase may
 * accept only one connection, so its port is probed only for the nodes that start `together` with it.
 */
async function startNode(cluster: Cluster, node: Node, together: readonly Node[]): Promise<void> {
  const { name } = node;
  const { ready } = node.settings;
  const log = cluster.setting.system.isFresh ? undefined : cluster.logs.find((one) => one.name === name);
  const printed = ready === undefined ? undefined : printing(node, ready);
  cluster.launch(node);
  const links = cluster.links.filter(({ to }) => to.name === name);
  const isEarly = ({ from }: Link): boolean => from.name !== name && together.some((one) => one.name === from.name);
  const early = ready === undefined ? links : links.filter(isEarly);
  const probed = new Set([...(ready === undefined ? [FIRST_PORT] : []), ...early.map(({ number }) => number)]);
  await Promise.all(
    [...probed].map(async (number) => {
      await waitFor(cluster, node, listening(node, number), log);
      for (const link of early.filter((one) => one.number === number)) await open(cluster, link);
    }),
  );
  if (printed === undefined) return;
  await waitFor(cluster, node, printed, log);
  for (const link of links.filter((one) => !early.includes(one))) await open(cluster, link);
}

/** Starts a node that was killed, with its folder and its ports. All that it logs is a part of the scenario. */
export async function restartNode(cluster: Cluster, name: string): Promise<void> {
  const node = cluster.nodes.find((one) => one.name === name);
  if (node === undefined) throw new Error('A fault strikes only the nodes of its cluster.');
  await Promise.all([node.process?.stop(), node.process?.ended]);
  const { ready } = node.settings;
  const condition = ready === undefined ? listening(node, FIRST_PORT) : printing(node, ready);
  cluster.launch(node);
  await waitFor(cluster, node, condition, undefined);
}

/** Only what it prints from now on counts. */
const printing = ({ output }: Node, phrase: string): Condition => ({
  isMet: phraseTest(output, phrase, sizeOf(output)),
  fault: `did not print "${phrase}"`,
  hint: 'correct its "ready"',
});

const listening = ({ ports }: Node, number: string): Condition => ({
  isMet: () => isOpen(Number(ports.get(number))),
  fault: `did not listen on its {port${number}}`,
  hint: `pass {port${number}} to it; if it has no port, name a phrase that it prints as "ready"`,
});

async function open(cluster: Cluster, link: Link): Promise<void> {
  await cluster.tell({ kind: 'open', link }).catch((error: unknown) => {
    throw error instanceof FuzzError && IN_USE.test(error.message) ? new PortTaken(error.message, error.hint) : error;
  });
}

/** What was in `log` before the last test that failed is skipped. */
async function waitFor(
  cluster: Cluster,
  { name, output }: Node,
  { isMet, fault, hint }: Condition,
  log: NodeLog | undefined,
): Promise<void> {
  const { waitMs } = cluster.setting.system;
  const deadline = performance.now() + waitMs;
  for (let skip = log?.mark(); !(await isMet()); skip = log?.mark()) {
    skip?.();
    // On a busy machine, the pause may outlast the limit. One more test then follows it.
    const isLate = performance.now() > deadline;
    await cluster.wait(POLL_MS);
    if (cluster.ended !== undefined) throw startFailure(cluster.ended);
    if (isLate)
      throw new NodeFailure(
        `${name} ${fault} within ${waitMs / 1000} s`,
        `${hint}, or raise --wait-timeout${lastOutput(name, output)}`,
      );
  }
}

/** What the nodes have logged from their readiness until the links come to rest. */
export async function readStartUp(cluster: Cluster): Promise<readonly LogText[]> {
  await cluster.rest();
  return (await cluster.readNew()).map(({ source, text }) => {
    const ready = cluster.nodes.find(({ name }) => sourceOf(name) === source)?.settings.ready ?? '';
    return { source, text: text.slice(text.lastIndexOf('\n', text.indexOf(ready)) + 1) };
  });
}
