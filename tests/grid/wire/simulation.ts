/** Plays clients and holds on simulated nodes, with the real recorder, search and checker. */
import { compileContract, readDocument } from '../../../harness/index.ts';
import type { Contract } from '../../../harness/core/contract/index.ts';
import type { Cluster } from '../../../harness/grid/nodes/cluster.ts';
import { Stretch } from '../../../harness/grid/nodes/history.ts';
import { wireRecordOf } from '../../../harness/core/trace/index.ts';
import type { GateTable } from '../../../harness/grid/nodes/wire/gates.ts';
import { Holding } from '../../../harness/grid/nodes/wire/holding.ts';
import { WireRecorder } from '../../../harness/grid/nodes/wire/recorder.ts';
import { newRunId } from '../../../harness/grid/nodes/wire/run-ids.ts';
import { PLAIN } from '../../../harness/grid/schedules.ts';
import type { Recording } from '../../../harness/grid/types.ts';
import { heldArrowsOf, type HeldArrow } from '../../../harness/sources/wire/index.ts';
import { Network } from './network.ts';
import { allIn, linesOf, namesOf, Nodes, type Service } from './services.ts';

/** One hold that a diagram asks for. */
export interface Planned {
  readonly arrow: HeldArrow;
  readonly members: 'first' | 'last';
}

function contractOf(root: Service): Contract {
  const [diagram] = readDocument(['sequenceDiagram', ...linesOf('Client', root)].join('\n'), 'flow.mmd').value;
  const contract = diagram && compileContract(diagram, []).value;
  if (!contract) throw new Error('the generated diagram is invalid');
  return contract;
}

export class Simulation {
  readonly contract: Contract;
  readonly #root: Service;
  readonly #network: Network;
  readonly #nodes: Nodes;
  readonly #cluster: Cluster;
  readonly #recorder: WireRecorder;

  constructor(root: Service, cutOf: (length: number) => number, unawaited?: Service) {
    [this.#root, this.contract, this.#network] = [root, contractOf(root), new Network(cutOf)];
    this.#nodes = new Nodes(this.#network, root, unawaited);
    this.#cluster = clusterOf(allIn(root), this.contract, this.#network);
    this.#recorder = new WireRecorder(this.#cluster);
  }

  /** Two clients in a row, with a rest between them. */
  async playUsual(): Promise<Recording> {
    for (const hasClient of [true, false, true]) {
      await this.#recorder.begin(PLAIN, { isDisturbed: false });
      if (hasClient) void this.#runClient();
      this.#network.advance(600);
    }
    return this.#recording('no delays', 0);
  }

  get holds(): Planned[] {
    return heldArrowsOf(this.contract, this.#recorder.facts())
      .filter(({ isAwaited }) => isAwaited)
      .flatMap((arrow) =>
        (['first', 'last'] as const)
          .slice(0, arrow.enough < arrow.links.length ? 2 : 1)
          .map((members) => ({ arrow, members })),
      );
  }

  async playHold({ arrow, members }: Planned): Promise<Recording> {
    const [cluster, recorder, { contract }] = [this.#cluster, this.#recorder, this];
    const point = { id: '', label: '', roles: [], places: [] };
    await recorder.begin(PLAIN, { isDisturbed: true });
    const scene = { cluster, recorder, peerLinks: [], violates: () => false };
    const holding = new Holding({ point, members, ms: 500 }, { ...arrow, point, contract }, scene);
    let client = Promise.resolve();
    await holding.during(() => {
      client = this.#runClient();
      return Promise.resolve();
    });
    this.#network.advance(600);
    await client;
    if (holding.held.length === 0) throw new Error(`arrow ${arrow.arrows[0]} was not held`);
    return this.#recording('a hold');
  }

  #runClient(): Promise<void> {
    const entry: Cluster['clients'][number] = { id: newRunId() };
    this.#cluster.clients.push(entry);
    this.#network.tap.ids.add(entry.id);
    return new Promise((resolve) => {
      this.#nodes.call('client', this.#root, entry.id, () => {
        entry.exit = '0';
        resolve();
      });
    });
  }

  async #recording(name: string, first?: number): Promise<Recording> {
    await this.#recorder.read();
    const record = this.#recorder.record(first);
    const { trace } = Stretch.of([wireRecordOf(record)], { contracts: [this.contract] }).read();
    return { scenario: { name }, played: { trace, stuck: null, broken: [] }, groups: record.groups };
  }
}

/** Only what the recorder and a hold use. */
function clusterOf(services: readonly Service[], contract: Contract, network: Network): Cluster {
  const groups = services.filter(({ members }) => members > 1);
  return {
    clients: [],
    nodes: services.flatMap((service) => namesOf(service).map((name) => ({ name, role: service.name }))),
    nodesByParticipant: () => Object.fromEntries(services.map((service) => [service.name, namesOf(service)])),
    members: Object.fromEntries(groups.map((service) => [service.name, namesOf(service)])),
    setting: { contracts: [contract], quietMs: 3000, disk: {} },
    disks: { readNew: () => [] },
    wait(ms: number) {
      network.advance(ms);
      return Promise.resolve();
    },
    tell({ kind, table = {} }: { kind: string; table?: GateTable }) {
      if (kind === 'begin') network.tap.begin();
      if (kind === 'gates') network.setGates(table);
      return Promise.resolve({ drained: kind === 'drain' ? network.tap.drain() : undefined });
    },
  } as unknown as Cluster;
}
