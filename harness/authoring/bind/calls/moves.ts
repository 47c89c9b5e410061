/** The moves of the search for recorded calls: how each operation of an arrow fits the arrows that are mapped already. */
import { turnsOf, type CallArrow, type Resolution } from '../../../extras/calls/checker/index.ts';
import type { Alignment, Move } from '../search/beam.ts';
import { Evidence, WEIGHTS, type Candidate, type Mapped } from './evidence.ts';
import type { Occurrence, Operation, Operations } from './operations.ts';

/** Undefined leaves the arrow unmapped. */
export type Choice = (Mapped & { readonly isEntry: boolean }) | undefined;

interface Placed extends Mapped {
  readonly arrow: CallArrow;
  /** The nearest mapped call around it, and its position in each of that operation's bodies. */
  readonly outer: Placed | undefined;
  readonly positions: ReadonlyMap<number, number>;
}

/** A place that a participant has taken, and the gain of each further call to it. */
interface Claim {
  readonly lifeline: number | null;
  readonly trust: number;
}

interface State {
  readonly placed: readonly Placed[];
  readonly claims: ReadonlyMap<string, Claim>;
}

/** The alignment of one diagram's call arrows, in diagram order, with the operations of a recording. */
export class CallMoves implements Alignment<State, Choice> {
  readonly arrows: readonly CallArrow[];
  readonly steps: number;
  readonly initial: State;
  readonly #diagram: Resolution;
  readonly #operations: Operations;
  readonly #evidence: Evidence;
  readonly #turns: ReturnType<typeof turnsOf>;

  constructor(diagram: Resolution, operations: Operations) {
    [this.#diagram, this.#operations, this.#turns] = [diagram, operations, turnsOf(diagram.contract.term)];
    this.arrows = [...diagram.arrows.values()];
    this.steps = this.arrows.length;
    this.#evidence = new Evidence(diagram, operations);
    const owned = operations.all.flatMap(({ place, first }): [string, Claim][] => {
      const { owner = null } = diagram.calleeOf(first);
      return diagram.participants.isCertain(owner) ? [[place, { lifeline: owner, trust: WEIGHTS.certain }]] : [];
    });
    this.initial = { placed: [], claims: new Map(owned) };
  }

  readonly movesOf = (state: State, step: number): Move<State, Choice>[] => {
    const arrow = this.arrows[step];
    if (arrow === undefined) return [];
    const outer = this.#outerOf(arrow, state);
    const { from, to, index } = arrow.message;
    const isDue =
      from !== to && this.#turns.get(index)?.length === this.#turns.get(outer?.arrow.message.index ?? -1)?.length;
    const isMissing = isDue && outer !== undefined && outer.operation.bodies.length > 0 && !outer.isNamed;
    const unmapped = { choice: undefined, gain: isMissing ? WEIGHTS.missing : 0, next: () => state };
    const moves = this.#evidence.candidatesOf(arrow, outer?.operation).flatMap((candidate) => {
      const { operation, likeness, isNamed, outlook } = candidate;
      const owned = this.#ownership(arrow, candidate, state);
      const fitted = outer && this.#fit(arrow, operation, outer, state);
      const isTaken = outer === undefined && state.placed.some((one) => one.operation === operation);
      if (owned === undefined || (outer !== undefined && fitted === undefined) || isTaken) return [];
      const mapped = { operation, likeness, isNamed };
      const placed = { ...mapped, arrow, outer, positions: fitted?.positions ?? new Map<number, number>() };
      const next = (): State => ({
        placed: [...state.placed, placed],
        claims: owned.claim === undefined ? state.claims : new Map(state.claims).set(operation.place, owned.claim),
      });
      const gain = candidate.gain + owned.gain + (fitted?.gain ?? 0);
      return { choice: { ...mapped, isEntry: outer === undefined }, gain, outlook, next };
    });
    return [unmapped, ...moves];
  };

  #outerOf({ parent }: CallArrow, state: State): Placed | undefined {
    const outer = this.#diagram.arrows.get(parent ?? -1);
    return outer && (state.placed.find(({ arrow }) => arrow === outer) ?? this.#outerOf(outer, state));
  }

  /** The gain for taking the operation as the receiver's. Undefined if another participant has its place. */
  #ownership(
    { message: { from, to } }: CallArrow,
    { operation, ownGain, nameGain, likeness, isNamed }: Candidate,
    { claims }: State,
  ): { readonly gain: number; readonly claim?: Claim } | undefined {
    const claim = operation.kind === 'request' ? undefined : claims.get(operation.place);
    if (isNamed && claim?.lifeline === from && !this.#diagram.participants.isFound(to)) return { gain: 0 };
    if (claim !== undefined && claim.lifeline !== to) return undefined;
    if (from === to || operation.kind === 'request') return { gain: ownGain ?? 0 };
    const trust = Math.min(WEIGHTS.guessed, ownGain ?? nameGain + (WEIGHTS.words * likeness) / 2);
    if (claim !== undefined) return { gain: ownGain ?? Math.max(claim.trust, WEIGHTS.unowned + nameGain) };
    const hasCode = [...claims.values()].some(({ lifeline }) => lifeline === to);
    const cost = this.#diagram.participants.isCertain(to)
      ? WEIGHTS.foreign
      : hasCode
        ? WEIGHTS.further
        : WEIGHTS.unowned;
    if (ownGain === undefined && cost === WEIGHTS.foreign && operation.kind !== 'code') return undefined;
    return { gain: ownGain ?? cost + nameGain, claim: { lifeline: to, trust } };
  }

  /** The gain from the operation's nesting and order inside `outer`. Undefined if it has no call left there. */
  #fit(
    arrow: CallArrow,
    operation: Operation,
    outer: Placed,
    { placed, claims }: State,
  ): { readonly gain: number; readonly positions: ReadonlyMap<number, number> } | undefined {
    const { occurrences, succeeded } = this.#operations.inside(outer.operation);
    const senders = [arrow.message.from, outer.arrow.message.to];
    const isDirect = ({ path }: Occurrence): boolean =>
      path.every((place) => senders.includes(claims.get(place)?.lifeline ?? arrow.message.from));
    const all = occurrences.get(operation) ?? [];
    const direct = all.filter(isDirect);
    const isServing = outer.operation.kind === 'request' && operation.kind === 'code';
    const usable = direct.length > 0 || !isServing || operation.first.call.callerFile !== undefined ? direct : all;
    const above = placed
      .filter((one) => one.outer === outer)
      .map((one) => ({ one, relation: this.#relation(one.arrow, arrow) }));
    const taken = above.filter(({ one, relation }) => one.operation === operation && relation !== 'alternative');
    const left = usable.filter(
      ({ body, position }) => !taken.some(({ one }) => (one.positions.get(body) ?? -1) >= position),
    );
    const positions = new Map(left.toReversed().map(({ body, position }) => [body, position]));
    if (left.length === 0) return undefined;
    const isInLoop = this.#turns.get(arrow.message.index)?.some(({ node }) => node.kind === 'loop') === true;
    const compared = above.map(({ one, relation }) => {
      const both = [...positions].filter(([body]) => one.positions.has(body));
      if (relation === 'alternative')
        return both.length > 0 && one.operation !== operation && !isInLoop ? WEIGHTS.apart : 0;
      if (both.length === 0) return relation === 'sequence' ? WEIGHTS.apart : 0;
      const isSwapped = both.every(([body, position]) => position < (one.positions.get(body) ?? 0));
      return relation !== 'parallel' && isSwapped ? WEIGHTS.swapped : 0;
    });
    const gain =
      Math.min(0, ...compared) +
      WEIGHTS.support * ([...positions.keys()].filter((body) => succeeded.has(body)).length / succeeded.size - 0.5) +
      WEIGHTS.detour * Math.min(...left.map(({ path }) => path.length)) +
      (usable === direct ? 0 : WEIGHTS.handedOn) +
      (outer.arrow.message.index === arrow.parent ? 0 : WEIGHTS.skippedSender) +
      (left.length > positions.size && !isInLoop && !arrow.mayRepeat ? WEIGHTS.repeats : 0) +
      (taken.length > 0 ? WEIGHTS.explainsRepeat : 0);
    return { gain, positions };
  }

  /** `optional`: in sequence, but one of the two is in a fragment that the other is outside of. */
  #relation(one: CallArrow, other: CallArrow): 'sequence' | 'optional' | 'alternative' | 'parallel' {
    const [first = [], second = []] = [one, other].map(({ message }) => this.#turns.get(message.index));
    const fork = first.find(({ node, operand }) =>
      second.some((turn) => turn.node === node && turn.operand !== operand),
    );
    if (fork !== undefined) return fork.node.kind === 'alt' ? 'alternative' : 'parallel';
    const isApart = (turns: typeof first, others: typeof first): boolean =>
      turns.some(({ node }) => !others.some((turn) => turn.node === node));
    return isApart(first, second) && isApart(second, first) ? 'optional' : 'sequence';
  }
}
