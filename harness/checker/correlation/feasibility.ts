import { FAIL, type Term } from '../algebra/terms.ts';
import type { Letter } from '../automaton/step.ts';
import { countWhile } from '../base/binary-search.ts';
import { groupBy } from '../base/group-by.ts';
import type { Bundle } from './event-groups.ts';
import type { Prospects } from './lookahead.ts';

export interface DoubtsOptions {
  readonly prospects: Prospects;
  /** By place of the instance: the letters that it has for itself, in their order. */
  readonly own: readonly (readonly Letter[])[];
  readonly bundles: readonly Bundle[];
}

/** Steps from a state by a letter that are tried, in all. */
const STEPS_MAX = 3_000_000;

/**
 * Places of instances that may go as drawn after all, where none was found to whom each event is: with some of the events that may be its own, each of
 * these could. None, if there are too few or too many events of one look for all of them together: then something is wrong, whoever it is.
 */
export function doubtfulPlaces({ prospects, own, bundles }: DoubtsOptions): ReadonlySet<number> {
  const doubtful = new Set(own.keys());
  const uses = new Uses(prospects, bundles);
  for (const [look, alike] of groupBy(bundles, (bundle) => bundle.look)) {
    const all = own.map((letters, place) => uses.of(look, { letters, place }));
    const needed = all.filter(({ none, one, more }) => !none && (one || more)).length;
    const most = all.reduce((sum, { one, more }) => sum + (more ? Infinity : one ? 1 : 0), 0);
    if (needed > alike.length || most < alike.length) return new Set();
    for (const [place, { none, one, more }] of all.entries()) if (!none && !one && !more) doubtful.delete(place);
  }
  return doubtful;
}

/** How many events of one look an instance can have and go as drawn, whatever else it gets: none, one, or more. */
interface Use {
  readonly none: boolean;
  readonly one: boolean;
  readonly more: boolean;
}

const UNKNOWN: Use = { none: true, one: true, more: true };

/** By how many events it has of the look that is asked about, 2 standing for more: where an instance may stand in the drawing. */
type Standings = readonly ReadonlySet<Term>[];

interface Instance {
  readonly letters: readonly Letter[];
  readonly place: number;
}

class Uses {
  readonly #prospects: Prospects;
  /** In their order. */
  readonly #offered: readonly { readonly letter: Letter; readonly bundle: Bundle }[];
  /** Can a run begin with an event that several may have? */
  readonly #isAnyFirst: boolean;
  #stepsLeft = STEPS_MAX;

  constructor(prospects: Prospects, bundles: readonly Bundle[]) {
    this.#prospects = prospects;
    this.#offered = bundles
      .flatMap((bundle) => bundle.letters.map((letter) => ({ letter, bundle })))
      .sort((one, other) => one.letter.position - other.letter.position);
    this.#isAnyFirst = this.#offered.some(({ letter }) => prospects.couldBeginWith(letter));
  }

  /** Takes each letter that is not the instance's own, or leaves it. */
  of(look: string, { letters: own, place }: Instance): Use {
    let standings: Standings = [new Set([this.#prospects.atFirst().term]), new Set(), new Set()];
    const begun = own[0]?.position ?? 0;
    let at = this.#isAnyFirst ? 0 : countWhile(this.#offered, ({ letter }) => letter.position < begun);
    for (let came = 0; this.#stepsLeft > 0;) {
      const [mine, other] = [own[came], this.#offered[at]];
      if (mine !== undefined && (other === undefined || mine.position <= other.letter.position)) {
        standings = standings.map((terms) => this.#after(terms, mine));
        came++;
      } else if (other === undefined || (mine === undefined && !this.#isAnyFirst && this.#areOver(standings))) {
        return this.#useOf(standings);
      } else {
        if (other.bundle.places?.includes(place) !== false) standings = this.#offer(standings, other, look);
        at++;
      }
    }
    return UNKNOWN;
  }

  #offer(
    standings: Standings,
    { letter, bundle }: { readonly letter: Letter; readonly bundle: Bundle },
    look: string,
  ): Standings {
    const [none = NOWHERE, one = NOWHERE, more = NOWHERE] = standings;
    if (bundle.look !== look) return standings.map((terms) => unionOf(terms, this.#after(terms, letter)));
    const [afterOne, afterMore] = [this.#after(one, letter), this.#after(more, letter)];
    // What answers an event is there only if that is.
    if (letter !== bundle.letters[0]) return [none, unionOf(one, afterOne), unionOf(more, afterMore)];
    return [none, unionOf(one, this.#after(none, letter)), unionOf(more, afterOne, afterMore)];
  }

  #after(terms: ReadonlySet<Term>, letter: Letter): ReadonlySet<Term> {
    this.#stepsLeft -= 1 + terms.size;
    return new Set([...terms].map((term) => this.#prospects.after(term, letter)).filter((term) => term !== FAIL));
  }

  #areOver(standings: Standings): boolean {
    return standings.every((terms) => [...terms].every((term) => this.#prospects.isOver(term)));
  }

  #useOf(standings: Standings): Use {
    const [none = false, one = false, more = false] = standings.map((terms) =>
      [...terms].some((term) => this.#prospects.mayEndIn(term)),
    );
    return { none, one, more };
  }
}

const NOWHERE: ReadonlySet<Term> = new Set();

const unionOf = (...all: readonly ReadonlySet<Term>[]): ReadonlySet<Term> =>
  new Set(all.flatMap((terms) => [...terms]));
