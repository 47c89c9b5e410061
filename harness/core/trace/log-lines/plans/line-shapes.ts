/** Gives one number to all lines on which the rules decide alike: those that differ only in their slots. */
import { LEVEL_DIGITS, OUTCOME_DIGITS } from '../../../base/words/index.ts';
import type { Contract } from '../../../contract/index.ts';
import { STATUS_DIGITS } from '../labels.ts';
import { STAMP_DIGITS } from '../records/stamps.ts';
import type { LogOptions, LogRecord } from '../types.ts';
import { NO_SHAPE } from './by-shape.ts';
import { DrawnTexts } from './drawn-texts.ts';
import { LINE_CHARS_MAX, ShapeMask } from './shape-mask.ts';

/** A rule that looks into a slot must be listed here. The slot is then a part of the shape. */
const READ_SLOTS = {
  status: STATUS_DIGITS,
  outcome: OUTCOME_DIGITS,
  level: LEVEL_DIGITS,
  time: STAMP_DIGITS,
  escapedColor: String.raw`(?<=#)\d{3}(?=\[)|(?<=\\u)\d\w{3}`,
  jsonKey: String.raw`(?<=")(?=[^"]*\d)[^"]*(?="\s*:)`,
};
const READ_SLOT = new RegExp(Object.values(READ_SLOTS).join('|'), 'g');

/** The bounds of the cache: for all shapes, their characters, and those with one hash. */
const [SHAPES_MAX, CHARS_MAX, CHAIN_MAX] = [50_000, 8_000_000, 64];
const BUCKET_MASK = 0xffff;

interface Shape {
  readonly number: number;
  readonly hash: number;
  readonly words: Int32Array;
  /** The places of the characters that rules read, each followed by that character's code. */
  readonly read: readonly number[];
}

/** The shapes of one log, for some diagrams. */
export class LineShapes {
  readonly #mask: ShapeMask | undefined;
  readonly #keptBits: number;
  readonly #buckets = new Map<number, Shape[]>();
  /** By bucket: the hash of the latest line without a shape. A shape is kept when it is seen again. */
  readonly #unknown = new Int32Array(BUCKET_MASK + 1);
  #count = 0;
  #chars = 0;

  constructor(contracts: readonly Contract[], { shapeCache }: Pick<LogOptions, 'shapeCache'>) {
    const drawn = new DrawnTexts(contracts);
    this.#mask = drawn.readsAnyNumber || shapeCache === 'off' ? undefined : new ShapeMask(drawn);
    this.#keptBits = shapeCache === 'equal-hashes' ? 1 : -1;
  }

  numberOf({ text, raw, around }: Pick<LogRecord, 'text' | 'raw' | 'around'>): number {
    const mask = this.#mask;
    const whole = raw === text && around === '' ? text : [text, raw === text ? '' : raw, around].join('\0');
    if (mask === undefined || whole.length > LINE_CHARS_MAX) return NO_SHAPE;
    mask.read(whole);
    const hash = hashOf(mask) & this.#keptBits;
    const chain = this.#buckets.get(hash & BUCKET_MASK) ?? [];
    for (const shape of chain)
      if (shape.hash === hash && hasRead(shape, whole) && hasMask(shape, mask)) return shape.number;
    return this.#admits(hash, chain) ? this.#add(hash, mask, whole, chain) : NO_SHAPE;
  }

  #admits(hash: number, chain: readonly Shape[]): boolean {
    const wasSeen = this.#unknown[hash & BUCKET_MASK] === hash;
    this.#unknown[hash & BUCKET_MASK] = hash;
    return wasSeen && chain.length < CHAIN_MAX && this.#count < SHAPES_MAX && this.#chars < CHARS_MAX;
  }

  #add(hash: number, { words, length }: ShapeMask, whole: string, chain: readonly Shape[]): number {
    const places = [...whole.matchAll(READ_SLOT)].flatMap(({ 0: slot, index }) =>
      Array.from({ length: slot.length }, (_, at) => index + at),
    );
    const read = places.flatMap((at) => [at, whole.charCodeAt(at)]);
    const shape = { number: ++this.#count, hash, words: words.slice(0, length), read };
    this.#chars += whole.length;
    this.#buckets.set(hash & BUCKET_MASK, [...chain, shape]);
    return shape.number;
  }
}

function hashOf({ words, length }: ShapeMask): number {
  let hash = 0;
  for (let at = 0; at < length; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ (words[at] ?? 0), 0x01000193);
  return hash ^ (hash >>> 16);
}

function hasMask({ words: own }: Shape, { words, length }: ShapeMask): boolean {
  for (let at = 0; at < length; at++) if (own[at] !== words[at]) return false;
  return own.length === length;
}

function hasRead({ read }: Shape, text: string): boolean {
  for (let at = 0; at < read.length; at += 2) if (text.charCodeAt(read[at] ?? 0) !== read[at + 1]) return false;
  return true;
}
