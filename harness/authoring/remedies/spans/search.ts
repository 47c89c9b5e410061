/** Changes a binding one line at a time, until a trace of spans or HTTP exchanges conforms. */
import { withoutCalls } from '../../../extras/calls/checker/index.ts';
import { lostArrows } from '../../../core/verdict/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { improve } from '../../bind/index.ts';
import {
  applyEdit,
  deviationOf,
  measure,
  refuseReplicas,
  requestCount,
  sharedContext,
  variantsOf,
} from '../../update/index.ts';
import type { Context, Draft, Measurement } from '../../update/index.ts';
import type { Failure, Proposal } from '../types.ts';
import type { Change, Move, Situation } from './change.ts';
import { drawnValuesOf } from '../../../core/contract/index.ts';

/** Changes are proposed for this many kinds of failing run. */
const VARIANTS_MAX = 6;
const CHANGES_MAX = 40;

/** A version of the binding, checked against the trace. */
interface State extends Measurement {
  readonly draft: Draft;
  /** The number of differences, undecided runs and lost arrows. */
  readonly cost: number;
  readonly merit: readonly [number];
  /** The changes that led to it. */
  readonly steps: readonly Step[];
}

/** The changes that make the diagram pass, each with the move that proposed it. */
export interface Found {
  readonly proposal: Proposal;
  readonly moves: ReadonlySet<Move>;
}

/** Takes the first change that helps, from the first move that has one, and repeats. Undefined if that does not lead to a pass. */
export function searchBinding(failure: Failure, moves: readonly Move[]): Found | undefined {
  if (failure.verdict.isOfCalls === true || failure.draft.diagram.dialect === 'steps') return undefined;
  if (refuseReplicas(failure.draft.contract, failure.verdict, failure.trace) !== null) return undefined;
  const { trace, start } = startOf(failure);
  const { best: state } = improve(start, {
    takes: 'first',
    checksMax: Infinity,
    editsOf: (before) => stepsFrom(failure, before, trace, moves),
    judge(step: Step) {
      const after = { ...stateOf(failure, step.draft, trace), steps: [...step.before.steps, step] };
      return keepsOtherArrows(step.before, after, step.change) && keepsValues(step.before, after) ? after : undefined;
    },
  });
  const { steps } = state;
  if (state.cost > 0 || steps.length === 0) return undefined;
  const changes = steps.map(({ change }) => change);
  const proposal = {
    texts: state.draft.texts,
    steps: changes.map(({ summary }) => summary),
    stopsChecking: [...new Set(changes.flatMap(({ stopsChecking }) => stopsChecking))],
    warnings: warningsAbout(start),
  };
  return { proposal, moves: new Set(steps.map(({ move }) => move)) };
}

const starts = new WeakMap<Failure, { readonly trace: Trace; readonly start: State }>();

/** All rules start from the same check. */
function startOf(failure: Failure): { readonly trace: Trace; readonly start: State } {
  const trace = starts.get(failure)?.trace ?? withoutCalls(failure.trace);
  const found = starts.get(failure) ?? { trace, start: stateOf(failure, failure.draft, trace) };
  starts.set(failure, found);
  return found;
}

function stateOf({ options }: Failure, draft: Draft, trace: Trace): State {
  const { contract } = draft;
  options.limit?.count(contract, trace);
  const { check = {}, weightOf } = options;
  const measured = measure(contract, trace, { check, weightOf, labelOf: (_, listed) => listed });
  options.limit?.countAlignments(measured.verdict);
  const { outcome, arrows } = measured.verdict;
  // An undecided run counts as one that has every arrow wrong.
  // Weights are left out, because a change of the key would lose them, and so look like progress.
  const distances = [...measured.requests.values()].map(({ distance, runs }) =>
    runs.every((run) => run.outcome === 'conforms' || run.outcome === 'violates') ? distance : arrows.length + 1,
  );
  const differences = distances.reduce((sum, distance) => sum + distance, Number(outcome !== 'conforms'));
  const cost = outcome === 'vacuous' ? Infinity : differences + lostArrows(contract, arrows).length;
  return { ...measured, draft, cost, merit: [-cost], steps: [] };
}

function situationOf(state: State, trace: Trace): Situation {
  const { draft, verdict, requests } = state;
  const shared = sharedContext(draft, verdict, trace);
  const all = variantsOf(state)
    .flatMap(([key = '']) => requests.get(key) ?? [])
    .filter(({ distance }) => distance > 0)
    .slice(0, VARIANTS_MAX)
    .map(deviationOf);
  return { draft, verdict, trace, runs: all.map((deviation): Context => ({ ...deviation, ...shared, all })) };
}

interface Step {
  readonly move: Move;
  readonly change: Change;
  readonly before: State;
  readonly draft: Draft;
}

/** The distinct, valid bindings that one change gives. */
function* stepsFrom(failure: Failure, before: State, trace: Trace, moves: readonly Move[]): Generator<Step> {
  if (before.cost === 0 || before.steps.length === CHANGES_MAX) return;
  const situation = situationOf(before, trace);
  const tried = new Set<string | null>();
  for (const move of moves)
    for (const change of move(situation)) {
      if (failure.options.limit?.isReached() === true) return;
      const draft = applyEdit(failure.subject, before.draft, { ...change, stopsChecking: '', splices: [] });
      if (draft === null || tried.has(draft.texts.binding)) continue;
      tried.add(draft.texts.binding);
      yield { move, change, before, draft };
    }
}

/** A change may not succeed by leaving unchecked an arrow that it does not name. */
const keepsOtherArrows = (before: State, after: State, { arrows }: Change): boolean =>
  after.verdict.arrows.every(
    ({ index, status }) =>
      (status !== 'unobservable' && status !== 'unseen') ||
      arrows.includes(index) ||
      before.verdict.arrows[index]?.events === 0,
  );

/** Nor may it succeed by switching off a condition or a list that the diagram draws. */
function keepsValues(before: State, after: State): boolean {
  const { contract } = before.draft;
  const labels = drawnValuesOf(contract).labels.map(
    ({ fragment, operand }) => contract.fragments?.[fragment]?.operands[operand],
  );
  const isUnchecked = ({ verdict: { uncheckedTexts = [] } }: State, line: number | undefined): boolean =>
    uncheckedTexts.some((text) => text.line === line);
  return labels.every((label) => isUnchecked(before, label?.line) || !isUnchecked(after, label?.line));
}

function warningsAbout({ requests }: State): string[] {
  const all = requestCount([...requests.values()]);
  const failing = requestCount([...requests.values()].filter(({ distance }) => distance > 0));
  const isMinority = failing > 0 && failing * 2 < all;
  return isMinority ? [`only ${failing} of ${all} runs differ from the diagram, which is often a bug`] : [];
}
