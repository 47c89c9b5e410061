/** Replaces the parts of a diagram that differ from the code by those of a fresh diagram. README.md has the steps. */
import type { Participant } from '../../../core/diagram/index.ts';
import { applyEdit } from '../apply.ts';
import { parse, type Subject } from '../draft.ts';
import type { Edit } from '../edits/edit.ts';
import { isEditable } from '../edits/labels.ts';
import { removalWarnings } from '../edits/warnings.ts';
import type { Splice } from '../text/lines.ts';
import { hasChangedSource } from './changed-source.ts';
import { Evidence } from './evidence.ts';
import { flowsOf, type ComparedFlow } from './flows.ts';
import { freshOf, type Fresh } from './fresh.ts';
import { OldLines } from './old-lines.ts';
import { declarationsOf, participantFor, withoutParticipants } from './participants.ts';
import { Printer } from './printer.ts';
import type { Step } from './search.ts';
import { acceptingChanges, faultsOf, stateOf, withNewEntry, type CallState } from './state.ts';
import { overlap, stretchesOf, wholeStretch, type Stretch } from './stretches.ts';
import { summaryOf } from './summary.ts';

/** The result of a redrawing. */
export interface Redrawing {
  /** None if it changes nothing. */
  readonly steps: readonly Step[];
  /** The diagram after it, with a lock that accepts the new paths. */
  readonly end: CallState;
  /** The old arrows of the calls that the locked tests have lost, and that the source still has. */
  readonly untested: readonly number[];
}

interface Replacement extends Stretch {
  readonly flow: ComparedFlow;
}

/** The old diagram, and the flows to take its replacements from. */
interface Plan {
  readonly subject: Subject;
  readonly evidence: Evidence;
  readonly isRecorded: boolean;
}

/**
 * A recorded diagram is redrawn as a whole. Any other is redrawn where it differs, and as a whole only if that is not
 * enough. One that passes, and has no new step, stays as it is, unless it is recorded and its source has changed.
 */
export function redraw(subject: Subject, before: CallState): Redrawing {
  const evidence = new Evidence(before);
  const fresh = freshIfNeeded(evidence);
  const flows = fresh === undefined ? [] : flowsOf(evidence, fresh);
  const plan = { subject, evidence, isRecorded: fresh?.isRecorded === true };
  const untested = before.verdict.outcome === 'violates' ? flows.flatMap((flow) => flow.untested) : [];
  const view = untested.length > 0 ? withNewEntry : acceptingChanges;
  const tried = (replacementsOf: (flow: ComparedFlow) => Replacement[]): Redrawing => {
    const edit = editOf(plan, withoutOverlaps(flows.flatMap(replacementsOf)));
    const draft = edit && applyEdit(subject, before.draft, edit);
    const end = stateOf(draft ?? before.draft, evidence.ownCalls, before.options, view);
    return { steps: edit && draft ? [{ edit, before, after: end }] : [], end, untested };
  };
  const first = tried(plan.isRecorded ? wholeOf : changedIn);
  const whole = plan.isRecorded || faultCountOf(first) === 0 ? first : tried(wholeOf);
  return faultCountOf(whole) < faultCountOf(first) ? whole : first;
}

const faultCountOf = ({ end }: Redrawing): number => faultsOf(end.verdict).length;

/** If the first function is gone, the runs may be those of any flow. */
function freshIfNeeded(evidence: Evidence): Fresh | undefined {
  const { state, resolution, added } = evidence;
  const [first] = resolution.arrows.values();
  if (!isEditable(state) || first?.kind === 'stale') return undefined;
  if (state.verdict.outcome !== 'conforms' || added.length > 0) return freshOf(evidence);
  const checked = { ...state, diagram: state.draft.diagram };
  const fresh = hasChangedSource(checked, state.options.outlines) ? freshOf(evidence) : undefined;
  return fresh?.isRecorded === true ? fresh : undefined;
}

const changedIn = (flow: ComparedFlow): Replacement[] =>
  stretchesOf(flow.pairing, flow.scope, flow.differences).map((stretch) => ({ ...stretch, flow }));

/** A diagram without any call of the old diagram says too little to replace it. */
function wholeOf(flow: ComparedFlow): Replacement[] {
  const { pairing, scope } = flow;
  const hasCalls = [...pairing.origins.paired.keys()].some((at) => pairing.origins.candidates[at]?.length !== 0);
  return hasCalls ? [{ ...wholeStretch(pairing, scope), flow }] : changedIn(flow);
}

const withoutOverlaps = (all: readonly Replacement[]): Replacement[] =>
  all.reduce<Replacement[]>(
    (kept, next) => (kept.some(({ old }) => overlap(old, next.old)) ? kept : [...kept, next]),
    [],
  );

/** Undefined if the new lines are not a diagram. */
function editOf({ subject, evidence, isRecorded }: Plan, replacements: readonly Replacement[]): Edit | undefined {
  const { context } = evidence;
  const { diagram } = context.draft;
  const named = new Map<string, Participant>();
  const stretches = replacements.flatMap(({ flow, ...stretch }): Splice[] => {
    const { pairing, isOpen, headsOf } = flow;
    const idOf = (name: string): string => {
      const participant = participantFor(diagram, pairing, name);
      if (participant !== undefined) named.set(participant.id, participant);
      return participant?.id ?? name;
    };
    const callOf = (arrow: number): number | undefined => evidence.callOf(arrow);
    const old = new OldLines(context);
    const { splice } = new Printer({ context, pairing, old, headsOf, isRecorded, isOpen, idOf, callOf }, stretch);
    return splice === undefined ? [] : [splice];
  });
  const after = stretches.length === 0 ? undefined : parse(subject, context.lines.splice(stretches).text)?.diagram;
  if (after === undefined) return undefined;
  const added = [...named.values()].filter((one) => !diagram.participants.includes(one));
  const splices = [...declarationsOf(context, after, { added, isRecorded }), ...stretches];
  const lost = replacements.flatMap(({ flow }) => [...flow.pairing.lost]);
  const spans = lost.flatMap((arrow) => context.outline.pathOf(arrow)[0]?.extent ?? []);
  const { origins } = context.lines.splice(stretches);
  const gone = diagram.participants.filter(({ id }) =>
    after.messages.every(({ from, to }) => from !== id && to !== id),
  );
  return {
    ...summaryOf(context, after, origins),
    splices,
    rebindAfter: withoutParticipants(context.draft, gone),
    warnings: removalWarnings(context, spans).filter(({ line }) => origins.includes(line)),
  };
}
