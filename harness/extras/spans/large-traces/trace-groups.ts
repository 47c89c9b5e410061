/** Finds the traces that must be checked together, because one instance spans them. */
import { comparesRuns } from '../../../core/contract/index.ts';
import { DisjointSets } from '../../../large-traces/indexing/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { draftsByTrace, prepareEvents, assignRuns, summarize, type CheckPlan } from '../adaptation/index.ts';
import type { RequestSummary } from '../runs/index.ts';
import type { ShapedTrace } from './routing/trace-shapes.ts';
import type { ContractChecker } from '../../../large-traces/contract-checker.ts';
import { matchEvents } from '../../../core/checker/matching/match-events.ts';
import type { Router } from './routing/router.ts';

/** Reads all traces in order. `finish` returns, for each trace, the first trace of its group. */
export interface Grouper {
  readonly add: (traces: readonly ShapedTrace[]) => void;
  readonly finish: () => readonly number[];
}

/** Returns undefined if each trace is checked on its own. */
export function grouperOf(checker: ContractChecker, facts: Omit<Trace, 'events'>): Grouper | undefined {
  if (checker.plan.joining !== undefined) return groupByRuns(checker);
  return checker.plan.byTrace ? undefined : groupByValues(checker.plan, checker.createRouter(facts));
}

/** Joins the traces that share a key value. */
function groupByValues(plan: CheckPlan, router: Router): Grouper {
  const { key, standing } = plan.contract;
  const sets = new DisjointSets();
  const firstByValue = new Map<string, number>();
  const relevant: number[] = [];
  let isSplittable = !comparesRuns(plan.contract) && standing.length === 0;
  let count = 0;
  const add = (shaped: ShapedTrace): void => {
    const trace = count++;
    if (router.isOutside(shaped)) return;
    const { matched, preconditions } = matchEvents(plan.contract, prepareEvents(plan, shaped.events).events, {
      hasParents: true,
      hasReplyTo: true,
    });
    if (matched.length + preconditions.size === 0) return;
    relevant.push(trace);
    const values = new Set(matched.flatMap((event) => key.flatMap((name) => event.values.get(name) ?? [])));
    isSplittable &&= values.size > 0;
    for (const value of values) {
      if (!firstByValue.has(value)) firstByValue.set(value, trace);
      sets.join(firstByValue.get(value) ?? trace, trace);
    }
  };
  return {
    add(traces) {
      traces.forEach(add);
    },
    finish() {
      if (!isSplittable) for (const trace of relevant) sets.join(relevant[0] ?? trace, trace);
      return Array.from({ length: count }, (_, trace) => sets.rootOf(trace));
    },
  };
}

/** Joins the traces of each run of a flow, and adds the runs to the checker's plan. */
function groupByRuns(checker: ContractChecker): Grouper {
  const { plan } = checker;
  const [traceIds, requests]: [string[], RequestSummary[]] = [[], []];
  return {
    add(traces) {
      for (const { traceId = '', events } of traces) {
        traceIds.push(traceId);
        const request = plan.spans && summarize(plan, draftsByTrace(plan, plan.spans, events).flat());
        if (request !== null) requests.push(request);
      }
    },
    finish() {
      const runs = assignRuns(plan, requests.splice(0));
      checker.plan = { ...plan, runs };
      const sets = new DisjointSets();
      const joinByRun = sets.joinerByValue();
      for (const [trace, traceId] of traceIds.entries())
        for (const { index } of runs.get(traceId) ?? []) joinByRun(trace, index);
      return traceIds.map((_, trace) => sets.rootOf(trace));
    },
  };
}

/** Holds traces until the last one of their group has been read. */
export class WaitingGroups {
  readonly #groups: readonly number[];
  readonly #eventsMax: number;
  readonly #lasts: Int32Array;
  readonly #open = new Map<number, ShapedTrace[]>();
  #trace = 0;
  #events = 0;

  constructor(groups: readonly number[], eventsMax: number) {
    this.#groups = groups;
    this.#eventsMax = eventsMax;
    this.#lasts = new Int32Array(groups.length);
    groups.forEach((group, trace) => (this.#lasts[group] = trace));
  }

  /** More than `eventsMax` events were waiting. No further group is completed then. */
  get hasOverflowed(): boolean {
    return this.#events > this.#eventsMax;
  }

  /** Takes the next trace. Returns its group if that is now complete, and otherwise nothing. */
  add(trace: ShapedTrace): readonly ShapedTrace[] {
    if ((this.#events += trace.events.length) > this.#eventsMax) {
      this.#open.clear();
      return [];
    }
    const group = this.#groups[this.#trace] ?? 0;
    const all = this.#open.get(group) ?? [];
    all.push(trace);
    if (this.#lasts[group] !== this.#trace++) {
      this.#open.set(group, all);
      return [];
    }
    this.#open.delete(group);
    for (const { events } of all) this.#events -= events.length;
    return all;
  }
}
