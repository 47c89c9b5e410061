/** Finds the runs of a diagram in recorded calls, and collects their results. */
import type { Contract } from '../../contract/index.ts';
import type { CallsFacts } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { getOrCompute } from '../base/get-or-compute.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { hasBody, type CallNode } from './call-tree.ts';
import { RunChecker, type CheckedRun, type Monitor } from './check-run.ts';
import { CallDiagram, type Entry } from './diagram.ts';
import { addDiagramFacts, addFact, addWarning } from './facts.ts';
import { wordsOfName, textOfMessage } from './names.ts';
import { reviewRun } from './review-run.ts';
import { StaleNames } from './stale-names.ts';
import { runOf } from './steps.ts';
import { TestSelection } from './test-selection.ts';

/** One of the functions that a prose entry may mean, and how well its runs fit the diagram. */
interface Reading {
  readonly id: number;
  readonly entry: Entry;
  readonly name: string;
  readonly arrows: Set<number>;
  violating: number;
  runs: number;
}

/** The results that count if `reading` is chosen, and none of the readings that checked these calls already. */
interface Bucket {
  readonly reading: Reading | undefined;
  readonly unless: readonly Reading[];
  readonly builder: ResultBuilder;
}

/** How far below a participant's outermost function a prose entry is looked for, as in `main()` and `run_import()`. */
const ENTRY_DEPTH_MAX = 2;

/** Checks the calls of any number of tests against one diagram. */
export class CallsChecker {
  readonly diagram: CallDiagram;
  readonly #runs: RunChecker;
  readonly #tests: TestSelection;
  readonly #stale: StaleNames;
  readonly #listsAll: boolean;
  readonly #readings = new Map<string, Reading>();
  readonly #buckets = new Map<string, Bucket>();
  readonly #runCounts = new Map<string | undefined, number>();
  /** Some run had a drawn function call, so the diagram is about code and not only about requests. */
  hasFunctions = false;

  constructor(contract: Contract, facts: CallsFacts, monitor: Monitor, listsAll = false) {
    this.diagram = new CallDiagram(contract, facts);
    this.#runs = new RunChecker(this.diagram, monitor);
    this.#tests = new TestSelection(contract.tests);
    this.#stale = new StaleNames(this.diagram);
    this.#listsAll = listsAll;
  }

  /** Checks the runs inside one outermost call. A call that an enclosing run has checked starts no run of its own. */
  add(root: CallNode): void {
    if (this.diagram.entries.length === 0 || !this.#tests.selects(root.call.test)) return;
    const covered = new Map<CallNode, (Reading | undefined)[]>();
    const pending = [{ node: root, owner: undefined as number | undefined, depth: 0 }];
    for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
      const { node } = next;
      const owner = this.diagram.calleeOf(node).owner ?? next.owner;
      const depth = owner === next.owner ? next.depth + 1 : 0;
      for (const child of node.children.toReversed()) pending.push({ node: child, owner, depth });
      const covering = covered.get(node) ?? [];
      if (!hasBody(node) || covering.includes(undefined)) continue;
      const unless = covering.filter((one) => one !== undefined);
      for (const [checked, reading] of this.#runsAt(node, root, depth)) {
        this.#record(checked, root, { reading, unless });
        if (checked.instance === undefined) continue;
        for (const call of checked.run.calls)
          if (call.sender !== undefined && (!call.isOptional || checked.taken.has(call)))
            getOrCompute(covered, call.node, () => []).push(reading);
      }
    }
  }

  /** The result of all runs so far. `eventCount` is the number of recorded events. */
  finish(eventCount: number): PartitionResult {
    const builder = new ResultBuilder(this.#listsAll);
    const chosen = new Set(this.diagram.entries.flatMap((entry) => this.#bestReading(entry) ?? []));
    for (const instance of this.#stale.violations()) builder.addInstance(instance);
    for (const { reading, unless, builder: part } of this.#buckets.values())
      if ((reading === undefined || chosen.has(reading)) && !unless.some((one) => chosen.has(one)))
        builder.add(part.build());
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

  get hasStaleNames(): boolean {
    return this.#stale.violations().length > 0;
  }

  /** The runs that begin at a call. If several arrows name it, the ones that it conforms to count, or else the closest. */
  #runsAt(node: CallNode, root: CallNode, depth: number): (readonly [CheckedRun, Reading | undefined])[] {
    const { diagram } = this;
    const candidates = diagram.candidatesOf(node);
    const check = (entry: Entry): CheckedRun => this.#runs.check(runOf(diagram, entry, node, root.call.mocked ?? []));
    const named = diagram.entries
      .filter((entry) => candidates.some(({ arrow, fit }) => arrow === entry.arrow && fit === 'label'))
      .map(check)
      .filter((checked) => checked.run.entry.isFromOutside || hasDrawnCalls(checked) || rankOf(checked) > 0);
    const [best] = named.sort((one, other) => rankOf(one) - rankOf(other) || other.taken.size - one.taken.size);
    const results = named.filter((one) => one === best || rankOf(one) === 0).map((one) => [one, undefined] as const);
    const { owner } = diagram.calleeOf(node);
    const isProseEntry = ({ arrow, lifeline }: Entry): boolean => {
      if (arrow !== undefined && arrow.kind !== 'prose' && arrow.kind !== 'stale') return false;
      if (node.call.role !== 'request') return owner === lifeline && depth <= ENTRY_DEPTH_MAX && named.length === 0;
      return arrow?.kind === 'prose' && named.length === 0 && diagram.participants.mayBeRemote(lifeline);
    };
    const prose = diagram.entries.filter(isProseEntry).map(check);
    return [...results, ...prose.map((one) => [one, this.#readingOf(one, node)] as const)];
  }

  #readingOf({ run: { entry }, instance, taken }: CheckedRun, { call, start }: CallNode): Reading {
    const request = start.event.label.replace(/(?<=\/)[^/]*\d[^/]*/gu, '*');
    const name = call.role === 'request' ? request : `${[...(call.owners?.slice(0, 1) ?? []), call.name].join('.')}()`;
    const reading = getOrCompute(this.#readings, `${this.diagram.entries.indexOf(entry)} ${name}`, () => ({
      ...{ id: this.#readings.size, entry, name },
      ...{ arrows: new Set<number>(), violating: 0, runs: 0 },
    }));
    for (const [{ sender }, message] of taken) if (sender !== undefined) reading.arrows.add(message);
    reading.runs++;
    reading.violating += Number(instance?.outcome === 'violates');
    return reading;
  }

  /** The function that makes the most drawn calls. Words in common with the label, then fewer violations, break a tie. */
  #bestReading(entry: Entry): Reading | undefined {
    const words =
      entry.arrow === undefined ? [] : wordsOfName(textOfMessage(this.diagram.contract, entry.arrow.message));
    const shared = ({ name }: Reading): number => wordsOfName(name).filter((word) => words.includes(word)).length;
    return [...this.#readings.values()]
      .filter((reading) => reading.entry === entry && reading.arrows.size > 0)
      .sort(
        (one, other) =>
          other.arrows.size - one.arrows.size ||
          shared(other) - shared(one) ||
          one.violating / one.runs - other.violating / other.runs ||
          one.id - other.id,
      )[0];
  }

  #record(checked: CheckedRun, root: CallNode, { reading, unless }: Omit<Bucket, 'builder'>): void {
    const key = `${reading?.id} ${[...new Set(unless.map(({ id }) => id))].join()}`;
    const { builder } = getOrCompute(this.#buckets, key, () => ({
      ...{ reading, unless },
      builder: new ResultBuilder(this.#listsAll),
    }));
    const { test, gap } = root.call;
    const { contract } = this.diagram;
    const { entry } = checked.run;
    this.hasFunctions ||= [...checked.taken.keys()].some(({ node }) => node.start.event.span?.protocol === 'other');
    this.#stale.observe(checked, test);
    const arrowOf = (message: number): number => contract.messages[message]?.drawn ?? -1;
    for (const [message, demand] of checked.demands)
      if (demand === 'mocked') addFact(builder, { kind: 'mocked', arrow: arrowOf(message) });
    if (checked.instance === undefined && gap === undefined) {
      addFact(builder, { kind: 'stopped', test: test ?? checked.run.calls[0]?.node.start.event.label ?? '' });
      return;
    }
    const reviewed = reviewRun(this.diagram, checked, { gap, builder });
    const run = (this.#runCounts.get(`${key} ${test}`) ?? 0) + 1;
    this.#runCounts.set(`${key} ${test}`, run);
    const instance: InstanceVerdict = { ...reviewed, key: test === undefined ? {} : { test }, run };
    builder.addInstance(instance);
    if (entry.isFromOutside)
      for (const arrow of Object.keys(instance.taken)) addFact(builder, { kind: 'whole', arrow: Number(arrow) });
  }
}

const hasDrawnCalls = ({ taken }: CheckedRun): boolean => taken.size > 1;

/** A run that conforms is best, then one that stopped, and then the one with the fewest violations. */
const rankOf = ({ instance }: CheckedRun): number =>
  instance === undefined ? 1 : instance.outcome === 'conforms' ? 0 : 2 + instance.violations.length;
