/** The messages between the grid and the thread of its proxies. */
import type { FaultKind } from '../../core/trace/index.ts';
import type { LineExample } from './faults/line-test.ts';
import type { Names } from './log-names.ts';
import type { GateTable } from './wire/gates.ts';
import type { Drained } from './wire/tap.ts';

/** A node, or the clients. `role` is the ID of its participant. */
export interface End {
  readonly role: string;
  readonly name: string;
}

/** The sender of a shared link, and of a connection whose process is not found. */
export const UNKNOWN_SENDER: End = { role: 'anyone', name: 'anyone' };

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

/** A fault that waits for the line of its arrow. */
export interface Trigger {
  readonly kind: FaultKind;
  readonly example: LineExample;
  /** So many equal lines of a run are those of arrows above it. */
  readonly skips: number;
  /** The logs that may get the line, and how far they have been read. */
  readonly logs: readonly {
    readonly name: string;
    readonly file: string;
    readonly offset: number;
    readonly lines: number;
  }[];
  readonly names: Names;
  /** The nodes of which one meets the fault. */
  readonly targets: readonly Target[];
}

/** A node, and its process group. */
export interface Target {
  readonly name: string;
  readonly pid: number | undefined;
}

/** The node that has met a fault, and the line at which it did. */
export interface Struck {
  readonly node: string;
  readonly log: string;
  readonly line: number;
}

/** The state of a cluster's links. */
export interface Traffic {
  /** The number of chunks that wait for their delay. */
  readonly held: number;
  readonly quietMs: number;
  /** The routes that have had a message in this scenario. */
  readonly routes: readonly string[];
  /** From a fault's strike until it has healed. */
  readonly struck: Struck | undefined;
  /** Only in the reply to `drain`. */
  readonly drained?: Drained | undefined;
}

export type ProxyOrder =
  | { readonly kind: 'open'; readonly link: Link }
  | { readonly kind: 'launched'; readonly sender: End; readonly pid: number }
  | { readonly kind: 'begin'; readonly timing: Timing }
  | { readonly kind: 'strike'; readonly fault: FaultKind; readonly target: Target }
  | { readonly kind: 'arm'; readonly trigger: Trigger }
  | { readonly kind: 'client'; readonly id: string }
  | { readonly kind: 'gates'; readonly table: GateTable }
  | { readonly kind: 'tap' | 'untap' | 'drain' }
  | { readonly kind: 'end-delays' | 'disarm' | 'heal' | 'look' | 'close' };

export type ProxyRequest = ProxyOrder & { readonly cluster: number };

export type ProxyReply = { readonly id: number } & ({ readonly traffic: Traffic } | { readonly error: string });
