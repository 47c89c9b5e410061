/** A cached sequence of bytes, and what was decoded from it. */
export interface CacheEntry<Value> {
  readonly value: Value;
  readonly length: number;
  /** Where the cache keeps its copy of the bytes. */
  readonly start: number;
  /** The entry that was found after this one the last time. It is tried first. */
  next: CacheEntry<Value> | undefined;
}

/** Chooses a subtree by one bit of one byte. */
interface Branch<Value> {
  readonly offset: number;
  readonly mask: number;
  zero: Tree<Value>;
  one: Tree<Value>;
}

type Tree<Value> = Branch<Value> | CacheEntry<Value>;

/** The cache is emptied when it reaches either limit. */
const BYTES_MAX = 2 * 1024 * 1024;
const ENTRIES_MAX = 16_384;
const ENTRY_BYTES_MAX = 16_384;
/** A search gives up after this many branches. */
const DEPTH_MAX = 64;
const WORD_BYTES = 4;

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/**
 * Finds the cached sequence that starts at a position of the input, without first searching for its end. It is a crit-bit
 * tree, so a sequence is not cached if it is a prefix of a cached one, or has one as a prefix.
 */
export class ByteCache<Value> {
  readonly #stored = Buffer.allocUnsafe(BYTES_MAX);
  readonly #storedView = viewOf(this.#stored);
  #storedBytes = 0;
  #entries = 0;
  #root: Tree<Value> | undefined;
  #last: CacheEntry<Value> | undefined;
  #input: Buffer = this.#stored;
  #inputView = this.#storedView;

  /** Sets the bytes that the positions of later calls refer to. */
  setInput(input: Buffer): void {
    this.#input = input;
    this.#inputView = viewOf(input);
  }

  find(at: number): CacheEntry<Value> | undefined {
    const last = this.#last;
    if (last?.next !== undefined && this.#matches(last.next, at)) return (this.#last = last.next);
    const entry = this.#closest(at);
    if (entry === undefined || !this.#matches(entry, at)) return undefined;
    if (last !== undefined) last.next = entry;
    return (this.#last = entry);
  }

  add(at: number, length: number, value: Value): void {
    if (length < WORD_BYTES || length > ENTRY_BYTES_MAX) return;
    if (this.#storedBytes + length > BYTES_MAX || this.#entries === ENTRIES_MAX) this.#clear();
    const entry: CacheEntry<Value> = { value, length, start: this.#storedBytes, next: undefined };
    if (!this.#insert(entry, at)) return;
    this.#storedBytes += this.#input.copy(this.#stored, entry.start, at, at + length);
    this.#entries++;
    this.#last = entry;
  }

  #clear(): void {
    this.#root = this.#last = undefined;
    this.#storedBytes = this.#entries = 0;
  }

  /** The only entry that can match at this position. */
  #closest(at: number): CacheEntry<Value> | undefined {
    let tree = this.#root;
    for (let depth = 0; tree !== undefined && 'mask' in tree; depth++) {
      if (depth === DEPTH_MAX) return undefined;
      tree = this.#isSet(tree, at) ? tree.one : tree.zero;
    }
    return tree;
  }

  #isSet({ offset, mask }: Branch<Value>, at: number): boolean {
    return at + offset < this.#input.length && ((this.#input[at + offset] ?? 0) & mask) !== 0;
  }

  #matches({ start, length }: CacheEntry<Value>, at: number): boolean {
    if (at + length > this.#input.length) return false;
    const input = this.#inputView;
    const stored = this.#storedView;
    // The last word comes first, because it differs most often. It may overlap the word before it.
    const last = length - WORD_BYTES;
    if (input.getInt32(at + last, true) !== stored.getInt32(start + last, true)) return false;
    for (let offset = 0; offset < last; offset += WORD_BYTES)
      if (input.getInt32(at + offset, true) !== stored.getInt32(start + offset, true)) return false;
    return true;
  }

  #insert(entry: CacheEntry<Value>, at: number): boolean {
    if (this.#root === undefined) {
      this.#root = entry;
      return true;
    }
    const closest = this.#closest(at);
    const bit = closest && this.#firstDifference(closest, at, Math.min(entry.length, closest.length));
    if (bit === undefined) return false;
    let parent: Branch<Value> | undefined;
    let tree = this.#root;
    while ('mask' in tree && (tree.offset - bit.offset || bit.mask - tree.mask) < 0) {
      parent = tree;
      tree = this.#isSet(tree, at) ? tree.one : tree.zero;
    }
    const branch: Branch<Value> = { offset: bit.offset, mask: bit.mask, zero: tree, one: tree };
    branch[this.#isSet(branch, at) ? 'one' : 'zero'] = entry;
    if (parent === undefined) this.#root = branch;
    else parent[this.#isSet(parent, at) ? 'one' : 'zero'] = branch;
    return true;
  }

  #firstDifference(
    { start }: CacheEntry<Value>,
    at: number,
    length: number,
  ): { offset: number; mask: number } | undefined {
    for (let offset = 0; offset < length; offset++) {
      const bits = (this.#input[at + offset] ?? 0) ^ (this.#stored[start + offset] ?? 0);
      if (bits !== 0) return { offset, mask: 0x80000000 >>> Math.clz32(bits) };
    }
    return undefined;
  }
}
