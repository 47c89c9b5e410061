/** Checks a recording of function calls, which may also hold a project's own spans and captured requests. */
import type { Contract, ContractMessage } from '../../../diagrams/contract/index.ts';
import type { CallsFacts, SourcedEvent, Trace } from '../../../traces/trace/index.ts';
import { removeMessages } from '../adaptation/scope/remove-messages.ts';
import { ALIGNMENT_BOUNDS } from '../alignment/align.ts';
import { getOrCompute, groupBy } from '../../../base/collections/index.ts';
import { callTreesOf, isCallEvent } from '../calls/call-tree.ts';
import { CallsChecker } from '../calls/calls-checker.ts';
import { inconclusive, NO_DRAWN_CALL, type Monitor } from '../calls/check-run.ts';
import { addFact } from '../calls/facts.ts';
import type { TimedRun } from '../calls/timings.ts';
import { verdictOfResult } from '../calls/verdict.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { NO_PARENTS } from '../slicing/key-propagation.ts';
import { uncorrelatedRetryableErrors } from '../correlation/ambiguous-retries.ts';
import { checkInstances } from '../in-memory/check-instances.ts';
import type { PartitionOptions } from '../in-memory/options.ts';

/** Checks the calls a batch at a time, and says which contracts the other events must be checked against. */
export class RecordingChecker {
  readonly #checkers: readonly CallsChecker[];
  readonly #contracts: readonly Contract[];
  readonly #options: PartitionOptions;
  #callEvents = 0;
  #otherEvents = 0;

  constructor(contracts: readonly Contract[], facts: CallsFacts, options: PartitionOptions) {
    const monitor = monitorOf(options);
    this.#checkers = contracts.map((contract) => new CallsChecker(contract, facts, monitor, options.listAll));
    this.#contracts = contracts;
    this.#options = options;
  }

  /** `events` must hold whole traces. */
  add(events: readonly SourcedEvent[]): void {
    const calls = events.filter(isCallEvent);
    this.#callEvents += calls.length;
    this.#otherEvents += events.length - calls.length;
    for (const root of callTreesOf(calls)) {
      const runs = this.#checkers.flatMap((checker) =>
        checker.diagram.narrow(root).flatMap((narrowed) => checker.runsIn(narrowed).map((run) => ({ checker, run }))),
      );
      // A diagram whose entry was only guessed excuses no run of another.
      const certain = runs.filter(({ run }) => run.conditions.reading === undefined);
      const byEntry = groupBy(certain, ({ run }) => run.node.start);
      for (const { checker, run } of runs) {
        const others = (byEntry.get(run.node.start) ?? []).filter((other) => other.checker !== checker);
        checker.add(
          run,
          others.map((other) => other.run.description),
        );
      }
    }
  }

  /** The contracts for the events that are not calls. */
  get otherContracts(): Contract[] {
    return this.#checkers.flatMap((checker) => this.#partsOf(checker));
  }

  /** One result for each diagram. `others` are the results of `otherContracts`. */
  finish(others: readonly PartitionResult[], losses: readonly string[] = []): PartitionResult[] {
    const pending = [...others];
    return this.#checkers.map((checker) => {
      const parts = this.#partsOf(checker).map((contract) => ({ contract, result: pending.shift() }));
      const [first] = parts;
      const isOwn = first !== undefined && this.#contracts.includes(first.contract);
      if (isOwn && first.result !== undefined && verdictOfResult(first.contract, first.result).outcome !== 'vacuous')
        return first.result;
      const builder = new ResultBuilder(this.#options.listAll);
      builder.add(checker.finish(this.#callEvents + this.#otherEvents));
      for (const instance of isOwn ? [] : parts.flatMap(({ result }) => result?.instances ?? [])) {
        builder.addInstance(instance);
        for (const arrow of Object.keys(instance.taken)) addFact(builder, { kind: 'whole', arrow: Number(arrow) });
      }
      for (const loss of losses) builder.addReason(loss);
      return builder.build();
    });
  }

  /**
   * A diagram of services is checked against spans as a whole. In a diagram of code, spans check what is drawn inside
   * a request to another service, which no call shows.
   */
  #partsOf(checker: CallsChecker): Contract[] {
    const { diagram, isAboutCode } = checker;
    const { contract, entries, participants } = diagram;
    if (this.#otherEvents === 0) return [];
    if (!isAboutCode) return this.#contracts.filter((_, at) => this.#checkers[at] === checker);
    const remote = entries.filter(
      ({ arrow, scope }) =>
        arrow?.kind === 'request' &&
        arrow.parent !== undefined &&
        [...scope].every(
          (one) => !diagram.arrows.has(one) || !participants.isCertain(contract.messages[one]?.to ?? null),
        ),
    );
    return remote
      .filter((entry) => !remote.some((outer) => outer !== entry && outer.scope.has(entry.arrow?.message.index ?? -1)))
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
  const checker = new CallsChecker(contract, calls, monitorOf({}));
  const messages = [...checker.diagram.arrows.values()].flatMap(({ message }) =>
    message.oneWay === true ||
    checker.diagram.entries.some((one) => one.isFromOutside && one.arrow?.message === message)
      ? []
      : message,
  );
  return { messages, runs: checker.time(callTreesOf(events)) };
}

/** The smallest fix is costly, so of the runs that took the same arrows, only the first few get one. */
function monitorOf(options: PartitionOptions): Monitor {
  const { alignment = ALIGNMENT_BOUNDS } = options;
  const failures = new Map<Contract, Map<string, number>>();
  return (contract, matched, { isComplete: complete, explains }) => {
    const facts = {
      ...{ begun: true, complete, order: null, preconditions: new Map() },
      eventAt: (index: number) => matched[index]?.sourced,
      timelines: options.timelines === true,
    };
    const retried = uncorrelatedRetryableErrors(contract, []);
    const input = { contract, matched, facts, parentIndex: NO_PARENTS, retried, aligned: undefined };
    const counts = getOrCompute(failures, contract, () => new Map<string, number>());
    const shape = matched.map(({ messages }) => messages.join()).join(' ');
    const count = counts.get(shape) ?? 0;
    const isAligned = explains && count < alignment.instancesMax;
    const { instances, reason } = checkInstances(
      input,
      isAligned ? options : { ...options, alignment: { ...alignment, instancesMax: 0 } },
    );
    const worst = instances.find(({ outcome }) => outcome !== 'conforms') ?? instances[0];
    if (reason !== null || worst === undefined) return inconclusive(reason ?? NO_DRAWN_CALL);
    if (isAligned && worst.outcome === 'violates') counts.set(shape, count + 1);
    return worst;
  };
}
