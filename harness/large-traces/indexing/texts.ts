/** The number of an interned string. */
export type Text = number;

/** The size of the direct-mapped cache of decoded strings. */
const CACHED = 1 << 12;

/** Growing fourfold means few copies, and untouched pages take no memory. */
const GROWTH = 4;
/** All pages of a hash table are touched, so from this length on it only doubles. */
const LARGE_TABLE = 1 << 21;
/** Row offsets are stored in 32-bit words, as signed integers. */
const ROWS_BYTES_MAX = 2 ** 33;

/** Hashes are FNV-1a over 32-bit words, with the last word padded with zeros. */
export const HASH_START = -0x7ee3623b;
export const HASH_FACTOR = 0x01000193;
/** The factor's inverse, modulo 2^32. */
const HASH_INVERSE = 0x359c449b;

/** A row holds the string's number, its length, and its bytes padded to a multiple of four. */
const LENGTH = 4;
const BYTES = 8;
/** Offset 0 marks a free slot, so rows begin after it. */
const FIRST_ROW = 4;

/**
 * Interns strings as bytes outside the JavaScript heap: equal strings get the same number. The empty string is
 * 0.
 */
export class Texts {
  /** The length of the longest string, in bytes. */
  bytesMax = 0;
  /** Open addressing with linear probing: pairs of a hash key and a row offset. */
  #table = new Int32Array(1 << 9);
  #mask = (1 << 8) - 1;
  /** A string's number, length and bytes are adjacent, so a lookup causes one cache miss. */
  #rows = new DataView(new ArrayBuffer(1 << 12));
  #end = FIRST_ROW;
  /** The row offset of each string. */
  #offsets = new Int32Array(1 << 7);
  readonly #cachedTexts = new Int32Array(CACHED);
  readonly #cachedStrings = new Array<string>(CACHED).fill('');
  readonly #names = new Map<string, Text>();
  #size = 0;
  #scratch = new DataView(new ArrayBuffer(1 << 10));

  constructor() {
    this.numberOf('');
  }

  get size(): number {
    return this.#size;
  }

  /** Interns the bytes in a range, which must be followed by three readable bytes. `key` is their `keyAt`. */
  numberAt(view: DataView, start: number, end: number, key: number): Text {
    const table = this.#table;
    const mask = this.#mask;
    for (let slot = key & mask; ; slot = (slot + 1) & mask) {
      const row = 4 * (table[2 * slot + 1] ?? 0);
      if (row === 0) return this.#add(view, start, end, key, slot);
      if (table[2 * slot] === key && this.#isAt(row, view, start, end)) return this.#rows.getInt32(row, true);
    }
  }

  /** Like `numberOf`, for strings that recur often, such as the names of participants. */
  numberOfName(name: string): Text {
    let text = this.#names.get(name);
    if (text !== undefined) return text;
    text = this.numberOf(name);
    if (this.#names.size < CACHED) this.#names.set(name, text);
    return text;
  }

  numberOf(string: string): Text {
    if (this.#scratch.byteLength < 3 * string.length + 3)
      this.#scratch = new DataView(new ArrayBuffer(6 * string.length + 3));
    const end = encodeText(string, this.#scratch);
    return this.numberAt(this.#scratch, 0, end, keyAt(this.#scratch, 0, end));
  }

  /** Interns a string of another table. */
  numberFrom(other: Texts, text: Text): Text {
    if (text === 0) return 0;
    const rows = other.#rows;
    const row = 4 * (other.#offsets[text] ?? 0);
    const [start, end] = [row + BYTES, row + BYTES + rows.getInt32(row + LENGTH, true)];
    return this.numberAt(rows, start, end, keyAt(rows, start, end));
  }

  /** Like `decode`, for strings that are needed repeatedly. */
  stringOf(text: Text): string {
    const slot = text & (CACHED - 1);
    if (this.#cachedTexts[slot] !== text) {
      this.#cachedTexts[slot] = text;
      this.#cachedStrings[slot] = this.decode(text);
    }
    return this.#cachedStrings[slot] ?? '';
  }

  decode(text: Text): string {
    const row = 4 * (this.#offsets[text] ?? 0);
    return decodeText(this.#rows, row + BYTES, row + BYTES + this.#rows.getInt32(row + LENGTH, true));
  }

  #isAt(row: number, view: DataView, start: number, end: number): boolean {
    const rows = this.#rows;
    return rows.getInt32(row + LENGTH, true) === end - start && isSame(rows, row + BYTES, view, start, end);
  }

  #add(view: DataView, start: number, end: number, key: number, slot: number): Text {
    const text = this.#size++;
    this.bytesMax = Math.max(this.bytesMax, end - start);
    const row = this.#end;
    this.#end = row + BYTES + ((end - start + 3) & -4);
    if (this.#end > this.#rows.byteLength) this.#growRows();
    this.#table[2 * slot] = key;
    this.#table[2 * slot + 1] = row / 4;
    this.#rows.setInt32(row, text, true);
    this.#rows.setInt32(row + LENGTH, end - start, true);
    copyBytes(view, start, end, this.#rows, row + BYTES);
    if (text >= this.#offsets.length) this.#offsets = longer(this.#offsets, GROWTH * this.#offsets.length);
    this.#offsets[text] = row / 4;
    if (this.#size > 0.6 * this.#mask) this.#growTable();
    return text;
  }

  #growRows(): void {
    if (this.#end > ROWS_BYTES_MAX) throw new RangeError('more than 8 GiB of distinct IDs or values');
    const words = Math.min(ROWS_BYTES_MAX, GROWTH * this.#end) / 4;
    this.#rows = new DataView(longer(new Int32Array(this.#rows.buffer), words).buffer);
  }

  #growTable(): void {
    const smaller = this.#table;
    const table = new Int32Array((smaller.length < LARGE_TABLE ? GROWTH : 2) * smaller.length);
    const mask = table.length / 2 - 1;
    for (let at = 0; at < smaller.length; at += 2) {
      if (smaller[at + 1] === 0) continue;
      let slot = (smaller[at] ?? 0) & mask;
      while (table[2 * slot + 1] !== 0) slot = (slot + 1) & mask;
      table[2 * slot] = smaller[at] ?? 0;
      table[2 * slot + 1] = smaller[at + 1] ?? 0;
    }
    this.#table = table;
    this.#mask = mask;
  }
}

/** Copies an array into a longer one. */
export function longer(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(length);
  copy.set(numbers);
  return copy;
}

/** Compares two byte ranges. Both must be followed by three readable bytes. */
function isSame(own: DataView, from: number, other: DataView, start: number, end: number): boolean {
  let at = from;
  let index = start;
  for (; index + 4 <= end; index += 4, at += 4)
    if (own.getInt32(at, true) !== other.getInt32(index, true)) return false;
  const rest = end - index;
  const mask = (1 << (rest << 3)) - 1;
  return rest === 0 || ((own.getInt32(at, true) ^ other.getInt32(index, true)) & mask) === 0;
}

/** Copies a byte range and up to three bytes after it. */
function copyBytes(from: DataView, start: number, end: number, into: DataView, offset: number): void {
  for (let index = start, at = offset; index < end; index += 4, at += 4)
    into.setInt32(at, from.getInt32(index, true), true);
}

/**
 * Encodes ASCII as itself and any other code unit as three bytes, so lone surrogates survive. Returns the
 * length.
 */
export function encodeText(string: string, into: DataView): number {
  let end = 0;
  for (let index = 0; index < string.length; index++) {
    const unit = string.charCodeAt(index);
    if (unit < 0x80) into.setUint8(end++, unit);
    else {
      into.setUint8(end++, 0xe0 | (unit >> 12));
      into.setUint8(end++, 0x80 | ((unit >> 6) & 0x3f));
      into.setUint8(end++, 0x80 | (unit & 0x3f));
    }
  }
  return end;
}

/** The inverse of `encodeText`. */
function decodeText(view: DataView, start: number, end: number): string {
  let text = '';
  const units: number[] = [];
  for (let at = start; at < end;) {
    const byte = view.getUint8(at);
    const isPlain = byte < 0x80;
    const unit = isPlain
      ? byte
      : ((byte & 0x0f) << 12) | ((view.getUint8(at + 1) & 0x3f) << 6) | (view.getUint8(at + 2) & 0x3f);
    if (units.push(unit) === 4096) text += String.fromCharCode(...units.splice(0));
    at += isPlain ? 1 : 3;
  }
  return text + String.fromCharCode(...units);
}

/** Hashes a byte range. The line scanner computes the same hash while it reads. */
function hashOf(view: DataView, start: number, end: number): number {
  let hash = HASH_START;
  let at = start;
  for (; at + 4 <= end; at += 4) hash = Math.imul(hash ^ view.getInt32(at, true), HASH_FACTOR);
  const rest = end - at;
  return rest === 0 ? hash : Math.imul(hash ^ (view.getInt32(at, true) & ((1 << (rest << 3)) - 1)), HASH_FACTOR);
}

/** The hash key of a byte range that is followed by three readable bytes. */
export const keyAt = (view: DataView, start: number, end: number): number =>
  keyOf(hashOf(view, start, end), view, start, end);

/** Strings that differ only in this many low bits of their last character get adjacent slots. */
const NEIGHBOUR_BITS = 3;
const NEIGHBOURS = (1 << NEIGHBOUR_BITS) - 1;

/**
 * Turns a hash into a table key. Consecutive names (`order-1`, `order-2`) usually arrive in order, so placing
 * them in adjacent slots avoids cache misses.
 */
export function keyOf(hash: number, view: DataView, start: number, end: number): number {
  if (start === end) return mixed(hash);
  const last = view.getUint8(end - 1) & NEIGHBOURS;
  const stem = mixed(Math.imul(hash, HASH_INVERSE) ^ (last << (((end - start - 1) & 3) << 3)));
  return ((stem << NEIGHBOUR_BITS) | (stem >>> (32 - NEIGHBOUR_BITS))) ^ last;
}

/** Mixes the bits, because the low bits of an FNV hash depend on few input bits. */
function mixed(hash: number): number {
  const folded = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  return folded ^ (folded >>> 13);
}
