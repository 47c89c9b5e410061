import { nodesOf, type Contract, type Node } from '../../contract/index.ts';
import { messageOf, receiptOf, sendOf, type Occurrence } from './occurrence.ts';

type Precedes<R> = (relation: R, earlier: Occurrence, later: Occurrence) => boolean;

/** The critical fragments inside a branch of a `par`. While one is open, the other branches wait. */
export function parallelCriticals(root: Node): ReadonlySet<number> {
  const inParallel = nodesOf(root)
    .filter((node) => node.kind === 'par' && node.operands.length > 1)
    .flatMap(nodesOf);
  return new Set(inParallel.flatMap((node) => (node.kind === 'critical' ? [node.fragment] : [])));
}

/** The ordering that critical fragments add, or null if the contract has none. */
export function criticalsOf(contract: Contract): CriticalOrder | null {
  return contract.messages.some(({ entry }) => (entry?.criticals.length ?? 0) > 0) ? new CriticalOrder(contract) : null;
}

/**
 * Orders a critical fragment as one unit. An earlier occurrence that is related to any of its messages precedes its
 * entry, and a later one waits for all of it. Within the fragment, the usual order applies.
 */
class CriticalOrder {
  /** By message: the enclosing critical fragments, outermost first. */
  readonly #enclosing: readonly (readonly number[])[];
  /** By message: the outermost critical fragment that it opens. */
  readonly #opened: readonly (number | undefined)[];
  readonly #members = new Map<number, Occurrence[]>();
  readonly #cache = new Map<string, boolean>();

  constructor({ messages }: Contract) {
    const enclosing = messages.map((): readonly number[] => []);
    for (const { entry } of messages)
      if (entry !== undefined && entry.criticals.length > (enclosing[entry.of]?.length ?? 0))
        enclosing[entry.of] = entry.criticals;
    this.#enclosing = messages.map(({ index, entry }) => enclosing[entry?.of ?? index] ?? []);
    this.#opened = messages.map(({ entry }) => entry?.criticals[0]);
    for (const { index, entry } of messages)
      for (const critical of entry === undefined ? (enclosing[index] ?? []) : [])
        this.#members.getOrInsertComputed(critical, (): Occurrence[] => []).push(sendOf(index), receiptOf(index));
  }

  related<R extends string>(relation: R, earlier: Occurrence, later: Occurrence, precedes: Precedes<R>): boolean {
    const opened = this.#opened[messageOf(later)];
    const enclosingLater = this.#enclosing[messageOf(later)] ?? [];
    // If `later` opens a fragment, an `earlier` occurrence of that same fragment belongs to a previous pass through it.
    // So only the fragments further out count as shared.
    const shared = opened === undefined ? enclosingLater : enclosingLater.slice(0, enclosingLater.indexOf(opened));
    const exited = this.#enclosing[messageOf(earlier)]?.find((critical) => !shared.includes(critical));
    if (opened === undefined && exited === undefined) return precedes(relation, earlier, later);
    const key = `${relation} ${exited ?? `o${earlier}`} ${opened ?? `o${later}`}`;
    return this.#cache.getOrInsertComputed(key, () => {
      const [sources, targets] = [this.#expand(exited, earlier), this.#expand(opened, later)];
      return sources.some((source) => targets.some((target) => precedes(relation, source, target)));
    });
  }

  #expand(critical: number | undefined, occurrence: Occurrence): readonly Occurrence[] {
    return critical === undefined ? [occurrence] : (this.#members.get(critical) ?? [occurrence]);
  }
}
