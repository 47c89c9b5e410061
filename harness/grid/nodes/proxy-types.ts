/** The messages between the grid and the thread of its proxies. */
import type { Watched } from './faults/brake.ts';
import type { GateTable } from './wire/gates.ts';
import type { Drained } from './wire/tap.ts';

/** A node, or the clients. `role` is the ID of its participant. */
export interface End {
  readonly role: string;
  readonly name: string;
}

/** The sender of a shared link, and of a connection whose process is not found. */
export const UNKNOWN_SENDER: End = { role: 'anyone', name: 'anyone' };

/** The sender of a read. It asks the nodes directly, but they may pass it on to the address of a proxy. */
export const READER: End = { role: '(read)', name: '(read)' };

/** The proxy at `port` takes the connections of one sender, or of all, to the receiver at `target`. */
export interface Link {
  readonly from: End;
  readonly to: End;
  /** Which of the receiver's ports it is, as in `{port2}`. */
  readonly number: string;
  readonly port: number;
  readonly target: number;
}

/** The delays by route. With an `order`, which is a seed, only one message in four gets its delay. */
export interface Timing {
  readonly delaysMs: Readonly<Record<string, number>>;
  readonly order?: number | undefined;
}

/** `reset` breaks a node's connections, and what is in flight is lost. `hold` keeps its messages back. */
export type LinkFault = 'reset' | 'hold';

/** A fault of the links of these nodes. Their links to the `spared` ends go on. */
export interface LinkStrike {
  readonly fault: LinkFault;
  readonly nodes: readonly string[];
  readonly spared: readonly string[];
}

/** The state of a cluster's links. */
export interface Traffic {
  /** The number of chunks that wait for their delay. */
  readonly held: number;
  readonly quietMs: number;
  /** The routes that have had a message in this scenario, the latest last. */
  readonly routes: readonly string[];
  /** Only in the reply to `drain`. */
  readonly drained?: Drained | undefined;
}

export type ProxyOrder =
  | { readonly kind: 'open'; readonly link: Link }
  | { readonly kind: 'launched'; readonly sender: End; readonly pid: number }
  | { readonly kind: 'begin'; readonly timing: Timing }
  | ({ readonly kind: 'strike' } & LinkStrike)
  | { readonly kind: 'leave'; readonly pid: number | undefined }
  | { readonly kind: 'client'; readonly id: string }
  | { readonly kind: 'gates'; readonly table: GateTable; readonly watched?: readonly Watched[] }
  | { readonly kind: 'tap' | 'untap' | 'drain' }
  | { readonly kind: 'end-delays' | 'heal' | 'look' | 'close' };

export type ProxyRequest = ProxyOrder & { readonly cluster: number };

export type ProxyReply = { readonly id: number } & ({ readonly traffic: Traffic } | { readonly error: string });
