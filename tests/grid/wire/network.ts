/** Connections in virtual time, with the real tap. No process or socket takes part. */
import { jest } from '@jest/globals';
import { wireNowMs } from '../../../harness/grid/nodes/wire/clock.ts';
import type { GateTable } from '../../../harness/grid/nodes/wire/gates.ts';
import { Tap } from '../../../harness/grid/nodes/wire/tap.ts';

const LATENCY_MS = 2;

interface Chunk {
  readonly readMs: number;
  readonly deliver: () => void;
}

/** Sends from one side, and calls `onReceipt` once all has arrived. */
export type Connection = (side: 0 | 1, text: string, onReceipt?: () => void) => void;

export class Network {
  readonly tap = new Tap();
  readonly #links = new Map<string, Chunk[]>();
  readonly #cutOf: (length: number) => number;
  #timers: { readonly ms: number; readonly run: () => void }[] = [];
  #gates: GateTable = {};
  #nowMs = wireNowMs();

  /** `cutOf` says where a message is split in two. */
  constructor(cutOf: (length: number) => number) {
    this.#cutOf = cutOf;
    jest.spyOn(process.hrtime, 'bigint').mockImplementation(() => BigInt(Math.round((this.#nowMs += 0.002) * 1e6)));
  }

  after(ms: number, run: () => void): void {
    this.#timers.push({ ms: this.#nowMs + ms, run });
  }

  advance(ms: number): void {
    const endMs = this.#nowMs + ms;
    for (;;) {
      const [next, ...rest] = this.#timers.sort((one, other) => one.ms - other.ms);
      if (next === undefined || next.ms > endMs) break;
      [this.#timers, this.#nowMs] = [rest, Math.max(this.#nowMs, next.ms)];
      next.run();
    }
    this.#nowMs = Math.max(this.#nowMs, endMs);
  }

  setGates(table: GateTable): void {
    this.#gates = table;
    for (const link of this.#links.keys()) this.#flush(link);
  }

  connect(from: string, to: string): Connection {
    const listener = this.tap.listen(from, to);
    return (side, text, onReceipt) => {
      const link = side === 0 ? `${from}:${to}` : `${to}:${from}`;
      const cut = this.#cutOf(text.length);
      const parts = [text.slice(0, cut), text.slice(cut)].filter(Boolean);
      for (const [at, part] of parts.entries()) {
        const readMs = wireNowMs();
        const onDelivery = listener(side, Buffer.from(part, 'latin1'), readMs);
        const deliver = () => {
          onDelivery();
          if (at === parts.length - 1) this.after(0.1, () => onReceipt?.());
        };
        this.#links.getOrInsert(link, []).push({ readMs, deliver });
      }
      this.after(LATENCY_MS, () => {
        this.#flush(link);
      });
    };
  }

  #flush(link: string): void {
    const chunks = this.#links.get(link) ?? [];
    while (chunks[0] !== undefined && chunks[0].readMs <= (this.#gates[link] ?? Infinity)) chunks.shift()?.deliver();
  }
}
