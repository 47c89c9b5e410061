/** The first stage: ties each recorded call to the arrows that it is. No later stage compares names. */
import { showAsIs, type ShownText } from '../../../../core/base/secrets/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import type { RecordedCall } from '../../../spans/conventions/index.ts';
import type { CallsFacts } from '../../../../core/trace/index.ts';
import { BoundedMap } from '../../../../core/checker/base/bounded-map.ts';
import { testOf } from '../../../../core/checker/matching/selectors.ts';
import { callsIn, isFunctionCall, type CallNode } from '../call-tree.ts';
import { contractForCalls } from '../diagram/marks.ts';
import { policyOf, type Policy } from '../policy.ts';
import { callArrowsOf, type CallArrow, type Project } from './arrows.ts';
import { calleeKeyOf, calleeOf, type Callee } from './callees.ts';
import { foldIdentifier, SQL } from './names.ts';
import { narrowing } from './narrowing.ts';
import { Participants } from './participants.ts';
import { isMockOfAdapter, isMockOfCaller } from './receivers.ts';
import { isRelay, ruleFor, RULES, type Fit, type Pair, type Rule } from './rules.ts';

/** An arrow that a call fits, whoever made the call, and the rule that says so. */
export interface Match {
  readonly arrow: CallArrow;
  readonly fit: Fit;
  readonly rule: string;
  /** The call only passes the drawn one on, as a bus does. */
  readonly isRelay: boolean;
}

/** What the rules say about one call. */
interface Decision {
  readonly callee: Callee;
  readonly matches: readonly Match[];
  /** If nothing else fits: the arrows that only a guess, which is not allowed, would tie to the call. */
  readonly guesses: readonly CallArrow[];
  /** For a mock of undrawn code or of an adapter: the arrows that the real code would have sent. */
  readonly hides: readonly CallArrow[];
  /** The functions that its code may have called unseen, as arrows. */
  readonly unfollowed: readonly CallArrow[];
  /** It meets the binding's `only`. */
  readonly isInScope: boolean;
}

/** A recorded call with its arrows, and the calls inside it. */
export interface ResolvedCall extends Decision {
  readonly node: CallNode;
  matches: readonly Match[];
  readonly children: ResolvedCall[];
}

const CALLEES_MAX = 100_000;

/** A diagram, read against the source of one project. */
export class Resolution implements Project {
  readonly contract: Contract;
  readonly policy: Policy;
  readonly facts: CallsFacts;
  readonly participants: Participants;
  /** By message. */
  readonly arrows: ReadonlyMap<number | undefined, CallArrow>;
  /** The arrows whose functions were recorded only up to the limit on repeats. */
  readonly limitedArrows: ReadonlySet<CallArrow>;
  readonly #narrow: (root: CallNode) => readonly CallNode[];
  readonly #rules: readonly Rule[];
  readonly #senders: ReadonlySet<number | null>;
  readonly #only: ReturnType<typeof testOf>;
  readonly #hasExpression: boolean;
  readonly #callees = new BoundedMap<Callee>(CALLEES_MAX);
  readonly #decisions = new WeakMap<RecordedCall, Decision>();
  readonly #hidden = new WeakMap<Callee, readonly CallArrow[]>();
  readonly #variants = new WeakMap<Callee, Map<number, Callee>>();
  readonly #matches = new WeakMap<Callee, readonly Match[]>();

  constructor(compiled: Contract, recorded: CallsFacts, rules = RULES) {
    this.contract = contractForCalls(compiled);
    this.policy = policyOf(this.contract);
    const { facts, narrow } = narrowing(this.contract, recorded);
    this.facts = facts;
    this.#narrow = narrow;
    this.#rules = rules;
    this.#only = testOf(this.contract.only);
    this.participants = new Participants(this.contract, facts.units);
    this.arrows = callArrowsOf({ contract: this.contract, participants: this.participants, facts });
    const unlimited = new Set(recorded.functions.map(foldIdentifier));
    this.limitedArrows = new Set(
      [...this.arrows.values()].filter(({ names }) => names.some((name) => !unlimited.has(name))),
    );
    const messages = [...this.arrows.values()].map(({ message }) => message);
    this.#hasExpression = this.#only !== null || messages.some(({ match }) => match.when !== undefined);
    this.#senders = new Set(messages.map(({ from }) => from).filter((one) => !messages.some(({ to }) => to === one)));
  }

  /** Resolves an outermost call. A broad recording is first reduced to this diagram's calls, which may give several. */
  resolve(root: CallNode): ResolvedCall[] {
    return this.#narrow(root).map((narrowed) => withoutFallbacks(this.#resolveTree(narrowed)));
  }

  /** Whose code a call entered. */
  readonly calleeOf = (node: CallNode): Callee =>
    this.#callees.getOrInsertComputed(calleeKeyOf(node), () => calleeOf(node, this, this.#senders));

  /** The arrows that one call fits. */
  matchesOf(node: CallNode): readonly Match[] {
    return this.#decide(node, this.calleeOf(node)).matches;
  }

  /** The reason why a file of the arrow's participants could not be recorded, if there is one. */
  gapOf({ message: { from, to } }: CallArrow): string | undefined {
    const units = [from, to].flatMap((lifeline) => this.participants.unitsOf(lifeline));
    return this.facts.gaps.find((gap) => units.some(({ file }) => file === gap.file))?.reason;
  }

  /** The drawn name of a participant. */
  labelOf(lifeline: number | null | undefined): ShownText {
    return showAsIs(this.contract.lifelines.find((_, at) => at === lifeline)?.label ?? 'its participant');
  }

  /** In call order, since a call that an arrow names shows which participant an object is. */
  #resolveTree(root: CallNode): ResolvedCall {
    const objects = new Map<string, number>();
    const resolved = (node: CallNode): ResolvedCall => {
      const { callee, matches, guesses, hides, unfollowed, isInScope } = this.#onObject(node, objects);
      return { node, callee, matches, guesses, hides, unfollowed, isInScope, children: [] };
    };
    const top = resolved(root);
    const pending = root.children.toReversed().map((node) => ({ node, outer: top }));
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      const call = resolved(next.node);
      next.outer.children.push(call);
      for (const node of next.node.children.toReversed()) pending.push({ node, outer: call });
    }
    return top;
  }

  /** Once an arrow has named one call on an unknown object, its other calls go to the same participant. */
  #onObject(node: CallNode, objects: Map<string, number>): Decision {
    const plain = this.#plainDecision(node);
    const { callee } = plain;
    const { callerFile, receiver } = node.call;
    if (callee.owner !== undefined || receiver === undefined) return plain;
    const object = `${callerFile} ${receiver.join('.')}`;
    const known = callee.standsFor.length === 0 ? objects.get(object) : undefined;
    const own = known === undefined ? plain : this.#decide(node, this.#standingFor(callee, known));
    const decision = own.matches.length + own.guesses.length > 0 ? { ...own, callee } : plain;
    const to = onlyReceiverOf(decision.matches);
    if (to !== null) objects.set(object, to);
    return decision;
  }

  /** Equal calls share their `RecordedCall`. Only an override or an expression looks beyond it. */
  #plainDecision(node: CallNode): Decision {
    const decide = (): Decision => this.#decide(node, this.calleeOf(node));
    return this.#hasExpression || node.override !== undefined
      ? decide()
      : this.#decisions.getOrInsertComputed(node.call, decide);
  }

  #standingFor(callee: Callee, lifeline: number): Callee {
    const variants = this.#variants.getOrInsertComputed(callee, () => new Map<number, Callee>());
    return variants.getOrInsertComputed(lifeline, () => ({ ...callee, standsFor: [lifeline] }));
  }

  #hiddenBy(node: CallNode, callee: Callee): readonly CallArrow[] {
    return this.#hidden.getOrInsertComputed(callee, () =>
      [...this.arrows.values()].filter((arrow) => isHiddenByMock(this.#pairOf(arrow, node, callee))),
    );
  }

  #decide(node: CallNode, callee: Callee): Decision {
    const isInScope = this.#only?.(node.start.event) ?? true;
    const all = isInScope ? this.#fitting(node, callee) : [];
    // An override and its `super` call are one call, unless the diagram has an arrow for each.
    const shared = node.override && this.#fitting(node.override, this.calleeOf(node.override));
    const own = all.filter(({ arrow }) => !shared?.some((one) => one.arrow === arrow));
    const matches = own.filter(isAllowed);
    const arrows = [...this.arrows.values()];
    const unfollowed = node.call.unfollowed?.map(foldIdentifier) ?? [];
    return {
      callee,
      matches,
      isInScope,
      guesses: matches.length === 0 ? own.map(({ arrow }) => arrow) : [],
      hides: node.call.isMock === true ? this.#hiddenBy(node, callee) : [],
      unfollowed: arrows.filter(({ names }) => unfollowed.some((name) => names.includes(name))),
    };
  }

  /** The rules run once for each function and call site. The label of a request or statement differs from call to call. */
  #fitting(node: CallNode, callee: Callee): readonly Match[] {
    const apply = (): Match[] =>
      [...this.arrows.values()].flatMap((arrow) => this.#matchOf(this.#pairOf(arrow, node, callee)));
    const matches = isFunctionCall(node) ? this.#matches.getOrInsertComputed(callee, apply) : apply();
    return withGuesses(matches.filter(({ arrow }) => arrow.meetsCondition(node.start.event)));
  }

  #matchOf(pair: Pair): Match[] {
    const { fit = 'no', name = '' } =
      (pair.arrow.unsettled === undefined ? ruleFor(pair, this.#rules) : undefined) ?? {};
    return fit === 'no' ? [] : [{ arrow: pair.arrow, fit, rule: name, isRelay: isRelay(pair) }];
  }

  #pairOf(arrow: CallArrow, node: CallNode, callee: Callee): Pair {
    const { contract, participants, facts } = this;
    return { contract, participants, facts, arrow, callee, event: node.start.event };
  }
}

/** If equal arrows go to several participants, the call does not show which of them its object is. */
function onlyReceiverOf(matches: readonly Match[]): number | null {
  const messages = matches.filter(({ fit }) => fit === 'exact').map(({ arrow }) => arrow.message);
  const { from, to = null } = messages[0] ?? {};
  const isShared = messages.some((other) => other.from === from && other.to !== to);
  return from === to || isShared ? null : to;
}

const isAllowed = ({ arrow, fit }: Match): boolean =>
  fit !== 'review' && (arrow.allowsGuess || !['guess', 'possible'].includes(fit));

const isHiddenByMock = (pair: Pair): boolean => isMockOfCaller(pair) || isMockOfAdapter(pair);

/** An allowed guess counts as exact. But of `emit('paid')` and `emit('sent')`, only the one with the call's string fits. */
function withGuesses(matches: readonly Match[]): Match[] {
  const hasOwnString = matches.some(({ arrow, fit }) => fit === 'exact' && arrow.strings.length > 0);
  return matches
    .filter(({ fit }) => fit !== 'guess' || !hasOwnString)
    .map((match) => (match.fit === 'guess' && match.arrow.allowsGuess ? { ...match, fit: 'exact' } : match));
}

/** A call through a bus and the function that it reaches are one call. Where statements are recorded, no other call is one. */
function withoutFallbacks(root: ResolvedCall): ResolvedCall {
  const calls = callsIn(root).filter(({ matches }) => matches.length > 0);
  const all = calls.flatMap(({ matches }) => matches);
  const exact = new Set(all.filter(({ fit }) => fit === 'exact').map(({ arrow }) => arrow));
  const stores = new Set(all.filter(({ rule }) => rule === 'statement').map(({ arrow }) => arrow.message.to));
  const isReplaced = ({ arrow, fit }: Match): boolean =>
    fit === 'possible'
      ? stores.has(arrow.message.to) && SQL.test(arrow.drawn.text)
      : fit === 'fallback' && exact.has(arrow);
  for (const call of calls.filter((one) => one !== root)) call.matches = call.matches.filter((one) => !isReplaced(one));
  return root;
}
