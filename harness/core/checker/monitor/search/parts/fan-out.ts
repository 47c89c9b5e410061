/** One pass through a fan-out: what remains of each member's copy, and the counters that guard the arrows below. */
import type { PlacedFanOut } from '../../members/layout.ts';
import type { Gate, Mask, Ordering } from '../orderings.ts';
import { ANOTHER_NODE, nodeIn, type Value, type Values } from '../variables.ts';
import { counted, counterKey, isReached, shortfall, type Counter } from './counter.ts';
import { despite, DONE, maskOfParts, Part, waitOf } from './part.ts';
import type { Asked, Evidence, Handover, Move, Obstacle, Passed, Taken, Wait } from './part.ts';
import { withValue } from './wrappers.ts';

/** What the diagram says about a fan-out. */
export interface Rules extends Pick<PlacedFanOut, 'lifeline' | 'hub'> {
  /** The name of the hub, unless it is one of many. */
  readonly hubName: string;
  readonly gates: readonly Gate[];
  /** The sends that can begin a copy. */
  readonly first: Mask;
  /** If the members take turns: the ends on the hub, and those of a `break`. */
  readonly inTurn: Mask;
  readonly breaking: Mask;
  readonly ordering: Ordering;
  readonly memberValue: (member: string) => Value;
}

interface State {
  /** The copy of each member that has none yet. */
  readonly fresh: Part;
  /** In the order in which they began. A copy has no member until one of its events names it. */
  readonly copies: readonly Part[];
  readonly members: readonly (string | undefined)[];
  readonly counters: readonly Counter[];
  /** The copy whose turn it is. */
  readonly turn: number | undefined;
  readonly hasBreak: boolean;
}

/** A fan-out that has not begun. */
export function fanOut(rules: Rules, fresh: Part): Part {
  const counters = rules.gates.map((gate) => ({ gate, latest: undefined, length: 0 }));
  const mask = rules.gates.reduce((all, { bit }) => all | bit, fresh.mask);
  return new FanOut(rules, { fresh, copies: [], members: [], counters, turn: undefined, hasBreak: false }, mask);
}

class FanOut extends Part {
  readonly #rules: Rules;
  readonly #state: State;

  constructor(rules: Rules, state: State, mask: Mask) {
    super(mask);
    this.#rules = rules;
    this.#state = state;
  }

  /** Once no count is open, the copies have nothing in common any more. */
  override release({ move: { evidence }, below, add }: Handover, values: Values): Part {
    const { gates, inTurn, lifeline } = this.#rules;
    const { copies, members, counters } = this.#state;
    const isAwaited = gates.length === 0 || counters.some(({ gate }) => (gate.branch & (below | gate.bit)) !== 0n);
    if (isAwaited || inTurn !== 0n || !evidence.groupOf(lifeline).isKnown) return this;
    if (copies.length === 0 || !members.every((member) => member !== undefined)) return this;
    for (const [at, member] of members.entries()) add(member, this.#copyAt(at));
    for (const member of this.#unnamed(evidence, values)) add(member, this.#freshFor(member));
    return DONE;
  }

  protected describe(): string {
    const { fresh, copies, members, counters, turn, hasBreak } = this.#state;
    const keys = copies.map(({ key }, at) => (at === turn ? `>${key}` : key));
    const names = JSON.stringify(members.toSorted());
    return `[${fresh.key} ${keys.sort().join()} ${names} ${counters.map(counterKey).join(' ')} ${hasBreak}]`;
  }

  protected takeInside(move: Move, values: Values): readonly Taken[] {
    const results: Taken[] = [];
    for (const at of this.#placesOf(move, values))
      for (const taken of this.#copyAt(at).take(move, values)) results.push(...this.#takeAt(at, taken, move, values));
    return results;
  }

  #copyAt(at: number): Part {
    return this.#state.copies[at] ?? this.#state.fresh;
  }

  /** The copies that a move may belong to. The place after the last stands for a new copy. */
  #placesOf({ candidate, evidence, step }: Move, values: Values): number[] {
    const { members, copies } = this.#state;
    const member = candidate.cast.get(this.#rules.lifeline);
    const own = member === undefined ? -1 : members.indexOf(member);
    if (own >= 0) return [own];
    const places = this.#hasRoomFor(member, evidence, values) ? [copies.length] : [];
    if (member !== undefined && !members.includes(undefined)) return places;
    const open = [...copies.keys()].filter((at) => member === undefined || members[at] === undefined);
    // Of equal copies, one stands for all. The member that goes on soonest is the likeliest to need the event.
    const distinct = new Map(open.reverse().map((at) => [this.#copyAt(at).key, at]));
    const byUrgency = (one: number, other: number): number =>
      step.time.nextOf(members[one]) - step.time.nextOf(members[other]) || one - other;
    return [...[...distinct.values()].sort(byUrgency), ...places];
  }

  #hasRoomFor(member: string | undefined, evidence: Evidence, values: Values): boolean {
    const { count, idleHub } = this.#asked(evidence, values);
    const isHub = member !== undefined && member === idleHub;
    return this.#state.copies.length < count || isHub || !evidence.groupOf(this.#rules.lifeline).isKnown;
  }

  #takeAt(at: number, taken: Taken, move: Move, values: Values): readonly Taken[] {
    const { lifeline, inTurn, breaking } = this.#rules;
    const { fresh, members, turn, hasBreak } = this.#state;
    const member = members[at] ?? move.candidate.cast.get(lifeline);
    const copies = withItem(this.#state.copies, at, taken.part);
    const takesTurn = (inTurn & move.candidate.bit) !== 0n && at !== turn;
    const obstacles = takesTurn ? this.#endTurn(copies, waitOf(move, this.#rules.ordering, taken), values) : [];
    if (hasBreak && at === members.length) obstacles.push({ kind: 'break' });
    const state = {
      fresh,
      copies,
      members: at < members.length && members[at] === member ? members : withItem(members, at, member),
      counters: this.#countersAfter(move, member ?? `${at + 1}`, values),
      turn: takesTurn ? at : turn,
      hasBreak: hasBreak || (breaking & move.candidate.bit) !== 0n,
    };
    taken.copy = members.length > 0 ? taken.part : undefined;
    taken.part = new FanOut(this.#rules, state, this.mask);
    taken.cast = withMember(taken.cast, lifeline, member);
    return despite(obstacles, move, [taken]);
  }

  /** On one clock, a count that is reached holds for every later step, so its counter can go. */
  #countersAfter(move: Move, member: string, values: Values): readonly Counter[] {
    return this.#state.counters.flatMap((before) => {
      const counter = counted(before, move, member);
      const isFinal = counter !== before && !move.step.time.hasSeveralClocks;
      return isFinal && isReached(counter, this.#asked(move.evidence, values)) ? [] : counter;
    });
  }

  /** The hub must be done with one member before it turns to the next. This changes `copies`. */
  #endTurn(copies: Part[], wait: Wait, values: Values): Obstacle[] {
    const { turn, members } = this.#state;
    if (turn === undefined) return [];
    const passed = this.#copyAt(turn).pass({ ...wait, mask: this.#rules.inTurn }, values);
    if (!(passed instanceof Part))
      return naming(passed, [members[turn]]).map((one) => (one.kind === 'pending' ? { ...one, kind: 'turn' } : one));
    copies[turn] = passed;
    return [];
  }

  protected passInside(wait: Wait, values: Values): Passed {
    if (this.#rules.gates.length === 0) return this.#withCopyOf(wait, values).#passCopies(wait, values);
    const { counters } = this.#state;
    const asked = this.#asked(wait.evidence, values);
    const due = counters.filter(({ gate }) => (gate.bit & wait.mask) !== 0n);
    const obstacles = [...due.flatMap((counter) => shortfall(counter, wait, asked)), ...this.#unbegun(wait, values)];
    if (obstacles.length > 0) return obstacles;
    if (wait.kind === 'end') return this.#passCopies(wait, values);
    // A step on another clock may still come, and must follow the answers too.
    if (due.length === 0 || wait.move?.step.time.hasRivals === true) return this;
    return new FanOut(
      this.#rules,
      { ...this.#state, counters: counters.filter((one) => !due.includes(one)) },
      this.mask,
    );
  }

  /** Of a counted fan-out, only the very first message precedes everything below it. */
  #unbegun(wait: Wait, values: Values): readonly Obstacle[] {
    const { fresh, copies } = this.#state;
    if (copies.length > 0 || this.#asked(wait.evidence, values).count === 0) return [];
    const passed = fresh.pass({ ...wait, mask: wait.mask & this.#rules.first }, values);
    return passed instanceof Part ? [] : naming(passed, this.#unnamed(wait.evidence, values));
  }

  /** A move of one member passes only that member's copy, even if it has not begun. */
  #withCopyOf({ move, evidence }: Wait, values: Values): FanOut {
    const { copies, members } = this.#state;
    const node = move?.candidate.node;
    if (node?.lifeline !== this.#rules.lifeline || !this.#owesCopies(evidence, values)) return this;
    if (members.includes(node.name) || node.name === this.#asked(evidence, values).idleHub) return this;
    const state = { ...this.#state, copies: [...copies, this.#freshFor(node.name)], members: [...members, node.name] };
    return new FanOut(this.#rules, state, this.mask);
  }

  #passCopies(wait: Wait, outer: Values): Passed {
    const { members } = this.#state;
    const values = { own: [this.#rules.memberValue(ANOTHER_NODE)], outer };
    const fresh = this.#passFresh(wait, values);
    const obstacles = fresh instanceof Part ? [] : [...fresh];
    const copies: Part[] = [];
    for (const [at, copy] of this.#state.copies.entries()) {
      if (obstacles.length > 0 && !wait.evidence.isForced) break;
      const passed = copy.pass(wait, values);
      if (passed instanceof Part) copies.push(passed);
      else
        obstacles.push(
          ...naming(passed, members[at] === undefined ? this.#unnamed(wait.evidence, outer) : [members[at]]),
        );
    }
    if (!(fresh instanceof Part) || obstacles.length > 0) return obstacles;
    const mask = fresh.mask | maskOfParts(copies);
    return mask === 0n ? DONE : new FanOut(this.#rules, { ...this.#state, fresh, copies }, mask);
  }

  #passFresh(wait: Wait, values: Values): Passed {
    const { evidence } = wait;
    const passed = this.#state.fresh.pass(wait, values);
    if (this.#owesCopies(evidence, values))
      return passed instanceof Part || !evidence.isForced ? passed : this.#obstaclesOfUnnamed(wait, values);
    const { idleHub } = this.#asked(evidence, values);
    return passed instanceof Part && this.#hasRoomFor(idleHub, evidence, values) ? passed : DONE;
  }

  /** A fan-out inside the copies lacks other members for each of them. */
  #obstaclesOfUnnamed(wait: Wait, values: Values): Obstacle[] {
    return this.#unnamed(wait.evidence, values).flatMap((member) => {
      const passed = this.#freshFor(member).pass(wait, values);
      return passed instanceof Part ? [] : naming(passed, [member]);
    });
  }

  /** If the members take turns, a `break` or a count spares the remaining ones. */
  #owesCopies(evidence: Evidence, values: Values): boolean {
    const { inTurn, gates } = this.#rules;
    const isSpared = this.#state.hasBreak || (inTurn !== 0n && gates.length > 0);
    return !isSpared && this.#state.copies.length < this.#asked(evidence, values).count;
  }

  #asked(evidence: Evidence, values: Values): Asked {
    const { hub, hubName, lifeline } = this.#rules;
    const { members } = this.#state;
    const group = evidence.groupOf(lifeline);
    const node = nodeIn(values, hub);
    const own = group.memberOn(hub, node);
    const idleHub = own === undefined || members.includes(own) ? undefined : own;
    return {
      count: Math.max(members.length, group.names.length - Number(idleHub !== undefined)),
      hub: node ?? hubName,
      idleHub,
    };
  }

  /** The members that no event has named. */
  #unnamed(evidence: Evidence, values: Values): string[] {
    const named = new Set([...this.#state.members, this.#asked(evidence, values).idleHub]);
    return evidence.groupOf(this.#rules.lifeline).names.filter((name) => !named.has(name));
  }

  #freshFor(member: string): Part {
    return withValue(this.#state.fresh, this.#rules.memberValue(member));
  }
}

/** A copy of the list with this item, which may follow the last. */
function withItem<Item>(items: readonly Item[], at: number, item: Item): Item[] {
  return at < items.length ? items.with(at, item) : items.concat([item]);
}

const withMember = (cast: Taken['cast'], lifeline: number, member: string | undefined): Taken['cast'] =>
  member === undefined || cast.has(lifeline) ? cast : new Map(cast).set(lifeline, member);

/** Says whose obstacles these are, unless an inner fan-out has. */
export const naming = (obstacles: readonly Obstacle[], names: readonly (string | undefined)[]): Obstacle[] =>
  obstacles.map((one) =>
    'members' in one && one.members.length === 0
      ? { ...one, members: names.filter((name) => name !== undefined) }
      : one,
  );
