/** The participant for the first word of a user agent, up to `/` or a space. */
const PARTICIPANTS: ReadonlyMap<string, string> = new Map([
  ['scheduler', 'Scheduler'],
  ['kubelet', 'Kubelet'],
  ['controller-manager', 'ControllerManager'],
  ['deployment-controller', 'DeploymentController'],
  ['replicaset-controller', 'ReplicaSetController'],
  ['garbage-collector', 'GarbageCollector'],
]);

/** The participant names of the API server and the store. */
export const API_SERVER = 'ApiServer';
export const STORE = 'Etcd';
/** Any client outside the control plane, such as kubectl or a test driver. */
export const USER = 'User';

/** The participant for a user agent: `kubelet/node1` is Kubelet, and any unknown agent is User. */
export function participantOf(userAgent: string | undefined): string {
  const product = /^[^\s/]+/.exec(userAgent ?? '')?.[0] ?? '';
  return PARTICIPANTS.get(product) ?? USER;
}
