/** The nodes of one system, with a proxy for each sender and receiver. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { freePort, portsWithSockets, type Port } from '../../processes/ports.ts';
import type { LogText } from '../types.ts';
import { Commands, type Started } from './commands.ts';
import { withNames } from './log-bytes.ts';
import { endpointLog, fileLog, tailOf, type NodeLog } from './logs.ts';
import type { Node } from './node.ts';
import { expand, expandCommand, peerPortsIn, portNumbersOf, valuesOfNode, type Values } from './placeholders.ts';
import type { End, Link, ProxyOrder, Traffic } from './proxy-types.ts';
import type { Counts } from './scenarios.ts';
import type { Setting } from './setting.ts';
import { CLIENT, nameOf, type Role } from './system.ts';

/** The links are at rest after so long without a message. Heartbeats never let them rest, so there is a limit. */
const [REST_MS, REST_WAIT_MAX_MS] = [60, 300];
const POLL_MS = 20;
const CLIENTS: End = { role: CLIENT, name: CLIENT };
/** PostgreSQL refuses a folder that others may read. */
const PRIVATE = 0o700;

/** The name of a node's log, in a verdict and in the folder of kept logs. */
export const sourceOf = (name: string): string => `${name}.log`;

let clusterCount = 0;

export class Cluster {
  readonly setting: Setting;
  readonly folder: string;
  readonly nodes: Node[] = [];
  readonly links: Link[] = [];
  readonly logs: NodeLog[] = [];
  /** By participant with a count: the names of its nodes. */
  readonly members: Record<string, readonly string[]> = {};
  /** In the order in which they have ended. */
  readonly #exited: Node[] = [];
  readonly #id = ++clusterCount;
  readonly #commands: Commands;
  readonly #ports: Port[] = [];
  readonly #usedPorts = portsWithSockets();
  #isStopped = false;

  constructor(setting: Setting) {
    this.setting = setting;
    this.folder = mkdtempSync(join(setting.folder, 'cluster-'));
    this.#commands = new Commands(setting.system.folder);
  }

  /** The first node that has ended, and has not been started again. */
  get ended(): Node | undefined {
    return this.#exited.find(({ exit }) => exit !== undefined);
  }

  /** Chooses the names, ports and folders. Throws `FuzzError` for a wrong placeholder, before anything is started. */
  async layOut(counts: Counts): Promise<void> {
    const { roles, client } = this.setting.system;
    for (const role of roles) {
      for (let index = 1; index <= Number(counts[role.id]); index++) await this.#addNode(role, index);
      if (role.count !== undefined) this.members[role.participant] = this.#nodesOf(role).map(({ name }) => name);
    }
    for (const node of this.nodes) await this.#addLinks(node, node.settings.command);
    await this.#addLinks(CLIENTS, client.command);
    for (const node of this.nodes) this.#commandOf(node);
    this.#clientCommand(1, 'r0');
    this.logs.push(...this.nodes.flatMap((node) => this.#logOf(node) ?? []));
    if (client.trace !== undefined) this.logs.push(fileLog(CLIENT, join(this.folder, `${CLIENT}.out`)));
  }

  /** Starts a node's process. */
  launch(node: Node): void {
    node.exit = undefined;
    node.process = this.#run(this.#commandOf(node), [node.output, node.output]);
    void node.process.ended.then((exit) => {
      node.exit = exit;
      this.#exited.push(node);
    });
  }

  /** The clients take the members of a participant in turn. `errors` is the file with its standard error. */
  launchClient(index: number, run: string): Started & { readonly errors: string } {
    const errors = join(this.folder, `${run}.out`);
    const output = this.setting.system.client.trace === undefined ? errors : join(this.folder, `${CLIENT}.out`);
    return { ...this.#run(this.#clientCommand(index, run), [output, errors]), errors };
  }

  /** What each node has logged since the last call. */
  async readNew(): Promise<readonly LogText[]> {
    const names = this.namesByPort();
    return Promise.all(
      this.logs.map(async (log) => ({ source: sourceOf(log.name), text: withNames(await log.readNew(), names) })),
    );
  }

  /** The ports of the nodes, and of the proxies to them. */
  namesByPort(): ReadonlyMap<number, string> {
    return new Map([
      ...this.nodes.flatMap(({ name, ports }) => [...ports.values()].map((port) => [port, name] as const)),
      ...this.links.map(({ port, to }) => [port, to.name] as const),
    ]);
  }

  /** The end of each node's output, for an error that leaves no scenario. */
  outputs(): readonly LogText[] {
    return this.nodes.map(({ name, output }) => ({ source: sourceOf(name), text: tailOf(output) }));
  }

  tell(order: ProxyOrder): Promise<Traffic> {
    return this.setting.proxies.ask({ ...order, cluster: this.#id });
  }

  /** Waits until no message is held back, and then for a pause. */
  async rest(): Promise<Traffic> {
    for (let waitedMs = 0; ;) {
      const traffic = await this.tell({ kind: 'look' });
      waitedMs = traffic.held > 0 ? 0 : waitedMs + POLL_MS;
      if (waitedMs > REST_WAIT_MAX_MS || (traffic.held === 0 && traffic.quietMs >= REST_MS)) return traffic;
      await this.wait(POLL_MS);
    }
  }

  /** Throws if the grid or the cluster has been stopped meanwhile. */
  async wait(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.setting.signal });
    this.#throwIfStopped();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    // A server that is asked to end waits for its connections.
    await Promise.all([this.#commands.stop(), this.tell({ kind: 'close' })]);
    for (const port of this.#ports.splice(0)) port.release();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #run(command: string, files: readonly [output: string, errors: string]): Started {
    this.#throwIfStopped();
    return this.#commands.start(command, files);
  }

  #throwIfStopped(): void {
    this.setting.signal.throwIfAborted();
    if (this.#isStopped) throw new FuzzError('the nodes were stopped', 'run the grid again');
  }

  #nodesOf(role: Role): readonly Node[] {
    return this.nodes.filter(({ settings }) => settings === role);
  }

  async #freePort(): Promise<number> {
    const port = await freePort(this.#usedPorts);
    this.#ports.push(port);
    return port.number;
  }

  async #addNode(settings: Role, index: number): Promise<void> {
    const [name, ports] = [nameOf(settings, index), new Map<string, number>()];
    for (const number of portNumbersOf(settings)) ports.set(number, await this.#freePort());
    const dir = join(this.folder, name);
    mkdirSync(dir, PRIVATE);
    const values = valuesOfNode(name, index, ports, dir);
    this.nodes.push({ role: settings.id, name, settings, index, ports, values, output: `${dir}.out` });
  }

  async #addLinks(sender: End, command: string): Promise<void> {
    const endOf = ({ role, name }: End): End => ({ role, name });
    for (const { role, number } of peerPortsIn(command, this.setting.system))
      for (const to of this.#nodesOf(role))
        this.links.push({
          from: endOf(sender),
          to: endOf(to),
          number,
          port: await this.#freePort(),
          target: Number(to.ports.get(number)),
        });
  }

  #commandOf(node: Node): string {
    return expandCommand(node.settings.command, this.#valuesOf(node));
  }

  #clientCommand(index: number, run: string): string {
    const values = { run, index: String(index), dir: this.folder };
    return expandCommand(this.setting.system.client.command, this.#valuesOf({ name: CLIENT, index, values }));
  }

  #valuesOf({ name, index, values }: Pick<Node, 'name' | 'index' | 'values'>): Values {
    return {
      own: values,
      system: this.setting.system,
      countOf: (role) => this.#nodesOf(role).length,
      portsOf: ({ role, number }, which) => {
        const links = this.links.filter(
          (link) => link.from.name === name && link.to.role === role.id && link.number === number,
        );
        const wanted = links.filter(({ to }, at) =>
          which === 'all' ? to.name !== name : at === (index - 1) % links.length,
        );
        return wanted.map(({ port }) => port);
      },
    };
  }

  #logOf(node: Node): NodeLog | undefined {
    const { trace, endpoint } = node.settings;
    const { system, signal, trace: options } = this.setting;
    if (endpoint !== undefined)
      return endpointLog(node.name, expand(endpoint, this.#valuesOf(node)), { ...options, signal });
    if (trace === false) return undefined;
    const file = typeof trace === 'string' ? resolve(system.folder, expand(trace, this.#valuesOf(node))) : node.output;
    return fileLog(node.name, file);
  }
}
