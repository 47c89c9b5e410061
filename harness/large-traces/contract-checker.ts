import type { Contract } from '../core/contract/index.ts';
import { LimitExceeded } from '../core/checker/algebra/terms.ts';
import { indexEvents, type Projection, type TraceIndex } from './indexing/index.ts';
import { isComplete, hasSeveralLogs, type SourcedEvent, type Trace } from '../core/trace/index.ts';
import type { Outcome } from '../core/verdict/index.ts';
import { arrowIndexOf } from '../core/checker/planning/arrow-index.ts';
import { nativePlanningKeyOf } from '../core/checker/planning/planning-key.ts';
import { matchingKeyOf, spanPlanningKeyOf, fitEvents } from '../extras/spans/adaptation/index.ts';
import { type CheckPlan, type Prepared, isOfSpans, planCheck, planFitted } from '../sources/index.ts';
import { drawingOf } from '../core/checker/planning/drawing.ts';
import { ALIGNMENT_BOUNDS } from '../core/checker/alignment/align.ts';
import { withinLimits } from '../core/checker/automaton/compile.ts';
import { withDrawnKinds } from '../core/checker/matching/drawn-kinds.ts';
import { hasParents } from '../core/checker/matching/matcher.ts';
import { withMembers } from '../core/checker/matching/members.ts';
import { Dispatch } from './partition/dispatch.ts';
import { EventClasses } from './partition/event-classes.ts';
import { projectionOf } from './partition/projection.ts';
import { emptyResult, type PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder, TIMELINES_MAX } from '../core/checker/results/result-builder.ts';
import {
  shapeKeysOf,
  type ShapeKey,
  addWithRepeats,
  type TraceResult,
  Router,
  type ShapedTrace,
} from '../extras/spans/large-traces/routing/index.ts';
import { checkIndex } from './check-index.ts';
import { drawnIndex } from './drawn-index.ts';
import { LatestTimes } from './latest-times.ts';
import type { PartitionOptions } from '../core/checker/in-memory/options.ts';
import { PartitionChecker, type IndexedInput } from './partition-checker.ts';
import { eventsOf, listOf } from '../core/checker/values/in-memory.ts';
import { asOperations } from '../core/checker/matching/as-operations.ts';
import { operationsOf, suppliesFields } from '../core/checker/values/operations.ts';
import { indexOfReading, projectionOfMarks, resultByValues, traceOfIndex } from './values.ts';
import { VariantCache } from './variants.ts';

type TraceFacts = Omit<Trace, 'events'>;
type Indexed = Omit<IndexedInput, 'plan' | 'begun' | 'complete' | 'isMerged'>;

/** A part of a trace, whose events are also grouped by trace ID. */
export interface ShapedBatch extends Trace {
  readonly traces: readonly ShapedTrace[];
}

/** The reusable results of earlier checks that had the same plan and the same facts about the trace. */
interface Caches {
  readonly variants: VariantCache;
  readonly router: Router;
}

/** Limits on the trace shapes that are remembered as already planned for, and on the number of `Caches`. */
const OBSERVED_MAX = 10_000;
const CACHES_MAX = 12;

type Earlier = IndexedInput['earlier'];

/** Stands for earlier results that have used up all timelines. */
const NO_TIMELINES: Earlier = {
  listedCount: (outcome) => (outcome === 'conforms' ? Infinity : 0),
  hasRoomFor: () => true,
};

const withoutAlignments = (earlier: Earlier): Earlier => ({
  listedCount: (outcome) => (outcome === 'violates' ? Infinity : earlier.listedCount(outcome)),
  hasRoomFor: (outcome) => earlier.hasRoomFor(outcome),
});

/** Checks one contract against successive parts of a trace. */
export class ContractChecker {
  readonly #contract: Contract;
  readonly #options: PartitionOptions;
  readonly #projection: Projection;
  /** One event of each kind that a plan depends on. */
  readonly #examples = new Map<string, SourcedEvent>();
  readonly #observed = new Set<ShapeKey>();
  readonly #caches = new Map<string, Caches>();
  #plan: CheckPlan;
  #planKey = '';
  /** The fields that the spans of earlier batches had, as in `ValuePlan.found`. */
  #fields: readonly string[] = [];
  #hasCheckedSpans = false;
  #hasOutdatedFields = false;
  #latestTimes = new LatestTimes();

  constructor(contract: Contract, options: PartitionOptions, projection = projectionOf([contract])) {
    this.#contract = contract;
    this.#options = options;
    this.#projection = projection;
    this.#plan = planCheck(contract, { events: [] });
  }

  /**
   * The current plan. It stays the same object until further events change it, so callers can compare plans by
   * identity.
   */
  get plan(): CheckPlan {
    return this.#plan;
  }

  set plan(plan: CheckPlan) {
    this.#plan = plan;
    this.#caches.clear();
    this.#latestTimes = new LatestTimes();
  }

  /** Whether a deadline was measured before the end of the trace was known. Checking all batches again corrects that. */
  get hasOutdatedDeadlines(): boolean {
    return this.#latestTimes.isOutdated;
  }

  /** Whether spans had a field that those of an earlier batch lacked. Checking all batches again compares it there too. */
  get hasOutdatedFields(): boolean {
    return this.#hasOutdatedFields;
  }

  /** Updates the plan for further events. A trace whose shape was observed before adds nothing. */
  observe(batch: ShapedBatch): void {
    if (this.#observed.size > OBSERVED_MAX) this.#observed.clear();
    this.#observe({ ...batch, events: eventsOfNewShapes(this.#contract, batch, this.#observed) });
  }

  #observe({ events, unobservable = [] }: Pick<Trace, 'events' | 'unobservable'>): void {
    const known = this.#examples.size;
    const drawn = withMembers(this.#contract, [...this.#examples.values(), ...events]);
    const arrows = arrowIndexOf(drawn);
    const fitted = isOfSpans({ events }) ? fitEvents(drawingOf(drawn), events) : events;
    for (const { event, source, line } of fitted) {
      const kind = event.span ? spanPlanningKeyOf(arrows, event, event.span) : nativePlanningKeyOf(arrows, event);
      if (!this.#examples.has(kind)) this.#examples.set(kind, { event, source, line });
    }
    if (this.#examples.size === known) return;
    const plan = planFitted(this.#contract, { events: [...this.#examples.values()], unobservable });
    const { contract, byTrace, shape, spans } = plan;
    const sets =
      spans === null ? [] : [spans.instrumented, spans.named, spans.servers, spans.redirecting, spans.underOtherNames];
    const presence = [...sets.map((lifelines) => [...lifelines].sort()), ...(spans?.guessedServers ?? [])];
    const key = JSON.stringify([
      contract,
      byTrace,
      shape,
      presence,
      spans?.hasExchanges,
      [...plan.unobservable],
      plan.doubt,
      plan.gaps?.map(({ reason, arrows = [] }) => [reason, ...arrows]),
      plan.streamed,
    ]);
    if (key !== this.#planKey) [this.plan, this.#planKey] = [plan, key];
  }

  /** Checks a batch that was already passed to `observe`, and adds the result to `builder`. */
  checkBatch(batch: ShapedBatch, builder: ResultBuilder, { isScreening = false } = {}): void {
    const byValues = this.plan.spans === null ? this.#checkByValues(batch) : undefined;
    if (byValues === undefined) this.#checkByLabels(batch, builder, isScreening);
    else builder.add(byValues);
  }

  #checkByValues(batch: ShapedBatch): PartitionResult | undefined {
    return resultByValues(
      this.#contract,
      () => listOf(batch.events),
      (reading) => {
        const recorded = indexEvents([], this.#projection);
        return new ContractChecker(reading.contract, this.#options).checkIndexed(
          indexOfReading(recorded, reading),
          batch,
        );
      },
    );
  }

  #checkByLabels(batch: ShapedBatch, builder: ResultBuilder, isScreening: boolean): void {
    const { contract, spans, byTrace } = this.plan;
    const earlier = isScreening && byTrace ? withoutAlignments(builder) : builder;
    // Only then is it certain that a failing trace gets the whole budget of the search for its alignment.
    const isAligned = batch.traces.length === 1 && earlier.listedCount('violates') === 0;
    const { variants, router } = this.#cachesFor(batch, isAligned);
    if (spans === null)
      builder.add(this.#checkEvents(withDrawnKinds(contract, batch), { earlier: builder }, batch, variants));
    else {
      const hasValues = this.#fields.length > 0 || suppliesFields(contract, batch.events);
      const routed = router.route(batch.traces, hasValues ? [] : this.#reusableOutcomes(earlier, isAligned));
      const { prepared, repeats } = routed;
      for (const warning of prepared.warnings.list) builder.count('warnings', warning.key, warning, warning.count);
      const input = {
        gaps: prepared.gaps,
        earlier,
        hasParents: repeats.length > 0 && hasParents(batch.events),
      };
      const byValues = hasValues ? this.#checkOperations(prepared, input, batch) : undefined;
      addWithRepeats(builder, contract, byValues ?? this.#checkSome(prepared, input, batch, variants), routed);
      this.#hasCheckedSpans = true;
    }
    this.#addFacts(batch, builder);
  }

  #checkSome(
    prepared: Pick<Trace, 'events'>,
    input: Omit<Indexed, 'classes'>,
    facts: TraceFacts,
    cache: VariantCache,
  ): PartitionResult {
    return prepared.events.length === 0 ? emptyResult() : this.#checkEvents(prepared, input, facts, cache);
  }

  /** The result for spans with the drawn values. Undefined if no value applies. */
  #checkOperations(
    { events }: Prepared,
    input: Omit<Indexed, 'classes'>,
    facts: TraceFacts,
  ): PartitionResult | undefined {
    const { contract } = this.plan;
    const operations = operationsOf(contract, events, this.#fields);
    return resultByValues(
      asOperations(contract),
      () => operations,
      (reading) => {
        const { found } = reading.plan;
        this.#hasOutdatedFields ||= this.#hasCheckedSpans && found.some((one) => !this.#fields.includes(one));
        this.#fields = found;
        const checker = new ContractChecker(reading.contract, this.#options, projectionOfMarks(reading.contract));
        checker.plan = { ...this.plan, contract: reading.contract };
        return checker.#checkSome({ events: eventsOf(reading) }, input, facts, new VariantCache());
      },
    );
  }

  /** Adds what is needed to make the plan again, for a trace that was checked elsewhere. */
  addPlan(trace: Trace, builder: ResultBuilder): void {
    this.#observe(trace);
    this.#addFacts(trace, builder);
  }

  /** A router for the current plan that has seen no trace yet. */
  createRouter(facts: TraceFacts): Router {
    return this.#createCaches(facts).router;
  }

  /** Checks an entire indexed trace of native or plain events. Several contracts should share its dispatch. */
  checkIndexed(
    recorded: TraceIndex,
    facts: TraceFacts,
    dispatchOf = (): Dispatch => new Dispatch([this.#contract], recorded),
  ): PartitionResult {
    const byValues = resultByValues(
      this.#contract,
      () => traceOfIndex(recorded),
      (reading) =>
        new ContractChecker(reading.contract, this.#options).checkIndexed(indexOfReading(recorded, reading), facts),
    );
    if (byValues !== undefined) return byValues;
    const dispatch = dispatchOf();
    const { index, contract, examples, routes } = drawnIndex(this.#contract, recorded, dispatch);
    // The classes are needed to make the plan, so they use a plan made without events. That is safe: for native events
    // the plan can differ only in its key, which the classes do not depend on.
    const classes = new EventClasses(
      planCheck(contract, { ...facts, events: [] }).contract,
      index,
      new Map(),
      dispatch,
    );
    this.#observe({
      ...facts,
      events: [...routes, ...classes.all.map(({ firstEvent }) => index.eventAt(firstEvent)), ...examples],
    });
    const builder = new ResultBuilder(this.#options.listAll);
    builder.add(this.#check({ classes, earlier: builder }, facts, new VariantCache()));
    this.#addFacts(facts, builder);
    return builder.build();
  }

  /**
   * The outcomes for which the result of an earlier trace may be reused. The first failing instances need their own
   * alignment, and the first conforming ones their own timeline, so an outcome is reusable only after those.
   */
  #reusableOutcomes(earlier: Earlier, isAligned: boolean): Outcome[] {
    const { timelines, alignment = ALIGNMENT_BOUNDS } = this.#options;
    return [
      ...(timelines === true && earlier.listedCount('conforms') < TIMELINES_MAX ? [] : ['conforms' as const]),
      ...(!isAligned && earlier.listedCount('violates') < alignment.instancesMax ? [] : ['violates' as const]),
    ];
  }

  #cachesFor(facts: TraceFacts, isAligned: boolean): Caches {
    if (this.#caches.size > CACHES_MAX) this.#caches.clear();
    const key = JSON.stringify([facts.begun, facts.ended, facts.losses ?? [], isAligned]);
    return this.#caches.getOrInsertComputed(key, () => this.#createCaches(facts, isAligned));
  }

  #createCaches({ begun, ended, losses = [] }: TraceFacts, isAligned = false): Caches {
    // Traces that are checked alone have a separate cache. A cached result names the trace in which it was found, and a
    // trace is checked alone before the earlier traces of its batch, so one cache would name the wrong first trace.
    const [variants, variantsAlone] = [new VariantCache(), new VariantCache()];
    const checkAlone = (prepared: Prepared): TraceResult => {
      const [builder, timed] = [new ResultBuilder(), new Map<number, readonly number[]>()];
      for (const warning of prepared.warnings.list) builder.count('warnings', warning.key, warning, warning.count);
      const input = {
        gaps: prepared.gaps,
        earlier: isAligned ? NO_TIMELINES : withoutAlignments(NO_TIMELINES),
        onLatency: timed.set.bind(timed),
      };
      builder.add(this.#checkEvents(prepared, input, { begun, ended, losses }, variantsAlone));
      return { ...builder.build(), timed };
    };
    const [plan, statesMax] = [{ ...this.plan, losses }, this.#options.orderStatesMax];
    return {
      variants,
      router: new Router({ plan, statesMax, keyOf: shapeKeysOf(this.#contract), checkAlone }),
    };
  }

  #checkEvents(
    { events }: Pick<Trace, 'events'>,
    input: Omit<Indexed, 'classes'>,
    facts: TraceFacts,
    cache: VariantCache,
  ): PartitionResult {
    const index = indexEvents(events, this.#projection, matchingKeyOf);
    return this.#check(
      { ...input, classes: new EventClasses(this.plan.contract, index, cache.classIds) },
      facts,
      cache,
    );
  }

  #check(indexed: Indexed, facts: TraceFacts, cache: VariantCache): PartitionResult {
    const { begun, merge, hasWholeSeconds, timesLack, losses = [] } = facts;
    const input = {
      ...indexed,
      plan: { ...this.plan, losses },
      begun,
      complete: isComplete(facts, this.#options.complete),
      merge,
      hasWholeSeconds,
      timesLack,
      isMerged: hasSeveralLogs(merge),
    };
    const result = withinLimits(() =>
      checkIndex(new PartitionChecker({ ...input, latestTimes: this.#latestTimes }, this.#options), cache),
    );
    if (!(result instanceof LimitExceeded)) return result;
    const builder = new ResultBuilder();
    builder.addReason(result.finding);
    return builder.build();
  }

  #addFacts({ begun, unobservable = [] }: TraceFacts, builder: ResultBuilder): void {
    builder.addTotal('begun', Number(begun));
    for (const [kind, example] of this.#examples) builder.count('planned', kind, example);
    for (const one of unobservable) builder.count('unobservable', one.participant, one);
  }
}

/** The events without those of traces whose shape is in `observed` or occurs earlier. Adds the new shapes to `observed`. */
export function eventsOfNewShapes(
  contract: Contract,
  batch: ShapedBatch,
  observed: Set<ShapeKey>,
): readonly SourcedEvent[] {
  const keyOf = shapeKeysOf(contract);
  const traces = batch.traces.filter((trace) => {
    const key = keyOf(trace);
    return key === undefined || observed.size < observed.add(key).size;
  });
  return traces.length === batch.traces.length ? batch.events : traces.flatMap(({ events }) => events);
}
