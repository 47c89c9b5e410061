import type { SpanAttributes } from '../../span-files/index.ts';

/** Controllers with a participant of their own. The names are those in the reference control plane's traces. */
const CONTROLLERS: ReadonlyMap<string, string> = new Map([
  ['replicaset-controller', 'ReplicaSetController'],
  ['deployment-controller', 'DeploymentController'],
  ['generic-garbage-collector', 'GarbageCollector'],
]);

/**
 * The participant that sent a request. The user agent is used too, because some distributions run components as one
 * user.
 */
export function callerOf(attributes: SpanAttributes): string {
  const user = String(attributes['user.name'] ?? '');
  const agent = String(attributes['user_agent.original'] ?? '');
  const account = /^system:serviceaccount:kube-system:(.+)/.exec(user)?.[1] ?? '';
  if (user === 'system:apiserver') return 'ApiServerLoopback';
  if (user === 'system:kube-scheduler' || agent.startsWith('kube-scheduler/')) return 'Scheduler';
  if (user.startsWith('system:node:') || agent.startsWith('kubelet/')) return 'Kubelet';
  if (user === 'system:kube-controller-manager' || agent.startsWith('kube-controller-manager/')) {
    // The user agent ends with the controller's name.
    return CONTROLLERS.get(account || (agent.split(/[/:]/).at(-1) ?? '')) ?? 'ControllerManager';
  }
  return CONTROLLERS.get(account) ?? 'User';
}

/** The attribute with the name of the program that sent a request. */
export const CLIENT = 'k8s.client';

/** Some distributions run these as one program. */
const COMPONENTS: ReadonlyMap<string, string> = new Map([
  ['ApiServerLoopback', 'kube-apiserver'],
  ['Scheduler', 'kube-scheduler'],
  ['Kubelet', 'kubelet'],
]);

/** The service account, or else the program in the user agent. The controller manager ends that with a controller's name. */
export function clientOf(attributes: SpanAttributes): string {
  const component = COMPONENTS.get(callerOf(attributes));
  if (component !== undefined) return component;
  const user = String(attributes['user.name']);
  const [program = '', ...rest] = String(attributes['user_agent.original'] ?? user).split('/');
  const account = /^system:serviceaccount:[^:]+:(?!default$)(.+)/.exec(user)?.[1];
  const controller = program === 'kube-controller-manager' && rest.length > 1 ? rest.at(-1) : undefined;
  return account ?? controller ?? program;
}
