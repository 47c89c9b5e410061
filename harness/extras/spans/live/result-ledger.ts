import type { GroupChecker } from './group-checker.ts';
import { ResultSum, type SpecResult } from '../../../checking/shards/index.ts';
import type { Group } from './trace-buffer.ts';

/** The result, by contract, of one group or of several conforming groups that were checked together. */
interface Entry {
  readonly groups: Set<Group>;
  readonly results: readonly SpecResult[];
  /** A group has left, but `results` still includes it. */
  isStale: boolean;
}

/** A stale entry is checked again in parts of this many groups, so that the next late span costs less. */
const PART_GROUPS = 32;

/**
 * The reported results. A group's result stays separate until it is final, because a late span may change it and a
 * result cannot be subtracted from a sum.
 */
export class ResultLedger {
  readonly #checker: GroupChecker;
  readonly #final = new ResultSum();
  readonly #entries = new Map<Group, Entry>();

  constructor(checker: GroupChecker) {
    this.#checker = checker;
    this.#final.add(checker.check([]));
  }

  /** Sets the result of these groups, and replaces their earlier results. */
  record(groups: readonly Group[], results: readonly SpecResult[]): void {
    const entry = { groups: new Set(groups), results, isStale: false };
    for (const group of groups) {
      this.#remove(group);
      this.#entries.set(group, entry);
    }
  }

  /** The result that a group has to itself. Empty if it was not reported, or conformed together with others. */
  resultsOf(group: Group): readonly SpecResult[] {
    const entry = this.#entries.get(group);
    return entry?.groups.size === 1 && !entry.isStale ? entry.results : [];
  }

  /** The joined group keeps the earlier results of both parts until it is checked again. */
  join(kept: Group, removed: Group): void {
    const results = this.resultsOf(removed);
    if (results.length > 0) this.record([kept], new ResultSum().add(this.resultsOf(kept)).add(results).build());
    this.#remove(removed);
  }

  /** Makes the result of a group final. Returns the groups that became final, which includes those checked with it. */
  finalize(group: Group): readonly Group[] {
    this.#refresh(this.#entries.get(group));
    const entry = this.#entries.get(group);
    if (entry === undefined) return [group];
    this.#final.add(entry.results);
    for (const member of entry.groups) this.#entries.delete(member);
    return [...entry.groups];
  }

  sum(): ResultSum {
    for (const entry of new Set(this.#entries.values())) this.#refresh(entry);
    const sum = new ResultSum().add(this.#final.build());
    for (const { results } of new Set(this.#entries.values())) sum.add(results);
    return sum;
  }

  #remove(group: Group): void {
    const entry = this.#entries.get(group);
    if (entry === undefined) return;
    this.#entries.delete(group);
    entry.groups.delete(group);
    entry.isStale = true;
  }

  /** Takes reopened groups out of a shared entry, and checks the others again if any group has left. */
  #refresh(entry: Entry | undefined): void {
    if (entry === undefined || (entry.groups.size === 1 && !entry.isStale)) return;
    for (const group of entry.groups) if (group.stage !== 'complete') this.#remove(group);
    const groups = entry.isStale ? [...entry.groups] : [];
    for (let start = 0; start < groups.length; start += PART_GROUPS) {
      const part = groups.slice(start, start + PART_GROUPS);
      const conforming = this.#checker.checkConforming(part);
      this.record(conforming.groups, conforming.results);
      for (const group of part)
        if (!conforming.groups.includes(group)) this.record([group], this.#checker.check(group.spans));
    }
  }
}
