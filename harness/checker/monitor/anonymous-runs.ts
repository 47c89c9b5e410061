import type { InstanceVerdict } from '../../verdict/index.ts';

/** A run that nothing of its own began: its events may as well be those of other instances. */
interface Borrowed {
  readonly verdict: InstanceVerdict;
  /** By their place in the trace. */
  readonly events: readonly number[];
  /** Tells it as a run that failed. */
  readonly tell: (verdict: InstanceVerdict) => void;
}

/**
 * Runs that events without the whole key began in instances that were over. An event of several instances need not begin a run
 * of each of them, but of one: where another instance took all of them, they were not meant for this one; where none did, nobody
 * knows whose run it is, and it is told once, as one of an instance without a name.
 */
export class SharedRuns {
  readonly #borrowed: Borrowed[] = [];
  readonly #names = new Set<string>();
  readonly #taken = new Set<number>();

  get isEmpty(): boolean {
    return this.#borrowed.length === 0;
  }

  /** A run took these, that do not show the whole key, beside events of its own. */
  noteTaken(events: Iterable<number>): void {
    for (const event of events) this.#taken.add(event);
  }

  /** Returns whether it is new: else another instance would have had the same run, and it needs no verdict. */
  noteBorrowed(borrowed: Borrowed): boolean {
    const name = nameOf(borrowed);
    if (this.#names.has(name)) return false;
    this.#names.add(name);
    this.#borrowed.push(borrowed);
    return true;
  }

  /** These verdicts are given anew. */
  forget(verdicts: readonly InstanceVerdict[]): void {
    for (const verdict of verdicts) {
      const place = this.#borrowed.findIndex((one) => one.verdict === verdict);
      const [borrowed] = place < 0 ? [] : this.#borrowed.splice(place, 1);
      if (borrowed !== undefined) this.#names.delete(nameOf(borrowed));
    }
  }

  /** Is it the verdict on such a run? */
  has(verdict: InstanceVerdict): boolean {
    return this.#borrowed.some((one) => one.verdict === verdict);
  }

  /** Takes over what was told of one instance. Returns the verdicts on runs that another instance had before. */
  add(other: SharedRuns): ReadonlySet<InstanceVerdict> {
    this.noteTaken(other.#taken);
    return new Set(other.#borrowed.filter((one) => !this.noteBorrowed(one)).map(({ verdict }) => verdict));
  }

  /** In place of each verdict on such a run what is told of it, once all instances are judged; null: nothing. */
  settle(): ReadonlyMap<InstanceVerdict, InstanceVerdict | null> {
    const told = new Map<InstanceVerdict, InstanceVerdict | null>();
    const known = new Set<number>();
    let runs = 0;
    // Where one of them goes as drawn, that is what happened.
    const isRight = ({ verdict }: Borrowed): boolean => verdict.outcome === 'conforms';
    const all = [...this.#borrowed.filter(isRight), ...this.#borrowed.filter((one) => !isRight(one))];
    for (const { verdict, events, tell } of all) {
      const isKnown = events.every((event) => this.#taken.has(event) || known.has(event));
      const nameless = isKnown ? null : { ...verdict, key: {}, run: ++runs, isUnnamed: true as const };
      told.set(verdict, nameless);
      if (nameless === null) continue;
      for (const event of events) known.add(event);
      tell(nameless);
    }
    return told;
  }
}

const nameOf = ({ verdict, events }: Borrowed): string => `${verdict.outcome} ${events.join()}`;
