/** Starts the nodes of a cluster in order, and waits until they are ready. */
import { join } from 'node:path';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { LogText } from '../types.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import type { Started } from './commands.ts';
import { lastOutput, type NodeLog } from './logs.ts';
import { IN_USE, NodeFailure, PortTaken, startFailure, type Node } from './node.ts';
import { FIRST_PORT, peerPortsIn, templatesOf } from './placeholders.ts';
import { UNKNOWN_SENDER, type Link } from './proxy-types.ts';
import { announcing, listening, readinessOf, type Condition } from './readiness.ts';
import { rolesBefore, type Role, type System } from './system.ts';

const POLL_MS = 20;

/** A node starts once those that it connects to are ready. Nodes that need each other start together. */
export async function startNodes(cluster: Cluster): Promise<void> {
  const { system } = cluster.setting;
  for (let waiting = system.roles; waiting.length > 0;) {
    const next = nextToStart(waiting, system);
    await startTogether(
      cluster,
      cluster.nodes.filter(({ settings }) => next.includes(settings)),
    );
    waiting = waiting.filter((role) => !next.includes(role));
  }
}

/** Of the roles whose `after` is met: those that need no other waiting role, or else all. */
function nextToStart(waiting: readonly Role[], system: System): readonly Role[] {
  const allowed = waiting.filter((role) => !rolesBefore(role, system).some((one) => waiting.includes(one)));
  const free = allowed.filter((role) =>
    peerPortsIn(templatesOf(role), system).every(({ role: one }) => one === role || !waiting.includes(one)),
  );
  return free.length > 0 ? free : allowed;
}

/** Their `before` commands run one at a time, and each node starts as soon as its own has ended. */
async function startTogether(cluster: Cluster, nodes: readonly Node[]): Promise<void> {
  let prepared = Promise.resolve();
  await Promise.all(
    nodes.map((node) => {
      prepared = prepared.then(() => runBefore(cluster, node));
      return prepared.then(() => startNode(cluster, node, nodes));
    }),
  );
}

async function runBefore(cluster: Cluster, node: Node): Promise<void> {
  const { before } = node.settings;
  if (before === undefined) return;
  const output = `${node.output}.before`;
  await runToEnd(cluster, { name: node.name, output }, 'before', cluster.launchBeside(node, before, output));
}

/** `key` is the command's key in the config. */
async function runToEnd(
  cluster: Cluster,
  owner: Pick<Node, 'name' | 'output'>,
  key: string,
  { ended }: Started,
): Promise<void> {
  const { name, output } = owner;
  const details = (): string => lastOutput('that command', output);
  let exit: number | string | undefined;
  void ended.then((code) => (exit = code));
  const [fault, hint] = [`did not finish its "${key}"`, 'that command must end by itself'];
  await waitFor(cluster, owner, { isMet: () => exit !== undefined, fault, hint, details }, undefined);
  if (exit !== 0)
    throw new NodeFailure(`the "${key}" of ${name} ended with ${exit}`, `correct that command${details()}`);
}

/**
 * The proxies to a node listen only once it does, so that a connection before that is refused. A node with a phrase may
 * accept only one connection, so its port is probed only for the nodes that start `together` with it, and for a shared proxy.
 */
async function startNode(cluster: Cluster, node: Node, together: readonly Node[]): Promise<void> {
  const { name } = node;
  const { ready, alias } = node.settings;
  const log = cluster.setting.system.isFresh ? undefined : cluster.logs.find((one) => one.name === name);
  const readiness = readinessOf(cluster, node);
  cluster.launch(node);
  const links = cluster.links.filter(({ to }) => to.name === name);
  const isEarly = ({ from }: Link): boolean =>
    from.name !== name && [UNKNOWN_SENDER, ...together].some((one) => one.name === from.name);
  const needed = ready === undefined ? links : links.filter(isEarly);
  const probed = new Set([...(ready === undefined ? [FIRST_PORT] : []), ...needed.map(({ number }) => number)]);
  const early = links.filter(({ number }) => probed.has(number));
  await Promise.all(
    [...probed].map(async (number) => {
      await waitFor(cluster, node, listening(node, number), log);
      for (const link of early.filter((one) => one.number === number)) await open(cluster, link);
    }),
  );
  if (ready !== undefined) await waitFor(cluster, node, readiness, log);
  for (const link of links.filter((one) => !early.includes(one))) await open(cluster, link);
  if (alias !== undefined) await waitFor(cluster, node, announcing(cluster, node), undefined);
}

/** Starts a node that was killed, with its folder and its ports. All that it logs is a part of the scenario. */
export async function restartNode(cluster: Cluster, node: Node): Promise<void> {
  await Promise.all([node.process?.stop(), node.process?.ended]);
  const readiness = readinessOf(cluster, node);
  cluster.launch(node);
  await waitFor(cluster, node, readiness, undefined);
  node.isDown = false;
}

async function open(cluster: Cluster, link: Link): Promise<void> {
  await cluster.tell({ kind: 'open', link }).catch((error: unknown) => {
    throw error instanceof FuzzError && IN_USE.test(error.message) ? new PortTaken(error.message, error.hint) : error;
  });
}

/** What was in `log` before the last test that failed is skipped. */
async function waitFor(
  cluster: Cluster,
  { name, output }: Pick<Node, 'name' | 'output'>,
  { isMet, fault, hint, details = () => lastOutput(name, output) }: Condition,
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
        `${hint}, or raise --wait-timeout${details()}`,
      );
  }
}

/** Runs `setup`, if the system has one. What the nodes log meanwhile is skipped. Throws `FuzzError` if it fails. */
export async function runSetup(cluster: Cluster): Promise<void> {
  const { setup } = cluster.setting.system;
  if (setup === undefined) return;
  const output = join(cluster.folder, 'setup.out');
  await runToEnd(cluster, { name: 'the system', output }, 'setup', cluster.launchAsClient(setup, output));
  // With `fresh`, the scenario's delays have begun.
  await cluster.rest(cluster.setting.system.waitMs);
  await cluster.readNew();
}

/** What the nodes have logged from their readiness until the links come to rest. With `fresh`, all that they have logged. */
export async function readStartUp(cluster: Cluster): Promise<readonly LogText[]> {
  if (cluster.setting.system.isFresh) return cluster.readNew();
  await cluster.rest();
  return (await cluster.readNew()).map(({ source, text }) => {
    const ready = cluster.nodes.find(({ name }) => sourceOf(name) === source)?.settings.ready;
    const readyAt = typeof ready === 'string' ? text.indexOf(ready) : 0;
    return { source, text: text.slice(text.lastIndexOf('\n', readyAt) + 1) };
  });
}
