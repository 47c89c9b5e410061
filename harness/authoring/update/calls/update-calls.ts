/** Updates a diagram from recorded calls, one edit at a time. */
import type { SpecVerdict } from '../../../checking/verdict/index.ts';
import { lockedName } from '../../../diagrams/contract/index.ts';
import type { Trace } from '../../../traces/trace/index.ts';
import { applyEdit } from '../apply.ts';
import type { Draft, Subject } from '../draft.ts';
import type { Edit } from '../edits/edit.ts';
import { lossesOf } from '../losses.ts';
import type { Refusal } from '../refusals.ts';
import type { SupportedEdit, Update } from '../update-types.ts';
import { asyncArrows } from './awaits.ts';
import { failures, statuses, textDeclarations, unchecked } from './declarations.ts';
import { removals, renames, replacements } from './names.ts';
import { newSteps } from './new-steps.ts';
import { otherParticipants } from './participants.ts';
import { redrawings } from './redraw.ts';
import { acceptingChanges, faultsOf, stateOf, withoutTests } from './state.ts';
import type { CallOptions, CallProposer, CallState, LockView } from './state.ts';

/** The first stage describes what the runs do. The second gives up only what an updated lock would not accept either. */
const STAGES: readonly (readonly [LockView, readonly CallProposer[]])[] = [
  [
    withoutTests,
    [
      renames,
      otherParticipants,
      replacements,
      removals,
      redrawings,
      asyncArrows,
      statuses,
      textDeclarations,
      failures,
      newSteps,
    ],
  ],
  [acceptingChanges, [otherParticipants, replacements, removals, unchecked]],
];

const EDITS_MAX = 60;

interface Step {
  readonly edit: Edit;
  readonly before: CallState;
  readonly after: CallState;
}

/** The result may need an updated lock to pass. `remaining` is what would fail even then. */
export function updateFromCalls(subject: Subject, start: Draft, trace: Trace, options: CallOptions): Update {
  const steps: Step[] = [];
  const documents = new Set([JSON.stringify(start.texts)]);
  let state: CallState | undefined;
  for (const [view, proposers] of STAGES) {
    state = stateOf(state?.draft ?? start, trace, options, view);
    const search = { subject, trace, view, proposers, documents };
    for (
      let step = nextStep(search, state);
      step !== undefined && steps.length < EDITS_MAX;
      step = nextStep(search, state)
    ) {
      steps.push(step);
      state = step.after;
    }
  }
  if (state === undefined) throw new Error('There is at least one stage.');
  const writesLeft = (state.verdict.paths?.newSteps ?? []).map(({ text }) => text);
  const refusal = refusalOf(state.verdict);
  if (steps.length === 0) return refusal === undefined ? { kind: 'current', writesLeft } : { kind: 'refused', refusal };
  return {
    kind: 'edited',
    texts: state.draft.texts,
    edits: steps.map(supportOf),
    writesLeft,
    remaining: refusal?.reason,
  };
}

interface Search {
  readonly subject: Subject;
  readonly trace: Trace;
  readonly view: LockView;
  readonly proposers: readonly CallProposer[];
  /** The versions that were checked, so that none is checked twice. */
  readonly documents: Set<string>;
}

/** The first edit after which fewer runs fail. Failing that, the first that uncovers the next fault of the same runs. */
function nextStep(search: Search, before: CallState): Step | undefined {
  for (const propose of search.proposers) {
    let uncovering: Step | undefined;
    for (const step of stepsOf(search, before, propose)) {
      if (isBetter(step)) return step;
      if (uncovers(step)) uncovering ??= step;
    }
    if (uncovering !== undefined) return uncovering;
  }
  return undefined;
}

function* stepsOf(
  { subject, trace, view, documents }: Search,
  before: CallState,
  propose: CallProposer,
): Generator<Step> {
  for (const edit of propose(before)) {
    const draft = applyEdit(subject, before.draft, edit);
    const key = JSON.stringify(draft?.texts);
    if (draft === null || documents.has(key)) continue;
    if (!before.options.hasBudget()) return;
    documents.add(key);
    const after = stateOf(draft, trace, before.options, view);
    if (edit.isConfirmed?.(after.verdict) !== false) yield { edit, before, after };
  }
}

const newStepCount = ({ paths }: SpecVerdict): number => paths?.newSteps.length ?? 0;
const conformingCount = ({ instances }: SpecVerdict): number =>
  instances.filter(({ outcome }) => outcome === 'conforms').length;
const followerCount = ({ paths }: SpecVerdict): number =>
  paths?.entry.paths.flatMap(({ run, tests }) => (run === 'follows' ? tests : [])).length ?? 0;

/** No edit may succeed by making the runs that followed the diagram stop early. */
function isBetter({ before: { verdict: old }, after: { verdict: now } }: Step): boolean {
  const gain = faultsOf(old).length - faultsOf(now).length;
  const addsStep = gain === 0 && newStepCount(now) < newStepCount(old) && now.outcome === old.outcome;
  return (gain > 0 || addsStep) && followerCount(now) >= followerCount(old);
}

/** Whether the faults at the edit's arrows are gone, although their runs now fail further on. */
function uncovers({ edit, before: { verdict: old }, after: { verdict: now } }: Step): boolean {
  const names = new Set(edit.arrows.flatMap((arrow) => old.arrows[arrow] ?? []).map(lockedName));
  const blamed = ({ arrows, instances }: SpecVerdict): number =>
    instances
      .flatMap(({ violations }) => violations)
      .filter(({ arrow }) => arrows.some((one) => one.index === arrow && names.has(lockedName(one)))).length;
  return blamed(old) > 0 && blamed(now) === 0 && followerCount(now) >= followerCount(old);
}

/** The runs that need an edit are those that it makes conform, or those that take its new arrow. */
function supportOf({ edit, before, after }: Step): SupportedEdit {
  const takenIn = ({ verdict }: CallState): number => verdict.arrows.reduce((sum, arrow) => sum + arrow.instances, 0);
  const gains = [conformingCount(after.verdict) - conformingCount(before.verdict), takenIn(after) - takenIn(before)];
  const requests = gains.find((gain) => gain > 0) ?? Math.max(1, faultsOf(before.verdict).length);
  return {
    summary: edit.summary,
    requests,
    reached: Math.max(requests, conformingCount(after.verdict)),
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
      hint: 'fix the code, or edit the diagram or its binding by hand',
    };
  }
  const hint = 'add a test that reaches these arrows; an arrow is never removed because the tests do not reach it';
  return { kind: outcome === 'vacuous' ? 'no-match' : 'incomplete', reason, hint };
}
