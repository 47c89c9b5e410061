/** The running nodes of one system, with a proxy for each sender and receiver. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import { lastOutput, NodeLog, textOfFile } from './logs.ts';
import type { Machine, Port, Started } from './machine.ts';
import {
  expand,
  FIRST_PORT,
  HOST,
  peerPortsIn,
  portNumbersOf,
  valuesOfNode,
  type OwnValues,
  type PeerPort,
} from './placeholders.ts';
import type { End, Link, ProxyOrder, Traffic } from './proxy-types.ts';
import type { Counts } from './scenarios.ts';
import { CLIENT, nameOf, type Role, type System } from './system.ts';

const POLL_MS = 20;
const CLIENTS: End = { role: CLIENT, name: CLIENT };

/** One process of a participant. */
interface Node extends End {
  readonly settings: Role;
  readonly index: number;
  /** By number. */
  readonly ports: ReadonlyMap<string, number>;
  readonly values: OwnValues;
  readonly output: string;
  /** Set once it has ended. */
  exit?: number | string;
}

let clusterCount = 0;

export class Cluster {
  readonly folder: string;
  readonly logs: NodeLog[] = [];
  readonly #id = ++clusterCount;
  readonly #system: System;
  readonly #machine: Machine;
  readonly #signal: AbortSignal;
  readonly #nodes: Node[] = [];
  readonly #links: (Link & { readonly number: string })[] = [];
  readonly #ports: Port[] = [];
  readonly #started: Started[] = [];
  #isStopped = false;

  constructor(system: System, machine: Machine, signal: AbortSignal) {
    [this.#system, this.#machine, this.#signal] = [system, machine, signal];
    this.folder = mkdtempSync(join(machine.folder, 'cluster-'));
  }

  /** By participant with a count: the names of its nodes. */
  get members(): Readonly<Record<string, readonly string[]>> {
    const counted = this.#system.roles.filter(({ count }) => count !== undefined);
    return Object.fromEntries(counted.map((role) => [role.participant, this.#nodesOf(role).map(({ name }) => name)]));
  }

  /** A node starts once those that it connects to are ready. Nodes that need each other start together. */
  async start(counts: Counts): Promise<void> {
    const system = this.#system;
    for (const role of system.roles)
      for (let index = 1; index <= Number(counts[role.id]); index++) await this.#addNode(role, index);
    for (const node of this.#nodes) await this.#addLinks(node, node.settings.command);
    await this.#addLinks(CLIENTS, system.client.command);
    const commands = new Map(this.#nodes.map((node) => [node, this.#expand(node.settings.command, node, node.values)]));
    this.clientCommand(1, 'r0');
    this.logs.push(...this.#nodes.map((node) => this.#logOf(node)));
    for (let waiting = system.roles; waiting.length > 0;) {
      const [rest, next] = [waiting, nextToStart(waiting, system)];
      await Promise.all(
        next.flatMap((role) => this.#nodesOf(role)).map((node) => this.#startNode(node, String(commands.get(node)))),
      );
      waiting = rest.filter((role) => !next.includes(role));
    }
  }

  /** The clients take the members of a participant in turn. */
  clientCommand(index: number, run: string): string {
    return this.#expand(
      this.#system.client.command,
      { ...CLIENTS, index },
      { run, index: String(index), dir: this.folder },
    );
  }

  /** Many programs know a peer only by the address that they were given. */
  withNames(text: string): string {
    const names = new Map([
      ...this.#nodes.flatMap(({ name, ports }) => [...ports.values()].map((port) => [port, name] as const)),
      ...this.#links.map(({ port, to }) => [port, to.name] as const),
    ]);
    return text.replace(/\b127\.0\.0\.1:(\d+)/g, (address, port: string) => names.get(Number(port)) ?? address);
  }

  /** Starts a command that ends with the cluster at the latest. */
  run(command: string, files: readonly [output: string, errors: string]): Started {
    this.#throwIfStopped();
    const started = this.#machine.start(command, this.#system.folder, files);
    this.#started.push(started);
    return started;
  }

  tell(order: ProxyOrder): Promise<Traffic> {
    return this.#machine.ask({ ...order, cluster: this.#id });
  }

  /** Throws if the grid or the cluster has been stopped meanwhile. */
  async wait(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#signal });
    this.#throwIfStopped();
  }

  /** The error for the first node that has ended, if one has. */
  exitError(when: string): FuzzError | undefined {
    const node = this.#nodes.find(({ exit }) => exit !== undefined);
    const advice =
      'its command must start the node, keep running in the foreground, and use no fixed port or folder, since several copies run at once';
    return (
      node && new FuzzError(`${node.name} ended with ${node.exit} ${when}`, advice + lastOutput(node.name, node.output))
    );
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#started.splice(0).map(({ stop }) => stop()));
    await this.tell({ kind: 'close' });
    for (const port of this.#ports.splice(0)) port.release();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #throwIfStopped(): void {
    this.#signal.throwIfAborted();
    if (this.#isStopped) throw new FuzzError('the nodes were stopped', 'run the grid again');
  }

  #nodesOf(role: Role): readonly Node[] {
    return this.#nodes.filter(({ settings }) => settings === role);
  }

  async #freePort(): Promise<number> {
    const port = await this.#machine.freePort();
    this.#ports.push(port);
    return port.number;
  }

  async #addNode(settings: Role, index: number): Promise<void> {
    const [name, ports] = [nameOf(settings, index), new Map<string, number>()];
    for (const number of portNumbersOf(settings)) ports.set(number, await this.#freePort());
    const dir = join(this.folder, name);
    mkdirSync(dir);
    this.#nodes.push({
      role: settings.id,
      name,
      settings,
      index,
      ports,
      values: valuesOfNode(name, index, ports, dir),
      output: `${dir}.out`,
    });
  }

  async #addLinks(sender: End, command: string): Promise<void> {
    const endOf = ({ role, name }: End): End => ({ role, name });
    for (const { role, number } of peerPortsIn(command, this.#system))
      for (const to of this.#nodesOf(role))
        this.#links.push({
          from: endOf(sender),
          to: endOf(to),
          number,
          port: await this.#freePort(),
          target: Number(to.ports.get(number)),
        });
  }

  #expand(template: string, { name, index }: End & { readonly index: number }, own: OwnValues): string {
    const portsOf = ({ role, number }: PeerPort, which: 'one' | 'all'): readonly number[] => {
      const links = this.#links.filter(
        (link) => link.from.name === name && link.to.role === role.id && link.number === number,
      );
      const wanted = links.filter(({ to }, at) =>
        which === 'all' ? to.name !== name : at === (index - 1) % links.length,
      );
      return wanted.map(({ port }) => port);
    };
    return expand(template, own, this.#system, { countOf: (role) => this.#nodesOf(role).length, portsOf });
  }

  #logOf(node: Node): NodeLog {
    const { trace, endpoint } = node.settings;
    const expanded = (template: string): string => this.#expand(template, node, node.values);
    if (endpoint !== undefined) return NodeLog.ofEndpoint(node.name, expanded(endpoint));
    return NodeLog.ofFile(node.name, trace === undefined ? node.output : expanded(trace), this.#system.folder);
  }

  /** The proxies to a node listen only once it does, so that a connection before that is refused. */
  async #startNode(node: Node, command: string): Promise<void> {
    const {
      name,
      ports,
      output,
      settings: { ready },
    } = node;
    void this.run(command, [output, output]).ended.then((exit) => (node.exit = exit));
    const links = this.#links.filter(({ to }) => to.name === name);
    const needed = new Set([...(ready === undefined ? [FIRST_PORT] : []), ...links.map(({ number }) => number)]);
    const listening = [...needed].map(async (number) => {
      const hint = `pass {port${number}} to it; if it has no port, name a phrase that it prints as "ready"`;
      await this.#waitFor(
        node,
        () => isOpen(Number(ports.get(number))),
        `${name} did not listen on its {port${number}}`,
        hint,
      );
      for (const link of links.filter((one) => one.number === number)) await this.tell({ kind: 'open', link });
    });
    await Promise.all(listening);
    if (ready !== undefined)
      await this.#waitFor(
        node,
        () => Promise.resolve(textOfFile(output).includes(ready)),
        `${name} did not print "${ready}"`,
        'correct its "ready"',
      );
  }

  async #waitFor({ name, output }: Node, isDone: () => Promise<boolean>, fault: string, hint: string): Promise<void> {
    const deadline = performance.now() + this.#system.waitMs;
    while (!(await isDone())) {
      await this.wait(POLL_MS);
      const exited = this.exitError('before all nodes were ready');
      if (exited !== undefined) throw exited;
      if (performance.now() > deadline)
        throw new FuzzError(
          `${fault} within ${this.#system.waitMs / 1000} s`,
          `${hint}, or raise --wait-timeout${lastOutput(name, output)}`,
        );
    }
  }
}

/** The roles that need no other waiting role, or else all. */
function nextToStart(waiting: readonly Role[], system: System): readonly Role[] {
  const free = waiting.filter((role) =>
    peerPortsIn(role.command, system).every(({ role: one }) => one === role || !waiting.includes(one)),
  );
  return free.length > 0 ? free : waiting;
}

async function isOpen(port: number): Promise<boolean> {
  const socket = connect(port, HOST);
  const isConnected = await once(socket, 'connect').then(
    () => true,
    () => false,
  );
  socket.on('error', () => undefined).destroy();
  return isConnected;
}
