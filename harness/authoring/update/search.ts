/** Finds edits one at a time. Each must bring some request closer to the diagram, and none further from it. */
import type { Trace } from '../../core/trace/index.ts';
import { applyEdit } from './apply.ts';
import { deviationOf } from './deviation.ts';
import type { Draft, Subject } from './draft.ts';
import { sharedContext, type Context, type Edit } from './edits/edit.ts';
import type { Tiers } from './edits/tiers.ts';
import {
  gainsOf,
  measure,
  requestCount,
  variantsOf,
  type Measurement,
  type MeasureOptions,
  type Request,
} from './requests.ts';
import type { StepLimit } from './step-limit.ts';
import { Lines } from './text/lines.ts';

/** A version of the diagram, checked against the entire trace. */
export interface State extends Measurement {
  readonly draft: Draft;
}

/** An accepted edit, and the state after it. */
export interface Progress {
  readonly edit: Edit;
  readonly state: State;
  /** The requests that needed it, as they were before it. */
  readonly helped: readonly Request[];
  /** The number of requests that took the same arrows and did not need it. */
  readonly others: number;
}

/** What all steps of a search share. The budget counts down. */
export interface Search extends MeasureOptions {
  readonly subject: Subject;
  readonly trace: Trace;
  readonly tiers: Tiers;
  readonly budget: { checks: number };
  readonly limit: StepLimit;
}

/** Whether the search may check another candidate. */
export const hasBudget = ({ budget, limit }: Pick<Search, 'budget' | 'limit'>): boolean =>
  budget.checks > 0 && !limit.isReached();

/** Checks a version of the diagram, at the cost of the budget. */
export function measureCandidate(search: Search, { contract }: Draft, trace: Trace): Measurement {
  search.budget.checks -= 1;
  search.limit.count(contract, trace);
  const measured = measure(contract, trace, search);
  search.limit.countAlignments(measured.verdict);
  return measured;
}

/**
 * Candidates are tried on one request from each of at most `SAMPLED_MAX` variants (groups of requests that behaved
 * alike), and proposed for the first `PROPOSED_MAX`.
 */
const SAMPLED_MAX = 24;
const PROPOSED_MAX = 6;

/** Edits until the diagram describes every request, no candidate helps, or more than `linesMax` lines were added. */
export function improve(search: Search, start: State, linesMax: number): Progress[] {
  const steps: Progress[] = [];
  for (let next = nextEdit(search, start); next !== null; next = nextEdit(search, next.state)) {
    steps.push(next);
    if (addedLines(start, next.state) > linesMax) break;
  }
  return steps;
}

/** By how many lines the document grew. */
export const addedLines = (before: State, after: State): number =>
  new Lines(after.draft.texts.document).count - new Lines(before.draft.texts.document).count;

interface Sample {
  readonly trace: Trace;
  readonly measurement: Measurement;
  /** By instance key: the factor from its own weight to that of its variant. */
  readonly weights: ReadonlyMap<string, number>;
}

function nextEdit(search: Search, state: State): Progress | null {
  if (!hasBudget(search) || [...state.requests.values()].every(({ distance }) => distance === 0)) return null;
  const sample = sampleOf(search, state);
  const contexts = contextsOf(state, sample);
  const tried = new Set<string>();
  for (const tier of search.tiers) {
    const edits = tier.flatMap((propose) => contexts.flatMap(propose)).sort((a, b) => sizeOf(a) - sizeOf(b));
    const fresh = edits.filter(({ splices, rebind }) => {
      const key = JSON.stringify([splices, rebind?.(state.draft.texts.binding ?? '')]);
      return !tried.has(key) && tried.add(key).size > 0;
    });
    for (const { edit, draft } of ranked(search, state, sample, fresh)) {
      const progress = confirm(search, state, edit, draft);
      if (progress !== null) return progress;
    }
  }
  return null;
}

const sizeOf = ({ splices }: Edit): number =>
  splices.reduce((sum, one) => sum + (one.isIndentation === true ? 0 : Math.max(one.remove, one.insert.length)), 0);

/** One request of each variant, if each is a trace of its own. Otherwise the entire trace. */
function sampleOf(search: Search, state: State): Sample {
  const variants = variantsOf(state);
  const failing = variants.filter(([key = '']) => state.requests.get(key)?.distance !== 0).slice(0, SAMPLED_MAX / 2);
  const passing = variants.filter(([key = '']) => state.requests.get(key)?.distance === 0);
  const countOf = (keys: string[]): number => requestCount(keys.flatMap((key) => state.requests.get(key) ?? []));
  const weights = new Map(
    [...failing, ...passing]
      .slice(0, SAMPLED_MAX)
      .map((keys) => [keys[0] ?? '', countOf(keys) / countOf(keys.slice(0, 1))]),
  );
  const ids = new Set([...weights.keys()].map((key) => state.requests.get(key)?.runs[0]?.key['trace']));
  const trace = { ...search.trace, events: search.trace.events.filter(({ event }) => ids.has(event.traceId)) };
  const measurement = ids.has(undefined) ? state : measure(state.draft.contract, trace, search);
  // Check that each request has the same result in the sample as in the entire trace. It may not, for example if a
  // service has no spans in the sample.
  const isFaithful = [...weights.keys()].every((key) => {
    const [all, few] = [state.requests.get(key), measurement.requests.get(key)];
    return few !== undefined && (all?.isEstimated === true || few.distance === all?.distance);
  });
  return measurement !== state && isFaithful
    ? { trace, measurement, weights }
    : { trace: search.trace, measurement: state, weights: new Map([...weights.keys()].map((key) => [key, 1])) };
}

function contextsOf({ draft, verdict }: State, { trace, measurement, weights }: Sample): Context[] {
  const shared = sharedContext(draft, verdict, trace);
  const all = [...weights.keys()]
    .flatMap((key) => measurement.requests.get(key) ?? [])
    .filter(({ distance }) => distance > 0)
    .map(deviationOf);
  return all.slice(0, PROPOSED_MAX).map((deviation) => ({ ...deviation, ...shared, all }));
}

interface Candidate {
  readonly edit: Edit;
  readonly draft: Draft;
  readonly gain: number;
}

/** The edits that help the sample, the most helpful first. One that leaves nothing to fix is yielded at once. */
function* ranked(search: Search, state: State, sample: Sample, edits: readonly Edit[]): Generator<Candidate> {
  const helpful: Candidate[] = [];
  for (const edit of edits) {
    if (!hasBudget(search)) break;
    const draft = applyEdit(search.subject, state.draft, edit);
    if (draft === null) continue;
    const after = measureCandidate(search, draft, sample.trace);
    const gains = [...(gainsOf(sample.measurement, after) ?? [])];
    const gain = gains.reduce((sum, [key, one]) => sum + one * (sample.weights.get(key) ?? 1), 0);
    if (gain === 0) continue;
    if ([...after.requests.values()].every(({ distance }) => distance === 0)) yield { edit, draft, gain };
    else helpful.push({ edit, draft, gain });
  }
  yield* helpful.sort((a, b) => b.gain - a.gain);
}

const uncheckedCount = ({ verdict }: Measurement): number =>
  verdict.arrows.filter(({ status }) => status === 'unobservable').length;

/** Checks the entire trace. An edit may not succeed by leaving an arrow unchecked. */
function confirm(search: Search, before: State, edit: Edit, draft: Draft): Progress | null {
  const state = { ...measureCandidate(search, draft, search.trace), draft };
  const gains = gainsOf(before, state);
  if (gains === null || gains.size === 0 || uncheckedCount(state) > uncheckedCount(before)) return null;
  const requests = [...before.requests];
  const unhelped = requests.filter(([key]) => !gains.has(key)).map(([, request]) => request);
  const reaches = ({ runs }: Request): boolean => runs.some(({ taken }) => edit.arrows.some((arrow) => arrow in taken));
  return {
    edit,
    state,
    helped: requests.flatMap(([key, request]) => (gains.has(key) ? [request] : [])),
    others: requestCount(unhelped.filter(reaches)),
  };
}
