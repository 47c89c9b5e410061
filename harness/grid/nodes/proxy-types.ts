/** The messages between the grid and the thread of its proxies. */

/** A node, or the clients. `role` is the ID of its participant. */
export interface End {
  readonly role: string;
  readonly name: string;
}

/** The proxy at `port` takes the connections of one sender to the receiver at `target`. */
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

/** The state of a cluster's links. */
export interface Traffic {
  /** The number of chunks that wait for their delay. */
  readonly held: number;
  readonly quietMs: number;
  /** The routes that have had a message in this scenario. */
  readonly routes: readonly string[];
}

export type ProxyOrder =
  | { readonly kind: 'open'; readonly link: Link }
  | { readonly kind: 'begin'; readonly timing: Timing }
  | { readonly kind: 'end-delays' | 'look' | 'close' };

export type ProxyRequest = ProxyOrder & { readonly cluster: number };

export type ProxyReply = { readonly id: number } & ({ readonly traffic: Traffic } | { readonly error: string });
