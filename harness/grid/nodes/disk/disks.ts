/** The disks of one cluster. Only the nodes with an arrow to one are traced. */
import { lifelineNamed, type Contract, type ContractMessage } from '../../../core/contract/index.ts';
import { WIRE_DISK, type WireMessage, type WireRecord } from '../../../core/trace/index.ts';
import { fileLog, type NodeLog } from '../logs.ts';
import type { Node } from '../node.ts';
import { drawnRoutes, type System } from '../system.ts';
import { wireMsOf } from '../wire/clock.ts';
import { straceObstacle, tracedCommand } from './strace.ts';
import { SyncFinder } from './syncs.ts';

/** The arrows from a node to `Disk`, unless a node has that name, or the binding leaves them out. */
export function diskRoutes(contract: Contract, system: System): ReturnType<typeof drawnRoutes> {
  const disk = lifelineNamed(contract.lifelines, WIRE_DISK);
  const isSync = (message: ContractMessage | undefined): boolean =>
    message?.to === disk && message.match.when !== 'false';
  return drawnRoutes(contract, system).filter(
    ({ from, to }, at) => isSync(contract.messages[at]) && from !== undefined && to === undefined,
  );
}

/** What a grid needs to know to trace its nodes. */
export interface DiskPlan {
  /** The IDs of the roles that have an arrow to the disk. */
  readonly roles: readonly string[];
  readonly obstacle: WireRecord['diskObstacle'];
}

export function diskPlanOf(contracts: readonly Contract[], system: System): DiskPlan {
  const roles = contracts.flatMap((contract) => diskRoutes(contract, system)).flatMap(({ from }) => from ?? []);
  const obstacle = roles.length === 0 ? undefined : straceObstacle();
  return { roles: obstacle === undefined ? roles : [], obstacle };
}

export class Disks {
  readonly #roles: readonly string[];
  /** By node. Each keeps its file when it is restarted. */
  readonly #traced = new Map<string, { readonly log: NodeLog; readonly finder: SyncFinder }>();

  constructor(roles: readonly string[]) {
    this.#roles = roles;
  }

  /** The shell line that starts the node. */
  commandOf({ role, name, output }: Node, command: string): string {
    if (!this.#roles.includes(role)) return command;
    const file = `${output}.calls`;
    this.#traced.getOrInsertComputed(name, () => ({ log: fileLog(name, file), finder: new SyncFinder() }));
    return tracedCommand(command, file);
  }

  /** The syncs that have ended since the last call. */
  async readNew(): Promise<readonly Omit<WireMessage, 'id'>[]> {
    const ofNodes = [...this.#traced].map(async ([from, { log, finder }]) =>
      finder.findIn(await log.readNew()).map(({ file, startMs, endMs, writtenMs }) => ({
        ...({ from, to: WIRE_DISK, connection: 0, form: 'sync', text: file } as const),
        ...{ readMs: wireMsOf(startMs), deliveredMs: wireMsOf(endMs), writtenMs: writtenMs && wireMsOf(writtenMs) },
      })),
    );
    return (await Promise.all(ofNodes)).flat();
  }
}
