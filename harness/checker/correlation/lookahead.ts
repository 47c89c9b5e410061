import { FAIL, type Term } from '../algebra/terms.ts';
import { stepTerm, candidatesOf, type Letter, type Machine } from '../automaton/step.ts';

/** How far an instance is. */
export interface Standing {
  /** How many of its own letters came. */
  readonly came: number;
  /** What remains of the drawing. */
  readonly term: Term;
  /** By what remains: what it needs, until its next own letter comes. */
  readonly needs: Map<Term, number>;
  /** Letters that will be its own, too: they name a call that it took. In their order. */
  readonly promised: readonly Letter[];
  /** Calls that it took and that are not answered, by index. */
  readonly open: readonly number[];
  /** Something of its own came out of order, or is missing: what becomes of it is less sure. */
  readonly isBroken: boolean;
}

/** An instance on its way through the drawing. */
export interface Waiting {
  readonly place: number;
  readonly own: readonly Letter[];
  /** It stands for instances of which nothing else shows. */
  readonly isNobody: boolean;
  now: Standing;
}

/** The position of its next own event. */
export const deadlineOf = ({ own, now }: Waiting): number =>
  Math.min(own[now.came]?.position ?? Infinity, now.promised[0]?.position ?? Infinity);

/** No position of a letter: see `needOf`. */
export const AT_END = Number.MAX_VALUE;
export const NOTHING = Infinity;

/** Own letters that are looked at for what an instance needs. */
const AHEAD = 16;

/** What may become of an instance that stands somewhere in a drawing. */
export class Prospects {
  readonly #machine: Machine;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Nothing came yet. */
  atFirst(): Standing {
    return { came: 0, term: this.#machine.initial, needs: new Map(), promised: [], open: [], isBroken: false };
  }

  couldBeginWith(letter: Letter): boolean {
    return this.after(this.#machine.initial, letter) !== FAIL;
  }

  /** What remains after a letter; of a run that is over, after the first of a further one. */
  after(term: Term, letter: Letter): Term {
    const { terms, initial } = this.#machine;
    const next = terms.alt(candidatesOf(letter).map((message) => stepTerm(this.#machine, term, message, letter)));
    return next === FAIL && term !== initial && this.isOver(term) ? this.after(initial, letter) : next;
  }

  /** What remains after those of the letters that are possible. */
  afterAll(term: Term, letters: readonly Letter[]): Term {
    return letters.reduce((now, letter) => {
      const next = this.after(now, letter);
      return next === FAIL ? now : next;
    }, term);
  }

  /** Is nothing owed? */
  mayEndIn(term: Term): boolean {
    return this.#machine.deriver.accepts(term);
  }

  /** Is nothing left that could come? */
  isOver(term: Term): boolean {
    const { deriver } = this.#machine;
    return deriver.accepts(term) && deriver.alphabet(term).size === 0;
  }

  /**
   * The position of the first of its own letters that cannot come unless something else does before; `AT_END`: something is owed when all came;
   * `NOTHING`: it needs nothing.
   */
  needOf({ own, now }: Waiting, term: Term): number {
    const { needs } = now;
    const known = needs.get(term);
    if (known !== undefined) return known;
    const need = this.needWith({ own, now }, term, []);
    needs.set(term, need);
    return need;
  }

  /** The same where it has these letters, too. */
  needWith({ own, now }: Pick<Waiting, 'own' | 'now'>, term: Term, more: readonly Letter[]): number {
    const next = own.slice(now.came, now.came + AHEAD);
    const promised = [...now.promised, ...more];
    let left = term;
    for (const letter of promised.length === 0 ? next : inOrder([...next, ...promised])) {
      const after = this.after(left, letter);
      if (after === FAIL) return letter.position;
      left = after;
    }
    return next.length < AHEAD && !this.#machine.deriver.accepts(left) ? AT_END : NOTHING;
  }
}

export const inOrder = (letters: readonly Letter[]): readonly Letter[] =>
  letters.toSorted((one, other) => one.position - other.position);
