/** Weighs the evidence that an arrow means an operation, whatever the other arrows are mapped to. */
import type { CallArrow, Resolution } from '../../../extras/calls/checker/index.ts';
import { memoized } from './memoized.ts';
import type { Operation, Operations } from './operations.ts';
import {
  contradicts,
  effectOf,
  isAdapterOf,
  labelLikeness,
  mayMean,
  placeLikeness,
  SURE_LIKENESS,
  testLikeness,
} from './resemblance.ts';

/** The gain of a mapping is the sum of the weights that apply. Leaving an arrow unmapped gains nothing. */
export const WEIGHTS = {
  /** The label names the operation, so `check` matches it without a binding. */
  named: 1,
  /** Times the likeness of the label, and of the participant's name to code that `check` does not find for it. */
  words: 4,
  name: 3,
  /** For an entry: times the likeness of the diagram's title, of an arrow around it, or of its tests' names. */
  context: 3,
  /** The operation is the receiver's, as `check` knows or guesses. Nearly any function calls the store. */
  certain: 3,
  guessed: 2,
  store: 1.25,
  /** English labels usually share words with their calls, so a call that shares none is less likely. */
  storeInEnglish: 0.25,
  /** The operation is no participant's, and the receiver has no code yet, has other code, or certainly has. */
  unowned: -1.75,
  further: -2.25,
  foreign: -3.5,
  selfArrow: -2,
  constructor: -1,
  /** Another arrow inside the same call names the operation. */
  namedElsewhere: -2,
  /** A library call that is not known to read or write, such as `mkdir`, is seldom what people draw. */
  noEffect: -0.5,
  /** The project's own functions may do more than their names say. */
  otherEffect: -2,
  /** Times the share of the outer operation's calls in which it occurs. */
  support: 1,
  /** For each piece of undrawn code between the two, and for a drawn participant that has no code. */
  detour: -0.5,
  skippedSender: -1,
  /** The call came through another participant. Only middleware, which hands a request on, may do that. */
  handedOn: -1,
  /** The operation has further calls, or this arrow takes one that an earlier arrow left. */
  repeats: -0.75,
  explainsRepeat: 1.5,
  /** Compared with the calls that are drawn above it. */
  swapped: -3,
  apart: -1.5,
  /** Any function may be an entry, so more evidence is needed. */
  entry: -2.5,
  unknownEntry: -4,
  /** A call that is drawn inside a recorded one, outside any fragment, stays unmapped. */
  missing: -0.5,
} as const;

/** The candidates that are tried for an arrow inside a call, and for an entry. */
const CANDIDATES_MAX = { inner: 16, entry: 40 };

/** An arrow's operation, with the likeness of its label. */
export interface Mapped {
  readonly operation: Operation;
  readonly likeness: number;
  /** `check` matches the operation by the label, without a binding. */
  readonly isNamed: boolean;
  /** The sender's function that makes the call, if no arrow calls the sender. */
  readonly caller?: Operation | undefined;
}

/** The evidence for a mapping that does not depend on the other arrows. */
export interface Candidate extends Mapped {
  readonly gain: number;
  /** Undefined if the operation is not known to be the receiver's. */
  readonly ownGain: number | undefined;
  readonly nameGain: number;
}

type Ranked = Candidate & { readonly outlook: number };

/** The candidates of one diagram's arrows. */
export class Evidence {
  readonly #diagram: Resolution;
  readonly #operations: Operations;
  readonly #arrows: readonly CallArrow[];
  readonly #storeGain: number;

  constructor(diagram: Resolution, operations: Operations) {
    [this.#diagram, this.#operations, this.#arrows] = [diagram, operations, [...diagram.arrows.values()]];
    const prose = this.#arrows.filter(({ kind, verb }) => kind === 'prose' && !/^[A-Z]+$/u.test(verb));
    const isEnglish = prose.filter(({ verb }) => verb !== '').length > prose.length / 3;
    this.#storeGain = isEnglish ? WEIGHTS.storeInEnglish : WEIGHTS.store;
  }

  /** The best operations for an arrow inside `outer`. The outlook of each is what the arrows drawn inside it may gain. */
  readonly candidatesOf = memoized((arrow: CallArrow, outer: Operation | undefined): readonly Ranked[] => {
    const inner = this.#arrows.filter(({ parent }) => parent === arrow.message.index);
    const gainOf = (one: Candidate | undefined): number =>
      one ? one.gain + (one.ownGain ?? WEIGHTS.unowned + one.nameGain) : 0;
    const outlookOf = (operation: Operation): number => {
      const calls = inner.length === 0 ? [] : [...this.#operations.inside(operation).occurrences.keys()];
      return inner.reduce(
        (sum, one) => sum + Math.max(0, ...calls.map((call) => gainOf(this.#candidate(one, call)))),
        0,
      );
    };
    // A command line such as `tool import FILE` may begin at `run_import()`, below `main()`.
    const isHinted = (operation: Operation): boolean =>
      this.#diagram.participants.isCertain(arrow.message.to) && (this.#candidate(arrow, operation)?.likeness ?? 0) > 0;
    const isEntry = (operation: Operation): boolean =>
      operation.bodies.length > 0 &&
      (operation.isCalledFromOutside || arrow.kind === 'named' || isHinted(operation)) &&
      (inner.length > 0 || arrow.kind !== 'prose');
    const operations = outer
      ? [...this.#operations.inside(outer).occurrences.keys()]
      : this.#operations.all.filter(isEntry);
    return operations
      .flatMap((operation) => this.#candidate(arrow, operation) ?? [])
      .map((candidate) =>
        outer ? candidate : { ...candidate, gain: candidate.gain + this.#entryGain(arrow, candidate) },
      )
      .filter(({ gain }) => gain > -Infinity)
      .map((candidate) => ({ ...candidate, outlook: outlookOf(candidate.operation) }))
      .sort((one, other) => gainOf(other) + other.outlook - gainOf(one) - one.outlook)
      .slice(0, outer ? CANDIDATES_MAX.inner : CANDIDATES_MAX.entry);
  });

  readonly #candidate = memoized((arrow: CallArrow, operation: Operation): Candidate | undefined => {
    const { contract, participants } = this.#diagram;
    const { from, to, drawn } = arrow.message;
    const { kind, first, pattern, className } = operation;
    const { text = '', style } = contract.drawn[drawn] ?? {};
    const isActor = contract.lifelines[to ?? -1]?.isActor;
    const naming = this.#diagram.matchesOf(first).flatMap((one) => (one.fit === 'exact' ? one.arrow : []));
    const isNamed = naming.includes(arrow);
    if (!isNamed && (isActor === true || !mayMean(arrow, text, operation))) return undefined;
    // "Simulate payment" shares a word with the constructor of Payment, but the participant is other code.
    const isOtherClass =
      pattern === className && participants.isFound(to) && this.#diagram.calleeOf(first).owner !== to;
    if (!isNamed && isOtherClass) return undefined;
    const likeness = isNamed
      ? 1
      : Math.max(labelLikeness(text, operation), arrow.kind === 'prose' ? 0 : SURE_LIKENESS + 0.1);
    if ((from === to || style === 'dashed') && (likeness < SURE_LIKENESS || kind === 'request') && !isNamed)
      return undefined;
    const { owner, standsFor } = this.#diagram.calleeOf(first);
    // A guess that takes a whole folder for a participant says no more than the likeness of their names.
    const owners = (owner === undefined ? standsFor : [owner]).filter(
      (one) => participants.unitsOf(one).length <= 1 || participants.isCertain(one),
    );
    const isAdapter = owners.length === 0 && isAdapterOf(contract.lifelines, to, operation);
    const isOwn = owners.includes(to ?? -1) || isAdapter || (isNamed && kind !== 'code');
    if (!isOwn && kind !== 'code' && owners.length > 0 && from !== to) return undefined;
    const isServer = (kind === 'request' || kind === 'outgoing') && participants.mayBeRemote(to);
    const likenesses = contract.lifelines.map(({ id, label }) => placeLikeness([label, id], operation));
    const ownLikeness = likenesses[to ?? -1] ?? 0;
    const isGuessed = isAdapter || (participants.isFound(to) && kind === 'code');
    const known = participants.isCertain(to) ? WEIGHTS.certain : isGuessed ? WEIGHTS.guessed : this.#storeGain;
    return {
      ...{ operation, likeness, isNamed },
      gain:
        WEIGHTS.words * likeness +
        (!isNamed && naming.some(({ parent }) => parent === arrow.parent) ? WEIGHTS.namedElsewhere : 0) +
        (operation.bodies.length === 0 && !participants.isFound(to) && effectOf(operation) === 'unknown'
          ? WEIGHTS.noEffect
          : 0) +
        (isNamed ? WEIGHTS.named : pattern === className ? WEIGHTS.constructor : 0) +
        (!isNamed && contradicts(arrow.verb, operation) ? WEIGHTS.otherEffect : 0),
      ownGain: from === to ? WEIGHTS.selfArrow : isOwn ? known : kind === 'request' ? Number(isServer) / 2 : undefined,
      nameGain: WEIGHTS.name * (ownLikeness - Math.max(0, Math.max(...likenesses) - ownLikeness)) + Number(isServer),
    };
  });

  /** Many functions have the shape of a story. One that the tests never tell must not take the most similar function. */
  #entryGain(arrow: CallArrow, { operation, likeness, isNamed, nameGain }: Candidate): number {
    if (isNamed) return 0;
    const { contract, arrows, participants, calleeOf } = this.#diagram;
    const texts = [contract.spec.name];
    for (let outer = arrows.get(arrow.parent ?? -1); outer !== undefined; outer = arrows.get(outer.parent ?? -1))
      texts.push(contract.drawn[outer.message.drawn]?.text ?? '');
    const own = contract.drawn[arrow.message.drawn]?.text ?? '';
    const context = Math.max(
      ...texts.map((text) => labelLikeness(text, operation)),
      ...[own, ...texts].map((text) => testLikeness(text, operation)),
    );
    const { to } = arrow.message;
    const isOwn = participants.isLikely(to) ? calleeOf(operation.first).owner === to : nameGain >= WEIGHTS.name;
    if (!isOwn && participants.isCertain(to) && operation.kind === 'code' && likeness < SURE_LIKENESS) return -Infinity;
    const isOpposed = texts.some((text) => contradicts(text.split(' ')[0] ?? '', operation));
    const hasEvidence = isOwn || arrow.kind !== 'prose' || (Math.max(likeness, context) >= SURE_LIKENESS && !isOpposed);
    if (!hasEvidence && !this.#hasSureCalls(arrow, operation)) return -Infinity;
    return (hasEvidence ? WEIGHTS.entry : WEIGHTS.unknownEntry) + WEIGHTS.context * context;
  }

  /** Whether two of the arrows inside, or half of them, have a call there by their words or their certain receiver. */
  #hasSureCalls({ message }: CallArrow, operation: Operation): boolean {
    const inner = this.#arrows.filter(({ parent }) => parent === message.index);
    const calls = [...this.#operations.inside(operation).occurrences.keys()];
    const isSure = (one: Candidate | undefined): boolean =>
      one !== undefined && (one.likeness >= SURE_LIKENESS || one.ownGain === WEIGHTS.certain);
    const { length } = inner.filter((one) => calls.some((call) => isSure(this.#candidate(one, call))));
    return length > 0 && length >= Math.min(2, inner.length / 2);
  }
}
