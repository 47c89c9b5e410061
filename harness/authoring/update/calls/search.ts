/** Checks the proposed edits of one stage, and keeps those that help. */
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { lockedName } from '../../../extras/calls/lock-entries/index.ts';
import { applyEdit } from '../apply.ts';
import type { Subject } from '../draft.ts';
import type { Edit } from '../edits/edit.ts';
import { hasBudget } from '../search.ts';
import { faultsOf, stateOf, type CallEdit, type CallProposer, type CallState } from './state.ts';

/** Some kinds of edit, and how to compare them. */
export interface Stage {
  readonly proposers: readonly CallProposer[];
  /** Whether to take an edit after which as many runs fail as before. */
  readonly isProgress: (step: Step) => boolean;
}

/** An edit that was checked. */
export interface Step {
  readonly edit: Edit;
  readonly before: CallState;
  readonly after: CallState;
}

const STEPS_MAX = 40;

/** Edits until none helps. */
export function stepsOf(subject: Subject, stage: Stage, start: CallState): Step[] {
  const steps: Step[] = [];
  while (steps.length < STEPS_MAX) {
    const step = nextStep(subject, stage, start, steps);
    if (step === undefined) break;
    steps.push(step);
  }
  return steps;
}

/** Of the first kind that helps: the first edit after which fewer runs fail, or else the first that is progress. */
function nextStep(subject: Subject, stage: Stage, start: CallState, steps: readonly Step[]): Step | undefined {
  const earlier = [start, ...steps.map(({ after }) => after)];
  const before = earlier.at(-1) ?? start;
  const seen = new Set(earlier.map(({ draft }) => JSON.stringify(draft.texts)));
  for (const propose of stage.proposers) {
    let progress: Step | undefined;
    for (const step of checked({ subject, seen }, before, propose(before))) {
      if (isBetter(step)) return step;
      if (stage.isProgress(step)) progress ??= step;
    }
    if (progress !== undefined) return progress;
  }
  return undefined;
}

function* checked(
  { subject, seen }: { readonly subject: Subject; readonly seen: Set<string> },
  before: CallState,
  edits: Iterable<CallEdit>,
): Generator<Step> {
  for (const edit of edits) {
    const draft = applyEdit(subject, before.draft, edit);
    const key = JSON.stringify(draft?.texts);
    if (draft === null || seen.has(key)) continue;
    if (!hasBudget(before.options)) return;
    before.options.budget.checks -= 1;
    before.options.limit.count(draft.contract, before.trace);
    seen.add(key);
    const after = stateOf(draft, before.trace, before.options, before.view);
    if (edit.isConfirmed?.(after.verdict) !== false) yield { edit, before, after };
  }
}

const followerCount = ({ paths }: SpecVerdict): number =>
  paths?.entry.paths.flatMap(({ run, tests }) => (run === 'follows' ? tests : [])).length ?? 0;

/** No edit may succeed by making the runs that followed the diagram stop early. */
function isBetter({ before: { verdict: old }, after: { verdict: now } }: Step): boolean {
  return faultsOf(now).length < faultsOf(old).length && followerCount(now) >= followerCount(old);
}

/** Whether more arrows are seen, or fewer runs fail. */
export function restores({ before: { verdict: old }, after: { verdict: now } }: Step): boolean {
  const seenCount = ({ arrows }: SpecVerdict): number => arrows.filter(({ events }) => events > 0).length;
  return seenCount(now) > seenCount(old) || faultsOf(now).length < faultsOf(old).length;
}

/** Whether the faults at the edit's arrows are gone, although their runs now fail further on. */
export function uncovers({ edit, before: { verdict: old }, after: { verdict: now } }: Step): boolean {
  const names = new Set(edit.arrows.flatMap((arrow) => old.arrows[arrow] ?? []).map(lockedName));
  const blamed = ({ arrows, instances }: SpecVerdict): number =>
    instances
      .flatMap(({ violations }) => violations)
      .filter(({ arrow }) => arrows.some((one) => one.index === arrow && names.has(lockedName(one)))).length;
  return blamed(old) > 0 && blamed(now) === 0 && followerCount(now) >= followerCount(old);
}
