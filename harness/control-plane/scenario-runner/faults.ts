/** The processes of a control plane that a fault can affect. `kubelet` means any node's. */
export const COMPONENTS = ['scheduler', 'kubelet', 'controller-manager', 'deployment-controller'] as const;
export type ComponentName = (typeof COMPONENTS)[number];

/** A class of messages that share a latency. */
export type Channel =
  | `${ComponentName}.${'request' | 'reply' | 'watch'}`
  | 'store'
  | 'store.watch'
  | 'runtime'
  | 'runtime.stop';

export const CHANNELS: readonly Channel[] = [
  ...COMPONENTS.flatMap((name) => [`${name}.request`, `${name}.reply`, `${name}.watch`] as const),
  'store',
  'store.watch',
  'runtime',
  'runtime.stop',
];

/** The channels that carry a component's requests, and the replies to them. */
export const REQUEST_CHANNELS = CHANNELS.filter((channel) => /\.(?:request|reply)$/.test(channel));

/** Faults that affect one component. */
export const COMPONENT_FAULTS = ['break-watch', 'expire-watch', 'lose-reply', 'restart'] as const;

/** How a request can fail before it takes effect. */
export const REQUEST_FAILURES = [500, 429, 'refused'] as const;

/** A fault that occurs after `skip` opportunities have passed. See docs/kubernetes/scenarios.md. */
export type Fault = { readonly skip: number } & (
  | { readonly fault: Exclude<(typeof COMPONENT_FAULTS)[number], 'restart'>; readonly component: ComponentName }
  | { readonly fault: 'restart'; readonly component: ComponentName; readonly ms?: number }
  | {
      readonly fault: 'fail-request';
      readonly component: ComponentName;
      readonly status: (typeof REQUEST_FAILURES)[number];
      readonly times?: number;
    }
  | { readonly fault: 'write-conflict' | 'runtime-error' }
  | { readonly fault: 'api-restart' | 'node-failure'; readonly ms: number }
  | { readonly fault: 'container-exit'; readonly ms: number; readonly code?: number; readonly times?: number }
  | { readonly fault: 'delay' | 'delay-write'; readonly channel: Channel; readonly ms: number }
  | { readonly fault: 'slow'; readonly channel: Channel; readonly ms: number; readonly forMs: number }
  | {
      readonly fault: 'hold';
      readonly channel: Channel;
      /** A call to the runtime, or a method and a path in which `*` stands for one segment. A watch has the method WATCH. */
      readonly request: string;
      readonly ms: number;
      /** The request then fails without effect, or its reply is lost. */
      readonly fails?: true;
    }
  | ImmediateFault
);

/** A fault that needs no opportunity, and occurs at its step. */
export type ImmediateFault =
  | { readonly fault: 'restart-now' | 'expire-watch-now'; readonly component: ComponentName }
  | { readonly fault: 'node-failure-now'; readonly ms: number }
  | { readonly fault: 'container-exit-now'; readonly code?: number };
