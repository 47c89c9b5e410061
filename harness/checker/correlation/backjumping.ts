import { FAIL, type Term } from '../algebra/terms.ts';
import { candidatesOf, type Letter, type Machine } from '../automaton/step.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { callsWithReplyArrow } from '../matching/reply-limits.ts';
import type { Stance } from '../monitor/instance.ts';
import type { ExchangesAhead } from './call-intervals.ts';
import { deadlineOf, inOrder, NOTHING, Prospects, type Standing, type Waiting } from './lookahead.ts';
import { Claims, type SharedEvents } from './ranking.ts';
import { PLACES_MAX } from './unassigned.ts';

/** Which instance each event is for that several may have. */
export interface Allotment {
  /** All such events, by index. */
  readonly shared: SharedEvents;
  /** By place of the instance: those that are for it, by index. */
  readonly given: readonly ReadonlySet<number>[];
  /** By index of such an event: the place of the instance that it is for. */
  readonly takers: ReadonlyMap<number, number>;
  /** Those of instances that nothing names, of each its own: a request may be refused before it has a number. */
  readonly nobodys: readonly (readonly MatchedEvent[])[];
  /** By index of such an event, the call that it answers or serves. */
  readonly calls: ReadonlyMap<number, number>;
  /** Those that no instance could take in its turn. */
  readonly left: readonly LeftOver[];
  /** Something is wrong, and not all ways were tried to give the events out: it may be nobody's fault. */
  readonly isGuessed: boolean;
  /** Where it was guessed: the places of instances that may be right after all. */
  readonly doubtful?: ReadonlySet<number>;
  /** Each event is for somebody, and each instance goes as drawn, as far as the order alone says. */
  readonly isRight: boolean;
}

/** An event that no instance could take, and how some stood to it. */
export interface LeftOver {
  readonly index: number;
  /** A run could begin with it. */
  readonly couldBegin: boolean;
  readonly stances: readonly { readonly place: number; readonly stance: Stance }[];
}

/** A letter in its turn, and the place of the instance whose own it is; null: it is shared. */
export interface Turn {
  readonly letter: Letter;
  readonly place: number | null;
}

export interface AllotterOptions {
  readonly shared: SharedEvents;
  readonly exchanges: ExchangesAhead;
  /** By place of the instance: the letters that it has for itself, in their order. */
  readonly own: readonly (readonly Letter[])[];
  /** How many instances there may be that nothing names: these have the places behind the last one. */
  readonly unnamed: number;
  /** All letters, in their order. */
  readonly turns: readonly Turn[];
  /** Turns that may be taken again, in all. */
  readonly retriesMax: number;
  /** By index of a shared event: the place of the instance that gets it first, if it can take it. */
  readonly proposed?: ReadonlyMap<number, number>;
}

/** An event that may go to several instances. */
interface Fork {
  /** By place: those that can take it. */
  readonly places: ReadonlySet<number>;
  /** Those to which it was not given yet, the likelier ones first. */
  readonly untried: Waiting[];
  /** Places that were at fault, whoever had it so far. */
  readonly blamed: Set<number>;
}

/** What was done in a turn, to be taken back. */
interface Done {
  readonly taker: Waiting | null;
  readonly before: Standing | null;
  /** It was the first letter of its event. */
  readonly isFirst: boolean;
  readonly fork: Fork | null;
}

/** What went on until a fault. */
interface Line {
  /** Turns that were taken, with the one in which it showed. */
  readonly goal: number;
  /** Who had the events that were taken back, before anybody else had them; the latest first. */
  readonly first: (Waiting | null)[];
}

/** `exhausted`: there is no way without a fault. */
type Found = 'mended' | 'exhausted' | 'bound';

/** A turn after the last letter. */
const NOTHING_DONE: Done = { taker: null, before: null, isFirst: false, fork: null };

const NOBODY: ReadonlySet<number> = new Set();

/**
 * Goes through a trace with all instances at the same time, and gives each shared event to the one for which it is (see `Claims`). Where this leads
 * to a fault, the latest event that has to do with it is given to another instance, and the rest anew (conflict-directed backjumping, Prosser 1993);
 * if that takes long, the events shortly before the fault, as it happens (randomised restarts, Gomes et al. 1998).
 */
export class Allotter {
  readonly #shared: SharedEvents;
  /** Turns that may be taken again for the next fault: fewer where there was no other way. */
  #patience = PATIENCE;
  readonly #turns: readonly Turn[];
  readonly #prospects: Prospects;
  readonly #exchanges: ExchangesAhead;
  readonly #all: readonly Waiting[];
  readonly #claims: Claims;
  /** Calls of which a reply is drawn. */
  readonly #answerable: ReadonlySet<number>;
  readonly #proposed: ReadonlyMap<number, number>;
  /** By index of an event: who took it; null: nobody did. */
  readonly #takers = new Map<number, Waiting | null>();
  readonly #calls = new Map<number, number>();
  readonly #left = new Map<number, LeftOver>();
  readonly #done: Done[] = [];
  /** Turns whose fault is put up with. */
  readonly #borne = new Set<number>();
  #retries: number;
  #isGuessed = false;

  constructor(
    machine: Machine,
    { shared, exchanges, own: letters, unnamed, turns, retriesMax, proposed }: AllotterOptions,
  ) {
    this.#shared = shared;
    this.#turns = turns;
    this.#prospects = new Prospects(machine);
    const all = [...letters, ...Array.from({ length: unnamed }, () => null)];
    this.#all = all.map((own, place) => ({
      ...{ place, own: own ?? [], isNobody: own === null },
      now: this.#prospects.atFirst(),
    }));
    this.#exchanges = exchanges;
    this.#claims = new Claims({ prospects: this.#prospects, shared, exchanges, all: this.#all, takers: this.#takers });
    this.#answerable = callsWithReplyArrow(machine.contract);
    this.#retries = retriesMax;
    this.#proposed = proposed ?? new Map();
  }

  allot(): Allotment {
    const end = this.#turns.length + this.#all.length;
    while (this.#done.length < end) {
      const blamed = this.#takeTurn();
      if (blamed.size > 0) this.#mend(blamed);
    }
    return this.#allotment();
  }

  #allotment(): Allotment {
    const given = this.#all.map(() => new Set<number>());
    const takers = new Map<number, number>();
    for (const [index, taker] of this.#takers) {
      if (taker === null || !this.#shared.has(index)) continue;
      given[taker.place]?.add(index);
      takers.set(index, taker.place);
    }
    const nobodys = given
      .filter(({ size }, place) => size > 0 && this.#all[place]?.isNobody)
      .map((own) => [...own].flatMap((index) => this.#shared.get(index)?.event ?? []));
    return {
      ...{ shared: this.#shared, given, takers, nobodys, calls: this.#calls },
      left: [...this.#left.values()],
      ...{ isGuessed: this.#isGuessed, isRight: this.#borne.size === 0 },
    };
  }

  #isLacking(waiting: Waiting): boolean {
    if (waiting.isNobody && waiting.now.term === this.#prospects.atFirst().term) return false;
    return waiting.now.isBroken || this.#prospects.needOf(waiting, waiting.now.term) !== NOTHING;
  }

  /**
   * The next letter, or, after the last one, what the next instance lacks. Returns the places of those that are at fault, if something is
   * wrong that is not put up with.
   */
  #takeTurn(): ReadonlySet<number> {
    const at = this.#done.length;
    const turn = this.#turns[at];
    const blamed = turn === undefined ? this.#takeEnd(at - this.#turns.length) : this.#takeLetter(turn);
    return this.#borne.has(at) ? NOBODY : blamed;
  }

  #takeEnd(place: number): ReadonlySet<number> {
    const waiting = this.#all[place];
    this.#done.push(NOTHING_DONE);
    const isWrong = waiting !== undefined && !waiting.now.isBroken && this.#isLacking(waiting);
    return isWrong ? new Set([place]) : NOBODY;
  }

  #takeLetter({ letter, place }: Turn): ReadonlySet<number> {
    const owner = place === null ? undefined : this.#all[place];
    if (owner !== undefined) return this.#takeOwn(owner, letter);
    const known = this.#takers.get(letter.labelled.index);
    const fork = known === undefined ? this.#forkAt(letter) : null;
    const taker = known ?? fork?.untried.shift() ?? null;
    const blamed = this.#give(letter, taker, taker === null ? null : fork);
    return known === undefined && taker === null ? this.#noteLeft(letter) : blamed;
  }

  #takeOwn(waiting: Waiting, letter: Letter): ReadonlySet<number> {
    const { index } = letter.labelled;
    const before = waiting.now;
    const next = this.#prospects.after(before.term, letter);
    const isFirst = !this.#takers.has(index);
    this.#claims.stand(waiting, {
      came: before.came + 1,
      term: next === FAIL ? before.term : next,
      needs: new Map(),
      promised: before.promised.filter(({ position }) => position > letter.position),
      open: isFirst ? this.#openAfter(letter.labelled, before.open) : before.open,
      isBroken: before.isBroken || next === FAIL,
    });
    this.#takers.set(index, waiting);
    this.#done.push({ taker: waiting, before, isFirst, fork: null });
    return next === FAIL && !before.isBroken ? new Set([waiting.place]) : NOBODY;
  }

  #give(letter: Letter, taker: Waiting | null, fork: Fork | null): ReadonlySet<number> {
    const { labelled } = letter;
    const isFirst = !this.#takers.has(labelled.index);
    const before = taker?.now ?? null;
    this.#takers.set(labelled.index, taker);
    this.#done.push({ taker, before, isFirst, fork });
    if (taker === null || before === null) return NOBODY;
    const next = this.#prospects.after(before.term, letter);
    // A call that is never over breaks it, and holds up nothing else.
    const isNeverOver = this.#isNeverOver(taker, letter, next);
    const known = before.promised.filter(({ position }) => position > letter.position);
    const promised = isFirst && !isNeverOver ? this.#exchanges.promisedBy(letter) : [];
    const isSame = promised.length === 0 && known.length === before.promised.length;
    this.#claims.stand(taker, {
      ...before,
      ...(isSame ? {} : { needs: new Map(), promised: inOrder([...known, ...promised]) }),
      term: next === FAIL || isNeverOver ? before.term : next,
      open: isFirst ? this.#openAfter(labelled, before.open) : before.open,
      isBroken: before.isBroken || isNeverOver,
    });
    return isNeverOver && !before.isBroken ? new Set([taker.place]) : NOBODY;
  }

  /** Is it a call to which a reply is drawn, and which has none, though the instance goes on? */
  #isNeverOver(taker: Waiting, letter: Letter, next: Term): boolean {
    const { now } = taker;
    if (letter.labelled.sourced.event.kind !== 'call') return false;
    if (!candidatesOf(letter).some((message) => this.#answerable.has(message))) return false;
    if (this.#exchanges.endOf(letter) > letter.position || deadlineOf(taker) === Infinity) return false;
    return this.#prospects.needOf(taker, now.term) === NOTHING && this.#prospects.needOf(taker, next) !== NOTHING;
  }

  /** Something is wrong in this turn: looks for a way without that. If there is none, it is put up with. */
  #mend(atFault: ReadonlySet<number>): void {
    const line: Line = { goal: this.#done.length, first: [] };
    const until = Math.max(0, this.#retries - this.#patience);
    let found = this.#search(line, atFault, Math.max(until, this.#retries - FIRST_RETRIES));
    for (this.#claims.way = 1; found === 'bound' && this.#retries > until; this.#claims.way++) {
      const from = Math.max(0, line.goal - WINDOW * 2 ** Math.floor(this.#claims.way / 8));
      // The last turn at least: something may be wrong there.
      do this.#takeBackOf(line);
      while (this.#done.length > from);
      found = this.#search(line, NOBODY, Math.max(until, this.#retries - (line.goal - from) - RETRIES));
    }
    this.#claims.way = 0;
    if (found === 'mended') {
      this.#patience = Math.min(PATIENCE, 2 * this.#patience);
      return;
    }
    if (found === 'bound') this.#isGuessed = true;
    this.#patience = Math.max(FIRST_RETRIES, this.#patience / 2);
    while (this.#done.length > line.goal - line.first.length) this.#takeBack();
    this.#borne.add(line.goal - 1);
    while (this.#done.length < line.goal) this.#takeAsBefore(line.first.pop() ?? null);
  }

  /** Goes on to the goal; from each fault back to the latest event that has to do with it, which another instance gets. */
  #search(line: Line, atFault: ReadonlySet<number>, until: number): Found {
    let blamed = atFault;
    for (;;) {
      while (blamed.size === 0 && this.#done.length < line.goal) {
        blamed = this.#takeTurn();
        // Many instances take longer.
        this.#retries -= 1 + ((this.#done.at(-1)?.fork?.places.size ?? 0) >> 3);
      }
      if (blamed.size === 0) return 'mended';
      const fork = this.#goBack(line, blamed, until);
      if (this.#retries <= until) return 'bound';
      if (fork === null) return this.#claims.areComplete ? 'exhausted' : 'bound';
      blamed = this.#takeOther(fork);
    }
  }

  /** Takes turns back up to one whose event may go to another instance, and has to do with those that are at fault. */
  #goBack(line: Line, atFault: ReadonlySet<number>, until: number): Fork | null {
    const blamed = new Set(atFault);
    while (this.#done.length > 0 && this.#retries > until) {
      const { fork } = this.#takeBackOf(line);
      this.#retries--;
      if (fork === null || !meet(fork.places, blamed)) continue;
      for (const place of blamed) fork.blamed.add(place);
      if (fork.untried.length > 0) return fork;
      for (const place of fork.blamed) blamed.add(place);
      this.#blameAll(blamed);
    }
    return null;
  }

  /** Somebody has to take the next event: those, too, that could not when it came. Of many instances, not all are looked at. */
  #blameAll(blamed: Set<number>): void {
    const letter = this.#turns[this.#done.length]?.letter;
    if (letter === undefined || !this.#claims.areComplete) return;
    for (const { place } of this.#claims.thatMayHave(letter.labelled.index, { until: letter.position, count: 0 }))
      blamed.add(place);
  }

  #forkAt(letter: Letter): Fork {
    const proposed = this.#all[this.#proposed.get(letter.labelled.index) ?? -1];
    const all = this.#claims.claimsOn(letter);
    const canTake = proposed !== undefined && this.#prospects.after(proposed.now.term, letter) !== FAIL;
    const untried = canTake ? [proposed, ...all.filter((one) => one !== proposed)] : all;
    return { untried, places: new Set(untried.map(({ place }) => place)), blamed: new Set() };
  }

  #takeBackOf({ goal, first }: Line): Done {
    const done = this.#takeBack();
    if (this.#done.length < goal - first.length) first.push(done.taker);
    return done;
  }

  #takeBack(): Done {
    const done = this.#done.pop() ?? NOTHING_DONE;
    const index = this.#turns[this.#done.length]?.letter.labelled.index;
    if (done.isFirst && index !== undefined) {
      this.#takers.delete(index);
      this.#calls.delete(index);
      this.#left.delete(index);
    }
    if (done.taker !== null && done.before !== null) this.#claims.stand(done.taker, done.before);
    return done;
  }

  /** Those at fault come before others. */
  #takeOther(fork: Fork): ReadonlySet<number> {
    const letter = this.#turns[this.#done.length]?.letter;
    const place = Math.max(
      0,
      fork.untried.findIndex((one) => fork.blamed.has(one.place)),
    );
    const [taker = null] = fork.untried.splice(place, 1);
    const at = this.#done.length;
    const blamed = letter === undefined ? NOBODY : this.#give(letter, taker, fork);
    return this.#borne.has(at) ? NOBODY : blamed;
  }

  #takeAsBefore(taker: Waiting | null): void {
    const turn = this.#turns[this.#done.length];
    if (turn === undefined || taker === null || turn.place !== null || this.#takers.has(turn.letter.labelled.index)) {
      this.#takeTurn();
      return;
    }
    const fork = this.#forkAt(turn.letter);
    const place = fork.untried.indexOf(taker);
    if (place >= 0) fork.untried.splice(place, 1);
    this.#give(turn.letter, taker, fork);
  }

  /** Calls that are open after the event. A reply that names none answers the latest that it may answer. */
  #openAfter({ index, call, answers, sourced }: MatchedEvent, open: readonly number[]): readonly number[] {
    const { kind } = sourced.event;
    const answered = kind === 'reply' ? open.findLastIndex((one) => answers?.includes(one) ?? true) : -1;
    const own = call ?? open[answered];
    if (own !== undefined) this.#calls.set(index, own);
    return kind === 'call' ? [...open, index] : answered < 0 ? open : open.toSpliced(answered, 1);
  }

  /** Returns the places of those that were under way. */
  #noteLeft(letter: Letter): ReadonlySet<number> {
    const { index } = letter.labelled;
    const couldBegin = this.#prospects.couldBeginWith(letter);
    const all = [...this.#claims.thatMayHave(index, { until: letter.position, count: 0 })];
    const stances = all
      .filter(({ isNobody }) => !isNobody)
      .slice(0, PLACES_MAX)
      .map((waiting) => ({ place: waiting.place, stance: this.#stanceOf(waiting, couldBegin) }));
    this.#left.set(index, { index, couldBegin, stances });
    return new Set(all.map(({ place }) => place));
  }

  #stanceOf({ own, now }: Waiting, couldBegin: boolean): Stance {
    if (now.came === 0) return couldBegin ? 'dropped' : 'unborn';
    return now.came === own.length && this.#prospects.isOver(now.term) ? 'past' : 'within';
  }
}

function meet(some: ReadonlySet<number>, others: ReadonlySet<number>): boolean {
  for (const one of some) if (others.has(one)) return true;
  return false;
}

/** Turns that are taken again for one fault, as long as that helps; for the first search, and for each further one; and turns before the fault where these begin. */
const PATIENCE = 8_000;
const FIRST_RETRIES = 500;
const RETRIES = 60;
const WINDOW = 20;
