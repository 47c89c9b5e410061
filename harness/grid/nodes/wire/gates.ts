/** Holds the messages of some links back. It runs in the thread of the proxies. */

/** By link, as in `primary:replica-2`, or by node for all its links: what was read after this time waits. The other links are open. */
export type GateTable = Readonly<Record<string, number>>;

export class Gates {
  #table: GateTable = {};
  #changed = Promise.withResolvers<undefined>();

  set(table: GateTable): void {
    this.#table = table;
    this.#changed.resolve(undefined);
    this.#changed = Promise.withResolvers();
  }

  /** Resolves once a chunk that was read at this time may pass. */
  async pass(from: string, to: string, readMs: number): Promise<void> {
    const isClosed = (gate: string): boolean => readMs > (this.#table[gate] ?? Infinity);
    while ([from, to, `${from}:${to}`].some(isClosed)) await this.#changed.promise;
  }
}
