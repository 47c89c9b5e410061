/**
 * Decides which traces of a batch one contract has to check. The first trace of a shape is always checked with the batch. The
 * second is checked alone, and its result then stands for all later ones.
 */
import { measuresTime } from '../../../../core/contract/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import type { Outcome } from '../../../../core/verdict/index.ts';
import {
  needsDomains,
  withClockDomains,
  withDomainsIfNeeded,
  isAcrossTraces,
  newBatch,
  orderTrace,
  prepareEvents,
  scopeTrace,
  scopeLike,
  templateOf,
  type Batch,
  type Draft,
  type Presence,
  type CheckPlan,
  type Prepared,
  type ScopedTrace,
  type ScopeTemplate,
} from '../../adaptation/index.ts';
import type { ShapeKey } from './shape-key.ts';
import type { Shape, ShapedTrace } from './trace-shapes.ts';
import { variantKeyOf } from './variant-key.ts';
import { misdirectedEvents } from '../../../../core/checker/violations/misdirected.ts';
import type { RoutedTraces } from './add-repeats.ts';
import { codeSitesIn, knownResultOf, type KnownResult, type Repeat, type TraceResult } from './replay.ts';

/** What a router needs from the checker of its contract. */
export interface RouterContext {
  readonly plan: CheckPlan;
  readonly statesMax: number | undefined;
  readonly keyOf: (trace: ShapedTrace) => ShapeKey | undefined;
  /** Checks one prepared trace. A conforming instance gets no timeline. */
  readonly checkAlone: (prepared: Prepared) => TraceResult;
}

/** The result of `route`. `prepared` has the adapted events of the traces that still have to be checked. */
export interface Routed extends RoutedTraces {
  readonly prepared: Prepared;
}

/**
 * What is known about a shape or variant: its result, or `seen` if it has occurred only once, or `unique` if its result
 * cannot be reused.
 */
type Memory = KnownResult | 'seen' | 'unique';

/** Traces that enter the diagram, and that have one shape and one order of events. */
interface Entering {
  readonly template: ScopeTemplate;
  /**
   * Both maps are keyed by `variantKeyOf`: `needsDomains` by the key before clock domains are added, and `variants` by
   * the key afterwards.
   */
  readonly needsDomains: Map<string, boolean>;
  readonly variants: Map<string, Memory>;
}

/** A router clears its caches when they hold this many events. */
const EVENTS_MAX = 30_000;

/** Remembers the results of traces for one contract and one plan. */
export class Router {
  readonly #context: RouterContext;
  /**
   * The results for shapes that do not enter the diagram. A shape that does enter it is `unique` here, since its result
   * also depends on timestamps.
   */
  readonly #outside = new Map<ShapeKey, Memory>();
  readonly #entering = new Map<string, Entering | null>();
  #events = 0;

  constructor(context: RouterContext) {
    this.#context = context;
  }

  /**
   * Splits the traces into those with a known result and those to check. An instance is reused only if its outcome is
   * in `reusable`.
   */
  route(traces: readonly ShapedTrace[], reusable: readonly Outcome[]): Routed {
    const { plan, statesMax } = this.#context;
    const batch = newBatch(plan, statesMax);
    const presence = plan.byTrace && plan.contract.rules === undefined ? plan.spans : null;
    const [repeats, events]: [Repeat[], SourcedEvent[]] = [[], []];
    for (const trace of traces) {
      const key = this.#context.keyOf(trace);
      const known = this.#outsideResult(key, trace);
      let found: Repeat | readonly SourcedEvent[] = trace.events;
      if (known !== undefined) found = { known, trace, prepared: [] };
      else if (presence !== null) found = this.#prepare(batch, presence, { trace, key }, reusable);
      if ('known' in found) repeats.push(found);
      else for (const event of found) events.push(event);
    }
    return {
      traces,
      repeats,
      prepared: presence === null ? prepareEvents(plan, events, statesMax) : { ...batch, events },
    };
  }

  /** Whether the trace is known to match nothing in the diagram. */
  isOutside(trace: ShapedTrace): boolean {
    return this.#outsideResult(this.#context.keyOf(trace), trace) !== undefined;
  }

  #outsideResult(key: ShapeKey | undefined, trace: ShapedTrace): KnownResult | undefined {
    if (this.#events > EVENTS_MAX) this.#clear();
    if (key === undefined || !mayLeaveOut(this.#context.plan, trace)) return undefined;
    return this.#recall(this.#outside, key, () => {
      const { plan, statesMax } = this.#context;
      const prepared = prepareEvents(plan, trace.events, statesMax);
      if (prepared.events.some((event) => 'entry' in event && event.entry !== undefined)) return null;
      const known = this.#learn(trace, prepared);
      if (known === null || known.instance !== undefined || known.tables.matched !== undefined) return null;
      // If the contract has a key, an unmatched request may be the near miss that explains a missing message in another
      // trace. Such a trace must be checked, so its result is not reused.
      const unmatched = plan.contract.key.length === 0 ? [] : known.unmatched.map(({ row }) => row.first);
      return misdirectedEvents(plan.contract, unmatched).length > 0 ? null : known;
    });
  }

  /** Prepares a trace that is its own instance. Returns its events, unless an earlier trace had the same variant. */
  #prepare(
    batch: Batch,
    presence: Presence,
    { trace, key }: { readonly trace: ShapedTrace; readonly key: ShapeKey | undefined },
    reusable: readonly Outcome[],
  ): Repeat | readonly Draft[] {
    const { plan, statesMax } = this.#context;
    const { scoped, entering } = this.#scope(batch, presence, trace, key);
    if (!scoped.isInScope) return scoped.drafts;
    const ordered = orderTrace(batch, scoped);
    if (entering === null || reusable.length === 0) return withDomainsIfNeeded(batch, ordered);
    const order = variantKeyOf(plan.contract, scoped.drafts, ordered);
    const hasDomains = entering.needsDomains.getOrInsertComputed(order, () => {
      this.#events++;
      return needsDomains(plan.contract, ordered);
    });
    const events = hasDomains ? withClockDomains(batch, ordered) : ordered;
    if (batch.gaps.has(trace.traceId)) return events;
    const variant = hasDomains ? variantKeyOf(plan.contract, scoped.drafts, events) : order;
    const known = this.#recall(entering.variants, variant, () =>
      this.#learn(trace, { ...newBatch(plan, statesMax), events }),
    );
    const isReusable =
      known !== undefined &&
      reusable.includes(known.instance?.outcome ?? 'conforms') &&
      (known.codeSites === undefined || known.codeSites === codeSitesIn(events));
    return isReusable ? { known, trace, prepared: events } : events;
  }

  /** Scopes a trace, from the template of its shape and order if there is one. */
  #scope(
    batch: Batch,
    presence: Presence,
    trace: ShapedTrace,
    key: ShapeKey | undefined,
  ): { readonly scoped: ScopedTrace; readonly entering: Entering | null } {
    const { shape, events } = trace;
    const listing = key === undefined || shape === undefined ? '' : listingKeyOf(key, shape);
    const known = listing === '' ? null : this.#entering.get(listing);
    if (known === null) return { scoped: scopeTrace(batch, presence, events), entering: null };
    if (known !== undefined) return { scoped: scopeLike(batch, known.template, events), entering: known };
    const own = newBatch(batch.plan, batch.statesMax);
    const scoped = scopeTrace(own, presence, events);
    for (const warning of own.warnings.list) batch.warnings.merge(warning);
    for (const [traceId, gap] of own.gaps) batch.gaps.set(traceId, gap);
    const template = scoped.isInScope ? templateOf(own, scoped, events) : null;
    const entering = template && { template, needsDomains: new Map(), variants: new Map() };
    this.#entering.set(listing, entering);
    this.#events += template?.drafts.length ?? 1;
    return { scoped, entering };
  }

  #recall<Key>(memories: Map<Key, Memory>, key: Key, learn: () => KnownResult | null): KnownResult | undefined {
    let memory = memories.get(key);
    if (memory === undefined || memory === 'seen') {
      memories.set(key, (memory = memory === undefined ? 'seen' : (learn() ?? 'unique')));
      this.#events += typeof memory === 'string' ? 1 : memory.eventCount;
    }
    return typeof memory === 'string' ? undefined : memory;
  }

  #learn(trace: ShapedTrace, prepared: Prepared): KnownResult | null {
    return knownResultOf(this.#context.plan.contract, this.#context.checkAlone(prepared), trace, prepared.events);
  }

  #clear(): void {
    this.#outside.clear();
    this.#entering.clear();
    this.#events = 0;
  }
}

const listingKeyOf = (key: ShapeKey, { ranks }: Shape): string => `${key} ${String.fromCharCode(...ranks)}`;

/** Whether a trace that does not enter the diagram has no effect on the instances of other traces. */
function mayLeaveOut(plan: CheckPlan, { traceId = '' }: ShapedTrace): boolean {
  // With time limits no trace is left out, because the timestamp of any event may show that a deadline has passed.
  if (plan.spans === null || plan.contract.rules?.some(measuresTime) === true) return false;
  return plan.joining === undefined ? !isAcrossTraces(plan) : plan.runs?.has(traceId) === false;
}
