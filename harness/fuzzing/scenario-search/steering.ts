/**
 * The weights are updated once per this many runs, after all earlier runs have ended. That keeps the search the same
 * for any number of jobs.
 */
export const STEERING_PERIOD = 32;

/** The fraction of runs whose theme is picked uniformly, which gives paths that no run has reached a chance. */
const UNIFORM_SHARE = 0.5;

/** Picks themes, and prefers those whose runs reach the branches and exceptions that few runs reach. */
export class Steering {
  readonly #themes: readonly string[];
  /** The paths that each run of a theme reached, added up. */
  readonly #reached = new Map<string, { runs: number; readonly paths: Map<string, number> }>();
  #weights: readonly number[] | undefined;

  constructor(themes: readonly string[]) {
    this.#themes = themes;
  }

  /** `draw` is uniform in [0, 1). Until the first update, the themes take turns. */
  pick(index: number, draw: number): string | undefined {
    if (this.#weights === undefined) return this.#themes[index % this.#themes.length];
    let left = draw;
    return this.#themes[this.#weights.findIndex((weight) => (left -= weight) < 0)] ?? this.#themes[0];
  }

  /** Records the paths that one run reached. */
  add(theme: string, paths: Iterable<string>): void {
    const total = this.#reached.get(theme) ?? { runs: 0, paths: new Map<string, number>() };
    total.runs++;
    for (const path of paths) total.paths.set(path, (total.paths.get(path) ?? 0) + 1);
    this.#reached.set(theme, total);
  }

  /**
   * Recomputes the weights of the themes. A path (an arrow, branch or exception) is worth 1 divided by the number of
   * runs that have reached it, and a theme's weight follows the mean worth of its runs.
   */
  update(): void {
    const runsWith = (path: string): number =>
      [...this.#reached.values()].reduce((sum, { paths }) => sum + (paths.get(path) ?? 0), 0);
    const worths = this.#themes.map((theme) => {
      const { runs = 1, paths = [] } = this.#reached.get(theme) ?? {};
      return [...paths].reduce((sum, [path, count]) => sum + count / runsWith(path), 0) / runs;
    });
    const total = worths.reduce((sum, worth) => sum + worth, 0);
    const share = total === 0 ? 1 : UNIFORM_SHARE;
    this.#weights = worths.map((worth) => share / worths.length + ((1 - share) * worth) / (total || 1));
  }
}
