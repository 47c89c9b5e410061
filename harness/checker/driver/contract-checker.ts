import type { Contract } from '../../contract/index.ts';
import { indexEvents, type Projection, type SourcedEvent, type Trace, type TraceIndex } from '../../trace/index.ts';
import { arrowIndexOf } from '../adaptation/arrow-index.ts';
import { matchingKeyOf, planningKeyOf } from '../adaptation/cache-keys.ts';
import { drawingOf, fitEvents } from '../adaptation/fitting/passes.ts';
import { planCheck, planFitted, type CheckPlan } from '../adaptation/plan.ts';
import { prepareEvents } from '../adaptation/prepare.ts';
import { withinLimits } from '../automaton/compile.ts';
import { EventClasses } from '../partition/event-classes.ts';
import { projectionOf } from '../partition/projection.ts';
import type { PartitionResult } from '../results/partition-result.ts';
import { ResultBuilder } from '../results/result-builder.ts';
import { checkIndex } from './check-index.ts';
import type { PartitionOptions } from './options.ts';
import { PartitionChecker, type IndexedInput } from './partition-checker.ts';
import { VariantCache } from './variants.ts';

type TraceFacts = Omit<Trace, 'events'>;

/** Checks batches of complete traces as they arrive. Combine its results with `mergeResults`. */
export interface BatchChecker {
  /** Returns one result per contract. */
  readonly check: (batch: Trace) => PartitionResult[];
  /** How each contract is checked, given the batches so far. */
  readonly plans: () => CheckPlan[];
}

/** Creates a checker that reuses compiled contracts and conforming variants across batches. */
export function createBatchChecker(contracts: readonly Contract[], options: PartitionOptions = {}): BatchChecker {
  const checkers = contracts.map((contract) => new ContractChecker(contract, options));
  return {
    check: (batch) =>
      checkers.map((checker) => {
        const builder = new ResultBuilder(options.listAll);
        checker.observe(batch);
        checker.checkBatch(batch, builder);
        return builder.build();
      }),
    plans: () => checkers.map(({ plan }) => plan),
  };
}

/** Checks one contract against successive parts of a trace. */
export class ContractChecker {
  plan: CheckPlan;
  readonly #contract: Contract;
  readonly #options: PartitionOptions;
  readonly #projection: Projection;
  /** One event of each kind that a plan depends on. */
  readonly #examples = new Map<string, SourcedEvent>();
  #planKey = '';
  #cacheKey = '';
  #cache = new VariantCache();

  constructor(contract: Contract, options: PartitionOptions) {
    this.#contract = contract;
    this.#options = options;
    this.#projection = projectionOf([contract]);
    this.plan = planCheck(contract, { events: [] });
  }

  /** Updates the plan for further events. `plan` stays the same object unless they change it. */
  observe({ events, unobservable = [] }: Pick<Trace, 'events' | 'unobservable'>): void {
    const known = this.#examples.size;
    const arrows = arrowIndexOf(this.#contract);
    for (const { event, source, line } of fitEvents(drawingOf(this.#contract), events)) {
      const kind = planningKeyOf(arrows, event);
      if (!this.#examples.has(kind)) this.#examples.set(kind, { event, source, line });
    }
    if (this.#examples.size === known) return;
    const plan = planFitted(this.#contract, { events: [...this.#examples.values()], unobservable });
    const { contract, byTrace, shape, spans } = plan;
    const sets = spans === null ? [] : [spans.instrumented, spans.named, spans.servers, spans.redirecting];
    const presence = [...sets.map((lifelines) => [...lifelines].sort()), ...(spans?.guessedServers ?? [])];
    const key = JSON.stringify([
      contract,
      byTrace,
      shape,
      presence,
      spans?.hasExchanges,
      [...plan.unobservable],
      plan.doubt,
      plan.streamed,
    ]);
    if (key !== this.#planKey) [this.plan, this.#planKey, this.#cache] = [plan, key, new VariantCache()];
  }

  /** Checks observed events that are in memory, and adds the result to `builder`. */
  checkBatch(batch: Trace, builder: ResultBuilder): void {
    const plan = this.#planFor(batch);
    const prepared = plan.spans === null ? null : prepareEvents(plan, batch.events, this.#options.orderStatesMax);
    const index = indexEvents(prepared?.events ?? batch.events, this.#projection, matchingKeyOf);
    const cacheKey = JSON.stringify([batch.begun, batch.ended, plan.losses]);
    if (cacheKey !== this.#cacheKey) [this.#cacheKey, this.#cache] = [cacheKey, new VariantCache()];
    for (const warning of prepared?.warnings.list ?? []) builder.count('warnings', warning.key, warning, warning.count);
    const classes = new EventClasses(plan.contract, index, this.#cache.classIds);
    this.#check({ classes, ...(prepared && { gaps: prepared.gaps }) }, batch, builder);
  }

  /** Checks an entire indexed trace of native events. */
  checkIndexed(index: TraceIndex, facts: TraceFacts): PartitionResult {
    // Native events can change only the plan's key, on which classes do not depend.
    const classes = new EventClasses(planCheck(this.#contract, { ...facts, events: [] }).contract, index, new Map());
    this.observe({ ...facts, events: classes.all.map(({ firstEvent }) => index.eventAt(firstEvent)) });
    const builder = new ResultBuilder(this.#options.listAll);
    this.#check({ classes }, facts, builder);
    return builder.build();
  }

  #planFor({ losses = [] }: TraceFacts): CheckPlan {
    return { ...this.plan, losses };
  }

  #check(indexed: Pick<IndexedInput, 'classes' | 'gaps'>, facts: TraceFacts, builder: ResultBuilder): void {
    const { begun, ended, unobservable = [] } = facts;
    const input = {
      ...indexed,
      plan: this.#planFor(facts),
      begun,
      complete: this.#options.complete ?? ended,
      earlier: builder,
    };
    const result = withinLimits(() => checkIndex(new PartitionChecker(input, this.#options), this.#cache));
    if (typeof result === 'string') builder.addReason(result);
    else builder.add(result);
    builder.addTotal('begun', Number(begun));
    for (const [kind, example] of this.#examples) builder.count('planned', kind, example);
    for (const one of unobservable) builder.count('unobservable', one.participant, one);
  }
}
