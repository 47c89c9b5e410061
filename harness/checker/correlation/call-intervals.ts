import { candidatesOf, type Letter } from '../automaton/step.ts';
import { countWhile } from '../base/binary-search.ts';
import { groupBy } from '../base/group-by.ts';

/** Events that are looked at which look alike and come soon. */
const AHEAD = 16;

interface Spanned {
  readonly letter: Letter;
  /** Where the event is over. */
  readonly end: number;
}

/** What is known beforehand of the events that several instances may have: when each is over, and what answers it. */
export class ExchangesAhead {
  readonly #ends: ReadonlyMap<number, number>;
  /** By index of an event: the letters that answer or serve it, as far as they say so; else the first that may. */
  readonly #answers: ReadonlyMap<number, readonly Letter[]>;
  /** By what they can be, in their order. */
  readonly #alike: ReadonlyMap<string, readonly Spanned[]>;

  /** `letters`: in their order. */
  constructor(letters: readonly Letter[]) {
    this.#ends = endsOf(letters);
    this.#answers = answersOf(letters);
    const spanned = letters.map((letter) => ({ letter, end: this.endOf(letter) }));
    this.#alike = groupBy(spanned, ({ letter }) => lookOf(letter));
  }

  /** The position at which an event is over; its own, if nothing is known to follow from it. */
  endOf({ labelled, position }: Letter): number {
    return this.#ends.get(labelled.index) ?? position;
  }

  answersTo({ labelled }: Letter): readonly Letter[] {
    return this.#answers.get(labelled.index) ?? [];
  }

  /** Those that name it. */
  promisedBy(letter: Letter): readonly Letter[] {
    return this.answersTo(letter).filter(({ labelled }) => labelled.call === letter.labelled.index);
  }

  /** Of the next events that look like this one: is each over sooner? */
  areSoonerOver(letter: Letter): readonly boolean[] {
    const own = this.endOf(letter);
    if (own === letter.position) return [];
    const alike = this.#alike.get(lookOf(letter)) ?? [];
    const from = countWhile(alike, (other) => other.letter.position <= letter.position);
    return alike.slice(from, from + AHEAD).map(({ letter: { position }, end }) => end < own && end > position);
  }
}

const lookOf = (letter: Letter): string => candidatesOf(letter).join();

/**
 * By index of an event, the position at which what hangs together with it is over for sure: it is answered, and what serves it is done. Of
 * calls that a reply without a name may answer, each may be the one that waits for the last of them.
 */
function endsOf(letters: readonly Letter[]): ReadonlyMap<number, number> {
  const ends = new Map<number, number>();
  // Where more calls are open than are told apart, replies do not say which they may answer.
  let crowdedUntil = 0;
  const extend = (index: number, end: number): void => {
    ends.set(index, Math.max(ends.get(index) ?? 0, end));
  };
  for (const { labelled, position } of letters.toReversed()) {
    const { index, call, answers = [], sourced } = labelled;
    const end = Math.max(ends.get(index) ?? crowdedUntil, position);
    extend(index, end);
    if (call !== undefined) extend(call, end);
    else if (sourced.event.kind === 'reply' && answers.length === 0) crowdedUntil = Math.max(crowdedUntil, end);
    else for (const one of answers) extend(one, Math.max(end, crowdedUntil));
  }
  return ends;
}

function answersOf(letters: readonly Letter[]): ReadonlyMap<number, readonly Letter[]> {
  const found = new Map<number, Letter[]>();
  for (const letter of letters) {
    const { call, answers = [] } = letter.labelled;
    if (call !== undefined) found.set(call, [...(found.get(call) ?? []), letter]);
    else for (const one of answers) if (!found.has(one)) found.set(one, [letter]);
  }
  return found;
}
