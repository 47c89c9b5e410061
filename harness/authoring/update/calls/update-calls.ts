/** Updates a diagram from recorded calls, one edit at a time. */
import { handlingsIn } from '../../../checking/checker/index.ts';
import type { SpecVerdict } from '../../../checking/verdict/index.ts';
import type { Trace } from '../../../traces/trace/index.ts';
import type { Draft, Subject } from '../draft.ts';
import { lossesOf } from '../losses.ts';
import type { Refusal } from '../refusals.ts';
import type { SupportedEdit, Update } from '../update-types.ts';
import { asyncArrows } from './awaits.ts';
import { failures, statuses, textDeclarations, unchecked } from './declarations.ts';
import { removals, renames, replacements } from './names.ts';
import { newSteps } from './new-steps.ts';
import { otherParticipants } from './participants.ts';
import { redrawings } from './redraw.ts';
import { movesAboveReplies } from './replies.ts';
import { stepsOf, uncovers, type Stage, type Step } from './search.ts';
import { acceptingChanges, faultsOf, stateOf, withoutTests, type CallOptions, type CallState } from './state.ts';

const LOST_CALLS = [otherParticipants, replacements, removals];

/** Describes what the runs do. The edits are tried in this order. */
const DESCRIBE: Stage = {
  view: withoutTests,
  proposers: [
    renames,
    ...LOST_CALLS,
    redrawings,
    movesAboveReplies,
    asyncArrows,
    statuses,
    textDeclarations,
    failures,
    newSteps,
  ],
  isProgress: uncovers,
};

/** Only the lock's tests show that an optional call is lost. */
const REMOVE: Stage = { view: acceptingChanges, proposers: LOST_CALLS, isProgress: uncovers };

/** Gives up what an updated lock would not accept either. Each step checks an arrow less, so it comes to an end. */
const GIVE_UP: Stage = { view: acceptingChanges, proposers: [unchecked], isProgress: () => true };

/** The result may need an updated lock to pass. `remaining` is what would fail even then. */
export function updateFromCalls(subject: Subject, start: Draft, recorded: Trace, options: CallOptions): Update {
  const trace = ownCalls(recorded, start, options);
  const run = (stage: Stage, draft: Draft): Result => {
    const first = stateOf(draft, trace, options, stage.view);
    const steps = stepsOf(subject, stage, first);
    return { steps, end: steps.at(-1)?.after ?? first };
  };
  const described = run(DESCRIBE, start);
  const removed = run(REMOVE, described.end.draft);
  const givenUp = faultsOf(removed.end.verdict).length > 0 ? [run(GIVE_UP, removed.end.draft)] : [];
  const results = [described, removed, ...givenUp.filter(({ end }) => faultsOf(end.verdict).length === 0)];
  const steps = results.flatMap((result) => result.steps);
  const { draft, verdict } = (results.at(-1) ?? removed).end;
  const writesLeft = [...new Set(verdict.paths?.newSteps.map(({ text }) => text))];
  const refusal = refusalOf(verdict);
  if (steps.length === 0) return refusal === undefined ? { kind: 'current', writesLeft } : { kind: 'refused', refusal };
  return { kind: 'edited', texts: draft.texts, edits: steps.map(supportOf), writesLeft, remaining: refusal?.reason };
}

interface Result {
  readonly steps: readonly Step[];
  readonly end: CallState;
}

/** Each candidate is checked only against the calls that run the diagram. All are kept if none does, as after a renaming. */
function ownCalls(trace: Trace, { contract }: Draft, { alternatives }: CallOptions): Trace {
  const own = new Set(handlingsIn(contract, alternatives, trace).map(({ caller }) => caller.start.event.traceId));
  if (own.size === 0) return trace;
  return { ...trace, events: trace.events.filter(({ event }) => own.has(event.traceId)) };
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
  const gains = [failing - faultsOf(after.verdict).length, takenIn(after) - takenIn(before)];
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
      hint: 'fix the code, or edit the diagram or its binding by hand',
    };
  }
  const hint = 'add a test that reaches these arrows; an arrow is never removed because the tests do not reach it';
  return { kind: outcome === 'vacuous' ? 'no-match' : 'incomplete', reason, hint };
}
