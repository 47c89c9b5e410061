/** Checks the recorded calls of any number of tests against one diagram. README.md describes the stages. */
import { NEEDS_REVIEW, type Contract } from '../../../core/contract/index.ts';
import { titleOfTest } from '../lock-entries/index.ts';
import type { CallsFacts, TestStatus } from '../../../core/trace/index.ts';
import { perContract } from '../../../core/checker/matching/per-contract.ts';
import { statusFits } from '../../../core/checker/matching/status.ts';
import type { PartitionResult } from '../../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../../core/checker/results/result-builder.ts';
import { callsIn, isFunctionCall, type CallNode } from './call-tree.ts';
import { Cutter, observeRun } from './cut/cutter.ts';
import { StartFunctions, type StartFunction } from './cut/start-functions.ts';
import { TestSelection } from './cut/test-selection.ts';
import { Evidence } from './evidence.ts';
import { LockedTests } from './lock/locked-tests.ts';
import { isOverLimit, mayLeaveOut, stressNote } from './lock/stress-tests.ts';
import { describesBetter, type Description } from './monitor/alternatives.ts';
import { unappliedRules } from './monitor/binding-rules.ts';
import type { CheckedRun } from './monitor/checked-run.ts';
import { observeBranches } from './monitor/error-branches.ts';
import { Monitor } from './monitor/monitor.ts';
import { observeSites, type Engine } from './monitor/order.ts';
import type { Callee } from './resolve/callees.ts';
import { isNameOfCallee } from './resolve/exact-names.ts';
import { Resolution, type Match, type ResolvedCall } from './resolve/resolution.ts';
import { StaleNames } from './resolve/stale-names.ts';
import { routesNear } from './resolve/stale-routes.ts';
import { RunFinder, type FoundRun } from './run-finder.ts';
import type { TestGroup } from './test-group.ts';
import { addDiagramFacts, addFact, addNote, addOrderNote, addStageResult } from './verdict/facts.ts';
import { RunResults } from './verdict/run-results.ts';
import { cutText, resolvedText } from './verdict/stages.ts';

/** Options of a `CallChecker`. */
export interface CallCheckOptions {
  readonly engine: Engine;
  readonly listsAll?: boolean | undefined;
  /** Gets each run that counts. After `restart`, it gets them again. */
  readonly onRun?: ((run: CheckedRun, contract: Contract) => void) | undefined;
}

/** What one pass over the recording has found. */
interface Pass {
  readonly results: RunResults;
  /** The doubtful runs that violate, by the arrow of their violation. */
  readonly doubtful: Map<number | null, RunResults>;
  readonly stale: StaleNames;
  readonly candidates: StartFunctions;
}

/** Planted faults check one diagram against one source hundreds of times. */
const resolutions = perContract(() => new WeakMap<CallsFacts, Resolution>());

/** Whether an expression of the binding may read the name or the file of a test. */
const readsTests = ({ messages, only }: Contract): boolean =>
  /test\.(?:case|file)/u.test(JSON.stringify([messages.map(({ match }) => match.when), only]));

/** Give it each outermost call with `runsIn` and `add`, again after `restart` if `endPass` asks for that, and then `finish`. */
export class CallChecker {
  readonly resolution: Resolution;
  readonly cutter: Cutter;
  readonly #options: CallCheckOptions;
  readonly #evidence = new Evidence();
  readonly #monitor: Monitor;
  readonly #readsTests: boolean;
  readonly #tests: TestSelection;
  /** What the first stage has found, which is the same in every pass. */
  readonly #resolved = new ResultBuilder();
  readonly #seen = new WeakSet<Callee>();
  /** The participants that have exactly the name of a library, variable or host in a recorded call. */
  readonly #named = new Set<number | null>();
  #starts: readonly StartFunction[] | undefined;
  #pass: Pass;
  #hasFunctions = false;

  constructor(contract: Contract, facts: CallsFacts, options: CallCheckOptions) {
    this.resolution = resolutions(contract).getOrInsertComputed(facts, () => new Resolution(contract, facts));
    this.cutter = new Cutter(this.resolution);
    this.#options = options;
    this.#monitor = new Monitor(this.resolution, this.#evidence, options.engine);
    this.#readsTests = readsTests(contract);
    this.#tests = new TestSelection(contract.tests);
    this.#pass = this.#newPass();
  }

  /** Whether the diagram is about functions, and not only about requests and queries. */
  get isAboutCode(): boolean {
    return this.#hasFunctions || this.#pass.stale.violations(new Map()).length > 0;
  }

  /** Checks the runs inside one outermost call, which the tests of `group` made. */
  runsIn(root: CallNode, group: TestGroup): FoundRun[] {
    this.#evidence.group = group;
    if (this.#readsTests) group.decide((test) => test);
    const { resolution, cutter } = this;
    if (this.#isStressTest(root, group)) return [];
    const starts = this.#starts ?? this.#pass.candidates;
    return resolution.resolve(root).flatMap((tree) => {
      const calls = callsIn(tree);
      if (calls.some(({ callee }) => resolution.participants.isCertain(callee.owner ?? null)))
        addFact(this.#resolved, { kind: 'ran' });
      if (cutter.entries.length === 0 || !group.decide(({ title }) => this.#tests.selects(title))) return [];
      for (const call of calls) this.#noteResolved(call);
      return new RunFinder({ resolution, cutter, monitor: this.#monitor, evidence: this.#evidence, starts }).runsIn(
        tree,
      );
    });
  }

  /** Adds a run to the result. `alternatives` are the runs of other diagrams that begin at the same call. */
  add(found: FoundRun, alternatives: readonly Description[] = []): void {
    const { checked, description, isWhole } = found;
    const { group } = this.#evidence;
    const isElsewhere = found.isElsewhere || alternatives.some((other) => describesBetter(other, description));
    this.#hasFunctions ||= [...checked.taken.keys()].some(({ node }) => isFunctionCall(node));
    if (!this.#hasEntryStatus(checked)) return;
    const violation = found.isDoubtful && !isElsewhere ? checked.instance?.violations[0] : undefined;
    const results =
      violation === undefined
        ? this.#pass.results
        : this.#pass.doubtful.getOrInsertComputed(violation.arrow, () => this.#newResults());
    addStageResult(results.builder, 'cut', cutText(this.resolution, checked.run), group.count);
    results.add(checked, {
      group,
      isElsewhere,
      isWhole,
      isDrawnElsewhere: ({ start }) => alternatives.some(({ calls }) => calls.has(start)),
    });
    if (!isElsewhere) this.#observe(checked);
  }

  /** Ends a pass over the recording, and says whether it has learned something that calls for another. */
  endPass(): boolean {
    const { candidates, stale } = this.#pass;
    const chosen = candidates.best().filter(({ entry }) => !stale.isCalled(entry.arrow));
    this.#starts ??= chosen;
    return this.#evidence.endPass() || chosen.length > 0;
  }

  /** Forgets the runs, and keeps what was learned from them. */
  restart(): void {
    this.#pass = this.#newPass();
  }

  /** The result of all runs. `eventCount` is the number of recorded events. */
  finish(eventCount: number): PartitionResult {
    const { resolution, cutter } = this;
    const builder = new ResultBuilder(this.#options.listsAll);
    const starts = this.#starts ?? [];
    const startsByArrow = new Map(starts.map((start) => [start.entry.arrow, start]));
    for (const instance of this.#pass.stale.violations(startsByArrow)) builder.addInstance(instance);
    this.#addRuns(builder);
    for (const start of starts) addNote(builder, { kind: 'advice', text: this.#startNote(start), isBackground: true });
    for (const stale of this.#pass.stale.bindings(startsByArrow)) addFact(builder, { kind: 'rebound', ...stale });
    addDiagramFacts(builder, resolution, this.#named);
    addOrderNote(
      builder,
      resolution,
      cutter.entries,
      starts.map(({ entry }) => entry),
    );
    builder.add(this.#resolved.build());
    for (const reason of unappliedRules(resolution, cutter.entries)) addFact(builder, { kind: 'unapplied', reason });
    for (const text of this.#tests.leftOutNotes) addNote(builder, { kind: 'advice', text, isBackground: true });
    for (const text of this.#tests.unusedWarnings) addNote(builder, { kind: 'advice', text });
    for (const test of this.#lockedTestStatuses()) builder.count('lockedTests', `${test.status} ${test.id}`, test);
    builder.addTotal('events', eventCount);
    return builder.build();
  }

  /** Its other calls are left out too, since they would put the test into the lock. */
  #isStressTest(root: CallNode, group: TestGroup): boolean {
    if (isOverLimit(root) && group.decide((test) => mayLeaveOut(this.resolution.policy, test)) === true) {
      this.#evidence.addInTest('stress');
      for (const test of group.tests) addNote(this.#resolved, stressNote(test));
    }
    return this.#evidence.hasInTest('stress');
  }

  #lockedTestStatuses(): TestStatus[] {
    const { policy, facts } = this.resolution;
    const titles = new Set(policy.locked?.paths.flatMap(({ tests }) => tests.map(titleOfTest)));
    return (facts.tests ?? []).filter(({ id }) => titles.has(titleOfTest(id)));
  }

  #addRuns(builder: ResultBuilder): void {
    const { results, doubtful } = this.#pass;
    const { vouched } = new LockedTests(this.resolution.contract, this.#lockedTestStatuses());
    const held = new Set([...results.held, ...vouched]);
    builder.add(results.builder.build());
    for (const [arrow, runs] of doubtful) {
      if (!held.has(arrow)) builder.add(runs.builder.build());
      else
        for (const test of runs.tests.keys()) addFact(builder, { kind: 'other-caller', test: test ?? 'the command' });
    }
  }

  #startNote({ entry: { arrow, lifeline, jobStart }, name }: StartFunction): string {
    const sender = jobStart === undefined ? 'the diagram' : `the work of ${this.resolution.labelOf(lifeline)}`;
    return `${arrow === undefined ? sender : `the arrow in line ${arrow.drawn.line}`} was taken to begin at ${name}, whose calls fit it best`;
  }

  #noteResolved(call: ResolvedCall): void {
    this.#pass.stale.noteCall(call);
    const reason = `${NEEDS_REVIEW}: only a guess ties it to a recorded call`;
    for (const { drawn } of call.guesses.filter(({ isLocked }) => !isLocked))
      addFact(this.#resolved, { kind: 'unsettled', arrow: drawn.index, reason });
    for (const near of routesNear(this.resolution, call)) addFact(this.#resolved, { kind: 'near-route', ...near });
    // All requests have one callee.
    if (call.matches.length === 0 || (this.#seen.has(call.callee) && call.node.call.role !== 'request')) return;
    this.#seen.add(call.callee);
    for (const match of call.matches) this.#noteMatch(call, match);
  }

  #noteMatch(call: ResolvedCall, match: Match): void {
    const { drawn, message } = match.arrow;
    addStageResult(this.#resolved, 'resolve', resolvedText(call, match));
    if (match.fit === 'exact') addFact(this.#resolved, { kind: 'called', arrow: drawn.index });
    if (isNameOfCallee(this.resolution.labelOf(message.to), call.node)) this.#named.add(message.to);
  }

  #observe(checked: CheckedRun): void {
    const { contract, arrows } = this.resolution;
    const { run, instance, taken } = checked;
    observeRun(run, this.#evidence);
    observeSites(checked, this.#evidence);
    observeBranches(contract, checked, this.#evidence);
    if (run.root.call.gap === undefined) this.#options.onRun?.(checked, contract);
    if (instance?.outcome !== 'conforms') return;
    for (const [call, message] of taken) {
      const arrow = arrows.get(message);
      if (arrow !== undefined && call !== run.first)
        this.#pass.stale.noteTaken(call.resolved, arrow, run.root.call.test);
    }
  }

  #hasEntryStatus({ run: { entry, first } }: CheckedRun): boolean {
    const { entryStatus: status } = this.resolution.contract;
    const reply = entry.isFromOutside ? first.node.end?.event : undefined;
    return (
      status === undefined || reply?.status === undefined || statusFits({ status, inside: { kind: 'free' } }, reply)
    );
  }

  #newPass(): Pass {
    const { resolution } = this;
    return {
      results: this.#newResults(),
      doubtful: new Map(),
      stale: new StaleNames(resolution),
      candidates: new StartFunctions(resolution),
    };
  }

  #newResults(): RunResults {
    return new RunResults(this.resolution, this.#options.listsAll === true);
  }
}
