/** Finds the runs of a diagram in recorded calls, and collects their results. */
import type { Contract } from '../../../diagrams/contract/index.ts';
import type { CallsFacts } from '../../../traces/trace/index.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { hasBody, hasFailed, type CallNode } from './call-tree.ts';
import { RunChecker, type CheckedRun, type Monitor } from './check-run.ts';
import { CallDiagram, type Entry } from './diagram.ts';
import { addDiagramFacts, addFact, addWarning } from './facts.ts';
import { Readings, type Reading } from './readings.ts';
import { reviewRun } from './review-run.ts';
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
  readonly builder: ResultBuilder;
  /** The arrows that its conforming runs took, and the number of runs of each test. */
  readonly held: Set<number>;
  readonly tests: Map<string | undefined, number>;
  readonly timed: TimedRun[];
}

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

/** Checks the calls of any number of tests against one diagram. */
export class CallsChecker {
  readonly diagram: CallDiagram;
  readonly #runs: RunChecker;
  readonly #tests: TestSelection;
  readonly #stale: StaleNames;
  readonly #readings: Readings;
  readonly #listsAll: boolean;
  readonly #buckets = new Map<string, Bucket>();
  #hasFunctions = false;
  #keepsTimings = false;

  constructor(contract: Contract, facts: CallsFacts, monitor: Monitor, listsAll = false) {
    this.diagram = new CallDiagram(contract, facts);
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
  add(root: CallNode): void {
    if (this.diagram.entries.length === 0 || !this.#tests.selects(root.call.test)) return;
    const covered = new Map<CallNode, (Reading | undefined)[]>();
    const pending: Visit[] = [{ node: root, owner: this.diagram.calleeOf(root).owner, depth: 0, isInFailure: false }];
    let runsLeft = root.call.gap === undefined ? Infinity : CUT_RUNS_MAX;
    for (let visit = pending.pop(); visit !== undefined && runsLeft > 0; visit = pending.pop()) {
      const { node, depth } = visit;
      this.#stale.noteCall(node);
      const covering = covered.get(node) ?? [];
      const runs = hasBody(node) && !covering.includes(undefined) ? this.#runsAt(visit, root) : [];
      runsLeft -= runs.length;
      for (const [checked, reading] of runs) {
        const violation = checked.instance?.violations[0];
        if (violation !== undefined && visit.isInFailure) continue;
        const isCalledByCode = node !== root && checked.run.entry.arrow?.parent !== undefined;
        const unless = covering.filter((one) => one !== undefined);
        this.#record(checked, root, { reading, unless, disputed: isCalledByCode ? violation?.arrow : undefined });
        for (const call of checked.instance === undefined ? [] : checked.run.calls.slice(1))
          if (!call.isOptional || checked.taken.has(call)) getOrCompute(covered, call.node, () => []).push(reading);
      }
      const hasStopped = runs.some(([{ instance }]) => instance === undefined);
      const isInFailure = visit.isInFailure || hasFailed(node) || hasStopped;
      for (const child of node.children.toReversed()) {
        const owner = this.diagram.calleeOf(child).owner ?? visit.owner;
        pending.push({ node: child, owner, depth: owner === visit.owner ? depth + 1 : 0, isInFailure });
      }
    }
  }

  /** The result of all runs so far. `eventCount` is the number of recorded events. */
  finish(eventCount: number): PartitionResult {
    const builder = new ResultBuilder(this.#listsAll);
    const { chosen, buckets } = this.#choose();
    for (const instance of this.#stale.violations(chosen)) builder.addInstance(instance);
    for (const { disputed, builder: part, tests } of buckets)
      if (typeof disputed !== 'number' || !buckets.some(({ held }) => held.has(disputed))) builder.add(part.build());
      else for (const test of tests.keys()) addFact(builder, { kind: 'other-caller', test: test ?? 'the command' });
    for (const { entry, name } of chosen) {
      const line = this.diagram.contract.drawn[entry.arrow?.message.drawn ?? -1]?.line;
      const subject = line === undefined ? 'the diagram' : `the arrow in line ${line}`;
      addWarning(builder, `${subject} was taken to begin at ${name}, whose calls fit it best`, false);
    }
    addDiagramFacts(builder, this.diagram);
    this.#tests.addWarnings(builder);
    builder.addTotal('events', eventCount);
    return builder.build();
  }

  /** Adds these outermost calls, and returns their runs instead of a result. */
  time(roots: readonly CallNode[]): TimedRun[] {
    this.#keepsTimings = true;
    for (const root of roots) this.add(root);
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

  /** The runs that begin at a call. If several arrows name it, those that it conforms to count, or else the closest. */
  #runsAt({ node, depth }: Visit, root: CallNode): (readonly [CheckedRun, Reading | undefined])[] {
    const { diagram } = this;
    const candidates = diagram.candidatesOf(node);
    const check = (entry: Entry): CheckedRun => this.#runs.check(runOf(diagram, entry, node, root.call.mocked ?? []));
    const named = diagram.entries
      .filter((entry) => candidates.some(({ arrow, fit }) => arrow === entry.arrow && fit === 'label'))
      .map(check);
    const [best] = named.sort((one, other) => rankOf(one) - rankOf(other) || other.taken.size - one.taken.size);
    // An inner layer in which everything drawn is hidden has checked nothing.
    const isEmpty = (one: CheckedRun): boolean =>
      rankOf(one) === 0 && !one.run.entry.isFromOutside && one.taken.size < 2;
    if (best !== undefined)
      return named.filter((one) => (one === best || rankOf(one) === 0) && !isEmpty(one)).map((one) => [one, undefined]);
    const { owner } = diagram.calleeOf(node);
    const mayBegin = (entry: Entry): boolean =>
      node.call.role === 'request'
        ? entry.opensAt === 'request'
        : entry.opensAt === 'function' && owner === entry.lifeline && depth <= ENTRY_DEPTH_MAX;
    return diagram.entries
      .filter(mayBegin)
      .map(check)
      .map((one) => [one, this.#readings.add(one, node, root.call.test)]);
  }

  #record(checked: CheckedRun, { call: { test, gap }, start }: CallNode, conditions: Conditions): void {
    const { reading, unless, disputed } = conditions;
    const key = `${reading?.id} ${[...new Set(unless.map(({ id }) => id))].join()} ${disputed}`;
    const { builder, held, tests, timed } = getOrCompute(this.#buckets, key, (): Bucket => {
      return {
        ...conditions,
        builder: new ResultBuilder(this.#listsAll),
        held: new Set(),
        tests: new Map(),
        timed: [],
      };
    });
    if (this.#keepsTimings && gap === undefined) timed.push(timedRunOf(this.diagram, checked, test));
    this.#hasFunctions ||= [...checked.taken.keys()].some(({ node }) => node.start.event.span?.protocol === 'other');
    this.#stale.observe(checked, test);
    for (const [message, demand] of checked.demands)
      if (demand === 'mocked') addFact(builder, { kind: 'mocked', arrow: this.diagram.arrowOf(message) });
    if (checked.instance === undefined && gap === undefined) {
      addFact(builder, { kind: 'stopped', test: test ?? start.event.label });
      return;
    }
    for (const [{ node, isOptional }, message] of checked.taken)
      if (
        isOptional &&
        this.diagram.arrows.get(message)?.kind === 'prose' &&
        node.start.event.span?.protocol === 'other'
      )
        addFact(builder, { kind: 'by-ends', arrow: this.diagram.arrowOf(message), name: node.start.event.label });
    for (const [{ sender }, message] of checked.taken)
      if (sender !== undefined) addFact(builder, { kind: 'nested', arrow: this.diagram.arrowOf(message) });
    const run = (tests.get(test) ?? 0) + 1;
    tests.set(test, run);
    const instance = reviewRun(this.diagram, checked, { gap, builder });
    builder.addInstance({ ...instance, key: test === undefined ? {} : { test }, run });
    for (const arrow of Object.keys(instance.taken).map(Number)) {
      if (instance.outcome === 'conforms') held.add(arrow);
      if (checked.run.entry.isFromOutside) addFact(builder, { kind: 'whole', arrow });
    }
  }
}

/** A run that conforms is best, then one that stopped, and then the one with the fewest violations. */
const rankOf = ({ instance }: CheckedRun): number =>
  instance === undefined ? 1 : instance.outcome === 'conforms' ? 0 : 2 + instance.violations.length;
