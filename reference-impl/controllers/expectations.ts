import type { Clock } from '../client/index.ts';

interface Expectation {
  creations: number;
  readonly deletions: Set<string>;
  readonly since: number;
}

/** After this time the events are assumed lost, and the controller stops waiting. */
const LIFETIME_MS = 5 * 60_000;

/**
 * Writes that a controller has made but not yet seen in its informer. Acting on the stale cache meanwhile would repeat
 * them.
 */
export class Expectations {
  readonly #clock: Clock;
  readonly #expected = new Map<string, Expectation>();
  /** The UID of the object that each key last referred to. */
  readonly #owners = new Map<string, string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call this before sending the requests, because their events may arrive before their replies. */
  expectCreations(key: string, count: number): void {
    this.#expected.set(key, { creations: count, deletions: new Set(), since: this.#clock.now() });
  }

  expectDeletions(key: string, uids: readonly string[]): void {
    this.#expected.set(key, { creations: 0, deletions: new Set(uids), since: this.#clock.now() });
  }

  /** One creation was seen, or has failed. */
  creationSettled(key: string): void {
    const expected = this.#expected.get(key);
    if (expected !== undefined && expected.creations > 0) expected.creations--;
  }

  /** A deletion was seen, or has failed. */
  deletionSettled(key: string, uid: string): void {
    this.#expected.get(key)?.deletions.delete(uid);
  }

  areMet(key: string): boolean {
    const expected = this.#expected.get(key);
    if (expected === undefined) return true;
    const settled = expected.creations === 0 && expected.deletions.size === 0;
    return settled || this.#clock.now() - expected.since > LIFETIME_MS;
  }

  /** Drops what was expected for an earlier object of the same name. Its last sync may have outlasted its deletion. */
  claim(key: string, uid: string): void {
    if (this.#owners.get(key) !== uid) this.#expected.delete(key);
    this.#owners.set(key, uid);
  }

  forget(key: string): void {
    this.#expected.delete(key);
  }
}
