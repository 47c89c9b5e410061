/** Lets the call checker use the engine that checks every trace, for one run at a time. */
import type { Contract } from '../../../diagrams/contract/index.ts';
import { getOrCompute } from '../../../base/collections/index.ts';
import { ALIGNMENT_BOUNDS } from '../alignment/align.ts';
import { inconclusive, type Engine } from '../calls/index.ts';
import { uncorrelatedRetryableErrors } from '../correlation/ambiguous-retries.ts';
import { checkInstances } from '../in-memory/check-instances.ts';
import type { PartitionOptions } from '../in-memory/options.ts';
import { NO_PARENTS } from '../slicing/key-propagation.ts';

/** The smallest fix is costly, so of the runs that took the same arrows, only the first few get one. */
export class RunEngine {
  readonly #options: PartitionOptions;
  readonly #failures = new Map<Contract, Map<string, number>>();

  constructor(options: PartitionOptions) {
    this.#options = options;
  }

  readonly check: Engine = (contract, matched, { isComplete: complete, explains }) => {
    const options = this.#options;
    const { alignment = ALIGNMENT_BOUNDS } = options;
    const facts = {
      ...{ begun: true, complete, order: null, preconditions: new Map() },
      eventAt: (index: number) => matched[index]?.sourced,
      timelines: options.timelines === true,
    };
    const retried = uncorrelatedRetryableErrors(contract, []);
    const input = { contract, matched, facts, parentIndex: NO_PARENTS, retried, aligned: undefined };
    const counts = getOrCompute(this.#failures, contract, () => new Map<string, number>());
    const shape = matched.map(({ messages }) => messages.join()).join(' ');
    const count = counts.get(shape) ?? 0;
    const isAligned = explains && count < alignment.instancesMax;
    const { instances, reason } = checkInstances(
      input,
      isAligned ? options : { ...options, alignment: { ...alignment, instancesMax: 0 } },
    );
    const worst = instances.find(({ outcome }) => outcome !== 'conforms') ?? instances[0];
    if (isAligned && worst?.outcome === 'violates') counts.set(shape, count + 1);
    return reason === null ? worst : inconclusive(reason);
  };

  /** Forgets the runs so far. */
  restart(): void {
    this.#failures.clear();
  }
}
