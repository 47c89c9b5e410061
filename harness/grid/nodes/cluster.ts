/** The nodes of one system, with a proxy for each sender and receiver, or for each receiver. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import { freePort, portsWithSockets, type Port } from '../../processes/ports.ts';
import type { LogText } from '../types.ts';
import { Aliases } from './aliases.ts';
import { Commands, type Started } from './commands.ts';
import { Disks } from './disk/disks.ts';
import { withNames, type Names } from './log-names.ts';
import { endpointLog, fileLog, tailOf, type NodeLog } from './logs.ts';
import type { Node } from './node.ts';
import {
  expand,
  expandCommand,
  hasSharedAddresses,
  peerPortsIn,
  portNumbersOf,
  publicPortsOf,
  templatesOf,
  valuesOfNode,
  type PeerPort,
  type Values,
} from './placeholders.ts';
import { READER, UNKNOWN_SENDER, type End, type Link, type ProxyOrder, type Traffic } from './proxy-types.ts';
import type { Counts } from './scenarios.ts';
import type { Setting } from './setting.ts';
import { CLIENT, nameOf, type Role, type System } from './system.ts';

/** The links are at rest after so long without a message. Heartbeats never let them rest, so there is a limit. */
const [REST_MS, REST_WAIT_MAX_MS] = [60, 300];
const POLL_MS = 20;
const CLIENTS: End = { role: CLIENT, name: CLIENT };
/** PostgreSQL refuses a folder that others may read. */
const PRIVATE = 0o700;

/** The name of a node's log, in a verdict and in the folder of kept logs. */
export const sourceOf = (name: string): string => `${name}.log`;

const endOf = ({ role, name }: End): End => ({ role, name });

/** The ports of others that a role's nodes connect to, and their own that they announce. */
const portsUsedBy = (role: Role, system: System): readonly PeerPort[] => [
  ...peerPortsIn(templatesOf(role), system),
  ...publicPortsOf(role, system).map((number) => ({ role, number })),
];

let clusterCount = 0;

export class Cluster {
  readonly setting: Setting;
  readonly folder: string;
  readonly nodes: Node[] = [];
  readonly links: Link[] = [];
  readonly logs: NodeLog[] = [];
  readonly aliases = new Aliases();
  /** By participant with a count or with roles: the names of its nodes. */
  readonly members: Record<string, readonly string[]> = {};
  /** Those that have been started, in that order. */
  readonly clients: { readonly id: string; exit?: string; readMs?: number }[] = [];
  readonly disks: Disks;
  /** With `roles` on the wire: the member that all clients ask. */
  askedMember: Node | undefined;
  /** In the order in which they have ended. */
  readonly #exited: Node[] = [];
  readonly #id = ++clusterCount;
  readonly #commands: Commands;
  readonly #busyLogs = new Set<string>();
  readonly #ports: Port[] = [];
  readonly #usedPorts = portsWithSockets();
  readonly #isShared: boolean;
  #isStopped = false;

  constructor(setting: Setting) {
    this.setting = setting;
    this.folder = mkdtempSync(join(setting.folder, 'cluster-'));
    this.#isShared = hasSharedAddresses(setting.system);
    this.#commands = new Commands(setting.system.folder);
    this.disks = new Disks(setting.choice.kind === 'logs' ? [] : setting.disk.roles);
  }

  /** The first node that has ended, and has not been started again. */
  get ended(): Node | undefined {
    return this.#exited.find(({ exit }) => exit !== undefined);
  }

  /** Chooses the names, ports and folders. Throws `FuzzError` for a wrong placeholder, before anything is started. */
  async layOut(counts: Counts): Promise<void> {
    const { system } = this.setting;
    const { roles, client, setup = '' } = system;
    if (this.setting.choice.kind !== 'logs') await this.tell({ kind: 'tap' });
    for (const role of roles) await this.#addNodes(role, Number(counts[role.id]));
    for (const node of this.nodes) await this.#addLinks(node, portsUsedBy(node.settings, system));
    await this.#addLinks(CLIENTS, peerPortsIn([client.command, setup], system));
    for (const node of this.nodes) this.#prepare(node);
    for (const command of [client.command, setup]) this.#clientCommand(command, 1, 'r0');
    this.logs.push(...this.nodes.flatMap((node) => this.#logOf(node) ?? []));
    if (client.trace !== undefined) this.logs.push(fileLog(CLIENT, join(this.folder, `${CLIENT}.out`)));
  }

  /** Starts a node's process. */
  launch(node: Node): void {
    node.exit = undefined;
    const command = this.disks.commandOf(node, expandCommand(node.settings.command, this.#valuesOf(node)));
    node.process = this.#run(node, command, [node.output, node.output]);
    void node.process.ended.then((exit) => {
      node.exit = exit;
      this.#exited.push(node);
    });
  }

  /** Starts a command with a node's placeholders. */
  launchBeside(node: Node, command: string, output: string): Started {
    return this.#run(node, expandCommand(command, this.#valuesOf(node)), [output, output]);
  }

  /** The clients take the members of a participant in turn. `errors` is the file with its standard error. */
  launchClient(index: number, run: string): Started & { readonly errors: string } {
    const errors = join(this.folder, `${run}.out`);
    const log = this.setting.system.client.trace && this.#freeClientLog();
    const output = log === undefined ? errors : join(this.folder, `${log}.out`);
    const command = this.#clientCommand(this.setting.system.client.command, this.#turnOf(index), run);
    const started = this.#run(CLIENTS, command, [output, errors]);
    void started.ended.then(() => this.#busyLogs.delete(String(log)));
    return { ...started, errors };
  }

  /** Two clients at once have two logs, or the parts of their lines would be mixed. */
  #freeClientLog(): string {
    let name = CLIENT;
    for (let number = 2; this.#busyLogs.has(name); number++) name = `${CLIENT}.${number}`;
    this.#busyLogs.add(name);
    if (!this.logs.some((log) => log.name === name)) this.logs.push(fileLog(name, join(this.folder, `${name}.out`)));
    return name;
  }

  /** Starts a command with a client's placeholders, which is no run. */
  launchAsClient(command: string, output: string): Started {
    return this.#run(CLIENTS, this.#clientCommand(command, 1, 'r0'), [output, output]);
  }

  /** The `read` of a run, at the members with this index. It has their own ports, so no hold or delay is in its way. */
  readCommand(index: number, run: string): string {
    const { system } = this.setting;
    return expandCommand(String(system.read?.command), {
      own: { run, index: String(index), dir: this.folder },
      system,
      membersOf: (role) => this.#nodesOf(role).map(({ values }) => values),
    });
  }

  launchRead(command: string, files: readonly [output: string, errors: string]): Started {
    return this.#run(READER, command, files);
  }

  /** What each node has logged since the last call. */
  async readNew(): Promise<readonly LogText[]> {
    const logs = await Promise.all(this.logs.map(async (log) => ({ name: log.name, text: await log.readNew() })));
    for (const node of this.nodes) this.aliases.learn(node, logs.find(({ name }) => name === node.name)?.text ?? '');
    const names = this.#names();
    return logs.map(({ name, text }) => ({ source: sourceOf(name), text: withNames(text, names) }));
  }

  /** The names of each participant's nodes. */
  nodesByParticipant(): Readonly<Record<string, readonly string[]>> {
    return Object.fromEntries(
      this.setting.system.roles.flatMap((role) =>
        role.participants.map((participant) => [participant, this.#nodesOf(role).map(({ name }) => name)]),
      ),
    );
  }

  #names(): Names {
    const byPort = new Map([
      ...this.nodes.flatMap(({ name, ports }) => [...ports.values()].map((port) => [port, name] as const)),
      ...this.links.map(({ port, to }) => [port, to.name] as const),
    ]);
    return { byPort, byAlias: this.aliases.names };
  }

  /** The file that `trace` names, or else the one with its output. */
  fileOf(node: Node): string {
    const { trace } = node.settings;
    const { folder } = this.setting.system;
    return typeof trace === 'string' ? resolve(folder, expand(trace, this.#valuesOf(node))) : node.output;
  }

  /** The end of each node's output, for an error that leaves no scenario. */
  outputs(): readonly LogText[] {
    return this.nodes.map(({ name, output }) => ({ source: sourceOf(name), text: tailOf(output) }));
  }

  tell(order: ProxyOrder): Promise<Traffic> {
    return this.setting.proxies.ask({ ...order, cluster: this.#id });
  }

  /** Waits until no message is held back, and then for a pause. Heartbeats under a delay are always held, so that needs a limit. */
  async rest(limitMs = Infinity): Promise<Traffic> {
    const deadline = performance.now() + limitMs;
    for (let waitedMs = 0; ;) {
      const traffic = await this.tell({ kind: 'look' });
      if (performance.now() > deadline) return traffic;
      waitedMs = traffic.held > 0 ? 0 : waitedMs + POLL_MS;
      if (waitedMs > REST_WAIT_MAX_MS || (traffic.held === 0 && traffic.quietMs >= REST_MS)) return traffic;
      await this.wait(POLL_MS);
    }
  }

  /** Throws if the grid or the cluster has been stopped meanwhile. */
  async wait(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.setting.signal });
    this.throwIfStopped();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    // A server that is asked to end waits for its connections.
    await Promise.all([this.#commands.stop(), this.tell({ kind: 'close' })]);
    for (const port of this.#ports.splice(0)) port.release();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #run(sender: End, command: string, files: readonly [output: string, errors: string]): Started {
    this.throwIfStopped();
    const started = this.#commands.start(command, files);
    const { pid } = started;
    if (this.#isShared && pid !== undefined) void this.tell({ kind: 'launched', sender: endOf(sender), pid });
    return started;
  }

  throwIfStopped(): void {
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

  async #addNodes(role: Role, count: number): Promise<void> {
    for (let index = 1; index <= count; index++) await this.#addNode(role, index);
    if ((role.count ?? role.roles) === undefined) return;
    for (const participant of role.participants)
      this.members[participant] = this.#nodesOf(role).map(({ name }) => name);
  }

  async #addNode(settings: Role, index: number): Promise<void> {
    const [name, ports] = [nameOf(settings, index), new Map<string, number>()];
    for (const number of portNumbersOf(settings)) ports.set(number, await this.#freePort());
    const dir = join(this.folder, name);
    mkdirSync(dir, PRIVATE);
    const values = { ...valuesOfNode(name, index, ports), dir };
    this.nodes.push({ role: settings.id, name, settings, index, ports, values, output: `${dir}.out` });
  }

  async #addLinks(sender: End, ports: readonly PeerPort[]): Promise<void> {
    const from = this.#isShared ? UNKNOWN_SENDER : endOf(sender);
    for (const { role, number } of ports)
      for (const to of this.#nodesOf(role)) {
        const target = to.ports.get(number);
        if (target !== undefined && !this.#portsOf(sender.name, to).has(number))
          this.links.push({ from, to: endOf(to), number, port: await this.#freePort(), target });
      }
  }

  /** By number: the ports at which a sender reaches a node. */
  #portsOf(sender: string, { name }: Node): ReadonlyMap<string, number> {
    const own = this.links.filter(({ from, to }) => to.name === name && (this.#isShared || from.name === sender));
    return new Map(own.map(({ number, port }) => [number, port]));
  }

  /** Writes its files, and tries the placeholders of its commands. */
  #prepare(node: Node): void {
    const values = this.#valuesOf(node);
    for (const template of templatesOf(node.settings)) expand(template, values);
    for (const [name, text] of Object.entries(node.settings.files ?? {})) {
      const file = join(this.folder, node.name, name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, expand(text, values));
    }
  }

  /** The index at which the asked member has its turn. Each client still gets its own. */
  #turnOf(index: number): number {
    const asked = this.askedMember;
    return asked === undefined ? index : asked.index + (index - 1) * this.#nodesOf(asked.settings).length;
  }

  #clientCommand(command: string, index: number, run: string): string {
    const values = { run, index: String(index), dir: this.folder };
    return expandCommand(command, this.#valuesOf({ name: CLIENT, values }));
  }

  #valuesOf({ name, values }: Pick<Node, 'name' | 'values'>): Values {
    return {
      own: values,
      system: this.setting.system,
      membersOf: (role) =>
        this.#nodesOf(role).map((one) => valuesOfNode(one.name, one.index, this.#portsOf(name, one))),
    };
  }

  #logOf(node: Node): NodeLog | undefined {
    const { trace, endpoint } = node.settings;
    const { signal, trace: options } = this.setting;
    if (endpoint !== undefined)
      return endpointLog(node, expand(endpoint, this.#valuesOf(node)), { ...options, signal });
    return trace === false ? undefined : fileLog(node.name, this.fileOf(node));
  }
}
