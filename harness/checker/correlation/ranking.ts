import { FAIL, type Term } from '../algebra/terms.ts';
import { candidatesOf, type Letter } from '../automaton/step.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { ExchangesAhead } from './call-intervals.ts';
import { AT_END, deadlineOf, NOTHING, type Prospects, type Standing, type Waiting } from './lookahead.ts';
import { Standings } from './state-groups.ts';

/** An event that several instances may have, and their places; null: it may be of any. */
export interface SharedEvent {
  readonly event: MatchedEvent;
  readonly places: readonly number[] | null;
}

/** By index. */
export type SharedEvents = ReadonlyMap<number, SharedEvent>;

/** When an event is over, and how many look like it that come soon. */
interface Ahead {
  readonly until: number;
  readonly count: number;
}

/** When an event is over, and the letters that name it. */
interface Exchange {
  readonly until: number;
  readonly promised: readonly Letter[];
}

interface Choice {
  readonly waiting: Waiting;
  readonly rank: number;
  readonly time: number;
  readonly isLacking: boolean;
}

export interface ClaimsOptions {
  readonly prospects: Prospects;
  readonly shared: SharedEvents;
  readonly exchanges: ExchangesAhead;
  readonly all: readonly Waiting[];
  /** By index of an event: who took it; null: nobody did. */
  readonly takers: ReadonlyMap<number, Waiting | null>;
}

/** Of 100 events, those that do not go by the rule in further ways, in turn. */
const ELSEWHERE = [10, 25, 50];

/** Behind all others. */
const LAST = 5;

/** Instances that are all looked at; of more, some of each kind. */
const SEEN_MAX = 16;

/**
 * Who can take an event, and for whom it is: for one that waits for it, else for one that can take it. Of several, for the one whose next own
 * event comes first, if what begins with the event is over before that: as jobs are given out by their deadlines (Jackson's rule), which leaves
 * those with more time to what needs more.
 */
export class Claims {
  /** 0: by the rule; else a few events go elsewhere, other ones in each way. */
  way = 0;
  readonly #prospects: Prospects;
  readonly #shared: SharedEvents;
  readonly #exchanges: ExchangesAhead;
  readonly #all: readonly Waiting[];
  readonly #unnamed: readonly Waiting[];
  readonly #takers: ReadonlyMap<number, Waiting | null>;
  /** null: there are few instances, or every event says whose it may be. */
  readonly #standings: Standings<Waiting> | null;

  constructor({ prospects, shared, exchanges, all, takers }: ClaimsOptions) {
    this.#prospects = prospects;
    this.#shared = shared;
    this.#exchanges = exchanges;
    this.#all = all;
    this.#unnamed = all.filter(({ isNobody }) => isNobody);
    this.#takers = takers;
    const areMany = all.length > SEEN_MAX && [...shared.values()].some(({ places }) => places === null);
    this.#standings = areMany ? new Standings() : null;
    for (const one of all) this.stand(one, one.now);
  }

  /** All instances are looked at that may have an event. */
  get areComplete(): boolean {
    return this.#standings === null;
  }

  /** The instances that can take the event now, the one first for which it is. */
  claimsOn(letter: Letter): Waiting[] {
    const until = this.#exchanges.endOf(letter);
    const sooner = this.#exchanges.areSoonerOver(letter);
    const promised = this.#exchanges.promisedBy(letter);
    const choices = [...this.#candidates(letter, { until, count: sooner.length })]
      .flatMap((waiting) => this.#choiceOf(waiting, letter, { until, promised }) ?? [])
      .sort((one, other) => one.rank - other.rank || one.time - other.time);
    const [first] = choices;
    const alike = choices.filter(({ rank }) => rank === first?.rank).length;
    // Of calls that all wait for, the one that is over first is for the one that can wait least; where their answers are known, that is so already.
    const isCounted = first?.isLacking === true && first.time > -Infinity && promised.length === 0;
    const before = isCounted ? sooner.slice(0, alike).filter(Boolean).length : 0;
    choices.unshift(...choices.splice(Math.min(before, alike - 1), 1));
    return choices.map(({ waiting }) => waiting);
  }

  #choiceOf(waiting: Waiting, letter: Letter, { until, promised }: Exchange): Choice | null {
    const { own, now } = waiting;
    const needOf = (term: Term): number => this.#prospects.needOf(waiting, term);
    const next = this.#prospects.after(now.term, letter);
    // One that is over begins no run by what is not its own.
    if (next === FAIL || (now.came === own.length && this.#prospects.isOver(now.term))) return null;
    const needed = needOf(now.term);
    const then =
      promised.length > 0
        ? this.#prospects.needWith(waiting, next, promised)
        : needOf(this.#prospects.afterAll(next, this.#exchanges.answersTo(letter)));
    const isLacking = needed !== NOTHING;
    // What goes on while the event is answered must not need the answer.
    const isHarmless = then === NOTHING && needOf(next) > until;
    // Its next own event comes before the answer.
    const isTooLate = isLacking && until > letter.position && until > needed && needed < AT_END;
    // One that is over, and lacked something, would take what is for those behind it.
    const isGone = now.isBroken && now.came === own.length && promised.length === 0;
    const rank = isTooLate ? 3 : isLacking ? (then > needed ? 0 : 1) : isHarmless ? 2 : now.isBroken ? 3 : 4;
    // Of those for which it may be over too late, the one that can wait longest.
    const time = isLacking ? needed : isHarmless ? deadlineOf(waiting) : -needOf(next);
    const isOver = !isLacking && (now.came === 0 || now.came === own.length);
    const isChosen = this.#isChosen(letter, waiting);
    return {
      ...{ waiting, isLacking },
      rank:
        isChosen && (rank < 3 || this.way % 2 === 1)
          ? 0
          : rank + (isOver ? LAST : 0) + (isGone ? 2 * LAST : 0) + (waiting.isNobody ? 4 * LAST : 0),
      time: isChosen ? -Infinity : time,
    };
  }

  /** By chance, in other ways than the first. */
  #isChosen({ labelled }: Letter, { place }: Waiting): boolean {
    if (this.way === 0) return false;
    const mixed = Math.imul(Math.imul(labelled.index + 1, 0x9e3779b1) ^ (place + 1), 0x85ebca6b + 2 * this.way);
    return (mixed >>> 8) % 100 < (ELSEWHERE[this.way % ELSEWHERE.length] ?? 0);
  }

  #candidates({ labelled }: Letter, { until, count }: Ahead): Iterable<Waiting> {
    const { call, answers = [] } = labelled;
    const calls = call === undefined ? answers : [call];
    // Who made the call gets its answer, and has what serves it.
    if (calls.some((one) => this.#takers.has(one))) return new Set(calls.flatMap((one) => this.#takers.get(one) ?? []));
    return this.thatMayHave(labelled.index, { until, count });
  }

  /** The instances that may have a shared event: if all may, some of each kind. */
  thatMayHave(index: number, { until, count }: Ahead): Iterable<Waiting> {
    const places = this.#shared.get(index)?.places ?? null;
    if (places !== null) return places.flatMap((place) => this.#all[place] ?? []);
    if (this.#standings === null) return this.#all;
    return [...this.#standings.around(until, count), ...this.#unnamed];
  }

  /** Instances stand alike for which the same is possible now, and whose next own event is the same. */
  stand(waiting: Waiting, now: Standing): void {
    waiting.now = now;
    if (this.#standings === null || waiting.isNobody) return;
    const next = waiting.own[now.came];
    const comes = next === undefined ? [] : [next.end, ...candidatesOf(next)];
    const name = [now.term, now.isBroken, now.came === 0, ...comes].join(' ');
    this.#standings.stand({ value: waiting, name, time: deadlineOf(waiting) });
  }
}
