/** Parts that add one rule to their body. */
import { sendOf } from '../../../algebra/occurrence.ts';
import { EVERYTHING, OPEN_CRITICAL, type Mask } from '../orderings.ts';
import { agree, type Value, type Values } from '../variables.ts';
import { despite, DONE, NOT_TAKEN, Part, rebuild, unlessBlocked } from './part.ts';
import type { Handover, Move, Obstacle, Passed, Taken, Wait } from './part.ts';

/** A run, an iteration or a copy. Each of its variables has one value, which the first event that has it gives. */
export const scope = (name: string, own: readonly Value[], body: Part): Part =>
  body === DONE ? DONE : new Scope(name, own, body);

/** A scope that has one more value. */
export const withValue = (part: Part, value: Value): Part => (part instanceof Scope ? part.withValue(value) : part);

class Scope extends Part {
  readonly #name: string;
  readonly #own: readonly Value[];
  readonly #body: Part;

  constructor(name: string, own: readonly Value[], body: Part) {
    super(body.mask);
    this.#name = name;
    this.#own = own;
    this.#body = body;
  }

  withValue(value: Value): Part {
    return new Scope(this.#name, [...this.#own, value], this.#body);
  }

  override release(handover: Handover, outer: Values): Part {
    const add = (member: string, copy: Part): void => {
      handover.add(member, this.#with(copy));
    };
    return this.#with(this.#body.release?.({ ...handover, add }, { own: this.#own, outer }) ?? this.#body);
  }

  /** A value that no remaining arrow has cannot tell two readings apart. */
  protected describe(): string {
    const used = this.#own.filter(({ variable }) => (variable.users & this.mask) !== 0n);
    const values = used.map(({ name, text }) => `${name}=${JSON.stringify(text)}`);
    return values.length === 0 ? this.#body.key : `{${values.sort().join()} ${this.#body.key}}`;
  }

  protected takeInside(move: Move, outer: Values): readonly Taken[] {
    const obstacles: Obstacle[] = [];
    const own = this.#valuesAfter(move, obstacles);
    if (obstacles.length > 0 && !move.evidence.isForced) return NOT_TAKEN;
    const results = despite(obstacles, move, this.#body.take(move, { own, outer }));
    for (const taken of results) taken.copy &&= scope(this.#name, own, taken.copy);
    return rebuild(results, (body) => scope(this.#name, own, body));
  }

  /** Adds the values that disagree to `obstacles`. */
  #valuesAfter({ candidate }: Move, obstacles: Obstacle[]): readonly Value[] {
    let own = this.#own;
    for (const later of candidate.values) {
      if (later.variable.scope !== this.#name) continue;
      const earlier = own.find(({ name }) => name === later.name);
      if (earlier === undefined) own = [...own, later];
      else if (later.given !== undefined) own = own.with(own.indexOf(earlier), later);
      else if (!agree(earlier, later)) obstacles.push({ kind: 'value', earlier, later });
    }
    return own;
  }

  protected passInside(wait: Wait, outer: Values): Passed {
    return unlessBlocked(this.#body.pass(wait, { own: this.#own, outer }), (body) => this.#with(body));
  }

  #with(body: Part): Part {
    return body === this.#body ? this : scope(this.#name, this.#own, body);
  }
}

/** A part that changes with its first event, as a guarded branch does. `enter` returns what remains, or nothing. */
export const entrance = (name: string, body: Part, enter: (taken: Taken, move: Move) => readonly Taken[]): Part =>
  body === DONE ? DONE : new Entrance(name, body, enter);

class Entrance extends Part {
  readonly #name: string;
  readonly #body: Part;
  readonly #enter: (taken: Taken, move: Move) => readonly Taken[];

  constructor(name: string, body: Part, enter: (taken: Taken, move: Move) => readonly Taken[]) {
    super(body.mask | OPEN_CRITICAL);
    this.#name = name;
    this.#body = body;
    this.#enter = enter;
  }

  protected describe(): string {
    return `${this.#name}(${this.#body.key})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    return this.#body.take(move, values).flatMap((taken) => this.#enter(taken, move));
  }

  protected passInside(wait: Wait, values: Values): Passed {
    return unlessBlocked(this.#body.pass(wait, values), (body) => entrance(this.#name, body, this.#enter));
  }
}

/** The first event must be one of the `entries`, which are the entry copies of the body's messages. */
export const guarded = (body: Part, entries: ReadonlyMap<number, number>): Part =>
  entrance('guard', body, (taken, move) => {
    const entry = entries.get(move.candidate.message) ?? move.candidate.message;
    return despite(move.step.messages.includes(entry) ? [] : [{ kind: 'guard', entry }], move, [taken]);
  });

/** The first event is ordered as its entry copy is, which stands for the whole fragment. */
export const critical = (body: Part, entries: ReadonlyMap<number, number>): Part =>
  entrance('critical', body, (taken, { candidate: { message } }) => [
    { ...taken, part: openCritical(taken.part), occurrence: sendOf(entries.get(message) ?? message) },
  ]);

const openCritical = (body: Part): Part => (body === DONE ? DONE : new OpenCritical(body));

/** The other branches of a `par` wait until it is over. */
class OpenCritical extends Part {
  readonly #body: Part;

  constructor(body: Part) {
    super(body.mask | OPEN_CRITICAL);
    this.#body = body;
  }

  protected describe(): string {
    return `open(${this.#body.key})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    return rebuild(this.#body.take(move, values), openCritical);
  }

  protected passInside(wait: Wait, values: Values): Passed {
    const mask = (wait.mask & OPEN_CRITICAL) === 0n ? wait.mask : EVERYTHING;
    return unlessBlocked(this.#body.pass({ ...wait, mask }, values), openCritical);
  }
}

/** A part that must begin, but may finish late or never. */
export const mustBegin = (body: Part): Part => entrance('begin', body, (taken) => rebuild([taken], mayStop));

/** A move that has passed a part which may stop. The ends in `mask` can no longer happen. */
interface Overtaker {
  readonly mask: Mask;
  readonly by: Move;
}

/** A part that may stop anywhere. */
export const mayStop = (body: Part, overtakers: readonly Overtaker[] = []): Part =>
  body === DONE ? DONE : new Stoppable(body, overtakers);

export const isStoppable = (part: Part): boolean => part instanceof Stoppable;

class Stoppable extends Part {
  readonly #body: Part;
  readonly #overtakers: readonly Overtaker[];

  constructor(body: Part, overtakers: readonly Overtaker[]) {
    super(body.mask);
    this.#body = body;
    this.#overtakers = overtakers;
  }

  get #barred(): Mask {
    return this.#overtakers.reduce((all, { mask }) => all | mask, 0n) & this.mask;
  }

  protected describe(): string {
    return `?${this.#barred}(${this.#body.key})`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    const obstacles = this.#overtakers
      .filter(({ mask, by }) => (mask & move.candidate.bit) !== 0n && !mayBeEarlier(move, by))
      .map(({ by }): Obstacle => ({ kind: 'overtaken', by }));
    return rebuild(despite(obstacles, move, this.#body.take(move, values)), (body) => mayStop(body, this.#overtakers));
  }

  /** A request may be sent again before its answer, so a later iteration overtakes nothing. */
  protected passInside(wait: Wait): Passed {
    if (wait.kind !== 'below' || (wait.mask & this.mask & ~this.#barred) === 0n) return this;
    return mayStop(this.#body, [...this.#overtakers, { mask: wait.mask, by: wait.move }]);
  }
}

const mayBeEarlier = ({ evidence, step }: Move, other: Move): boolean =>
  evidence.isLenient && !other.step.time.precedes(step.time);
