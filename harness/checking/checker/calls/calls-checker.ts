/** Finds the runs of a diagram in recorded calls, and collects their results. */
import { NEEDS_REVIEW, rankOfPath, type Contract } from '../../../diagrams/contract/index.ts';
import type { CallsFacts } from '../../../traces/trace/index.ts';
import { getOrCompute } from '../../../base/collections/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { statusFits } from '../matching/status.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import type { CallArrow } from './arrows.ts';
import { isRelay } from './call-fit.ts';
import { callsIn, hasBody, hasFailed, type CallNode } from './call-tree.ts';
import { RunChecker, type CheckedRun, type Monitor } from './check-run.ts';
import { CallDiagram, type Entry } from './diagram.ts';
import { addDiagramFacts, addFact, addWarning } from './facts.ts';
import { describesBetter, descriptionOf, type Description } from './paths/alternatives.ts';
import { Readings, type Reading } from './readings.ts';
import { unappliedRules } from './rules.ts';
import { RunResults } from './run-results.ts';
import { StaleNames } from './stale-names.ts';
import { runOf } from './steps.ts';
import { TestSelection } from './test-selection.ts';
import { timedRunOf, type TimedRun } from './timings.ts';

/** The conditions under which a run counts. They can be decided only after the last test. */
interface Conditions {
  /** This reading must be chosen, and none of the readings in `unless`, which have checked these calls already. */
  readonly reading: Reading | undefined;
  readonly unless: readonly Reading[];
  /**
   * For a violation in an inner layer that undrawn code called: its arrow. Another caller may use a function in another
   * way, so the violation counts only if no run takes this arrow as drawn.
   */
  readonly disputed: number | null | undefined;
}

/** The results of the runs with the same conditions. */
interface Bucket extends Conditions {
  readonly results: RunResults;
  readonly timed: TimedRun[];
}

/** A checked run, before it is compared with the other diagrams. */
export interface FoundRun {
  readonly checked: CheckedRun;
  readonly description: Description;
  /** The call at which it begins, and the outermost call around that. */
  readonly node: CallNode;
  readonly root: CallNode;
  readonly conditions: Conditions;
  /** Another entry of the same diagram describes it better. */
  readonly isElsewhere: boolean;
  /** It may have begun in the middle of its participant. */
  readonly isPartial?: boolean;
}

type Begun = Pick<FoundRun, 'checked' | 'description' | 'isElsewhere' | 'isPartial'> & { readonly reading?: Reading };

/** A call, and its place among the calls around it. */
interface Visit {
  readonly node: CallNode;
  /** The participant that is executing, and how many of its own calls enclose this one. */
  readonly owner: number | undefined;
  readonly depth: number;
  /** An enclosing call ended with an error, or its run stopped with one. */
  readonly isInFailure: boolean;
}

/** How far below a participant's outermost function a prose entry is looked for, as in `main()` and `run_import()`. */
const ENTRY_DEPTH_MAX = 2;

/** All runs in a call whose recording was cut are inconclusive, and it may have 100,000. */
const CUT_RUNS_MAX = 100;

/** Planted faults check one diagram against one source hundreds of times. */
const diagramsOf = perContract(() => new Map<CallsFacts, CallDiagram>());

/** Checks the calls of any number of tests against one diagram. */
export class CallsChecker {
  readonly diagram: CallDiagram;
  readonly #runs: RunChecker;
  readonly #tests: TestSelection;
  readonly #stale: StaleNames;
  readonly #readings: Readings;
  readonly #listsAll: boolean;
  readonly #buckets = new Map<string, Bucket>();
  readonly #guessed = new Set<CallArrow>();
  #hasRun = false;
  #hasFunctions = false;
  #keepsTimings = false;

  constructor(contract: Contract, facts: CallsFacts, monitor: Monitor, listsAll = false) {
    this.diagram = getOrCompute(diagramsOf(contract), facts, () => new CallDiagram(contract, facts));
    this.#runs = new RunChecker(this.diagram, monitor);
    this.#tests = new TestSelection(contract.tests);
    this.#stale = new StaleNames(this.diagram);
    this.#readings = new Readings(this.diagram);
    this.#listsAll = listsAll;
  }

  /** Whether the diagram is about functions, and not only about requests and queries. */
  get isAboutCode(): boolean {
    return this.#hasFunctions || this.#stale.violations([]).length > 0;
  }

  /** Checks the runs inside one outermost call. A call that an enclosing run has checked starts no run of its own. */
  runsIn(root: CallNode): FoundRun[] {
    const { participants } = this.diagram;
    this.#hasRun ||= callsIn(root).some((node) => participants.isCertain(this.diagram.calleeOf(node).owner ?? null));
    if (this.diagram.entries.length === 0 || !this.#tests.selects(root.call.test)) return [];
    const found: FoundRun[] = [];
    const covered = new Map<CallNode, (Reading | undefined)[]>();
    const pending: Visit[] = [{ node: root, owner: this.diagram.calleeOf(root).owner, depth: 0, isInFailure: false }];
    let runsLeft = root.call.gap === undefined ? Infinity : CUT_RUNS_MAX;
    for (let visit = pending.pop(); visit !== undefined && runsLeft > 0; visit = pending.pop()) {
      const { node, depth } = visit;
      this.#stale.noteCall(node);
      for (const arrow of this.diagram.guessesOf(node)) if (!arrow.isLocked) this.#guessed.add(arrow);
      const covering = covered.get(node) ?? [];
      const runs = hasBody(node) && !covering.includes(undefined) ? this.#runsAt(visit, root) : [];
      runsLeft -= runs.length;
      for (const { reading, ...run } of runs) {
        const { checked, isElsewhere } = run;
        const violation = checked.instance?.violations[0];
        if (violation !== undefined && visit.isInFailure) continue;
        const isCalledByCode = node !== root && checked.run.entry.arrow?.parent !== undefined;
        const isDisputed =
          (isCalledByCode || run.isPartial === true) && !(checked.kind === 'stops' && this.diagram.isExample);
        const unless = covering.filter((one) => one !== undefined);
        found.push({
          ...run,
          node,
          root,
          conditions: { reading, unless, disputed: isDisputed ? violation?.arrow : undefined },
        });
        for (const call of checked.instance === undefined || isElsewhere ? [] : checked.run.calls.slice(1))
          if (!call.isOptional || checked.taken.has(call)) getOrCompute(covered, call.node, () => []).push(reading);
      }
      const hasStopped = runs.some(({ checked, isElsewhere }) => checked.instance === undefined && !isElsewhere);
      const isInFailure = visit.isInFailure || hasFailed(node) || hasStopped;
      for (const child of node.children.toReversed()) {
        const owner = this.diagram.calleeOf(child).owner ?? visit.owner;
        pending.push({ node: child, owner, depth: owner === visit.owner ? depth + 1 : 0, isInFailure });
      }
    }
    return found;
  }

  /** Adds a run to the result. `alternatives` are the runs of other diagrams that begin at the same call. */
  add(
    { checked, description, node, root, conditions, ...run }: FoundRun,
    alternatives: readonly Description[] = [],
  ): void {
    const isElsewhere = run.isElsewhere || alternatives.some((other) => describesBetter(other, description));
    const { test, gap } = root.call;
    const { reading, unless } = conditions;
    const disputed = isElsewhere ? undefined : conditions.disputed;
    const key = `${reading?.id} ${[...new Set(unless.map(({ id }) => id))].join()} ${disputed}`;
    const { results, timed } = getOrCompute(this.#buckets, key, (): Bucket => {
      return { reading, unless, disputed, results: new RunResults(this.diagram, this.#listsAll), timed: [] };
    });
    this.#hasFunctions ||= [...checked.taken.keys()].some((call) => call.node.start.event.span?.protocol === 'other');
    const { entryStatus: status } = this.diagram.contract;
    const reply = checked.run.entry.isFromOutside ? node.end?.event : undefined;
    if (status !== undefined && reply?.status !== undefined && !statusFits({ status, inside: { kind: 'free' } }, reply))
      return;
    results.add(checked, root, {
      isElsewhere,
      draw: ({ start }) => alternatives.some(({ calls }) => calls.has(start)),
    });
    if (isElsewhere) return;
    if (this.#keepsTimings && gap === undefined) timed.push(timedRunOf(this.diagram, checked, test));
    this.#stale.observe(checked, test);
  }

  /** The result of all runs so far. `eventCount` is the number of recorded events. */
  finish(eventCount: number): PartitionResult {
    const builder = new ResultBuilder(this.#listsAll);
    const { chosen, buckets } = this.#choose();
    for (const instance of this.#stale.violations(chosen)) builder.addInstance(instance);
    for (const { disputed, results } of buckets)
      if (typeof disputed !== 'number' || !buckets.some((other) => other.results.held.has(disputed)))
        builder.add(results.builder.build());
      else
        for (const test of results.tests.keys())
          addFact(builder, { kind: 'other-caller', test: test ?? 'the command' });
    for (const { entry, name } of chosen) {
      const line = this.diagram.contract.drawn[entry.arrow?.message.drawn ?? -1]?.line;
      const subject = line === undefined ? 'the diagram' : `the arrow in line ${line}`;
      addWarning(builder, `${subject} was taken to begin at ${name}, whose calls fit it best`, false);
    }
    for (const [arrow, reason] of this.#stale.bindings(chosen)) addFact(builder, { kind: 'rebound', arrow, reason });
    addDiagramFacts(
      builder,
      this.diagram,
      chosen.some(({ entry }) => entry.arrow === undefined),
    );
    for (const { message } of this.#guessed)
      addFact(builder, {
        kind: 'unsettled',
        arrow: message.drawn,
        reason: `${NEEDS_REVIEW}: only a guess ties it to a recorded call`,
      });
    if (this.#hasRun) addFact(builder, { kind: 'ran' });
    for (const reason of unappliedRules(this.diagram)) addFact(builder, { kind: 'unapplied', reason });
    this.#tests.addWarnings(builder);
    builder.addTotal('events', eventCount);
    return builder.build();
  }

  /** Adds these outermost calls, and returns their runs instead of a result. */
  time(roots: readonly CallNode[]): TimedRun[] {
    this.#keepsTimings = true;
    for (const root of roots) for (const run of this.runsIn(root)) this.add(run);
    return this.#choose().buckets.flatMap(({ timed }) => timed);
  }

  #choose(): { readonly chosen: readonly Reading[]; readonly buckets: readonly Bucket[] } {
    const chosen = this.#readings.best().filter(({ entry }) => !this.#stale.isCalled(entry.arrow));
    const buckets = [...this.#buckets.values()].filter(
      ({ reading, unless }) =>
        (reading === undefined || chosen.includes(reading)) && !unless.some((one) => chosen.includes(one)),
    );
    return { chosen, buckets };
  }

  /** The runs that begin at a call. If several arrows name it, those that it follows count, and the closest other one. */
  #runsAt({ node, depth }: Visit, root: CallNode): Begun[] {
    const { diagram } = this;
    const candidates = diagram.candidatesOf(node);
    const check = (entry: Entry): Begun => {
      const checked = this.#runs.check(runOf(diagram, entry, node, root.call.mocked ?? []));
      return { checked, description: descriptionOf(diagram, checked), isElsewhere: false };
    };
    const callee = diagram.calleeOf(node);
    const fits = candidates.filter(({ fit }) => fit === 'label' || fit === 'indirect');
    const isExact = fits.some(({ fit }) => fit === 'label');
    // A call that only passes the drawn one on begins a run if it reaches the receiver.
    const isReached = ({ checked: { run } }: Begun): boolean =>
      run.entry.arrow === undefined ||
      !isRelay(run.entry.arrow, callee) ||
      run.calls.length > 1 ||
      run.entered.has(run.entry.lifeline);
    const named = diagram.entries
      .filter((entry) => fits.some(({ arrow, fit }) => arrow === entry.arrow && (fit === 'label' || !isExact)))
      .map(check)
      .filter(isReached);
    const isExplained = ({ description }: Begun): boolean =>
      named.some((other) => describesBetter(other.description, description));
    const [closest] = named.filter((one) => one.checked.kind !== 'follows' && !isExplained(one)).sort(byCloseness);
    const counts = (one: Begun): boolean => (one.checked.kind === 'follows' ? !isExplained(one) : one === closest);
    // An inner layer in which everything drawn is hidden has checked nothing.
    const isEmpty = ({ checked: { kind, run, taken } }: Begun): boolean =>
      kind === 'follows' && !run.entry.isFromOutside && taken.size < 2;
    if (named.length > 0)
      return named
        .filter((one) => !isEmpty(one))
        .flatMap((one) => (counts(one) ? this.#withLateStart(one) : { ...one, isElsewhere: true }));
    const makesOwnCall = ({ ownCalls = [] }: Entry): boolean =>
      ownCalls.length > 0 &&
      node.children.some((child) =>
        diagram.candidatesOf(child).some(({ arrow }) => ownCalls.includes(arrow.message.index)),
      );
    const mayBegin = (entry: Entry): boolean =>
      node.call.role === 'request'
        ? entry.opensAt === 'request'
        : (entry.opensAt === 'function' && callee.owner === entry.lifeline && depth <= ENTRY_DEPTH_MAX) ||
          makesOwnCall(entry);
    return diagram.entries
      .filter(mayBegin)
      .map(check)
      .map((one) => ({ ...one, reading: this.#readings.add(one.checked, node, root.call.test) }));
  }

  /**
   * If the binding gives a participant several files with the drawn function, a test may call the inner one. Its run
   * checks the later arrows, and lacks the earlier ones only if no other run takes them.
   */
  #withLateStart(begun: Begun): Begun[] {
    const { run, kind } = begun.checked;
    const { participants } = this.diagram;
    const name = run.calls[0]?.node.call.name ?? '';
    const files = participants.unitsOf(run.entry.lifeline).filter(({ functions }) => functions.includes(name));
    if (kind !== 'skips' || !participants.isMapped(run.entry.lifeline) || files.length < 2) return [begun];
    const checked = this.#runs.check({ ...run, startsAt: run.calls[1]?.messages[0] });
    return checked.kind === 'follows'
      ? [
          { ...begun, isPartial: true },
          { ...begun, checked },
        ]
      : [begun];
  }
}

/** The entry that draws the most of a run's calls is closest, and then the one with the mildest difference. */
const byCloseness = (one: Begun, other: Begun): number =>
  other.description.calls.size - one.description.calls.size ||
  rankOfPath(one.checked.kind) - rankOfPath(other.checked.kind) ||
  (one.checked.instance?.violations.length ?? 0) - (other.checked.instance?.violations.length ?? 0);
