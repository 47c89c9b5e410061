import { FAIL } from '../algebra/terms.ts';
import type { Letter } from '../automaton/step.ts';
import { groupBy } from '../base/group-by.ts';
import { firstOf, type Bundle } from './event-groups.ts';
import { inOrder, type Prospects } from './lookahead.ts';

export interface SwapsOptions {
  readonly prospects: Prospects;
  /** By place of the instance: the letters that it has for itself, in their order. */
  readonly own: readonly (readonly Letter[])[];
  readonly bundles: readonly Bundle[];
  /** By index of an event: the place of who has it. */
  readonly takers: ReadonlyMap<number, number>;
}

/** Letters that are gone through, in all, to see whether instances go as drawn with other events; and the same for each pair of letters: few need few. */
const LETTERS_MAX = 2_000_000;
const LETTERS_PER_PAIR = 20;
/** Events that are looked at to find out who could get one. */
const PASSED_MAX = 300;
/** Events that change places at random, one after the other, without use. */
const RANDOM_MAX = 100;
/** After each of these: such as harm nobody. */
const HARMLESS_MAX = 100;
/** Of those that look like an event: so many before it and behind it, whose place it may take. */
const NEAR = 50;

/**
 * Instances that do not go as drawn give events to others, which pass on those whose place these take, until one has use for what is left: an
 * augmenting path (Berge 1957) among events that look alike, while all others stay where they are. Where there is none, two change places at
 * random. So ways are found that are far from the first one; it is never proven that there is none.
 */
export class Swaps {
  readonly #prospects: Prospects;
  readonly #own: readonly (readonly Letter[])[];
  readonly #bundles: readonly Bundle[];
  readonly #alike: ReadonlyMap<string, readonly Bundle[]>;
  readonly #holders = new Map<Bundle, number>();
  /** By place; the last one holds what no instance has. */
  readonly #held: readonly Set<Bundle>[];
  /** Places at which something is wrong. */
  readonly #wrong = new Set<number>();
  #lettersLeft: number;
  #chances = 0;

  constructor({ prospects, own, bundles, takers }: SwapsOptions) {
    this.#prospects = prospects;
    this.#own = own;
    this.#held = [...own, []].map(() => new Set());
    this.#bundles = bundles;
    const count = [...own, ...bundles.map(({ letters }) => letters)].reduce((sum, letters) => sum + letters.length, 0);
    this.#lettersLeft = Math.min(LETTERS_MAX, LETTERS_PER_PAIR * count ** 2);
    this.#alike = groupBy(bundles, ({ look }) => look);
    for (const bundle of bundles) this.#give(bundle, takers.get(firstOf(bundle)) ?? own.length);
    for (const place of this.#held.keys()) this.#look(place);
  }

  /** By index of an event, the place of who has it, such that fewer instances are wrong, and as few as were found; null: none was found. */
  settle(): ReadonlyMap<number, number> | null {
    let fewest = this.#wrong.size;
    let best: ReadonlyMap<number, number> | null = null;
    for (let random = 0; fewest > 0 && random < RANDOM_MAX && this.#lettersLeft > 0; random++) {
      while (this.#mendAny());
      if (this.#wrong.size < fewest) {
        [random, fewest] = [0, this.#wrong.size];
        best = this.#takers();
      }
      const ofWrong = [...this.#wrong].flatMap((place) => [...(this.#held[place] ?? [])]);
      this.#swapAny(ofWrong, true);
      for (let swap = 0; swap < HARMLESS_MAX; swap++) this.#swapAny(this.#bundles, false);
    }
    return best;
  }

  #takers(): ReadonlyMap<number, number> {
    const all = [...this.#holders].filter(([, place]) => place < this.#own.length);
    return new Map(
      all.flatMap(([{ letters }, place]) => letters.map(({ labelled }) => [labelled.index, place] as const)),
    );
  }

  #mendAny(): boolean {
    for (const place of this.#wrong)
      for (const bundle of this.#held[place] ?? []) if (this.#passOn(bundle)) return true;
    return false;
  }

  /** Looks for one that has use for it, or for what it takes the place of, and so on. */
  #passOn(first: Bundle): boolean {
    const from = this.#holders.get(first);
    /** By what has to go: what takes its place. */
    const instead = new Map<Bundle, Bundle | null>([[first, null]]);
    for (const bundle of instead.keys()) {
      if (this.#lettersLeft <= 0 || instead.size > PASSED_MAX) return false;
      for (const place of this.#wrong) {
        if ((bundle === first && place === from) || !this.#isRight(place, { without: first, more: bundle })) continue;
        this.#passAll(instead, { last: bundle, home: place });
        return true;
      }
      for (const other of this.#near(bundle)) {
        const place = this.#holders.get(other);
        if (place === undefined || place === from || instead.has(other)) continue;
        if (this.#isRight(place, { without: other, more: bundle })) instead.set(other, bundle);
      }
    }
    return false;
  }

  #passAll(
    instead: ReadonlyMap<Bundle, Bundle | null>,
    { last, home }: { readonly last: Bundle; readonly home: number },
  ): void {
    const places = new Set([home]);
    let to = home;
    for (let bundle: Bundle | null = last; bundle !== null; bundle = instead.get(bundle) ?? null) {
      const from = this.#placeOf(bundle);
      this.#give(bundle, to);
      places.add(from);
      to = from;
    }
    for (const place of places) this.#look(place);
  }

  #near(bundle: Bundle): readonly Bundle[] {
    return this.#alike.get(bundle.look)?.slice(Math.max(0, bundle.number - NEAR), bundle.number + NEAR) ?? [];
  }

  /** At random, one of them and another one that looks alike change places. `mayHarm`: whoever goes wrong then. */
  #swapAny(bundles: readonly Bundle[], mayHarm: boolean): void {
    const bundle = this.#any(bundles);
    const other = bundle === undefined ? undefined : this.#any(this.#near(bundle));
    if (bundle === undefined || other === undefined) return;
    const [from, to] = [this.#placeOf(bundle), this.#placeOf(other)];
    if (from === to || !mayGo(bundle, to) || !mayGo(other, from)) return;
    const isHarmless = (): boolean =>
      this.#isRight(from, { without: bundle, more: other }) && this.#isRight(to, { without: other, more: bundle });
    if (!mayHarm && !isHarmless()) return;
    this.#give(bundle, to);
    this.#give(other, from);
    this.#look(from);
    this.#look(to);
  }

  /** One of them by chance, the same whenever this trace is judged. */
  #any<T>(all: readonly T[]): T | undefined {
    const mixed = Math.imul(++this.#chances, 0x9e3779b1);
    return all[((mixed ^ (mixed >>> 15)) >>> 0) % all.length];
  }

  #placeOf(bundle: Bundle): number {
    return this.#holders.get(bundle) ?? this.#own.length;
  }

  #give(bundle: Bundle, place: number): void {
    this.#held[this.#holders.get(bundle) ?? place]?.delete(bundle);
    this.#held[place]?.add(bundle);
    this.#holders.set(bundle, place);
  }

  #look(place: number): void {
    if (this.#isRight(place)) this.#wrong.delete(place);
    else this.#wrong.add(place);
  }

  /** Does the instance go as drawn: with one more, without another one? */
  #isRight(
    place: number,
    { without, more }: { readonly without?: Bundle | undefined; readonly more?: Bundle | undefined } = {},
  ): boolean {
    const own = this.#own[place];
    const held = [...(this.#held[place] ?? [])].filter((bundle) => bundle !== without);
    if (own === undefined) return held.length === 0 && more === undefined;
    if (more !== undefined && !mayGo(more, place)) return false;
    const bundles = more === undefined ? held : [...held, more];
    const open = new Set<number>();
    let { term } = this.#prospects.atFirst();
    for (const letter of inOrder([...own, ...bundles.flatMap(({ letters }) => letters)])) {
      this.#lettersLeft--;
      term = this.#prospects.after(term, letter);
      if (term === FAIL || !isAnswer(letter, open)) return false;
    }
    return this.#prospects.mayEndIn(term);
  }
}

const mayGo = ({ places }: Bundle, to: number): boolean => places?.includes(to) !== false;

/** Is it no reply, or one to a call that is open? Keeps which are. */
function isAnswer({ labelled: { index, answers, sourced } }: Letter, open: Set<number>): boolean {
  if (sourced.event.kind === 'call') open.add(index);
  if (sourced.event.kind !== 'reply' || answers === undefined) return true;
  const answered = answers.findLast((one) => open.has(one));
  return answered !== undefined && open.delete(answered);
}
