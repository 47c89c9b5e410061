/** One decoded element of an OTLP attribute list. Equal elements are usually the same object, from a `ByteCache`. */
export interface Pair {
  readonly json: unknown;
  readonly id: number;
  /** The encoded size. */
  readonly bytes: number;
}

/** The table is emptied when it reaches this size. */
const LISTS_MAX = 4096;
/** Larger lists are not shared, because later stages keep shared lists in memory. */
const LIST_BYTES_MAX = 8192;
const SEEN_SLOTS = 0x4000;

/** Gives an attribute list that repeats one frozen array, so that later stages can cache their work by its identity. */
export class AttributeLists {
  readonly #shared = new Map<number, { readonly pairs: readonly Pair[]; readonly list: readonly unknown[] }>();
  /** The hashes of recent lists. A list is shared from its second occurrence, so that unique lists fill no cache. */
  readonly #seen = new Int32Array(SEEN_SLOTS);
  #pairs = 0;

  createPair(json: unknown, bytes: number): Pair {
    return { json, id: ++this.#pairs, bytes };
  }

  listOf(pairs: readonly Pair[]): readonly unknown[] {
    let hash = 1;
    for (const { id } of pairs) hash = Math.imul(hash ^ (hash >>> 15) ^ id, 0x2c1b3c6d);
    // Small integers are faster keys.
    hash >>>= 2;
    const known = this.#shared.get(hash);
    if (known !== undefined && areSame(known.pairs, pairs)) return known.list;
    const list = pairs.map(({ json }) => json);
    const wasSeen = this.#seen[hash % SEEN_SLOTS] === hash;
    this.#seen[hash % SEEN_SLOTS] = hash;
    if (!wasSeen || pairs.reduce((sum, { bytes }) => sum + bytes, 0) > LIST_BYTES_MAX) return list;
    if (this.#shared.size === LISTS_MAX) this.#shared.clear();
    this.#shared.set(hash, { pairs, list });
    return Object.freeze(list);
  }
}

function areSame(one: readonly Pair[], other: readonly Pair[]): boolean {
  if (one.length !== other.length) return false;
  for (let index = 0; index < one.length; index++) if (one[index] !== other[index]) return false;
  return true;
}
