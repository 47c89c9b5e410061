import type { Enumerated } from './target.ts';
import type { Exploration, FuzzRun } from './types.ts';

/** Counts the windows that a search has played, of those that it has listed. */
export class WindowCounter {
  readonly #listed: string[] = [];
  readonly #played: string[] = [];

  list(scenarios: readonly Enumerated[]): void {
    for (const { window } of scenarios) if (window !== undefined) this.#listed.push(window);
  }

  /** A window counts only if its request was really held. */
  add(window: string | undefined, { hits = [] }: FuzzRun): void {
    if (window !== undefined && hits.length > 0) this.#played.push(window);
  }

  summarize(): Pick<Exploration, 'windows'> {
    if (this.#listed.length === 0) return {};
    const [played, total] = [new Set(this.#played).size, new Set(this.#listed).size];
    return { windows: { played, total, scenarios: { played: this.#played.length, total: this.#listed.length } } };
  }
}
