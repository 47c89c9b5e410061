import { childrenOf, type Contract, type Lifetime, type Node } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import {
  commonScope,
  DrawnOrder,
  ENDS,
  isInside,
  NO_CONSTRAINTS,
  pairBit,
  PAIRS_OF_ENDS,
  childScope,
  scopesOf,
  relationOfIterations,
  type Constraints,
  type End,
  type Scope,
  type ScopedMessage,
} from './oracle-order.ts';

/** An event of one run, with the positions of its send and receipt. */
export interface Observation {
  /** Omitted for a hypothetical event, which may have any attributes. */
  readonly event?: TraceEvent;
  /** A bit mask of the contract messages that the event matches. */
  readonly candidates: number;
  readonly at: Readonly<Record<End, number>>;
}

/** The position of an end that happens after all observed events. */
export const LATER = Infinity;
/** The position of an unobserved end, which may happen at any time. */
export const UNOBSERVED = -1;

/**
 * A run to search for. With `allowsPending`, it may be a prefix of an execution. With `allowsUnobservedSends`, pending
 * messages may be recorded only on receipt, so they may have been sent at any time.
 */
export interface Query {
  readonly observations: readonly Observation[];
  readonly allowsPending: boolean;
  readonly allowsUnobservedSends?: boolean;
}

/** A pending message that will be recorded only on receipt. */
const UNOBSERVED_SEND: Observation = { candidates: 0, at: { send: UNOBSERVED, receipt: LATER } };

/** Precomputed message sets of a node, used to prune the search. */
interface MessageSets {
  /** A bit mask of the messages under the node. */
  readonly messages: number;
  /** For each child, a bit mask of the messages in later children. */
  readonly following: readonly number[];
}

type Continue = () => boolean;

/** Thrown when a case is too expensive for exhaustive search. */
export class OracleLimitError extends Error {}
const STEPS_MAX = 6_000;

/** The maximum number of messages in an execution. */
const MESSAGES_MAX = 300;

/**
 * A backtracking search over the executions of a contract. It tries every choice, and matches each message to every
 * candidate event or leaves it pending. Each pair of occurrences is ordered by its common scope.
 */
export class Executions {
  readonly contract: Contract;
  readonly order: DrawnOrder;
  readonly #messageSets = new Map<Node, MessageSets>();
  /** For each outermost keyed call, a bit mask of the messages nested in it. */
  readonly #calls: readonly number[];
  /** True if checking pairs of observed occurrences is not enough. */
  readonly #needsExtensionSearch: boolean;

  #query: Query = { observations: [], allowsPending: false };
  #consumed = 0;
  #steps = 0;
  #allEvents = 0;
  /** The number of messages attributed to other instances. */
  #otherInstanceCount = 0;
  readonly #execution: ExecutedMessage[] = [];

  constructor(contract: Contract) {
    this.contract = contract;
    this.order = new DrawnOrder(contract);
    this.#computeSets(contract.term);
    this.#calls = callsWithKey(contract);
    const { guards = [], lifetimes = [] } = contract;
    const hasOnlyOrdering = guards.length + lifetimes.length === 0;
    this.#needsExtensionSearch = !hasOnlyOrdering || this.order.hasBridges || this.order.hasCriticals;
  }

  /** Whether the run is a linear extension of some execution, or a prefix of one if the query allows that. */
  some(query: Query): boolean {
    this.#steps = 0;
    this.#query = query;
    this.#consumed = 0;
    this.#otherInstanceCount = 0;
    this.#allEvents = (1 << query.observations.length) - 1;
    const root = childScope(null, this.contract.order);
    const end = this.#finish;
    return this.#visit(this.contract.term, root, { future: 0, then: end, leave: end, cut: null });
  }

  #computeSets(node: Node): MessageSets {
    const parts = childrenOf(node).map((part) => this.#computeSets(part));
    const own = node.kind === 'message' ? 1 << node.message : 0;
    const following: number[] = [];
    for (let index = parts.length - 1, after = 0; index >= 0; index--) {
      following[index] = after;
      after |= parts[index]?.messages ?? 0;
    }
    const sets = {
      messages: parts.reduce((all, { messages }) => all | messages, own),
      following,
    };
    this.#messageSets.set(node, sets);
    return sets;
  }

  #setsOf(node: Node): MessageSets {
    const sets = this.#messageSets.get(node);
    if (sets === undefined) throw new Error('Message sets are computed for every node in the constructor.');
    return sets;
  }

  // --- Choices ------------------------------------------------------------------------------------------------------

  #visit(node: Node, scope: Scope, path: Path): boolean {
    if (++this.#steps > STEPS_MAX) throw new OracleLimitError();
    if (!this.#canConsumeAll(this.#setsOf(node).messages | path.future)) return false;
    if (this.#maySkipKeyedCall(path) && this.#callAround(node) !== undefined)
      return this.#attributeToOtherInstance(path.then) || this.#visit(node, scope, { ...path, isCalled: true });
    switch (node.kind) {
      case 'message':
        return this.#message(node.message, scope, path);
      case 'seq':
        return this.#maySkipKeyedCall(path)
          ? this.#sequenceForOtherInstance(node, childScope(scope, this.contract.order), path, 0)
          : this.#sequence(node, childScope(scope, this.contract.order), path, 0);
      case 'par':
        return this.#parallel(node, childScope(scope, 'none'), path, 0);
      case 'opt':
        return this.#choice([node.body], true, scope, path);
      case 'alt':
        return this.#choice(node.operands, node.optional, scope, path);
      case 'loop':
        return node.each === undefined
          ? this.#loop(node, childScope(scope, relationOfIterations(this.contract.order), ITERATIONS), path, 0)
          : this.#loopForEach(node, node.each, childScope(scope, 'none', { kind: 'values' }), path);
      case 'guarded':
        return this.#visit(
          node.body,
          childScope(scope, this.contract.order, { kind: 'guarded', guard: node.guard }),
          path,
        );
      case 'break':
        return this.#break(node, scope, path);
      case 'critical':
        return this.#critical(node, scope, path);
      case 'concurrent':
        return this.#concurrent(node, childScope(scope, 'none', CONCURRENT), path);
    }
  }

  /** Prunes the search: every unconsumed event must match a message that can still occur. */
  #canConsumeAll(future: number): boolean {
    return this.#query.observations.every(
      ({ candidates }, index) => (this.#consumed & (1 << index)) !== 0 || (candidates & future) !== 0,
    );
  }

  #message(message: number, scope: Scope, { then, cut, isForOtherInstance }: Path): boolean {
    if (isForOtherInstance === true && this.#isKeyed(message)) return this.#attributeToOtherInstance(then);
    const { observations, allowsPending, allowsUnobservedSends } = this.#query;
    for (const [index, observation] of observations.entries()) {
      if ((this.#consumed & (1 << index)) !== 0 || (observation.candidates & (1 << message)) === 0) continue;
      if (!matchesValues(observation, scope)) continue;
      this.#consumed |= 1 << index;
      const found = this.#tryAppend(
        { message, scope, observation, cut: null },
        this.#canLeaveRestPending(scope) ? this.#finish : then,
      );
      this.#consumed &= ~(1 << index);
      if (found) return true;
    }
    const isReceived = this.contract.messages[message]?.receipt !== 'never';
    const pending = allowsUnobservedSends === true && isReceived ? UNOBSERVED_SEND : null;
    if (allowsPending && this.#tryAppend({ message, scope, observation: pending, cut: null }, then)) return true;
    if (cut === null) return false;
    this.#execution.push({ message, scope, observation: null, cut });
    const found = then();
    this.#execution.pop();
    return found;
  }

  /** Attributes a message to another instance and continues. */
  #attributeToOtherInstance(then: Continue): boolean {
    this.#otherInstanceCount += 1;
    const found = then();
    this.#otherInstanceCount -= 1;
    return found;
  }

  /** Whether all events are consumed and the rest of the diagram can stay pending without further checks. */
  #canLeaveRestPending(scope: Scope): boolean {
    const { allowsPending, allowsUnobservedSends } = this.#query;
    if (!allowsPending || allowsUnobservedSends === true || this.#consumed !== this.#allEvents) return false;
    if (this.order.hasBridges || this.order.hasOvertaking) return false;
    const { ordered = [], lifetimes = [] } = this.contract;
    if (ordered.length + lifetimes.length > 0) return false;
    for (let at: Scope | null = scope; at !== null; at = at.enclosing)
      if (at.role.kind === 'critical' || at.role.kind === 'first') return false;
    return true;
  }

  readonly #finish: Continue = () => this.#isValidExecution();

  #sequence(node: Sequence, scope: Scope, path: Path, index: number, end = node.items.length): boolean {
    const item = node.items[index];
    if (item === undefined || index === end) return path.then();
    const future = path.future | (this.#setsOf(node).following[index] ?? 0);
    const first = this.#execution.length;
    const then = (): boolean =>
      this.#isCutSince(first, path) ? path.then() : this.#sequence(node, scope, path, index + 1, end);
    return this.#visit(item, scope, { ...path, future, then });
  }

  /** In an iteration for another instance, the messages nested in a keyed call happen together or not at all. */
  #sequenceForOtherInstance(node: Sequence, scope: Scope, path: Path, index: number): boolean {
    const item = node.items[index];
    if (item === undefined) return path.then();
    const call = this.#callAround(item);
    const isOutside = (other: Node): boolean => call === undefined || (this.#withoutKey(other) & ~call) !== 0;
    const following = node.items.findIndex((other, at) => at > index && isOutside(other));
    const end = following < 0 ? node.items.length : following;
    const first = this.#execution.length;
    const then = (): boolean =>
      this.#isCutSince(first, path) ? path.then() : this.#sequenceForOtherInstance(node, scope, path, end);
    if (call !== undefined && this.#attributeToOtherInstance(then)) return true;
    return this.#sequence(node, scope, { ...path, isCalled: call !== undefined, then }, index, end);
  }

  #maySkipKeyedCall({ isForOtherInstance, isCalled }: Path): boolean {
    return isForOtherInstance === true && isCalled !== true;
  }

  /** Finds the keyed call that contains all of the node's messages without a key, and returns its bit mask. */
  #callAround(node: Node): number | undefined {
    const withoutKey = this.#withoutKey(node);
    return withoutKey === 0 ? undefined : this.#calls.find((inside) => (withoutKey & ~inside) === 0);
  }

  #withoutKey(node: Node): number {
    return this.contract.messages.reduce(
      (left, { index }) => (this.#isKeyed(index) ? left & ~(1 << index) : left),
      this.#setsOf(node).messages,
    );
  }

  #parallel(node: Extract<Node, { kind: 'par' }>, scope: Scope, path: Path, index: number): boolean {
    const operand = node.operands[index];
    if (operand === undefined) return path.then();
    const future = path.future | (this.#setsOf(node).following[index] ?? 0);
    const then = (): boolean => this.#parallel(node, scope, path, index + 1);
    return this.#visit(operand, scope, { ...path, future, then, leave: then });
  }

  /**
   * Skips the break, or runs its body and leaves the enclosing fragment. A body interrupted by a critical option does
   * not leave.
   */
  #break(node: Extract<Node, { kind: 'break' }>, scope: Scope, path: Path): boolean {
    const first = this.#execution.length;
    const then = (): boolean => (this.#isCutSince(first, path) ? path.then() : path.leave());
    return path.then() || this.#visit(node.body, scope, { ...path, then });
  }

  /** An optional branch without any effect is not tried, because skipping it only removes constraints. */
  #choice(operands: readonly Node[], isOptional: boolean, scope: Scope, path: Path): boolean {
    const hasEffect = this.#trackEffect(path);
    for (const operand of operands) {
      const then = (): boolean => (!isOptional || hasEffect()) && path.then();
      if (this.#visit(operand, scope, { ...path, then })) return true;
    }
    return isOptional && path.then();
  }

  /**
   * Returns a function that tests whether the messages added since this call have an effect. They do if they consume an
   * event, if they may be a pending creation, or if a critical option needs them as the start of its body (pending, or
   * in another instance).
   */
  #trackEffect({ cut }: Path): () => boolean {
    const [consumed, otherInstanceCount, first] = [this.#consumed, this.#otherInstanceCount, this.#execution.length];
    return () =>
      this.#consumed !== consumed ||
      (cut !== null && (this.#query.allowsPending || this.#otherInstanceCount !== otherInstanceCount)) ||
      this.#execution.slice(first).some(({ message }) => this.#mayHavePendingCreation(1 << message));
  }

  /** Whether the bit mask contains a creation message that may be left pending. */
  #mayHavePendingCreation(messages: number): boolean {
    const { lifetimes = [] } = this.contract;
    return (
      this.#query.allowsPending &&
      lifetimes.some(({ created }) => created !== null && (messages & (1 << created)) !== 0)
    );
  }

  /** Whether a critical option may need an unobserved message as the start of its body. */
  #mayNeedUnobserved({ cut, isForOtherInstance }: Path): boolean {
    return cut !== null && (this.#query.allowsPending || isForOtherInstance === true);
  }

  #loop(node: Loop, scope: Scope, path: Path, count: number, wasUnobserved = false): boolean {
    const hasMinimum = count >= node.min;
    if (hasMinimum && path.then()) return true;
    const mayCreate = this.#mayHavePendingCreation(this.#setsOf(node.body).messages);
    const mayNeedUnobserved = !wasUnobserved && (mayCreate || (count === 0 && this.#mayNeedUnobserved(path)));
    const isDone = hasMinimum && this.#consumed === this.#allEvents && !mayNeedUnobserved;
    if (count === node.max || isDone) return false;
    const before = this.#consumed;
    const hasEffect = this.#trackEffect(path);
    const madeProgress = (): boolean =>
      !hasMinimum || (count === 0 || mayNeedUnobserved ? hasEffect() : this.#consumed !== before);
    const first = this.#execution.length;
    const again = (): boolean =>
      this.#isCutSince(first, path)
        ? path.then()
        : madeProgress() && this.#loop(node, scope, path, count + 1, this.#consumed === before);
    const future = path.future | this.#setsOf(node.body).messages;
    return this.#visit(node.body, scope, { ...path, future, then: again, leave: path.then });
  }

  /** Each value has its own iterations, concurrent with those of other values. */
  #loopForEach(node: Loop, parameter: string, scope: Scope, path: Path): boolean {
    const { messages } = this.#setsOf(node.body);
    // An enclosing `each` loop has already fixed the value.
    if (isForOneValue(scope, parameter))
      return this.#loop(node, childScope(scope, relationOfIterations(this.contract.order), ITERATIONS), path, 0);
    const relevant = this.#query.observations.filter(({ candidates }) => (candidates & messages) !== 0);
    const values = [...new Set(relevant.map(({ event }) => valueOf(event, parameter)))];
    const future = path.future | messages;
    const iterateValue = (value: string, then: Continue): boolean => {
      const { order } = this.contract;
      const own = childScope(
        childScope(scope, order, { kind: 'value', parameter, value }),
        relationOfIterations(order),
        ITERATIONS,
      );
      return this.#loop(node, own, { ...path, future, then }, 0);
    };
    // Every value that enters the loop must reach the minimum. With a minimum above 0, at least one value must enter.
    const next = (index: number, isDone: boolean): boolean => {
      const value = values[index];
      if (value === undefined) {
        const isPassed = isDone && path.then();
        const mayNeedUnobserved = this.#mayNeedUnobserved(path) || this.#mayHavePendingCreation(messages);
        return isPassed || ((!isDone || mayNeedUnobserved) && iterateValue(FRESH_VALUE, path.then));
      }
      const before = this.#consumed;
      return next(index + 1, isDone) || iterateValue(value, () => this.#consumed !== before && next(index + 1, true));
    };
    return next(0, node.min === 0);
  }

  /**
   * Implements `conc(A, B, C) = A0* ; (A1 ; (A* || conc(B, C)))?` with causal `;`, in parallel with the uncorrelated
   * parts of iterations for other instances. Concurrent loops have no bounds and no `each`.
   */
  #concurrent({ loops }: Concurrent, parallel: Scope, path: Path): boolean {
    const future = path.future | this.#messagesOf(loops);
    const forOtherInstances = (index: number): boolean => {
      const loop = loops[index];
      if (loop === undefined) return this.#pipeline(loops, childScope(parallel, 'causal'), path);
      return this.#iterate(loop, parallel, { ...path, future, then: () => forOtherInstances(index + 1) }, [true]);
    };
    return forOtherInstances(0);
  }

  #pipeline(loops: readonly Node[], scope: Scope, path: Path): boolean {
    const [loop, ...rest] = loops;
    if (loop?.kind !== 'loop') return path.then();
    const future = path.future | this.#messagesOf(rest);
    const withAll = path.future | this.#messagesOf(loops);
    const first = (): boolean => {
      if (path.then()) return true;
      const [consumed, executed] = [this.#consumed, this.#execution.length];
      // Skipping an iteration only removes constraints, unless it creates a participant.
      const then = (): boolean =>
        (this.#consumed !== consumed ||
          this.#execution.slice(executed).some(({ message }) => this.#mayHavePendingCreation(1 << message))) &&
        path.then();
      const parts = childScope(scope, 'none', CONCURRENT);
      const others = (): boolean => this.#pipeline(rest, childScope(parts, 'causal'), { ...path, then });
      const more = (): boolean =>
        this.#mentionsInstance(executed) &&
        this.#iterate(loop, parts, { ...path, future, then: others }, [false, true]);
      const own = childScope(scope, this.contract.order, { kind: 'first' });
      return this.#visit(loop.body, own, { ...path, future: withAll, then: more });
    };
    return this.#iterate(loop, scope, { ...path, future: withAll, then: first }, [true]);
  }

  /** Tries any number of iterations. `variants` lists the values of `isForOtherInstance` to try for each. */
  #iterate(loop: Node, enclosing: Scope, path: Path, variants: readonly boolean[]): boolean {
    if (loop.kind !== 'loop') return path.then();
    const scope = childScope(enclosing, relationOfIterations(this.contract.order), ITERATIONS);
    const future = path.future | this.#setsOf(loop.body).messages;
    const mayCreate = this.#mayHavePendingCreation(this.#setsOf(loop.body).messages);
    const next = (wasUnobserved: boolean): boolean => {
      if (path.then()) return true;
      const before = this.#consumed;
      const mayNeedUnobserved = mayCreate && !wasUnobserved;
      if (before === this.#allEvents && !mayNeedUnobserved) return false;
      const then = (): boolean => (mayNeedUnobserved || this.#consumed !== before) && next(this.#consumed === before);
      return variants.some((isForOtherInstance) =>
        this.#visit(loop.body, scope, { ...path, future, isForOtherInstance, then }),
      );
    };
    return next(false);
  }

  #messagesOf(nodes: readonly Node[]): number {
    return nodes.reduce((all, node) => all | this.#setsOf(node).messages, 0);
  }

  /** Without a key, every message belongs to the only instance. */
  #isKeyed(message: number): boolean {
    return this.contract.key.length === 0 || this.contract.messages[message]?.keyed === true;
  }

  #mentionsInstance(since: number): boolean {
    return this.#execution.slice(since).some(({ message }) => this.#isKeyed(message));
  }

  /** Whether the body of the critical fragment was interrupted at or after index `first`. */
  #isCutSince(first: number, { cut }: Path): boolean {
    return cut !== null && this.#execution.slice(first).some((executed) => executed.cut === cut);
  }

  /** Tries the body alone, then every non-empty prefix of the body followed by one option. */
  #critical(node: Extract<Node, { kind: 'critical' }>, enclosing: Scope, path: Path): boolean {
    const scope = childScope(enclosing, this.contract.order, { kind: 'critical', unit: this.order.unitOf(node) });
    const { following } = this.#setsOf(node);
    if (this.#visit(node.body, scope, path)) return true;
    if (node.options.length === 0) return false;
    const first = this.#execution.length;
    const otherInstanceCount = this.#otherInstanceCount;
    const options = (): boolean =>
      (this.#otherInstanceCount > otherInstanceCount || this.#execution.slice(first).some(({ cut }) => cut === null)) &&
      node.options.some((option) => this.#visit(option, scope, { ...path, leave: path.then }));
    const future = path.future | (following[0] ?? 0);
    // A break completes the body, so an option may follow it too.
    return this.#visit(node.body, scope, { ...path, future, then: options, leave: options, cut: scope });
  }

  // --- Order --------------------------------------------------------------------------------------------------------

  /** Adds a message to the execution and continues, unless it conflicts with an earlier message. */
  #tryAppend(added: ExecutedMessage, then: Continue): boolean {
    if (this.#execution.length >= MESSAGES_MAX)
      throw new Error('An execution has too many messages for the naive oracle.');
    for (const earlier of this.#execution) {
      if (!satisfiesConstraints(earlier, added, this.order.between(earlier, added))) return false;
      if (!satisfiesConstraints(added, earlier, this.order.against(earlier, added))) return false;
    }
    this.#execution.push(added);
    const found = then();
    this.#execution.pop();
    return found;
  }

  /** Runs the checks that need the finished execution. */
  #isValidExecution(): boolean {
    if (this.#consumed !== this.#allEvents) return false;
    const { observations, allowsPending } = this.#query;
    if (!allowsPending && observations.some(({ at }) => at.receipt === LATER)) return false;
    if (!this.#satisfiesOrderedPairs()) return false;
    const isHidden =
      this.#query.allowsUnobservedSends === true ||
      observations.some(({ at }) => at.send === UNOBSERVED || at.receipt === UNOBSERVED);
    const isSearched = this.#needsExtensionSearch || isHidden;
    const lifetimes = (this.contract.lifetimes ?? []).map((lifetime) =>
      this.#isRecreatedEachIteration(lifetime) ? { ...lifetime, renewed: true } : lifetime,
    );
    // With unobserved ends or critical fragments, lifetimes must be checked within the search for a linear extension.
    const placed = isSearched ? lifetimes.filter((lifetime) => this.#hasSingleLifetime(lifetime)) : [];
    if (!lifetimes.every((lifetime) => placed.includes(lifetime) || this.#respectsLifetime(lifetime))) return false;
    return !isSearched || this.#hasExtension(placed);
  }

  #isTrue({ role }: Scope, event: TraceEvent): boolean {
    return role.kind !== 'guarded' || isTrue(this.contract.guards?.[role.guard]?.when, event);
  }

  /** Whether the `ordered` pairs hold, with pending messages placed after all observed ones. */
  #satisfiesOrderedPairs(): boolean {
    const executed = this.#execution.filter(({ cut }) => cut === null);
    return this.order.orderedPairs.every(({ earlier, later, isPairwise }) => {
      const [ones, others] = [earlier, later].map((message) => executed.filter((one) => one.message === message));
      if (ones === undefined || others === undefined) return true;
      if (isPairwise) return arePairwiseOrdered(ones, others);
      return ones.every((one) =>
        others.every(
          (other) => !this.#orderedPairApplies(one, other, executed) || lastMoment(one) <= firstMomentOf(other),
        ),
      );
    });
  }

  /**
   * An `ordered` pair applies to messages in execution order, or in parallel branches of the same visit to a par. It
   * does not apply across `each` values.
   */
  #orderedPairApplies(one: ExecutedMessage, other: ExecutedMessage, executed: readonly ExecutedMessage[]): boolean {
    if (!haveCompatibleValues(one.scope, other.scope)) return false;
    const { relation, role } = commonScope(one.scope, other.scope);
    return relation === 'none' ? role.kind === 'parts' : executed.indexOf(one) < executed.indexOf(other);
  }

  /** Whether each sequential iteration creates and destroys the participant exactly once. */
  #isRecreatedEachIteration({ lifeline, created, destroyed, renewed }: Lifetime): boolean {
    if (renewed || created === null || destroyed === null) return false;
    const onLifeline = this.#execution.filter(
      ({ message, cut }) => cut === null && ENDS.some((end) => this.#lifelineOf(message, end) === lifeline),
    );
    const isConcurrent = ({ scope }: ExecutedMessage): boolean => {
      for (let at: Scope | null = scope; at !== null; at = at.enclosing)
        if (at.role.kind === 'value' || at.role.kind === 'concurrent') return true;
      return false;
    };
    if (onLifeline.some(isConcurrent)) return false;
    return onLifeline.every((executed) => {
      const incarnation = iterationOf(executed);
      const own = onLifeline.filter((other) => iterationOf(other) === incarnation).map(({ message }) => message);
      return [created, destroyed].every((once) => own.filter((message) => message === once).length === 1);
    });
  }

  /** Whether the participant is created and destroyed at most once per lifetime scope. */
  #hasSingleLifetime({ created, destroyed, renewed }: Lifetime): boolean {
    const begins = new Set<LifetimeScope>();
    const ends = new Set<LifetimeScope>();
    for (const executed of this.#execution) {
      const incarnation = lifetimeScopeOf(executed, renewed);
      for (const [message, known] of [
        [created, begins],
        [destroyed, ends],
      ] as const) {
        if (executed.message !== message || executed.cut !== null) continue;
        if (known.has(incarnation)) return false;
        known.add(incarnation);
      }
    }
    return true;
  }

  /**
   * Returns a predecessor mask for each occurrence, which keeps a participant's messages between its creation and
   * destruction. Returns null if the participant is used but never created.
   */
  #lifetimePredecessors(lifetime: Lifetime, occurrences: readonly Occurrence[]): readonly bigint[] | null {
    const { lifeline, created, destroyed, renewed } = lifetime;
    const predecessors = occurrences.map(() => 0n);
    const isLastOn = (candidate: Occurrence | undefined): boolean =>
      isEndOf(candidate, destroyed, 'receipt') ||
      (isEndOf(candidate, destroyed, 'send') &&
        this.#lifelineOf(candidate?.placed.message ?? -1, 'receipt') !== lifeline);
    // In concurrent loops, a destroying message with an unobserved receipt may end any incarnation of the participant.
    const mayEndAnyIncarnation = (index: number): boolean =>
      created !== null &&
      scopesOf(
        occurrences.slice(index, index + 1).map(({ placed }) => placed),
        'concurrent',
      ).size > 0;
    const incarnations = new Map<LifetimeScope, number[]>();
    for (const [index, { placed, end }] of occurrences.entries()) {
      if (this.#lifelineOf(placed.message, end) !== lifeline) continue;
      const incarnation = lifetimeScopeOf(placed, renewed);
      const known = incarnations.get(incarnation);
      if (known === undefined) incarnations.set(incarnation, [index]);
      else known.push(index);
    }
    for (const onLifeline of incarnations.values()) {
      const creation = onLifeline.find((index) => isEndOf(occurrences[index], created, 'receipt'));
      const needsCreation = (index: number): boolean => {
        const candidate = occurrences[index];
        return candidate !== undefined && !this.#mayBeLost(candidate.placed, candidate.end, created);
      };
      if (created !== null && creation === undefined && onLifeline.some(needsCreation)) return null;
      const last = onLifeline.findLast(
        (index) => isLastOn(occurrences[index]) && (needsCreation(index) || !mayEndAnyIncarnation(index)),
      );
      for (const index of onLifeline) {
        if (creation !== undefined && index !== creation && needsCreation(index))
          predecessors[index] = (predecessors[index] ?? 0n) | (1n << BigInt(creation));
        if (last !== undefined && index !== last)
          predecessors[last] = (predecessors[last] ?? 0n) | (1n << BigInt(index));
      }
    }
    return predecessors;
  }

  /** Whether the participant has no messages before its creation or after its destruction. */
  #respectsLifetime({ lifeline, created, destroyed, renewed }: Lifetime): boolean {
    const occurrences = this.#execution
      .filter(({ cut }) => cut === null)
      .flatMap((executed) => ENDS.map((end) => ({ executed, end, at: observedMoment(executed, end) })))
      .filter(({ executed, end, at }) => at >= 0 && this.#lifelineOf(executed.message, end) === lifeline)
      .sort((a, b) => a.at - b.at);
    const begins = ({ executed, end }: MessageEnd): boolean => executed.message === created && end === 'receipt';
    // Pending messages follow all observed ones, in any order that the diagram allows.
    const isCreatedLater = (one: MessageEnd): boolean =>
      occurrences.some(
        (other) =>
          other.at === LATER &&
          begins(other) &&
          !(
            this.#execution.indexOf(one.executed) < this.#execution.indexOf(other.executed) &&
            (this.order.between(one.executed, other.executed) & pairBit(one.end, other.end)) !== 0
          ),
      );
    const alive = new Map<LifetimeScope, boolean>();
    for (const occurrence of occurrences) {
      const { executed, end, at } = occurrence;
      const incarnation = lifetimeScopeOf(executed, renewed);
      if (this.#mayBeLost(executed, end, created) && !alive.has(incarnation) && created !== null) continue;
      if (begins(occurrence)) alive.set(incarnation, true);
      else if (!(alive.get(incarnation) ?? created === null) && !(at === LATER && isCreatedLater(occurrence)))
        return false;
      const isLast = end === 'receipt' || this.#lifelineOf(executed.message, 'receipt') !== lifeline;
      // An unobserved receipt may happen at any time.
      const isHidden = end === 'receipt' && momentOf(executed, end) === UNOBSERVED;
      if (executed.message === destroyed && isLast && at !== LATER && !isHidden) alive.set(incarnation, false);
    }
    return true;
  }

  /** A message with an unobserved receipt may be lost, so its receiver need not exist yet. */
  #mayBeLost(executed: ExecutedMessage, end: End, created: number | null): boolean {
    return end === 'receipt' && momentOf(executed, end) === UNOBSERVED && executed.message !== created;
  }

  #lifelineOf(message: number, end: End): number | null | undefined {
    const { from, to } = this.contract.messages[message] ?? {};
    return end === 'send' ? from : to;
  }

  // --- Linear extensions ----------------------------------------------------------------------------------------------

  /** Whether the unobserved and pending occurrences can be ordered consistently with the observed ones. */
  #hasExtension(lifetimes: readonly Lifetime[]): boolean {
    const executed = this.#execution.filter(({ cut }) => cut === null);
    const occurrences = executed.flatMap((placed, position): Occurrence[] =>
      ENDS.map((end) => ({ placed, position, end, at: momentOf(placed, end) })),
    );
    const lifetimeMasks = lifetimes.map((lifetime) => this.#lifetimePredecessors(lifetime, occurrences));
    if (lifetimeMasks.includes(null)) return false;
    const observed = occurrences.filter(({ at }) => at >= 0 && at !== LATER).sort((a, b) => a.at - b.at);
    const predecessors = occurrences.map(({ placed, position, end }, own) => {
      let mask = lifetimeMasks.reduce((all, one) => all | (one?.[own] ?? 0n), 0n);
      for (const [index, other] of occurrences.entries()) {
        if (other.position === position) {
          if (other.end === 'send' && end === 'receipt') mask |= 1n << BigInt(index);
          continue;
        }
        if (this.order.isOrderedPair(other.placed.message, placed.message))
          if (this.#orderedPairApplies(other.placed, placed, executed)) mask |= 1n << BigInt(index);
        const isBefore = other.position < position;
        const constraints = isBefore
          ? this.order.between(other.placed, placed)
          : this.order.against(placed, other.placed);
        if ((constraints & pairBit(other.end, end)) !== 0) mask |= 1n << BigInt(index);
      }
      return mask;
    });
    const criticals = scopesOf(executed, 'critical');
    const maskOf = (outer: Scope): bigint =>
      occurrences.reduce(
        (mask, { placed }, index) => (isInside(placed.scope, outer) ? mask | (1n << BigInt(index)) : mask),
        0n,
      );
    const members = [...criticals].map((critical) => ({ critical, mask: maskOf(critical) }));
    const isBlocked = (index: number, done: bigint): boolean =>
      members.some(({ critical, mask }) => {
        const isOpen = (done & mask) !== 0n && (done & mask) !== mask;
        const scope = occurrences[index]?.placed.scope;
        if (!isOpen || scope === undefined || isInside(scope, critical)) return false;
        const { relation, role } = commonScope(scope, critical);
        // A critical fragment does not block other concurrent loops.
        return relation === 'none' && role.kind !== 'concurrent';
      });
    // A guard is evaluated on the first event of its branch.
    const guarded = [...scopesOf(executed, 'guarded')].map((scope) => ({ scope, mask: maskOf(scope) }));
    const violatesGuard = (index: number, done: bigint, hasObservedLeft: boolean): boolean => {
      const observation = occurrences[index]?.placed.observation;
      const event = observation?.event;
      const isEntered = (mask: bigint): boolean => (mask & done) === 0n && (mask & (1n << BigInt(index))) !== 0n;
      // The unobserved send of a pending message never enters a guarded branch ahead of an observed event.
      if (observation === UNOBSERVED_SEND && hasObservedLeft) return guarded.some(({ mask }) => isEntered(mask));
      return event !== undefined && guarded.some(({ scope, mask }) => isEntered(mask) && !this.#isTrue(scope, event));
    };
    const indexOf = new Map(occurrences.map((occurrence, index) => [occurrence, index]));
    const all = (1n << BigInt(occurrences.length)) - 1n;
    const deadEnds = new Set<bigint>();
    const extend = (done: bigint, next: number): boolean => {
      if (done === all) return true;
      if (deadEnds.has(done)) return false;
      const nextObserved = observed[next];
      const mayHappen = (index: number): boolean =>
        (done & (1n << BigInt(index))) === 0n &&
        ((predecessors[index] ?? 0n) & ~done) === 0n &&
        !isBlocked(index, done) &&
        !violatesGuard(index, done, nextObserved !== undefined);
      const isInstantaneous =
        nextObserved !== undefined &&
        observed[next - 1]?.position === nextObserved.position &&
        observed[next - 1]?.at === nextObserved.at;
      for (const [index, { at }] of occurrences.entries()) {
        const isNext = nextObserved !== undefined && indexOf.get(nextObserved) === index;
        // Nothing can happen between the send and receipt of an instantaneous event.
        if (isInstantaneous && !isNext) continue;
        // Pending occurrences follow all observed ones.
        if (!isNext && !(at === UNOBSERVED || (at === LATER && nextObserved === undefined))) continue;
        if (mayHappen(index) && extend(done | (1n << BigInt(index)), next + (isNext ? 1 : 0))) return true;
      }
      deadEnds.add(done);
      return false;
    };
    return extend(0n, 0);
  }
}

/**
 * A message of an execution. `observation` is null if it is pending. `cut` is the interrupted critical fragment that
 * omits it, if any.
 */
interface ExecutedMessage extends ScopedMessage {
  readonly observation: Observation | null;
  readonly cut: Scope | null;
}

interface MessageEnd {
  readonly executed: ExecutedMessage;
  readonly end: End;
}

/** A send or receipt. `position` is the message's index in the execution, and `at` is the position in the trace. */
interface Occurrence {
  readonly placed: ExecutedMessage;
  readonly position: number;
  readonly end: End;
  readonly at: number;
}

/** The extent of one incarnation of a participant: an iteration, or null for the entire run. */
type LifetimeScope = Scope | ExecutedMessage | null;

const lifetimeScopeOf = (executed: ExecutedMessage, renewed: boolean): LifetimeScope =>
  renewed ? iterationOf(executed) : null;

const isEndOf = (candidate: Occurrence | undefined, message: number | null, end: End): boolean =>
  candidate?.placed.message === message && candidate.end === end;

type Sequence = Extract<Node, { kind: 'seq' }>;
type Loop = Extract<Node, { kind: 'loop' }>;
type Concurrent = Extract<Node, { kind: 'concurrent' }>;

/**
 * The continuations of the search: `then` normally, and `leave` after a break. `future` is a bit mask of the messages
 * that can still occur.
 */
interface Path {
  readonly future: number;
  readonly then: Continue;
  readonly leave: Continue;
  /** The critical fragment whose body may be interrupted by an option. */
  readonly cut: Scope | null;
  /** The iteration belongs to another instance, so only its messages without a key are visible. */
  readonly isForOtherInstance?: boolean;
  /** In such an iteration, the current node is nested in a keyed call that did happen. */
  readonly isCalled?: boolean;
}

/** For each outermost keyed call, a bit mask of the call and the messages nested in it. */
function callsWithKey({ messages }: Contract): readonly number[] {
  const addNested = (calls: number): number =>
    messages.reduce((inside, { index, replyOf, match }) => {
      const call = replyOf ?? (match.inside.kind === 'caller' ? match.inside.call : null);
      return call !== null && (calls & (1 << call)) !== 0 ? inside | (1 << index) : inside;
    }, calls);
  const closureOf = (calls: number): number => (addNested(calls) === calls ? calls : closureOf(addNested(calls)));
  const all = messages.filter(({ keyed }) => keyed).map(({ index }) => ({ index, inside: closureOf(1 << index) }));
  const isInOther = (own: number): boolean =>
    all.some(({ index, inside }) => index !== own && (inside & (1 << own)) !== 0);
  return all.filter(({ index }) => !isInOther(index)).map(({ inside }) => inside);
}

const ITERATIONS = { kind: 'iterations' } as const;
const CONCURRENT = { kind: 'concurrent' } as const;

function momentOf({ observation }: { readonly observation: Observation | null }, end: End): number {
  return observation === null ? LATER : observation.at[end];
}

/** Whether the known positions of two messages satisfy the constraints between them. */
function satisfiesConstraints(earlier: ExecutedMessage, later: ExecutedMessage, constraints: Constraints): boolean {
  if (constraints === NO_CONSTRAINTS) return true;
  if (earlier.cut !== null || later.cut !== null) return true;
  return PAIRS_OF_ENDS.every(([x, y]) => {
    if ((constraints & pairBit(x, y)) === 0) return true;
    const [a, b] = [momentOf(earlier, x), momentOf(later, y)];
    return a < 0 || b < 0 || a <= b;
  });
}

/** The position of an end. If it is unobserved, the position of the other end is used. */
function observedMoment(executed: ExecutedMessage, end: End): number {
  const at = momentOf(executed, end);
  return at === UNOBSERVED ? momentOf(executed, end === 'send' ? 'receipt' : 'send') : at;
}

/** The first observed position of a message, or infinity if it is pending. */
function firstMomentOf({ observation }: ExecutedMessage): number {
  return observation === null ? LATER : firstMoment(observation);
}

function lastMoment(executed: ExecutedMessage): number {
  return Math.max(...ENDS.map((end) => momentOf(executed, end)));
}

/** Whether the nth message of `ones` precedes the nth of `others`, for each compatible set of `each` values. */
function arePairwiseOrdered(ones: readonly ExecutedMessage[], others: readonly ExecutedMessage[]): boolean {
  const distinctScopes = (all: readonly ExecutedMessage[]): readonly Scope[] => {
    const distinct = new Map(all.map(({ scope }) => [JSON.stringify(valuesOf(scope)), scope]));
    return [...distinct.values()];
  };
  const at = (all: readonly ExecutedMessage[], scope: Scope): readonly ExecutedMessage[] =>
    all.filter((executed) => JSON.stringify(valuesOf(executed.scope)) === JSON.stringify(valuesOf(scope)));
  return distinctScopes(ones).every((one) =>
    distinctScopes(others).every((other) => {
      if (!haveCompatibleValues(one, other)) return true;
      const firsts = at(others, other)
        .map(firstMomentOf)
        .sort((a, b) => a - b);
      return ENDS.every((end) => {
        const moments = at(ones, one)
          .map((executed) => observedMoment(executed, end))
          .sort((a, b) => a - b);
        return moments.every((moment, index) => moment <= (firsts[index] ?? LATER));
      });
    }),
  );
}

/** Whether two scopes agree on every `each` parameter that they share. */
const haveCompatibleValues = (one: Scope, other: Scope): boolean =>
  valuesOf(one).every(([name, value]) =>
    valuesOf(other).every(([otherName, otherValue]) => name !== otherName || value === otherValue),
  );

/** The parameter values fixed by the enclosing `each` loops. */
function valuesOf(scope: Scope): readonly (readonly [string, string])[] {
  const values: (readonly [string, string])[] = [];
  for (let at: Scope | null = scope; at !== null; at = at.enclosing)
    if (at.role.kind === 'value') values.push([at.role.parameter, at.role.value]);
  return values;
}

function firstMoment({ at }: Observation): number {
  return at.send < 0 ? at.receipt : at.send;
}

/**
 * Whether an event has the scope's `each` values. A hypothetical event may have any value, including one already seen.
 */
function matchesValues({ event }: Observation, scope: Scope): boolean {
  if (event === undefined) return true;
  for (let at: Scope | null = scope; at !== null; at = at.enclosing)
    if (at.role.kind === 'value' && valueOf(event, at.role.parameter) !== at.role.value) return false;
  return true;
}

/** Whether an enclosing `each` loop fixes the parameter. */
function isForOneValue(scope: Scope, parameter: string): boolean {
  return valuesOf(scope).some(([name]) => name === parameter);
}

/** The event's value for a parameter. A hypothetical event gets a fresh value. */
function valueOf(event: TraceEvent | undefined, parameter: string): string {
  return event === undefined ? FRESH_VALUE : String(event.attributes?.[parameter]);
}
const FRESH_VALUE = 'a value of its own';

/**
 * The iteration of the innermost enclosing loop, or null outside loops. A single-message iteration is the message
 * itself.
 */
function iterationOf(executed: ExecutedMessage): Scope | ExecutedMessage | null {
  if (executed.scope.role.kind === 'iterations') return executed;
  for (let at: Scope | null = executed.scope; at !== null; at = at.enclosing)
    if (at.role.kind === 'first' || at.enclosing?.role.kind === 'iterations') return at;
  return null;
}

/** Evaluates a guard. The oracle supports only the form `attribute == "text"`. */
function isTrue(when: string | undefined, event: TraceEvent): boolean {
  const [, name = '', value] = /^(\w+) == "(\w+)"$/u.exec(when ?? '') ?? [];
  if (value === undefined) throw new Error(`The naive oracle does not support the guard ${when ?? '(missing)'}.`);
  return event.attributes?.[name] === value;
}
