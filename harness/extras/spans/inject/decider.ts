/** One process's view of the shared ledger (see ledger.ts): it records calls, and says which fault each call gets. */
import { randomUUID } from 'node:crypto';
import { Assignment } from './assignment.ts';
import { whyOffLimits, type Peer } from './guard.ts';
import { Ledger, type CallRecord, type LedgerRecord, type Settings } from './ledger.ts';
import type { FaultAction } from './types.ts';

/** Saved now, because tests may replace the clock. */
const { now } = Date;

/** A fault to inject now. */
export type Decision = FaultAction & { readonly callId: string };

export type NewCall = Omit<CallRecord, 'type' | 'id' | 'atMs'>;

export class Decider {
  readonly #settings: Settings;
  readonly #ledger: Ledger;
  readonly #assignment: Assignment;

  constructor(file: string) {
    this.#ledger = new Ledger(file);
    const [settings, ...records] = this.#ledger.read();
    if (settings?.type !== 'settings') throw new Error(`${file} is not a ledger of faults`);
    this.#settings = settings;
    this.#assignment = new Assignment(settings.plans);
    for (const record of records) this.#assignment.add(record);
  }

  note(record: Exclude<LedgerRecord, Settings | CallRecord>): void {
    this.#ledger.append(record);
  }

  /** Records a call, and returns its fault. */
  decide(wanted: NewCall, peer: Peer): Decision | undefined {
    const limit = whyOffLimits(peer, this.#settings.hosts);
    const call = limit === undefined ? wanted : { ...wanted, kinds: [], limit };
    const id = randomUUID();
    this.#ledger.append({ type: 'call', id, atMs: now(), ...call });
    if (this.#settings.plans.length === 0) return undefined;
    const assigned = this.#ledger.read().map((record) => this.#assignment.add(record));
    const fault = assigned.find((one) => one?.record.id === id)?.fault;
    return fault !== undefined && call.kinds.includes(fault.kind) ? { ...fault, callId: id } : undefined;
  }

  close(): void {
    this.#ledger.close();
  }
}
