/** Updates a diagram from recorded calls: follows renamed code, redraws, and declares what no arrow can say. */
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { Outlines, Trace } from '../../../core/trace/index.ts';
import type { Draft, Subject } from '../draft.ts';
import { nameLabels } from '../edits/edit.ts';
import { lossesOf } from '../losses.ts';
import type { Refusal } from '../refusals.ts';
import type { SupportedEdit, Update } from '../update-types.ts';
import { failures, statuses, textDeclarations, unchecked } from './declarations.ts';
import { renames } from './names.ts';
import { redraw } from './redraw.ts';
import { renamedClasses } from './renamed-classes.ts';
import { renamedRoutes } from './renamed-routes.ts';
import { restores, stepsOf, uncovers, type Stage, type Step } from './search.ts';
import { faultsOf, stateOf, type CallOptions, type CallState } from './state.ts';

/** Finds renamed code again. A stale name may fit no run, or the runs of other flows. */
const FIND: Stage = { proposers: [renamedRoutes, renamedClasses, renames], isProgress: restores };

/** Allows in a label or in the binding what no arrow or fragment can say. */
const DECLARE: Stage = { proposers: [statuses, textDeclarations, failures], isProgress: uncovers };

/** Gives up what an updated lock would not accept either. Each step checks an arrow less, so it comes to an end. */
const GIVE_UP: Stage = { proposers: [unchecked], isProgress: () => true };

type Options = Omit<CallOptions, 'outlines'> & { readonly outlines?: Outlines | undefined };

/** The result may need an updated lock to pass. */
export function updateFromCalls(subject: Subject, start: Draft, trace: Trace, given: Options): Update {
  const options = { ...given, outlines: given.outlines ?? new Map() };
  const first = stateOf(start, trace, options, (contract) => contract);
  const renamed = stepsOf(subject, FIND, first);
  const found = endOf(renamed, first);
  const { steps, end, untested } = redraw(subject, found);
  const kept = keptUntested(found, untested);
  const lock = kept.length > 0 ? 'replace' : undefined;
  // Only a run that conforms shows its new writes, so some appear after the first redrawing.
  const again = steps.length > 0 && lock === undefined ? withNewWritesOnly(end) : undefined;
  const redrawn = [...steps, ...(again === undefined ? [] : redraw(subject, again).steps)];
  const drawn = endOf(redrawn, end);
  const declared = stepsOf(subject, DECLARE, drawn);
  const givenUp = stepsOf(subject, GIVE_UP, endOf(declared, drawn));
  const helps = faultsOf(endOf(givenUp, drawn).verdict).length === 0;
  const last = [...declared, ...(helps ? givenUp : [])];
  const edits = [...[...renamed, ...redrawn, ...last].map(supportOf), ...kept];
  const { draft, verdict } = endOf(last, drawn);
  const writesLeft = [...new Set(verdict.paths?.newSteps.filter(({ write }) => write).map(({ text }) => text))];
  if (edits.length > 0) return { kind: 'edited', texts: draft.texts, edits, writesLeft, lock };
  const refusal = refusalOf(verdict);
  return refusal === undefined ? { kind: 'current', writesLeft } : { kind: 'refused', refusal };
}

const endOf = (steps: readonly Step[], start: CallState): CallState => steps.at(-1)?.after ?? start;

/** Undefined without a new write. Any other step is new only because its participant has just been drawn. */
function withNewWritesOnly(state: CallState): CallState | undefined {
  const { paths } = state.verdict;
  const newSteps = paths?.newSteps.filter(({ write }) => write) ?? [];
  return paths && newSteps.length > 0
    ? { ...state, verdict: { ...state.verdict, paths: { ...paths, newSteps } } }
    : undefined;
}

/** A call that the tests have lost, and that the source still has, keeps its arrow and leaves the lock. */
function keptUntested({ verdict }: CallState, untested: readonly number[]): SupportedEdit[] {
  const calls = verdict.arrows.filter(({ index }) => untested.includes(index));
  if (calls.length === 0) return [];
  const runs = runsAt(verdict, untested);
  const summary = `no longer require a test for ${nameLabels(calls.map(({ text }) => text))}, which the source still calls`;
  return [{ summary, unit: 'run', requests: runs, reached: runs, warnings: [], stopsChecking: [] }];
}

/** The runs that take one of these arrows, or fail at one. */
const runsAt = ({ instances }: SpecVerdict, arrows: readonly number[]): number =>
  instances.filter(({ taken, violations }) =>
    arrows.some((arrow) => arrow in taken || violations.some((one) => one.arrow === arrow)),
  ).length;

/** The runs that need an edit are those that no longer fail, or those that take its new arrow. */
function supportOf({ edit, before, after }: Step): SupportedEdit {
  const takenIn = ({ verdict }: CallState): number => verdict.arrows.reduce((sum, arrow) => sum + arrow.instances, 0);
  const failing = faultsOf(before.verdict).length;
  const gains = [
    failing - faultsOf(after.verdict).length,
    Math.min(takenIn(after) - takenIn(before), Math.max(...after.verdict.arrows.map(({ instances }) => instances))),
  ];
  const requests = gains.find((gain) => gain > 0) ?? Math.max(1, failing);
  return {
    summary: edit.summary,
    unit: 'run',
    requests,
    reached: Math.max(requests, runsAt(before.verdict, edit.arrows)),
    warnings: (edit.warnings ?? []).map(({ line, text }) => `line ${line} before the edit: ${text}`),
    stopsChecking: lossesOf(before.draft, edit, after.draft),
  };
}

/** Undefined if the diagram passes. */
function refusalOf(verdict: SpecVerdict): Refusal | undefined {
  const { outcome, reason = outcome, arrows } = verdict;
  const [fault] = faultsOf(verdict);
  if (outcome === 'conforms') return undefined;
  if (fault !== undefined) {
    const line = arrows.find(({ index }) => index === fault.arrow)?.line;
    return {
      kind: 'no-edit',
      reason: fault.text,
      line,
      hint: 'no true edit is known; fix the code, or edit the diagram or its binding by hand',
    };
  }
  const hint =
    verdict.finding?.kind === 'needs-review'
      ? '"review" asks which call each of these arrows means'
      : 'add a test that reaches these arrows; an arrow is never removed because the tests do not reach it';
  return { kind: outcome === 'vacuous' ? 'no-match' : 'incomplete', reason, hint };
}
