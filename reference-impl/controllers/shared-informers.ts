import type { Deployment, Pod, ReplicaSet } from '../api/index.ts';
import { type ApiClient, DEPLOYMENTS, type Environment, Informer, PODS, REPLICA_SETS } from '../client/index.ts';

/** One informer per resource, shared by all controllers in the process. */
export interface SharedInformers {
  readonly deployments: Informer<Deployment>;
  readonly replicaSets: Informer<ReplicaSet>;
  readonly pods: Informer<Pod>;
}

/** Creates informers that watch through this client, without starting them. */
export function sharedInformers(environment: Environment, client: ApiClient): SharedInformers {
  return {
    deployments: new Informer({ environment, client, of: DEPLOYMENTS }),
    replicaSets: new Informer({ environment, client, of: REPLICA_SETS }),
    pods: new Informer({ environment, client, of: PODS }),
  };
}
