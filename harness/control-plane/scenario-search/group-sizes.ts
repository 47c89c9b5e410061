import type { FuzzRun, GroupSizes } from './types.ts';

/** Collects the sizes of the groups in the runs of a search, those of shrinking included. */
export class GroupSizeCounter {
  /** By participant and size: whether a run failed. */
  readonly #sizes = new Map<string, Map<number, boolean>>();

  add({ verdicts, findings }: FuzzRun): void {
    for (const { participant, size } of verdicts.flatMap(({ groups = [] }) => groups)) {
      const sizes = this.#sizes.getOrInsertComputed(participant, () => new Map<number, boolean>());
      sizes.set(size, sizes.get(size) === true || findings.length > 0);
    }
  }

  summarize(): { readonly groups?: readonly GroupSizes[] } {
    const groups = [...this.#sizes].map(([participant, failed]): GroupSizes => {
      const sizes = [...failed.keys()].sort((one, other) => one - other);
      const smallestFailing = sizes.find((size) => failed.get(size));
      return { participant, sizes, ...(smallestFailing !== undefined && { smallestFailing }) };
    });
    return groups.length === 0 ? {} : { groups };
  }
}
