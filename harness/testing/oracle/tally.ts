/** A set of named counters. */
export class Tally {
  readonly #counts = new Map<string, number>();

  add(name: string): void {
    this.#counts.set(name, this.count(name) + 1);
  }

  count(name: string): number {
    return this.#counts.get(name) ?? 0;
  }

  /** Formats the counters as percentages of `cases`, most frequent first. */
  print(cases: number): string {
    const seen = [...this.#counts].sort(([, a], [, b]) => b - a);
    return seen
      .map(([name, count]) => `${((100 * count) / cases).toFixed(1).padStart(5)} % ${name} (${count})`)
      .join('\n');
  }

  /** Lists the counters that are below their minimum fraction of `cases`. */
  rare(sharesMin: Readonly<Record<string, number>>, cases: number): string[] {
    const names = Object.keys(sharesMin).filter((name) => this.count(name) < (sharesMin[name] ?? 0) * cases);
    return names.map((name) => `${name}: ${this.count(name)}`);
  }

  /** Lists the counters that are above their maximum fraction of `cases`. */
  frequent(sharesMax: Readonly<Record<string, number>>, cases: number): string[] {
    const names = Object.keys(sharesMax).filter((name) => this.count(name) > (sharesMax[name] ?? 1) * cases);
    return names.map((name) => `${name}: ${this.count(name)}`);
  }
}
