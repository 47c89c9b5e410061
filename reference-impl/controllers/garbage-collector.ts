import { attributesOf, type KubernetesObject, type OwnerReference } from '../api/index.ts';
import {
  ApiClient,
  type Cause,
  type Change,
  DEPLOYMENTS,
  type Environment,
  type Informer,
  isRefused,
  keyOf,
  PODS,
  QueuedComponent,
  REPLICA_SETS,
  type ResourceOf,
} from '../client/index.ts';
import { currentCause, withCause } from '../tracing/index.ts';
import { handOver } from './hand-over.ts';
import type { SharedInformers } from './shared-informers.ts';

/** A resource that owns or is owned. */
interface Watched {
  readonly of: ResourceOf<KubernetesObject>;
  readonly informer: Pick<Informer<KubernetesObject>, 'get' | 'list'>;
}

/**
 * Deletes objects whose owners are gone. An informer may lag, so a missing owner is confirmed with the API server
 * first. The controller manager owns the informers and starts this controller after they sync.
 */
export class GarbageCollector extends QueuedComponent {
  readonly #environment: Environment;
  readonly #mutants: ReadonlySet<string>;
  readonly #watched: ReadonlyMap<string, Watched>;
  /** Only the mutant `absent-owner-by-uid` fills it. */
  readonly #absentUids = new Set<string>();

  constructor(environment: Environment, informers: SharedInformers, mutants: ReadonlySet<string>) {
    super({ environment, client: new ApiClient(environment, { userAgent: 'garbage-collector' }) });
    this.#environment = environment;
    this.#mutants = mutants;
    this.#watched = new Map<string, Watched>([
      ['Deployment', { of: DEPLOYMENTS, informer: informers.deployments }],
      ['ReplicaSet', { of: REPLICA_SETS, informer: informers.replicaSets }],
      ['Pod', { of: PODS, informer: informers.pods }],
    ]);
    for (const informer of [informers.deployments, informers.replicaSets, informers.pods]) {
      informer.onChange((change: Change<KubernetesObject>) => {
        this.#changed(change);
      });
      // An owner that came and went while its watch was down causes no change, so its dependents are examined again.
      informer.onList((cause) => {
        for (const object of [...informers.replicaSets.list(), ...informers.pods.list()])
          this.#changed({ kind: 'added', object, cause });
      });
    }
  }

  #changed({ kind, object, cause }: Change<KubernetesObject>): void {
    if (kind === 'deleted') this.#ownerIsGone(object.metadata.uid, cause);
    else if (this.#seemsOrphaned(object) && !this.#mutants.has('miss-late-dependents'))
      this.queue.add(queueKey(object), cause);
  }

  #ownerIsGone(uid: string, cause: Cause): void {
    for (const { informer } of this.#watched.values()) {
      for (const object of informer.list()) {
        if (ownersOf(object).some((owner) => owner.uid === uid)) this.queue.add(queueKey(object), cause);
      }
    }
  }

  /** Whether an owner of a watched kind is missing from its informer's cache. */
  #seemsOrphaned(object: KubernetesObject): boolean {
    return ownersOf(object).some((owner) => {
      const known = this.#watched.get(owner.kind)?.informer;
      return known !== undefined && known.get(ownerKey(object, owner))?.metadata.uid !== owner.uid;
    });
  }

  protected async work(key: string, causes: readonly Cause[]): Promise<void> {
    const [kind = '', name = ''] = key.split(' ', 2);
    const watched = this.#watched.get(kind);
    const object = watched?.informer.get(name);
    if (watched === undefined || object === undefined || object.metadata.deletionTimestamp !== undefined) return;
    const id = handOver(this.#environment.recorder, {
      to: this.client.participant,
      label: `Collect ${kind} ${name}`,
      causes,
      resources: ['deployments', 'replicasets', 'pods'],
      attributes: attributesOf({ ...object, status: undefined }),
    });
    await withCause(id, () => this.#collect(watched.of, object));
  }

  async #collect(of: ResourceOf<KubernetesObject>, object: KubernetesObject): Promise<void> {
    if (object.kind === 'Pod' && this.#mutants.has('collection-skips-pods')) return;
    const owners = ownersOf(object).slice(0, this.#mutants.has('first-owner-decides') ? 1 : undefined);
    for (const owner of owners) if (await this.#exists(object, owner)) return;
    try {
      await this.client.delete(of, object, {
        preconditions: { uid: object.metadata.uid },
        propagationPolicy: 'Background',
      });
    } catch (error) {
      // The object is already gone, or another object now has its name.
      if (!isRefused(error, 'NotFound') && !isRefused(error, 'Conflict')) throw error;
    }
  }

  async #exists(dependent: KubernetesObject, { kind, name, uid }: OwnerReference): Promise<boolean> {
    const watched = this.#watched.get(kind);
    // An owner of an unwatched kind is assumed to exist.
    if (watched === undefined) return true;
    if (this.#mutants.has('trust-owner-cache')) return !this.#seemsOrphaned(dependent);
    if (this.#absentUids.has(uid)) return false;
    const exists = await this.#isStored(watched.of, dependent, { name, uid });
    if (!exists && this.#mutants.has('absent-owner-by-uid')) {
      this.#absentUids.add(uid);
      this.#ownerIsGone(uid, { id: currentCause(), resource: watched.of.row.name });
    }
    return exists;
  }

  async #isStored(
    of: ResourceOf<KubernetesObject>,
    { metadata: { namespace } }: KubernetesObject,
    { name, uid }: Pick<OwnerReference, 'name' | 'uid'>,
  ): Promise<boolean> {
    try {
      const owner = await this.client.get(of, { namespace, name });
      return owner.metadata.uid === uid;
    } catch (error) {
      if (isRefused(error, 'NotFound')) return false;
      throw error;
    }
  }
}

function ownersOf({ metadata }: KubernetesObject): readonly OwnerReference[] {
  return metadata.ownerReferences ?? [];
}

/** An owner is in the same namespace as its dependents. */
function ownerKey({ metadata }: KubernetesObject, { name }: OwnerReference): string {
  return keyOf({ metadata: { ...metadata, name } });
}

function queueKey(object: KubernetesObject): string {
  return `${object.kind} ${keyOf(object)}`;
}
