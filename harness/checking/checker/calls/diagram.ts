/** A diagram as seen against one project's source: its participants, layers and call arrows. */
import type { Contract } from '../../../diagrams/contract/index.ts';
import type { CallsFacts } from '../../../traces/trace/index.ts';
import { testOf } from '../matching/selectors.ts';
import { callArrowsOf, type CallArrow } from './arrows.ts';
import { fitOf, type Fit } from './call-fit.ts';
import { calleeFinder, type Callee, type CallNode } from './call-tree.ts';
import { ancestorsOf, layersOf, ownCallsOf, type Layer } from './layers.ts';
import { contractForCalls } from './marks.ts';
import { narrowing } from './narrowing.ts';
import { Participants } from './participants.ts';
import { returnsOf, type ReturnArrow } from './returns.ts';

/** An arrow that a call fits. */
export interface Candidate {
  readonly arrow: CallArrow;
  readonly fit: NonNullable<Fit>;
}

/** Where a run begins: at a drawn call, or in the diagram's first participant if no call to it is drawn. */
export interface Entry {
  readonly arrow: CallArrow | undefined;
  readonly lifeline: number | null;
  /** The entry and the messages that are drawn inside it. */
  readonly scope: ReadonlySet<number>;
  /** A test stands for the arrow's sender, so the run checks the arrow itself too. */
  readonly isFromOutside: boolean;
  /** Set if the label may not name the call, so that any function of the participant, or any request, may be it. */
  readonly opensAt: 'function' | 'request' | undefined;
  /** The arrows that the first participant sends. If the binding names one, any function that makes it may be that participant. */
  readonly ownCalls?: readonly number[];
}

const isRefused = ({ arrow, fit }: Candidate): boolean => !arrow.allowsGuess && (fit === 'guess' || fit === 'ends');

/** Everything about a diagram that does not depend on a run. */
export class CallDiagram {
  readonly contract: Contract;
  readonly facts: CallsFacts;
  readonly participants: Participants;
  readonly layers: ReadonlyMap<number, Layer>;
  readonly arrows: ReadonlyMap<number, CallArrow>;
  /** By call: the messages that end it. */
  readonly returns: ReadonlyMap<number | undefined, readonly ReturnArrow[]>;
  readonly entries: readonly Entry[];
  readonly calleeOf: (node: CallNode) => Callee;
  /** The outermost calls that a recording for this diagram would have in place of this one. */
  readonly narrow: (root: CallNode) => readonly CallNode[];
  /**
   * Runs may take paths that are not drawn. Not so for a binding without an entry in the lock: nothing would remember
   * which tests followed the diagram, and that binding was written to require it of all.
   */
  readonly isExample: boolean;
  /** Whether a call meets the binding's `only`. */
  readonly isInScope: (node: CallNode) => boolean;
  readonly #candidates = new WeakMap<object, readonly Candidate[]>();

  constructor(compiled: Contract, recorded: CallsFacts) {
    const contract = contractForCalls(compiled);
    const { facts, narrow } = narrowing(contract, recorded);
    this.narrow = narrow;
    this.contract = contract;
    this.facts = facts;
    this.isExample = contract.lock !== undefined || contract.binding === null;
    const only = testOf(contract.only);
    this.isInScope = ({ start }) => only?.(start.event) ?? true;
    this.participants = new Participants(contract, facts.units);
    this.layers = layersOf(contract);
    this.arrows = callArrowsOf(contract, this.participants, facts);
    this.returns = returnsOf(contract);
    this.entries = [...this.#firstParticipant(), ...[...this.arrows.values()].flatMap((one) => this.#entryAt(one))];
    const messages = [...this.arrows.values()].map(({ message }) => message);
    const senders = messages.map(({ from }) => from).filter((one) => !messages.some(({ to }) => to === one));
    this.calleeOf = calleeFinder(this.participants, new Set(senders));
  }

  /** The arrows that a call fits, whoever made it. `receiver` is the participant that its object is known to be. */
  candidatesOf(node: CallNode, receiver?: number | null): readonly Candidate[] {
    const all = this.#allOf(node, receiver);
    return all.some(isRefused) ? all.filter((one) => !isRefused(one)) : all;
  }

  /** The arrows that only a guess, which is not allowed, would tie to a call. */
  guessesOf(node: CallNode): CallArrow[] {
    const all = this.#allOf(node);
    return all.every(isRefused) ? all.map(({ arrow }) => arrow) : [];
  }

  #allOf(node: CallNode, receiver?: number | null): readonly Candidate[] {
    if (!this.isInScope(node)) return [];
    if (node.override === undefined) return this.#fitting(node, receiver);
    // An override and its `super` call are one call, unless the diagram has an arrow for each.
    const shared = this.#fitting(node.override).map(({ arrow }) => arrow);
    return this.#fitting(node).filter(({ arrow }) => !shared.includes(arrow));
  }

  #fitting(node: CallNode, receiver?: number | null): readonly Candidate[] {
    const { event } = node.start;
    const callee = this.calleeOf(node);
    const fitting = (one: Callee): Candidate[] => {
      const all = [...this.arrows.values()].flatMap((arrow) => {
        const fit = fitOf(arrow, one, event, this.participants);
        return fit === undefined ? [] : [{ arrow, fit }];
      });
      // Of `emit('paid')` and `emit('sent')`, only the one with the call's own string fits.
      const isExact = all.some(({ arrow, fit }) => fit === 'label' && arrow.strings.length > 0);
      return all.flatMap(({ arrow, fit }): Candidate[] =>
        fit === 'guess' && isExact ? [] : [{ arrow, fit: fit === 'guess' && arrow.allowsGuess ? 'label' : fit }],
      );
    };
    if (typeof receiver === 'number' && callee.owner === undefined && callee.standsFor.length === 0) {
      const own = fitting({ ...callee, standsFor: [receiver] });
      if (own.length > 0) return own;
    }
    const known = this.#candidates.get(event.attributes ?? event) ?? fitting(callee);
    this.#candidates.set(event.attributes ?? event, known);
    return known;
  }

  /** The index of a message's arrow. */
  arrowOf(message: number | undefined): number {
    return this.contract.messages[message ?? -1]?.drawn ?? -1;
  }

  /** The reason why a file of the arrow's participants could not be recorded, if there is one. */
  gapOf({ message: { from, to } }: CallArrow): string | undefined {
    const units = [from, to].flatMap((lifeline) => this.participants.unitsOf(lifeline));
    return this.facts.gaps.find((gap) => units.some(({ file }) => file === gap.file))?.reason;
  }

  #entryAt(arrow: CallArrow): Entry[] {
    const { index, from, to } = arrow.message;
    const scope = new Set([...this.layers.keys()].filter((one) => ancestorsOf(this.layers, one).includes(index)));
    const isFromOutside =
      arrow.parent === undefined
        ? !(this.participants.isMapped(from) && this.participants.isFound(from))
        : !this.participants.isLikely(from);
    const hasCalls = [...scope].some((message) => this.arrows.has(message));
    const isServed =
      arrow.kind === 'request' || (arrow.kind === 'named' && (arrow.isBound || this.participants.isFound(to)));
    if (from === to || arrow.unsettled !== undefined || !(hasCalls || (isServed && arrow.parent === undefined)))
      return [];
    const isUnnamed =
      !arrow.isBound &&
      (arrow.allowsGuess || arrow.kind === 'stale' || (arrow.isLocked && arrow.kind === 'named')) &&
      (arrow.kind === 'prose' || arrow.kind === 'stale' || (arrow.kind === 'named' && !arrow.isDeclared));
    const inside = [...this.arrows.values()].filter(({ parent }) => parent === index);
    const isServer = arrow.kind === 'prose' && this.participants.mayBeRemote(to) && !this.participants.isFound(to);
    const place = this.participants.isFound(to) ? 'function' : isServer ? 'request' : undefined;
    // A participant that passes the call on by HTTP is a client, such as a web page.
    const opensAt =
      isUnnamed && !(place === 'request' && inside.some(({ kind }) => kind === 'request')) ? place : undefined;
    return [{ arrow, lifeline: to, scope: scope.add(index), isFromOutside, opensAt }];
  }

  #firstParticipant(): Entry[] {
    const [first] = this.arrows.values();
    const lifeline = first?.message.from ?? null;
    const ownCalls = ownCallsOf(this.contract);
    const isFound =
      first?.allowsGuess === true ? this.participants.isFound(lifeline) : this.participants.isCertain(lifeline);
    if (!isFound && ownCalls.length === 0) return [];
    const isOwn = (message: number): boolean =>
      this.contract.messages[ancestorsOf(this.layers, message).at(-1) ?? message]?.from === lifeline;
    return [
      {
        arrow: undefined,
        lifeline,
        scope: new Set([...this.layers.keys()].filter(isOwn)),
        isFromOutside: true,
        opensAt: isFound ? 'function' : undefined,
        ownCalls,
      },
    ];
  }
}
