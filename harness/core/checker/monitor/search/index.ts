/** Searches for a reading of an instance that follows the diagram. README.md has the design. */
import type { Contract } from '../../../contract/index.ts';
import type { Finding } from '../../../verdict/index.ts';
import { startsLate } from '../../automaton/late-start.ts';
import type { MatchedEvent } from '../../matching/matcher.ts';
import { isUnsuccessful } from '../../matching/outcome.ts';
import { hasFullKey } from '../../slicing/slices.ts';
import { fanOutsOf, isCounted, scopeOf } from '../members/layout.ts';
import type { InstanceContext } from '../trace-facts.ts';
import { programOf, type Program } from './compile.ts';
import { beginsInsideBranches } from './cut-starts.ts';
import { doubtOfMembers, groupsOfRun, groupsOfTrace } from './groups.ts';
import { placeSteps } from './place-steps.ts';
import type { PlacedRun } from './placed-runs.ts';
import type { PlainMonitor } from './rules.ts';
import { stepsOf } from './list-steps.ts';
import type { Step } from './steps.ts';
import { verdictsOf } from './verdicts.ts';
import { lacksDrawnEnd, mayMissFaults, reasonToDecline } from './declined.ts';
import { draftOf, type Draft } from '../draft.ts';
import { doubtOfClocks, hasChoices } from './doubts.ts';
import { hasLikeliestPairs } from './pairings.ts';
import { replyChoicesOf } from './reply-choices.ts';
import { FAIL, type Term } from '../../algebra/terms.ts';
import { stepTerm, type Machine } from '../../automaton/step.ts';

/**
 * What the search says about an instance. **A run violates only if no walk through the diagram explains the events that
 * certainly are its own.** What the trace records removes readings, and what is inferred only says which to try first.
 * A run that fits only with the benefit of a doubt is inconclusive, and so is one whose search reaches its bound.
 */
export type Searched =
  | {
      readonly kind: 'runs';
      readonly draft: Draft;
      /** The best reading makes none of the choices that the quick monitor lacks. */
      readonly isAsGuessed: () => boolean;
      /** The reading may fit, and still break a rule that only the quick monitor knows (declined.ts). */
      readonly mayMissFaults: () => boolean;
      /** The reverse: it may have a fault only because it needs an end that the trace does not record. */
      readonly mayAddFaults: () => boolean;
    }
  | { readonly kind: 'undecided'; readonly finding: Finding }
  /** The search does not model this instance. `hasChoices`: it would have had more than the quick monitor. */
  | { readonly kind: 'declined'; readonly finding: Finding; readonly hasChoices: boolean };

/** `monitor` applies the rules that need no order. Throws `LimitExceeded`. */
export function searchInstance(context: InstanceContext, monitor: PlainMonitor): Searched {
  const { machine, facts } = context;
  const { contract } = machine;
  const { events, choices } = replyChoicesOf(context);
  const failed = new Set(events.filter((event) => isFailedCopy(contract, event)));
  for (const { index } of failed) facts.accounted?.add(index);
  const steps = stepsOf(
    programOf(machine),
    { events: events.filter((event) => !failed.has(event)), choices },
    facts.order,
  );
  const groups = groupsOfTrace(contract);
  const declined =
    doubtOfMembers(contract, groups, steps) ??
    reasonToDecline(programOf(machine), steps) ??
    doubtOfClocks(context, steps);
  if (declined !== undefined) return { kind: 'declined', finding: declined, hasChoices: hasChoices(context, steps) };
  const found = placeSteps(context, steps, groups);
  if (beganEarlier(context, found, steps)) return { kind: 'undecided', finding: BEGUN_BEFORE };
  const haveOwnGroups = fanOutsOf(contract).some(({ lifeline }) => !groups(lifeline).isKnown);
  const separate = haveOwnGroups ? found.flatMap((run) => withOwnGroups(context, run)) : found;
  const runs = separate.map((run) =>
    run.fault !== undefined && beginsInsideBranches(context, run, groups) ? { ...run, doubt: BEGUN_BEFORE } : run,
  );
  return {
    kind: 'runs',
    draft: draftOf(context, (own) => verdictsOf(own, runs, { steps, monitor })),
    isAsGuessed: () => runs.every(isAsGuessed),
    mayAddFaults: () => lacksDrawnEnd(contract, steps),
    mayMissFaults: () => mayMissFaults({ ...context, steps, runs }),
  };
}

const BEGUN_BEFORE: Finding = { kind: 'begun-before', text: 'begun before the trace' };

/** After a fault, every pairing is a guess. */
function isAsGuessed({ placements, fault, isLoose }: PlacedRun): boolean {
  const end = fault?.step?.time.offset ?? Infinity;
  return !isLoose && hasLikeliestPairs(placements.filter(({ step }) => step.time.offset < end));
}

/** Where answers are counted, an error that no arrow draws is a copy that never finishes. */
const isFailedCopy = (contract: Contract, { messages, wrongStatus, rules, sourced }: MatchedEvent): boolean =>
  messages.length === 0 &&
  rules === undefined &&
  wrongStatus.every((message) => scopeOf(contract, message).some(isCounted)) &&
  isUnsuccessful(sourced.event);

/** Without a begin marker, a first event that cannot start the diagram may be of a run that the trace has cut. */
function beganEarlier(
  { machine, slice, facts }: InstanceContext,
  [run]: readonly PlacedRun[],
  steps: readonly Step[],
): boolean {
  const first = run?.placements.find(({ step }) => step.candidates.length > 0)?.step;
  if (facts.begun || first === undefined || run?.fault === undefined) return false;
  if (lacksStart(programOf(machine), steps)) return true;
  if (run.fault.step?.event !== first.event || canStart(machine, first, steps)) return false;
  const instance = {
    machine,
    complete: facts.complete,
    isKeyed: slice.key.size > 0,
    hasFullKey: (event: MatchedEvent) => hasFullKey(slice, event),
  };
  return !startsLate(instance, first.letter, [...new Set(steps.map(({ letter }) => letter))]);
}

/** Whether both ends of the first event fit a new run. A fault at its receipt is then due to an event in between. */
function canStart(machine: Machine, { event, messages }: Step, steps: readonly Step[]): boolean {
  const letters = [...new Set(steps.filter((step) => step.event === event).map(({ letter }) => letter))];
  const termAfter = (message: number): Term =>
    letters.reduce((term, letter) => stepTerm(machine, term, message, letter), machine.initial);
  return letters.length > 1 && messages.some((message) => termAfter(message) !== FAIL);
}

/** Its first step may have fitted only because a send was assumed, or a reply was left out. */
const lacksStart = ({ first }: Program, steps: readonly Step[]): boolean =>
  steps.every(({ candidates }) => candidates.every(({ bit }) => (bit & first) === 0n));

/** With `per: run`, the first search has only separated the runs. Each is searched again with the nodes that it has. */
function withOwnGroups(context: InstanceContext, run: PlacedRun): PlacedRun[] {
  const { machine, facts } = context;
  if (run.doubt !== undefined) return [run];
  const slice = { ...context.slice, events: run.events.map(({ event }) => event) };
  const steps = stepsOf(programOf(machine), replyChoicesOf({ ...context, slice }), facts.order);
  const groups = groupsOfRun(machine.contract, steps);
  const doubt = doubtOfMembers(machine.contract, groups, steps);
  return doubt === undefined ? placeSteps(context, steps, groups) : [{ ...run, doubt }];
}
