import { countWhile } from '../base/binary-search.ts';

/** How a value stands: like all others of this name, until its time. */
export interface Standing<Value> {
  readonly value: Value;
  readonly name: string;
  readonly time: number;
}

/** Many values that stand in few ways, and change them often. */
export class Standings<Value> {
  /** By name, those with the earliest time first. */
  readonly #alike = new Map<string, Standing<Value>[]>();
  readonly #present = new Map<Value, Standing<Value>>();

  /** From now on the value stands so, and no more as it did. */
  stand(standing: Standing<Value>): void {
    this.#leave(standing.value);
    const alike = this.#alike.get(standing.name) ?? [];
    this.#alike.set(standing.name, alike);
    alike.splice(placeOf(alike, standing.time), 0, standing);
    this.#present.set(standing.value, standing);
  }

  /** Of those that stand alike: the earliest and so many more, the first with a later time than this one, and the latest. */
  around(time: number, more: number): ReadonlySet<Value> {
    const found = [...this.#alike.values()].flatMap((alike) => [
      ...alike.slice(0, more + 1),
      alike[placeOf(alike, time)],
      alike.at(-1),
    ]);
    return new Set(found.flatMap((standing) => (standing === undefined ? [] : [standing.value])));
  }

  #leave(value: Value): void {
    const before = this.#present.get(value);
    const alike = before === undefined ? undefined : this.#alike.get(before.name);
    if (before === undefined || alike === undefined) return;
    let place = placeOf(alike, before.time) - 1;
    while (alike[place] !== before) place--;
    alike.splice(place, 1);
    if (alike.length === 0) this.#alike.delete(before.name);
  }
}

/** How many have this time or an earlier one. */
const placeOf = (alike: readonly Standing<unknown>[], time: number): number =>
  countWhile(alike, (standing) => standing.time <= time);
