/** What the client has seen and written. The model of the settled state draws its expectations from it. */
import { findTwin, uidOf, type Cluster } from './cluster.ts';
import { RESOURCES, type Resource } from './schema.ts';

const EMPTY: Cluster = { pod: [], replicaset: [], deployment: [], node: [] };

/** An object, and its resource. */
export type Entry = readonly [Resource, unknown];

export class Ledger {
  /** The cluster when it last settled. */
  settled: Cluster = EMPTY;
  /** By UID, each object after the client's last write to it. */
  readonly written = new Map<unknown, Entry>();
  /** The UIDs of the objects that the client has deleted. */
  readonly deleted = new Set<unknown>();
  /** The UIDs of the pods whose node the client has chosen, with that node. */
  readonly placed = new Map<unknown, unknown>();
  /** The objects before and after each write, since the cluster last settled, that may cost a workload a pod. */
  disturbed: Entry[] = [];
  /** Every version that was seen since the cluster last settled. A component may have acted on any of them. */
  #seen: Entry[] = [];

  see(cluster: Partial<Cluster>): void {
    for (const resource of RESOURCES) for (const object of cluster[resource] ?? []) this.#seen.push([resource, object]);
  }

  seen(resource: Resource): readonly unknown[] {
    return this.#seen.flatMap(([one, object]) => (one === resource ? [object] : []));
  }

  versionsOf(resource: Resource, object: unknown): readonly unknown[] {
    return this.seen(resource).filter((one) => uidOf(one) === uidOf(object));
  }

  /** The object as it was when the cluster last settled. Undefined if it is new. */
  earlier(resource: Resource, object: unknown): unknown {
    return findTwin(object, this.settled[resource]);
  }

  settle(cluster: Cluster): void {
    this.settled = cluster;
    this.disturbed = [];
    this.#seen = [];
    this.see(cluster);
  }
}
