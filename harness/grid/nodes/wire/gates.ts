/** Holds the messages of some links back. It runs in the thread of the proxies. */

/** By link, as in `primary:replica-2`: what was read after this time waits. The other links are open. */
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
  async pass(link: string, readMs: number): Promise<void> {
    while (readMs > (this.#table[link] ?? Infinity)) await this.#changed.promise;
  }
}
