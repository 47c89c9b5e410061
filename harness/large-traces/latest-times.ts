/**
 * The latest time of each clock, in the batches that were checked so far. A `within` limit whose second message
 * never came is measured up to that time.
 */
export class LatestTimes extends Map<string, number> {
  readonly #read = new Set<string>();
  /** A time was raised after a check had read it, so that check may have missed a deadline. */
  isOutdated = false;

  override get(domain: string): number | undefined {
    this.#read.add(domain);
    return super.get(domain);
  }

  /** Adds the latest time of a further batch. */
  raise(domain: string, time: number): void {
    const known = super.get(domain) ?? -Infinity;
    if (time <= known) return;
    this.isOutdated ||= this.#read.has(domain);
    this.set(domain, time);
  }
}
