import type { KubernetesObject } from '../api/index.ts';
import {
  ApiClient,
  DEPLOYMENTS,
  type Environment,
  EVENTS,
  Informer,
  isRefused,
  NAMESPACES,
  PODS,
  QueuedComponent,
  REPLICA_SETS,
  type ResourceOf,
} from '../client/index.ts';

/** Owners come first, so that they do not replace their deleted dependents. */
const CONTENTS: readonly ResourceOf<KubernetesObject>[] = [DEPLOYMENTS, REPLICA_SETS, PODS, EVENTS];

/** Deletes the objects of a namespace after the namespace was deleted. */
export class NamespaceController extends QueuedComponent {
  readonly #namespaces: Informer<KubernetesObject>;

  constructor(environment: Environment) {
    const client = new ApiClient(environment, { userAgent: 'garbage-collector/namespaces' });
    super({ environment, client });
    this.#namespaces = this.own(new Informer({ environment, client, of: NAMESPACES }));
    this.#namespaces.onChange(({ kind, object, cause }) => {
      if (kind === 'deleted') this.queue.add(object.metadata.name, cause);
    });
  }

  protected async work(namespace: string): Promise<void> {
    for (const resource of CONTENTS) {
      const { list } = await this.client.list(resource, { namespace });
      // The namespace was created again, so the list may hold new objects.
      if (this.#namespaces.get(namespace) !== undefined) return;
      for (const object of list.items) await this.#delete(resource, object);
    }
  }

  async #delete(resource: ResourceOf<KubernetesObject>, object: KubernetesObject): Promise<void> {
    try {
      await this.client.delete(resource, object, { preconditions: { uid: object.metadata.uid } });
    } catch (error) {
      if (!isRefused(error, 'NotFound') && !isRefused(error, 'Conflict')) throw error;
    }
  }
}
