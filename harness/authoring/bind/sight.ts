import { foldName, type Contract } from '../../diagrams/contract/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import type { EventClass } from './event-classes.ts';
import type { Namesake } from './participants.ts';

/** Events that an arrow could stand for. */
export interface Candidate {
  readonly one: EventClass;
  /** The similarity, from 0 to 1. */
  readonly likeness: number;
  /** For a relayed message: the relay, and the attribute that is equal on both hops. */
  readonly via: { readonly relay: string; readonly link: string } | null;
}

/** A trace, indexed by how one contract matches it. */
export interface Sight {
  readonly contract: Contract;
  readonly trace: Trace;
  readonly classes: readonly EventClass[];
  readonly namesakes: ReadonlyMap<number, Namesake>;
  /** For each event, the arrows that already match it. */
  readonly taken: readonly (readonly number[])[];
  /** The events of each arrow. Arrows without events have no entry. */
  readonly eventsOf: ReadonlyMap<number, readonly number[]>;
  /** Event positions by ID, for following parents. */
  readonly byId: ReadonlyMap<string, number>;
  /** The attribute that identifies an instance, if known. */
  readonly key: string | null;
}

/** Whether a traced name fits a lifeline. An uncertain lifeline fits any of its candidate names. */
export function endFits(end: number | null, name: string, namesakes: ReadonlyMap<number, Namesake>): boolean {
  if (end === null) return true;
  const namesake = namesakes.get(end);
  if (namesake === undefined) return false;
  const names = namesake.name === null ? namesake.others : [namesake.name];
  return names.some((one) => foldName(one) === foldName(name));
}
