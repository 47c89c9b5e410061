/** The processes of a control plane that a fault can affect. `kubelet` means any node's. */
export const COMPONENTS = ['scheduler', 'kubelet', 'controller-manager', 'deployment-controller'] as const;
export type ComponentName = (typeof COMPONENTS)[number];

/** A class of messages that share a latency. */
export type Channel = `${ComponentName}.${'request' | 'reply' | 'watch'}` | 'store' | 'store.watch' | 'runtime';

export const CHANNELS: readonly Channel[] = [
  ...COMPONENTS.flatMap((name) => [`${name}.request`, `${name}.reply`, `${name}.watch`] as const),
  'store',
  'store.watch',
  'runtime',
];

/** Faults that affect one component. */
export const COMPONENT_FAULTS = ['break-watch', 'expire-watch', 'lose-reply', 'restart'] as const;

/** A fault that occurs once, after `skip` opportunities have passed. See docs/scenarios.md. */
export type Fault = { readonly skip: number } & (
  | { readonly fault: (typeof COMPONENT_FAULTS)[number]; readonly component: ComponentName }
  | { readonly fault: 'write-conflict' }
  | { readonly fault: 'container-exit'; readonly ms: number }
  | { readonly fault: 'delay'; readonly channel: Channel; readonly ms: number }
);
