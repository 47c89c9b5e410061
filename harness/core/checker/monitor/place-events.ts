/** Decides which events of a run the diagram draws, if its source could not tell for all of them. */
import { groupsOf } from '../../base/collections/index.ts';
import { enclosingOperands, type Contract, type PlacedOperand } from '../../contract/index.ts';
import { baseOf, stepTerm, type Letter, type Machine } from '../automaton/step.ts';
import { candidatesOfEvent } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';
import { lettersOf } from './instance-letters.ts';
import { findReadings, type Reading, type ReadingRules } from './readings.ts';
import type { RunEvent, SourceRun } from './source-run.ts';

/** The most ways to read the events of one run that are followed at the same time. */
export const READINGS_MAX = 2_000;

/** The events for the monitor. */
export interface PlacedEvents {
  readonly events: readonly RunEvent[];
  /** In a run with a fault: the messages that happened once, and so need no excuse. */
  readonly present: ReadonlySet<number>;
  /** The search reached its limit, so a violation may be due to the wrong choice. */
  readonly isCut: boolean;
}

/** By event index: the messages that each shown event may count as. */
type Shown = Map<number, readonly number[]>;

/**
 * Leaves out the doubtful events that have no place. An event without a doubt is always kept, and so is one event of
 * each arrow that would otherwise have none: the monitor then reports it. `loose` compiles the machine that requires no
 * message, which finds the closest reading of a run that does not conform.
 */
export function placeEvents(run: SourceRun, strict: Machine, loose: () => Machine): PlacedEvents {
  const events = withoutImpossibleBranches(run, strict.contract);
  const letters = lettersOf(events, null, strict.contract);
  const { finished, partial, isCut } = findReadings(letters, rulesFor(strict, isDoubtful), strict);
  // In a trace that goes on, the event that an arrow means may still come.
  if (finished === undefined && partial !== undefined && !run.isComplete)
    return { events: narrowed(events, shownIn(partial), strict), present: new Set(), isCut };
  const anyMayGo = rulesFor(strict, () => true);
  const shown = shownIn(finished ?? findReadings(letters, anyMayGo, strict, loose()).partial ?? new Map());
  const placedCount = finished === undefined ? -1 : shown.size;
  showUnplaced(events, shown, strict);
  // Only the description of a fault needs this, and each set of excuses costs a compiled contract.
  const single = (shown.size === placedCount ? [] : [...shown.values()]).flatMap((messages) =>
    messages.length === 1 ? messages : [],
  );
  const present = new Set(single.filter((message) => !strict.recurring.has(message)));
  return { events: narrowed(events, shown, strict), present, isCut };
}

const isDoubtful = ({ doubt }: RunEvent): boolean => doubt !== undefined;

const SCORES = { certain: 4, 'one-of-several': 1, 'maybe-undrawn': 1 / 4 };
/** A further iteration of a loop must not win against an arrow below it. */
const SHARE_IN_LOOP = 2 ** -10;

function rulesFor(strict: Machine, mayBeLeftOut: (event: RunEvent) => boolean): ReadingRules<Letter, number> {
  const eventOf = ({ matchedEvent }: Letter): RunEvent => matchedEvent;
  return {
    decides: (letter) => (letter.end === 'receive' ? undefined : eventOf(letter).index),
    unitsOf: (letter) => [
      eventOf(letter).index,
      ...[...(eventOf(letter).links?.values() ?? [])].map((one) => one.event),
    ],
    choicesOf(letter, decisions) {
      const event = eventOf(letter);
      if (letter.end === 'receive') return [decisions.get(event.index) ?? null];
      const messages = possibleMessages(event, strict, (index) => [decisions.get(index) ?? []].flat());
      return messages.length === 0 || mayBeLeftOut(event) ? [...messages, null] : messages;
    },
    termAfter: (machine, term, letter, message) => stepTerm(machine, term, message, letter),
    scoreOf: (letter, message) =>
      letter.end === 'receive'
        ? 0
        : SCORES[eventOf(letter).doubt ?? 'certain'] *
          (isDoubtful(eventOf(letter)) && strict.recurring.has(message) ? SHARE_IN_LOOP : 1),
    readingsMax: READINGS_MAX,
  };
}

/** The messages whose links hold, given those of the other events. */
function possibleMessages(
  event: RunEvent,
  machine: Machine,
  messagesOf: (index: number) => readonly number[],
): readonly number[] {
  const isLinked = (message: number): boolean => {
    const link = event.links?.get(baseOf(machine, message));
    return link === undefined || messagesOf(link.event).some((one) => baseOf(machine, one) === link.message);
  };
  return candidatesOfEvent(keepMessages(event, isLinked));
}

const keepMessages = (event: RunEvent, isKept: (message: number) => boolean): RunEvent => ({
  ...event,
  messages: event.messages.filter(isKept),
  wrongStatus: event.wrongStatus.filter(isKept),
});

const shownIn = (reading: Reading<Letter>): Shown =>
  new Map([...reading].map(([{ matchedEvent }, message]) => [matchedEvent.index, [message]]));

/** A message stays together with its entry copies, between which the monitor chooses. */
const narrowed = (events: readonly RunEvent[], shown: Shown, machine: Machine): RunEvent[] =>
  events
    .filter(({ index, rules }) => shown.has(index) || (rules?.forbidden.length ?? 0) > 0)
    .map((event) =>
      keepMessages(
        event,
        (message) => shown.get(event.index)?.some((one) => baseOf(machine, one) === baseOf(machine, message)) === true,
      ),
    );

/** Adds the events that have no place in the reading, but must have one. */
function showUnplaced(events: readonly RunEvent[], shown: Shown, machine: Machine): void {
  const { contract } = machine;
  const arrowOf = (message: number): number => contract.messages[message]?.drawn ?? -1;
  const taken = new Set([...shown.values()].flat().map((message) => baseOf(machine, message)));
  const isTaken = (message: number): boolean => taken.has(baseOf(machine, message));
  const show = (event: RunEvent, messages: readonly number[]): void => {
    if (messages.length > 0) shown.set(event.index, messages);
    for (const message of messages) taken.add(baseOf(machine, message));
  };
  const isPassedBy = ({ fragment, operand }: PlacedOperand): boolean =>
    isAlternative(fragment) &&
    ![...taken].some((one) => operandsAround(contract, arrowOf(one)).some((around) => around.operand === operand));
  for (const event of closestUnplaced(events, shown)) {
    const messages = possibleMessages(event, machine, (index) => shown.get(index) ?? []);
    // An event that is linked to one in the run is certain to be about it, whichever branch was taken.
    const isLinked = (one: number): boolean => event.links?.has(baseOf(machine, one)) === true;
    const reachable = messages.filter(
      (one) => isLinked(one) || !operandsAround(contract, arrowOf(one)).some(isPassedBy),
    );
    if (event.doubt === undefined) show(event, messages);
    else if (event.doubt === 'one-of-several' && !messages.some(isTaken)) show(event, reachable);
  }
}

/**
 * The events without a place. Of several equal reports that all come too early, only the last is kept: the first status
 * of a Deployment precedes everything, and would blame an arrow that has no part in the fault.
 */
function closestUnplaced(events: readonly RunEvent[], shown: Shown): readonly RunEvent[] {
  const unplaced = events.filter(({ index }) => !shown.has(index));
  const reports = unplaced.filter(({ doubt, links }) => doubt === 'one-of-several' && (links?.size ?? 0) === 0);
  const earlier = groupsOf(reports, (event) => candidatesOfEvent(event).join()).flatMap((equal) => {
    const message = Math.max(...candidatesOfEvent(equal[0]));
    const below = events.find(({ index }) => shown.get(index)?.some((one) => one > message));
    return equal.filter(({ index }) => index < (below?.index ?? Infinity)).slice(0, -1);
  });
  const dropped = new Set(earlier);
  return unplaced.filter((event) => !dropped.has(event));
}

/** `update status` in the branch for a failure does not claim the status report of a success. */
const isAlternative = ({ kind, operands }: PlacedOperand['fragment']): boolean =>
  kind === 'break' || (kind !== 'par' && operands.length > 1);

const operandLookups = perContract(({ fragments = [] }) => enclosingOperands(fragments));
const operandsAround = (contract: Contract, arrow: number): readonly PlacedOperand[] => operandLookups(contract)(arrow);

/** A doubtful event is no evidence for a branch, if another arrow of that branch has neither an event nor an excuse. */
function withoutImpossibleBranches({ events, excuses }: SourceRun, contract: Contract): readonly RunEvent[] {
  const arrowsOf = (messages: readonly number[]): Set<number | undefined> =>
    new Set(messages.map((message) => contract.messages[message]?.drawn));
  const checked = arrowsOf(contract.messages.map(({ index }) => index));
  const possible = arrowsOf([...events.flatMap(candidatesOfEvent), ...excuses.keys()]);
  const certain = arrowsOf(events.filter((event) => !isDoubtful(event)).flatMap(candidatesOfEvent));
  const entered = new Set(
    [...certain].flatMap((arrow = -1) => operandsAround(contract, arrow).map((one) => one.operand)),
  );
  const isImpossible = ({ fragment, operand }: PlacedOperand): boolean =>
    (isAlternative(fragment) || ['opt', 'alt', 'loop'].includes(fragment.kind)) &&
    operand.arrows.some((arrow) => checked.has(arrow) && !possible.has(arrow)) &&
    !entered.has(operand);
  const known = new Map<number, boolean>();
  const isPossible = (message: number): boolean =>
    known.getOrInsertComputed(
      message,
      () => !operandsAround(contract, contract.messages[message]?.drawn ?? -1).some(isImpossible),
    );
  return events.map((event) => keepMessages(event, isPossible));
}
