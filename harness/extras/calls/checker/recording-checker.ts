/** Checks a recording of function calls, which may also hold a project's own spans and captured requests. */
import type { Contract, ContractMessage } from '../../../core/contract/index.ts';
import type { CallsFacts, SourcedEvent, Trace } from '../../../core/trace/index.ts';
import { removeMessages } from '../../../core/checker/planning/remove-messages.ts';
import { addFact } from './verdict/facts.ts';
import { CallChecker, type CallCheckOptions } from './call-checker.ts';
import { callsIn, callTreesOf, type CallNode } from './call-tree.ts';
import { forEachTestGroup, type TestGroup } from './test-group.ts';
import { fittingCallsOf, type FittingCall } from './fits.ts';
import { timedRunOf, type TimedRun } from './timings.ts';
import type { PartitionResult } from '../../../core/checker/results/partition-result.ts';
import { ResultBuilder } from '../../../core/checker/results/result-builder.ts';
import type { PartitionOptions } from '../../../core/checker/in-memory/options.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { RunEngine } from './run-engine.ts';

/** Later passes only use what earlier ones have learned, so the third has nothing left to learn in practice. */
const PASSES_MAX = 4;

type OnRun = CallCheckOptions['onRun'];

/** Checks the calls a batch at a time, and says which contracts the other events must be checked against. */
export class RecordingChecker {
  readonly #checkers: readonly CallChecker[];
  readonly #contracts: readonly Contract[];
  readonly #options: PartitionOptions;
  #callEvents = 0;
  #otherEvents = 0;
  #passes = 1;

  constructor(contracts: readonly Contract[], facts: CallsFacts, options: PartitionOptions, onRun?: OnRun) {
    const engine = new RunEngine(options);
    this.#checkers = contracts.map(
      (contract) => new CallChecker(contract, facts, { engine: engine.check, listsAll: options.listAll, onRun }),
    );
    this.#contracts = contracts;
    this.#options = options;
  }

  /** `events` must hold whole traces. */
  add(events: readonly SourcedEvent[]): void {
    this.#otherEvents += events.length;
    for (const tree of callTreesOf(events)) {
      const size = callsIn(tree).reduce((sum, { end }) => sum + (end === undefined ? 1 : 2), 0);
      this.#otherEvents -= size;
      forEachTestGroup(tree, (root, group) => {
        this.#addTree(root, group);
        this.#callEvents += size * group.count;
      });
    }
  }

  #addTree(root: CallNode, group: TestGroup): void {
    const runs = this.#checkers.flatMap((checker) => checker.runsIn(root, group).map((run) => ({ checker, run })));
    // A diagram whose entry was only guessed excuses no run of another.
    const certain = runs.filter(({ run }) => run.checked.run.rule === 'drawn entry');
    const byEntry = Map.groupBy(certain, ({ run }) => run.checked.run.first.node.start);
    for (const { checker, run } of runs) {
      const others = (byEntry.get(run.checked.run.first.node.start) ?? []).filter((other) => other.checker !== checker);
      checker.add(
        run,
        others.map((other) => other.run.description),
      );
    }
  }

  /**
   * Call this after the last batch. If some tests have shown how others must be read, it forgets the results and returns
   * true, and all batches must be added again.
   */
  beginsAnotherPass(): boolean {
    const outdated = this.#checkers.filter((checker) => checker.endPass());
    if (outdated.length === 0 || this.#passes === PASSES_MAX) return false;
    for (const checker of this.#checkers) checker.restart();
    this.#passes++;
    this.#callEvents = 0;
    this.#otherEvents = 0;
    return true;
  }

  /** The drawn calls that the code should wait for. */
  get awaitedMessages(): ContractMessage[] {
    return this.#checkers.flatMap(({ resolution, cutter }) => {
      const outermost = cutter.entries.filter(({ isFromOutside }) => isFromOutside).map(({ arrow }) => arrow);
      const awaited = [...resolution.arrows.values()].filter(
        (arrow) => !arrow.message.oneWay && !outermost.includes(arrow),
      );
      return awaited.map(({ message }) => message);
    });
  }

  /** The contracts for the events that are not calls. */
  get otherContracts(): Contract[] {
    return this.#checkers.flatMap((checker) => this.#partsOf(checker));
  }

  /** One result for each diagram. `others` are the results of `otherContracts`, which `verdictOf` reads. */
  finish(
    others: readonly PartitionResult[],
    verdictOf: (contract: Contract, result: PartitionResult) => SpecVerdict,
    losses: readonly string[] = [],
  ): PartitionResult[] {
    const pending = [...others];
    return this.#checkers.map((checker) => {
      const parts = this.#partsOf(checker).map((contract) => ({ contract, result: pending.shift() }));
      const [first] = parts;
      const isOwn = first !== undefined && this.#contracts.includes(first.contract);
      if (isOwn && first.result !== undefined && verdictOf(first.contract, first.result).outcome !== 'vacuous')
        return first.result;
      const builder = new ResultBuilder(this.#options.listAll);
      builder.add(checker.finish(this.#callEvents + this.#otherEvents));
      for (const instance of isOwn ? [] : parts.flatMap(({ result }) => result?.instances ?? [])) {
        builder.addInstance(instance);
        for (const arrow of Object.keys(instance.taken)) addFact(builder, { kind: 'whole', arrow: Number(arrow) });
      }
      for (const loss of losses) builder.addReason({ kind: 'missing-evidence', text: loss });
      return builder.build();
    });
  }

  /**
   * A diagram of services is checked against spans as a whole. In a diagram of code, spans check what is drawn inside
   * a request to another service, which no call shows.
   */
  #partsOf(checker: CallChecker): Contract[] {
    const { resolution, cutter, isAboutCode } = checker;
    const { contract, arrows, participants } = resolution;
    if (this.#otherEvents === 0) return [];
    if (!isAboutCode) return this.#contracts.filter((_, at) => this.#checkers[at] === checker);
    const remote = cutter.entries.filter(
      ({ arrow, scope }) =>
        arrow?.kind === 'request' &&
        arrow.parent !== undefined &&
        [...scope].every((one) => !participants.isCertain(arrows.get(one)?.message.to ?? null)),
    );
    return remote
      .filter((entry) => !remote.some((outer) => outer !== entry && outer.scope.has(entry.within)))
      .map(({ arrow, scope }) => {
        const outside = contract.messages.filter(({ index, entry }) => !scope.has(entry?.of ?? index));
        const part = removeMessages(contract, new Map(outside.map(({ index }) => [index, { reason: '' }])));
        // The sender is a class, which spans know only by the name of its process.
        const sender = arrow?.message.from;
        const messages = part.messages.map((one) => ({
          ...one,
          ...(one.from === sender && { from: null }),
          ...(one.to === sender && { to: null }),
        }));
        return { ...part, messages };
      });
  }
}

/** The runs of a diagram in a recording, and the drawn calls that its code should wait for. */
export function timedRunsOf(
  contract: Contract,
  { calls, events }: Trace,
): { messages: ContractMessage[]; runs: TimedRun[] } {
  if (calls === undefined) return { messages: [], runs: [] };
  let runs: TimedRun[] = [];
  const checker = new RecordingChecker([contract], calls, {}, (run, own) => runs.push(timedRunOf(own, run)));
  do {
    runs = [];
    checker.add(events);
  } while (checker.beginsAnotherPass());
  return { messages: checker.awaitedMessages, runs };
}

/** The calls of a recording that fit an arrow. The runs that one of the `alternatives` describes are left out. */
export function fittingCallsIn(
  contract: Contract,
  alternatives: readonly Contract[],
  { calls, events }: Trace,
): FittingCall[] {
  if (calls === undefined) return [];
  let found: FittingCall[] = [];
  const checker = new RecordingChecker([contract, ...alternatives], calls, {}, (run, own) => {
    if (own.spec === contract.spec) found.push(...fittingCallsOf(own, run));
  });
  do {
    found = [];
    checker.add(events);
  } while (checker.beginsAnotherPass());
  return found;
}
