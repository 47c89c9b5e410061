import type { Violation } from '../../verdict/index.ts';
import { isReceipt, messageOf } from '../algebra/occurrence.ts';
import { FAIL } from '../algebra/terms.ts';
import { baseOf, candidatesOf, stepTerm, type Letter, type Machine } from '../automaton/step.ts';
import { callOfReply } from '../matching/reply-limits.ts';
import { statusFits } from '../matching/status.ts';
import {
  repeatedWriteText,
  excessAttemptText,
  errorReplyText,
  forbiddenText,
  guardText,
  notLostText,
  duplicateReplyText,
  type WrongCallReason,
} from '../violations/messages.ts';
import { observationOf, type RunContext } from './constraint-step.ts';
import { arrowsOf } from './message-lookup.ts';
import { transitionsOf, type Recovery, type Transition } from './recovery.ts';
import { Residual } from './residual.ts';
import { stepAfterUnobservedSends } from './send-search.ts';
import type { RunFacts } from './trace-facts.ts';
import { ViolationLog } from './violation-log.ts';

/**
 * How a run handled a letter.
 * - `ignored`: the event belongs to another instance or an earlier run.
 * - `declined`: the event lacks the full key and is out of order here, so another instance may consume it.
 * - `invalid-start`: it is the run's first event, and the diagram cannot start with it.
 */
type StepResult = 'consumed' | 'violation' | 'ignored' | 'declined' | 'invalid-start';

/** One pass of an instance through the diagram. Decides whether to consume, skip or report each letter. */
export class Run {
  readonly #context: RunContext;
  readonly #machine: Machine;
  readonly #recovery: Recovery;
  readonly log: ViolationLog;
  /** The indexes of the events that were reported as surplus instead of being consumed. */
  readonly rejected = new Set<number>();
  /** The indexes of the consumed events that a restart discarded. */
  readonly dropped: number[] = [];
  /** The indexes of the events that were left to other instances. */
  readonly #skipped = new Set<number>();
  /** The position of each consumed event, by index. Recorded only if the contract has preconditions. */
  readonly #positions = new Map<number, number>();
  #residual: Residual;
  /** How many indistinguishable child events each call has had, by its index and their messages. */
  #childCounts: Map<string, number> | null = null;
  #hasConsumedFullKey = false;
  /** The run breaks `runs: once`, so its pending messages are not reported as missing. */
  isSurplus = false;

  constructor(machine: Machine, recovery: Recovery, facts: RunFacts) {
    this.#context = { machine, letters: recovery.index, facts };
    this.#machine = machine;
    this.#recovery = recovery;
    this.#residual = new Residual(this.#context);
    this.log = new ViolationLog(this.#context, () => this.#expectedArrows());
  }

  get residual(): Residual {
    return this.#residual;
  }

  get violations(): readonly Violation[] {
    return this.log.violations;
  }

  get counts(): ReadonlyMap<number, number> {
    return this.#residual.counts;
  }

  get assigned(): ReadonlyMap<number, number> {
    return this.#residual.assigned;
  }

  get isEmpty(): boolean {
    return this.counts.size === 0 && this.violations.length === 0;
  }

  /** An arrow was consumed or violated. Breaking only a rule of the binding does not start a run. */
  get hasStarted(): boolean {
    return this.counts.size > 0 || this.violations.some(({ arrow }) => arrow !== null);
  }

  get accepts(): boolean {
    return this.#machine.deriver.accepts(this.#residual.term);
  }

  /** Processes the next letter of the instance. */
  step(letter: Letter, hasFullKey: boolean): StepResult {
    const { index, messages, call } = letter.matchedEvent;
    if (this.rejected.has(index)) return 'ignored';
    if (letter.end !== 'receive') this.#checkRules(letter, hasFullKey);
    // A surplus call and its reply are one violation, not two.
    if (this.#context.letters.isOrRepliesTo(letter, this.rejected)) {
      this.rejected.add(index);
      return 'ignored';
    }
    const candidates = candidatesOf(letter);
    if (candidates.length === 0 || (!hasFullKey && this.#isPartOf(letter, this.#skipped))) return 'ignored';
    const allowed = transitionsOf(this.#machine, this.#residual.term, letter, candidates);
    const [first] = allowed;
    if (first === undefined)
      return (
        this.#decline(letter, hasFullKey) ??
        this.#consumeAgainstGuard(letter, hasFullKey) ??
        this.#consumeAgainstConstraint(letter, hasFullKey) ??
        this.#consumeForOtherCall(letter, hasFullKey) ??
        this.#consumeOutOfOrder(letter, hasFullKey)
      );
    if (messages.length === 0 && letter.end !== 'receive') this.#reportMismatch(letter, first.message, allowed);
    if (call !== undefined && letter.end !== 'receive') this.#checkCall(letter, first.message, call);
    const { message, violations } = this.#residual.advance(letter, allowed, first.message);
    this.log.addConstraints(violations);
    this.#count(letter, message, hasFullKey);
    this.#residual.resolveIfUnambiguous();
    return 'consumed';
  }

  /** Processes a letter that belongs to this run, although the diagram does not allow it now. */
  stepOutOfOrder(letter: Letter, hasFullKey: boolean): StepResult {
    return this.#consumeAfterUnobservedSends(letter, hasFullKey) ? 'consumed' : this.#recover(letter, hasFullKey);
  }

  /** Decides, at the end of the run, which message each ambiguous event counts as. */
  resolveMatches(): void {
    this.#residual.resolve();
  }

  /** Reports the letter as the start of a run that `runs: once` forbids. */
  markSurplus(letter: Letter): void {
    const [message] = candidatesOf(letter);
    this.isSurplus = true;
    if (message !== undefined) this.log.addSurplus(letter, 'repeated', message);
  }

  /** Whether a new run can start with this letter, consumed as one of `messages`. */
  canStartWith(letter: Letter, messages = candidatesOf(letter)): boolean {
    const { initial } = this.#machine;
    if (messages.some((message) => stepTerm(this.#machine, initial, message, letter) !== FAIL)) return true;
    return letter.mayBeginRun === true && stepAfterUnobservedSends(this.#context, initial, letter, messages) !== null;
  }

  /** The position of the first event consumed as this message. Available only if the contract has preconditions. */
  firstPositionOf(message: number): number | undefined {
    let first: number | undefined;
    for (const [index, position] of this.#positions)
      if (this.assigned.get(index) === message && (first === undefined || position < first)) first = position;
    return first;
  }

  /**
   * The arrows that may come next. If no message of the instance is ever in flight, only the arrows that can be both
   * sent and received now are listed, provided that there are any.
   */
  #expectedArrows(): number[] {
    const { machine, letters, facts } = this.#context;
    if (facts.outcomeOnly === true) return [];
    const { term } = this.#residual;
    const enabled = machine.deriver.enabled(term);
    const canDeliver = (message: number): boolean => stepTerm(machine, term, message, { end: 'both', tag: 0 }) !== FAIL;
    const preferred = letters.areInstantaneous
      ? enabled.filter((end) => isReceipt(end) || canDeliver(messageOf(end)))
      : [];
    return arrowsOf(machine, (preferred.length === 0 ? enabled : preferred).map(messageOf));
  }

  /** Reports the rules of the binding that the event breaks, whichever message it matches. */
  #checkRules(letter: Letter, hasFullKey: boolean): void {
    const { rules, sourced } = letter.matchedEvent;
    if (rules === undefined) return;
    const { contract } = this.#machine;
    for (const rule of rules.forbidden) this.log.addRule(letter, 'forbidden', null, forbiddenText(contract, rule));
    for (const message of rules.failed)
      this.log.addRule(letter, 'wrong-status', message, errorReplyText(contract, message, sourced.event));
    if (rules.second !== null && (hasFullKey || this.#isPartOf(letter, this.assigned)))
      this.log.addRule(letter, 'repeated', rules.second, duplicateReplyText(contract, rules.second));
    const { excess, repeatedWrite: write } = rules;
    if ((excess === null && write?.isCertain !== true) || !(hasFullKey || this.#residual.allows(letter))) return;
    if (excess !== null) this.log.addRetryRule(letter, excess, excessAttemptText(contract, excess, rules));
    if (write?.isCertain === true) this.log.addRetryRule(letter, write.message, repeatedWriteText(contract, write));
  }

  /** The event is in order, but it has the wrong status, or it was received although it must be lost. */
  #reportMismatch(letter: Letter, message: number, allowed: readonly Transition[]): void {
    const { contract } = this.#machine;
    const alternatives = allowed.map((transition) => transition.message);
    if (contract.messages[message]?.receipt !== 'never') this.log.addWrongStatus(letter, message, alternatives);
    else this.log.addRule(letter, 'unexpected', message, notLostText(contract, message));
  }

  /** Checks that the call which the event replies to, or is nested in, belongs to this run and still expects it. */
  #checkCall(letter: Letter, message: number, call: number): void {
    const problem = this.#findCallProblem(letter, message, call);
    if (problem !== null) this.log.addWrongCall(letter, message, problem, this.#context.facts.eventAt?.(call));
  }

  #findCallProblem(letter: Letter, message: number, call: number): WrongCallReason | null {
    const { matchedEvent, end } = letter;
    const { nestedCalls: nesting, originals } = this.#machine;
    if (nesting.isOfStanding(message)) return null;
    if (!this.#context.letters.hasEvent(call)) return 'other-instance';
    if (this.#context.facts.order != null || this.rejected.has(call)) return null;
    if (!this.assigned.has(call)) return nesting.isAfterCall(message) ? 'other-run' : null;
    if (matchedEvent.sourced.event.kind === 'reply') return null;
    // The remaining tests are skipped if an `each` loop was expanded, because `NestedCalls` does not know the calls of
    // the copied messages.
    if (originals !== undefined && originals.size > 0) return null;
    // An event after the reply to its enclosing call is too late, unless only its receipt was recorded: it may then
    // have been sent before the reply.
    const isAfterReply = matchedEvent.isLate === true && end !== 'only-receive' && nesting.isBeforeAnswer(message);
    if (isAfterReply && !this.log.wasOvertaken(message)) return 'answered';
    const most = nesting.most(candidatesOf(letter));
    if (most === Infinity) return null;
    const name = `${call} ${candidatesOf(letter).join()}`;
    const count = (this.#childCounts?.get(name) ?? 0) + 1;
    (this.#childCounts ??= new Map<string, number>()).set(name, count);
    return count > most ? 'served' : null;
  }

  /** Whether the letter is the receipt of one of these events, replies to one, or is nested in one. */
  #isPartOf(letter: Letter, events: Pick<ReadonlySet<number>, 'has' | 'size'>): boolean {
    const { call } = letter.matchedEvent;
    return (call !== undefined && events.has(call)) || this.#context.letters.isOrRepliesTo(letter, events);
  }

  /** Skips an event without the full key, as long as another instance may consume it. */
  #decline(letter: Letter, hasFullKey: boolean): StepResult | null {
    const { index } = letter.matchedEvent;
    const mayDecline = !hasFullKey && this.#context.facts.mayDecline?.(index) === true;
    if (!mayDecline || this.#isPartOf(letter, this.assigned)) return null;
    const result = this.#restartOrSkip(letter);
    if (result !== null) return result;
    this.#skipped.add(index);
    return 'declined';
  }

  /**
   * Handles a repeat of an event that several instances share, such as "create deployment". If no event has had the
   * full key yet and the letter can start a run, the run restarts with it. Otherwise the letter is skipped if its
   * message was already consumed and cannot repeat. Returns null if neither applies.
   */
  #restartOrSkip(letter: Letter): StepResult | null {
    if (!this.#hasConsumedFullKey && this.counts.size > 0 && this.canStartWith(letter)) {
      this.dropped.push(...this.assigned.keys());
      this.#residual = new Residual(this.#context);
      this.#positions.clear();
      this.#childCounts = null;
      return this.step(letter, false);
    }
    const messages = candidatesOf(letter).map((message) => baseOf(this.#machine, message));
    if (!messages.every((message) => this.counts.has(message) && !this.#machine.recurring.has(message))) return null;
    this.#skipped.add(letter.matchedEvent.index);
    return 'ignored';
  }

  /** Handles an event that would enter a branch whose guard is false for it. */
  #consumeAgainstGuard(letter: Letter, hasFullKey: boolean): StepResult | null {
    const denied = transitionsOf(this.#machine, this.#residual.term, letter, letter.matchedEvent.rules?.denied ?? []);
    const [first] = denied;
    if (first === undefined || letter.end === 'receive') return null;
    if (this.#consumeAfterUnobservedSends(letter, hasFullKey)) return 'consumed';
    this.log.addRule(letter, 'wrong-branch', first.message, guardText(this.#machine.contract, first.message));
    this.#residual.advanceAgainstGuard(letter, denied, first.message);
    this.#observeAndCount(letter, first.message, hasFullKey);
    this.#residual.resolveIfUnambiguous();
    return 'violation';
  }

  /** Handles an event whose message was removed from the term by an `ordered` pair or a participant's destruction. */
  #consumeAgainstConstraint(letter: Letter, hasFullKey: boolean): StepResult | null {
    const { constraints, term } = this.#residual;
    if (constraints === null) return null;
    const candidates = candidatesOf(letter);
    const late = candidates.find((message) => constraints.isTooLate(observationOf(this.#machine, letter, message)));
    if (late !== undefined) {
      this.#observeAndCount(letter, late, hasFullKey);
      return 'violation';
    }
    const remaining = this.#machine.deriver.alphabet(term);
    for (const message of candidates) {
      const observation = observationOf(this.#machine, letter, message);
      const removed = observation.occurrences.filter((occurrence) => !remaining.has(occurrence));
      const violations = constraints.lifetimes.checkDestroyed({ ...observation, occurrences: removed });
      if (violations.length === 0) continue;
      this.log.addConstraints(violations);
      this.#count(letter, message, hasFullKey);
      return 'violation';
    }
    return null;
  }

  /**
   * Handles a reply whose status is drawn only for another arrow of the same request. If a request gets `401` again
   * after a challenge, its second reply has the wrong status; the first reply was not repeated.
   */
  #consumeForOtherCall(letter: Letter, hasFullKey: boolean): StepResult | null {
    const { matchedEvent } = letter;
    const [{ event }, { messages }] = [matchedEvent.sourced, this.#machine.contract];
    const call = event.replyTo === undefined ? undefined : this.assigned.get(matchedEvent.call ?? -1);
    if (letter.end !== 'both' || call === undefined || matchedEvent.messages.length === 0) return null;
    const replies = messages.filter((message) => callOfReply(message) === call);
    if (replies.some(({ match }) => statusFits(match, event))) return null;
    const wrongStatus = replies.map(({ index }) => index);
    const [first] = transitionsOf(this.#machine, this.#residual.term, letter, wrongStatus);
    if (first === undefined) return null;
    this.log.addWrongStatus(letter, first.message, wrongStatus);
    this.#residual.jumpTo(first.next);
    this.#observeAndCount(letter, first.message, hasFullKey);
    return 'violation';
  }

  #consumeOutOfOrder(letter: Letter, hasFullKey: boolean): StepResult {
    const { facts } = this.#context;
    const result = hasFullKey ? null : this.#restartOrSkip(letter);
    if (result !== null) return result;
    // A reply with several possible calls may belong to the call of another instance.
    const { answers: calls = [], index } = letter.matchedEvent;
    if (!hasFullKey && calls.length > 1 && facts.mayDecline?.(index) !== false) return 'ignored';
    if (!this.hasStarted && !facts.begun) return 'invalid-start';
    return this.stepOutOfOrder(letter, hasFullKey);
  }

  #consumeAfterUnobservedSends(letter: Letter, hasFullKey: boolean): boolean {
    const transition = stepAfterUnobservedSends(this.#context, this.#residual.term, letter);
    if (transition === null) return false;
    this.#residual.jumpTo(transition.next);
    this.#observeAndCount(letter, transition.message, hasFullKey);
    return true;
  }

  /** Either rejects the event or consumes it regardless of order, whichever causes fewer violations. */
  #recover(letter: Letter, hasFullKey: boolean): StepResult {
    if (this.#context.facts.outcomeOnly === true) return this.#reject(letter);
    const state = { term: this.#residual.term, consumed: new Set(this.counts.keys()), rejected: this.rejected };
    const step = this.#recovery.choose(letter, state);
    if (step === null) return this.#reject(letter);
    this.log.addForcedStep(letter, step);
    this.#residual.advanceByForce(step.next, (term) => this.#recovery.forceAs(term, step.message, letter));
    this.#observeAndCount(letter, step.message, hasFullKey);
    this.#residual.resolveIfUnambiguous();
    return 'violation';
  }

  #reject(letter: Letter): StepResult {
    const [message] = candidatesOf(letter);
    if (message === undefined) throw new Error('A letter without candidates is ignored before error recovery.');
    this.rejected.add(letter.matchedEvent.index);
    this.log.addSurplus(letter, this.counts.has(baseOf(this.#machine, message)) ? 'repeated' : 'unexpected', message);
    return 'violation';
  }

  #observeAndCount(letter: Letter, message: number, hasFullKey: boolean): void {
    this.log.addConstraints(this.#residual.constraints?.observe(observationOf(this.#machine, letter, message)) ?? []);
    this.#count(letter, message, hasFullKey);
  }

  #count(letter: Letter, consumedAs: number, hasFullKey: boolean): void {
    const { counts, assigned } = this.#residual;
    const message = baseOf(this.#machine, consumedAs);
    this.#hasConsumedFullKey ||= hasFullKey;
    assigned.set(letter.matchedEvent.index, message);
    if (letter.end === 'receive') return;
    counts.set(message, (counts.get(message) ?? 0) + 1);
    if (this.#machine.contract.standing.length > 0) this.#positions.set(letter.matchedEvent.index, letter.position);
  }
}
