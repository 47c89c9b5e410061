/** The first lines of a long log propose the ID of its runs. This finds the later lines that contradict them. */
import type { Attribute } from '../types.ts';
import type { Fields } from './fields.ts';
import type { IdField, RunId } from './types.ts';

/** A value, with the run and the record that had it first. */
interface Sighting {
  readonly value: string;
  readonly run: string;
  readonly number: number;
}

/** The values of an ID so far. Each must stand for one run, and each run must have one. */
interface Pairing {
  readonly field: IdField;
  readonly byValue: Map<string, Sighting>;
  readonly byRun: Map<string, Sighting>;
}

/** The value of a field under the first of its names. */
export const valueUnder = (names: readonly string[], fields: Fields): Attribute | undefined =>
  fields.get(String(names.find((name) => fields.has(name)))) ?? undefined;

/** Sees the lines of all arrows. */
export class IdExceptions {
  /** The number of the first record that lacks the chosen ID. */
  lacking: number | undefined;
  /** The numbers of the records that tell an unsettled ID from the chosen one. */
  readonly conflicting: number[] = [];
  readonly #idNames: readonly string[];
  readonly #pairings: Set<Pairing>;
  #lines = 0;

  /** `idNames` are the spellings of the chosen ID. Without one, each line counts as a run. */
  constructor(idNames: readonly string[], { unsettled }: RunId) {
    this.#idNames = idNames;
    this.#pairings = new Set(unsettled.map((field) => ({ field, byValue: new Map(), byRun: new Map() })));
  }

  add(fields: Fields, number: number): void {
    const run = this.#idNames.length > 0 ? valueUnder(this.#idNames, fields) : this.#lines++;
    if (run === undefined) this.lacking ??= number;
    else
      for (const pairing of this.#pairings)
        this.#pair(pairing, { value: String(valueUnder(pairing.field.spellings, fields)), run: String(run), number });
  }

  #pair(pairing: Pairing, seen: Sighting): void {
    const earlier = [pairing.byValue.getOrInsert(seen.value, seen), pairing.byRun.getOrInsert(seen.run, seen)];
    const other = earlier.find(({ value, run }) => value !== seen.value || run !== seen.run);
    if (other === undefined) return;
    this.conflicting.push(other.number, seen.number);
    this.#pairings.delete(pairing);
  }
}
