import type { SourcedEvent } from '../../trace/index.ts';
import { decide, type Finding, type InstanceVerdict, type Outcome, type Violation } from '../../verdict/index.ts';
import { LimitExceeded } from '../algebra/terms.ts';
import { TAGS_MAX } from '../automaton/in-flight-tags.ts';
import { startsLate } from '../automaton/late-start.ts';
import { restartingMessages } from '../automaton/next-run.ts';
import { breaksRule } from '../automaton/run-state.ts';
import { baseOf, candidatesOf, unique, type Letter, type Machine } from '../automaton/step.ts';
import { checkValues, NO_FAULTS, withValueNotes } from './values/check-values.ts';
import type { ValueFaults } from './values/run-values.ts';
import { NO_CAST } from './members/nodes.ts';
import { wrongValues } from './iterations/wrong-values.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { hasFullKey, namesOneRun } from '../slicing/slices.ts';
import { withParallelHint } from '../violations/loop-hints.ts';
import { diagnoseRun, nextArrows } from './diagnosis.ts';
import { explainByNearMatch } from './near-match.ts';
import { Recovery } from './recovery.ts';
import { runSteps, countByArrow, runExcerpt, runTimeline } from './run-report.ts';
import { Run } from './run.ts';
import { withAssumedSend } from './send-search.ts';
import type { InstanceContext, TraceFacts } from './trace-facts.ts';

/** Maximum number of violations per run. The first decides the outcome, and the others help to diagnose it. */
export const VIOLATIONS_MAX = 50;

/** Maximum number of runs over all instances of a contract, so that an endless trace cannot fill the memory with verdicts. */
export const RUNS_MAX = 100_000;

type Report = (verdict: InstanceVerdict) => void;

/** Splits the letters of one instance into runs, and gives each run a verdict. */
export class InstanceMonitor {
  readonly #context: InstanceContext;
  readonly #machine: Machine;
  readonly #facts: TraceFacts;
  readonly #letters: readonly Letter[];
  readonly #recovery: Recovery;
  readonly #runsOnce: boolean;
  readonly #verdicts: InstanceVerdict[] = [];
  readonly #usedNearMatches = new Set<SourcedEvent>();
  /** Under `runs: once`, the letters without the full key that would start another run. */
  readonly #surplusStarts: Letter[] = [];
  /** Some event has carried the full key. */
  #isIdentified = false;
  /**
   * A run restarted before any event carried the full key. A later event may then be out of order only because it
   * belongs to the discarded start.
   */
  #hasRestarted = false;
  #lastKeyedPosition: number | undefined;

  #run: Run;
  /** The indexes of the current run's events that lack the full key. */
  readonly #uncorrelated = new Set<number>();
  #runHasFullKey = false;
  /** The range of the current run in `#letters`. */
  #runStart = 0;
  #runEnd = 0;

  constructor(context: InstanceContext, letters: readonly Letter[]) {
    const { machine, facts } = context;
    this.#context = context;
    this.#machine = machine;
    this.#facts = facts;
    this.#letters = letters;
    this.#runsOnce = machine.contract.runs === 'once';
    this.#recovery = new Recovery(machine, letters, facts.complete);
    this.#run = this.#newRun();
  }

  check(): InstanceVerdict[] {
    for (const letter of this.#letters) {
      if (letter.tag > TAGS_MAX) throw new LimitExceeded(`${TAGS_MAX} indistinguishable events in flight at once`);
      if (this.#isDoneBefore(letter)) {
        this.#reportSkipped(letter, false);
        continue;
      }
      if (this.#startsNextRun(letter)) {
        if (this.#runsOnce) this.#addSurplusStart(letter);
        else this.#finishRun(this.#facts.complete);
      }
      this.#checkRunLimit();
      this.#runEnd++;
      const isKeyed = this.#hasFullKey(letter.matchedEvent);
      if (this.#isClosed && !isKeyed) {
        if (this.#run.canStartWith(letter)) this.#addSurplusStart(letter);
        else this.#reportSkipped(letter, false);
        continue;
      }
      if (this.#isClosed && candidatesOf(letter).length > 0) {
        this.#run.markSurplus(letter);
        for (const { index } of this.#context.slice.events) this.#facts.accounted?.add(index);
        break;
      }
      if (!this.#feed(letter, isKeyed))
        return [...this.#verdicts, this.#undecided({ kind: 'begun-before', text: 'begun before the trace' })];
      const { violations, isEmpty } = this.#run;
      if (this.#facts.outcomeOnly === true && violations.length > 0)
        return [...this.#verdicts, this.#verdict('violates')];
      if (violations.length >= VIOLATIONS_MAX) break;
      // If the send and receipt of an `ends` event are separate letters, the run ends at the receipt.
      if (letter.matchedEvent.rules?.ends === true && letter.end !== 'send' && !isEmpty) this.#finishRun(true);
    }
    if (!this.#run.isEmpty || this.#verdicts.length === 0) this.#finishRun(this.#facts.complete);
    for (const letter of this.#surplusStarts) this.#reportSurplusRun(letter);
    return this.#verdicts;
  }

  /** The verdicts after a limit was exceeded. Violations found until then still count. */
  abort(finding: Finding): InstanceVerdict[] {
    this.#run.resolveMatches();
    const violations = this.#run.isEmpty ? [] : this.#diagnose(false);
    const last =
      violations.length === 0
        ? this.#undecided(finding)
        : this.#violates(violations, { reason: finding.text, finding });
    return [...this.#verdicts, last];
  }

  /** Passes the letter to the current run. Returns false if that run must have started before the trace. */
  #feed(letter: Letter, isKeyed: boolean): boolean {
    this.#isIdentified ||= isKeyed;
    const violationsBefore = this.#run.violations.length;
    let result = this.#run.step(withAssumedSend(letter), isKeyed);
    if (result === 'invalid-start' && this.#startsLate(letter))
      result = this.#run.stepOutOfOrder(withAssumedSend(letter), isKeyed);
    if (result === 'declined' || (result === 'ignored' && !isKeyed)) this.#reportSkipped(letter, result === 'declined');
    for (const index of this.#run.dropped.splice(0)) {
      this.#hasRestarted = true;
      this.#facts.onSkipped?.(index, { reason: 'dropped', canStart: true });
    }
    if (!isKeyed) this.#uncorrelated.add(letter.matchedEvent.index);
    // An ignored event still belongs to the run if it breaks a rule.
    else if (result !== 'ignored' || this.#run.violations.length > violationsBefore) this.#runHasFullKey = true;
    return result !== 'invalid-start';
  }

  /** Whether the start of the letter's own run is still to come, so that the run did not begin before the trace. */
  #startsLate(letter: Letter): boolean {
    const instance = {
      machine: this.#machine,
      complete: this.#facts.complete,
      isKeyed: this.#context.slice.key.size > 0,
      hasFullKey: this.#hasFullKey.bind(this),
    };
    return this.#verdicts.length === 0 && startsLate(instance, letter, this.#letters);
  }

  /** Whether the only run that `runs: once` allows has ended. */
  get #isClosed(): boolean {
    return this.#runsOnce && this.#verdicts.length > 0 && this.#run.isEmpty;
  }

  /**
   * Whether the instance is finished before this letter: its run is complete, and no later event has its full key. The
   * letter is then skipped, and ../correlation/ decides where it belongs.
   */
  #isDoneBefore(letter: Letter): boolean {
    if (this.#facts.onSkipped === undefined || this.#runsOnce || !this.#runHasFullKey || breaksRule(letter))
      return false;
    this.#lastKeyedPosition ??=
      this.#letters.findLast(({ matchedEvent }) => this.#hasFullKey(matchedEvent))?.position ?? Infinity;
    return letter.position > this.#lastKeyedPosition && this.#run.residual.isExhausted && this.#run.accepts;
  }

  /** A new run starts when an accepting run meets a first message of the diagram that it cannot consume itself. */
  #startsNextRun(letter: Letter): boolean {
    const run = this.#run;
    if (run.isEmpty || !run.accepts) return false;
    const probe: Letter =
      letter.mayBeginRun === true ? { ...letter, unobservedSends: new Map(), overtaking: new Map() } : letter;
    if (run.residual.allows(probe) || !run.canStartWith(letter)) return false;
    return run.residual.isExhausted || run.canStartWith(letter, this.#messagesEndingRun(letter));
  }

  /** The letter's messages that show that a complete run is over, although it could continue. */
  #messagesEndingRun(letter: Letter): readonly number[] {
    const machine = this.#machine;
    // Concurrent loops repeat forever, so their messages never show that.
    const messages = candidatesOf(letter).filter((message) => !machine.inConcurrentLoop.has(baseOf(machine, message)));
    if (!namesOneRun(this.#context.slice, machine.contract)) return messages;
    // An event without the key may start the run of another instance.
    return this.#hasFullKey(letter.matchedEvent) ? restartingMessages(machine, this.#run.residual.term, messages) : [];
  }

  #checkRunLimit(): void {
    const { left, max } = this.#facts.runs ?? { left: RUNS_MAX, max: RUNS_MAX };
    if (this.#run.isEmpty && this.#verdicts.length >= left) throw new LimitExceeded(`${max} runs`, 'runsMax');
  }

  #reportSkipped(letter: Letter, isDeclined: boolean): void {
    // If the send and the receipt are separate letters, the event is reported only once, at its send.
    if (this.#facts.onSkipped === undefined || letter.end === 'receive' || candidatesOf(letter).length === 0) return;
    const isUnidentified = !this.#isIdentified && !this.#hasRestarted;
    const canStart = this.#run.canStartWith(letter);
    // `within` makes the event a likely violation of this run. For example, if only one order is active, a second
    // "charge card" without an order ID can only be a repetition in that order.
    const isActive = this.#runHasFullKey && (isDeclined || (!canStart && !this.#run.accepts));
    const reason = isActive ? 'within' : isDeclined && isUnidentified ? 'unstarted' : 'past';
    this.#facts.onSkipped(letter.matchedEvent.index, { reason, canStart });
  }

  /**
   * Remembers a letter that would start a second run despite `runs: once`. A letter with the full key is left out,
   * because the run itself reports it as repeated.
   */
  #addSurplusStart(letter: Letter): void {
    if (this.#surplusStarts.length < VIOLATIONS_MAX && !this.#hasFullKey(letter.matchedEvent))
      this.#surplusStarts.push(letter);
  }

  /** Reports a run that breaks `runs: once`. The verdict is withdrawn later if another instance consumes the event. */
  #reportSurplusRun(letter: Letter): void {
    const { accounted, failed, anonymousRuns: anonymous } = this.#facts;
    const { contract } = this.#machine;
    const { index } = letter.matchedEvent;
    this.#checkRunLimit();
    this.#run.markSurplus(letter);
    accounted?.add(index);
    const verdict = this.#violates(this.#diagnose(false));
    const report: Report = (final) =>
      failed?.add(final, () => ({ contract, letters: [letter], mustComplete: true, isSurplus: true }));
    if (anonymous === undefined) report(verdict);
    if (anonymous?.addCandidate({ verdict, events: [index], report }) !== false) this.#verdicts.push(verdict);
    this.#run = this.#newRun();
  }

  /**
   * Gives the current run its verdict and starts a new run. `isComplete` is true if the trace is complete or an `ends`
   * event came; pending messages are then missing.
   */
  #finishRun(isComplete: boolean): void {
    const run = this.#run;
    run.resolveMatches();
    if (this.#facts.outcomeOnly === true && !run.accepts)
      this.#verdicts.push(this.#verdict(isComplete || run.violations.length > 0 ? 'violates' : 'incomplete'));
    else {
      const verdict = this.#finalVerdict(isComplete);
      this.#publish(verdict, this.#alignmentReport(verdict.outcome, isComplete));
      this.#runStart = this.#runEnd;
      this.#uncorrelated.clear();
      this.#runHasFullKey = false;
    }
    this.#run = this.#newRun();
  }

  #finalVerdict(isComplete: boolean): InstanceVerdict {
    const run = this.#run;
    const violations = this.#diagnose(isComplete);
    const { notes, ...values } = violations.length === 0 ? this.#checkValues() : NO_FAULTS;
    if (violations.length === 0) violations.push(...this.#wrongValues(), ...values.violations);
    if (violations.length > 0) return this.#violates(violations);
    if (run.accepts) return this.#verdict('conforms', withValueNotes({}, notes));
    const expected = nextArrows(this.#machine, run).arrows;
    return this.#verdict('incomplete', withValueNotes({ expected, excerpt: runExcerpt(this.#context, run) }, notes));
  }

  #checkValues(): ValueFaults {
    const contract = this.#facts.unexpanded;
    if (contract?.values === undefined) return NO_FAULTS;
    const { assigned } = this.#run;
    const events = unique(this.#letters.slice(this.#runStart, this.#runEnd).map(({ matchedEvent }) => matchedEvent));
    const consumed = events.flatMap((event) => {
      const message = assigned.get(event.index);
      return message === undefined
        ? []
        : { event, message: this.#machine.originals?.get(message) ?? message, cast: NO_CAST };
    });
    return checkValues(contract, consumed);
  }

  #wrongValues(): Violation[] {
    const contract = this.#facts.unexpanded;
    if (contract?.placeholders === undefined) return [];
    return wrongValues(contract, {
      letters: this.#letters.slice(this.#runStart, this.#runEnd),
      assigned: this.#run.assigned,
      originals: this.#machine.originals,
      isOwn: (event) => this.#hasFullKey(event),
      isFinished: this.#run.accepts,
    });
  }

  /**
   * Records the verdict of a run. If it is not the instance's first run and has no event with the full key, its events
   * may belong to another instance, so it becomes a candidate in `AnonymousRuns` until all instances are checked.
   */
  #publish(verdict: InstanceVerdict, report: Report): void {
    const { anonymousRuns: anonymous } = this.#facts;
    const events = [...this.#run.assigned.keys()].filter((index) => this.#uncorrelated.has(index));
    const isAnonymous = this.#facts.isAnonymous === true || (this.#verdicts.length > 0 && !this.#runHasFullKey);
    if (isAnonymous && events.length > 0 && anonymous !== undefined) {
      if (anonymous.addCandidate({ verdict, events, report })) this.#verdicts.push(verdict);
      return;
    }
    this.#verdicts.push(verdict);
    anonymous?.markConsumed(events);
    let isIdentified = false;
    for (const index of this.#run.assigned.keys()) {
      if (this.#uncorrelated.has(index)) this.#facts.onConsumed?.({ index, isIdentified });
      else isIdentified = true;
    }
    report(verdict);
  }

  /** Returns the function that queues the current run for alignment. */
  #alignmentReport(outcome: Outcome, isComplete: boolean): Report {
    const { failed, unfinished } = this.#facts;
    const { violations, isSurplus, assigned, rejected } = this.#run;
    const collector = outcome === 'violates' ? failed : outcome === 'incomplete' ? unfinished : undefined;
    const stoppedEarly = isSurplus || violations.length >= VIOLATIONS_MAX;
    const [start, end] = [this.#runStart, stoppedEarly ? this.#letters.length : this.#runEnd];
    // If the run is correct so far, the suggested fix only appends messages. It does not reinterpret the events as the
    // start of another branch.
    const isValidPrefix = outcome === 'incomplete' || (outcome === 'violates' && violations.length === 0);
    // Leaves out the events that this run skipped and that lack the full key. They may belong to another instance, so
    // the suggested fix (the alignment) must not propose removing them.
    const belongsToRun = ({ matchedEvent }: Letter): boolean =>
      assigned.has(matchedEvent.index) || rejected.has(matchedEvent.index) || this.#hasFullKey(matchedEvent);
    return (verdict) =>
      collector?.add(verdict, () => ({
        contract: this.#machine.contract,
        letters: this.#letters.slice(start, end).filter(belongsToRun),
        // If letters follow, they belong to a later run, so this run had to be complete.
        mustComplete: isComplete || isValidPrefix || end < this.#letters.length,
        isValidPrefix,
        isSurplus,
      }));
  }

  #diagnose(isComplete: boolean): Violation[] {
    const violations = diagnoseRun(this.#context, this.#run, isComplete);
    const explained = violations.map((one) => explainByNearMatch(this.#context, one, this.#usedNearMatches));
    const { unexpanded, conformsInParallel, outcomeOnly } = this.#facts;
    if (unexpanded === undefined || conformsInParallel === undefined || outcomeOnly === true) return explained;
    return withParallelHint(unexpanded, explained, conformsInParallel);
  }

  #violates(violations: Violation[], details?: Partial<InstanceVerdict>): InstanceVerdict {
    const excerpt = runExcerpt(this.#context, this.#run, violations[0]);
    return this.#verdict('violates', { ...details, violations, excerpt });
  }

  #undecided(finding: Finding): InstanceVerdict {
    const decision = decide([finding]);
    return this.#verdict(decision.outcome, { ...decision, excerpt: runExcerpt(this.#context, this.#run) });
  }

  /** Builds the verdict of the current run, and marks its events as accounted for. */
  #verdict(outcome: Outcome, details?: Partial<InstanceVerdict>): InstanceVerdict {
    const { assigned, rejected } = this.#run;
    for (const index of [...assigned.keys(), ...rejected]) this.#facts.accounted?.add(index);
    for (const index of rejected) if (!this.#uncorrelated.has(index)) this.#facts.rejected?.add(index);
    this.#facts.runEvents?.set(this.#verdicts.length + 1, { assigned, rejected, originals: this.#machine.originals });
    const verdict: InstanceVerdict = {
      key: Object.fromEntries(this.#context.slice.key),
      run: this.#verdicts.length + 1,
      outcome,
      events: assigned.size,
      violations: [],
      expected: [],
      excerpt: [],
      taken: countByArrow(this.#machine, this.#run.counts),
      ...(this.#machine.contract.rules && {
        steps: runSteps(this.#context, this.#run, this.#letters.slice(this.#runStart, this.#runEnd)),
      }),
      ...details,
    };
    if (this.#facts.timelines !== true || this.#facts.outcomeOnly === true) return verdict;
    const events = unique(this.#letters.slice(this.#runStart, this.#runEnd).map(({ matchedEvent }) => matchedEvent));
    return { ...verdict, timeline: runTimeline(this.#context, this.#run, events, verdict.violations[0]) };
  }

  #hasFullKey(event: MatchedEvent): boolean {
    return hasFullKey(this.#context.slice, event);
  }

  #newRun(): Run {
    return new Run(this.#machine, this.#recovery, this.#facts);
  }
}
