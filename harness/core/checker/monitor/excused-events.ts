/** The events of an instance that its exceptions take out of the check. */
import type { Contract, ContractException } from '../../contract/index.ts';
import type { Machine } from '../automaton/step.ts';
import { candidatesOfEvent, statusOf, type MatchedEvent } from '../matching/matcher.ts';
import { hasFanOuts } from './members/layout.ts';
import { byMember, namedCast } from './members/nodes.ts';

/** The indexes of the excused events, and the exceptions that excuse them. */
export interface Excuses {
  readonly excused: ReadonlySet<number>;
  readonly used: ReadonlySet<ContractException>;
}

/**
 * The exceptions that an event triggers. An event without any key value triggers none, because it belongs to every
 * instance and would excuse them all.
 */
export function triggeredBy(
  { exceptions, key }: Contract,
  { rules, values }: MatchedEvent,
): readonly ContractException[] {
  if (rules?.exceptions === undefined || (key.length > 0 && !key.some((name) => values.has(name)))) return [];
  return rules.exceptions.flatMap((index) => exceptions?.[index] ?? []);
}

/** The exceptions that any of these events triggers, each once. */
export const allTriggered = (contract: Contract, events: readonly MatchedEvent[]): ContractException[] => [
  ...new Set(events.flatMap((event) => triggeredBy(contract, event))),
];

export const isReply = ({ sourced }: MatchedEvent): boolean => sourced.event.kind === 'reply';

/** The index of the call that an event replies to or is nested in; -1 if there is none. */
export const callOf = ({ call, answers }: MatchedEvent): number => call ?? answers?.at(-1) ?? -1;

/**
 * The failed calls, repetitions and ignored arrows that exceptions allow, with their replies and nested events. The
 * `omitted` messages count as having occurred before the first event.
 */
export function findExcusedEvents(
  machine: Machine,
  events: readonly MatchedEvent[],
  omitted: readonly number[],
): Excuses {
  if (!hasFanOuts(machine.contract)) return excusesAmong(machine, events, omitted);
  // The request to a second member is no repetition of that to the first.
  const all = byMember(events, (event) => namedCast(machine.contract, event)).map(({ items }) =>
    excusesAmong(machine, items, omitted),
  );
  return {
    excused: new Set(all.flatMap(({ excused }) => [...excused])),
    used: new Set(all.flatMap(({ used }) => [...used])),
  };
}

function excusesAmong(
  { contract, originals }: Machine,
  events: readonly MatchedEvent[],
  omitted: readonly number[],
): Excuses {
  const failed = findFailedCalls(contract, events);
  const [excused, used] = [new Set<number>(), new Set(failed.values())];
  const ignoring = allTriggered(contract, events).filter(({ ignore }) => ignore);
  const isIgnored = (event: MatchedEvent): boolean => {
    const messages = candidatesOfEvent(event).map((message) => originals?.get(message) ?? message);
    const exception = ignoring.find(({ ignore = [] }) =>
      messages.some((message) => ignore.includes(contract.messages[message]?.replyOf ?? message)),
    );
    if (exception !== undefined) used.add(exception);
    return exception !== undefined;
  };
  const seen = new Set(omitted);
  const allowances: { message: number; exception: ContractException }[] = [];
  const consumeAllowance = ({ messages }: MatchedEvent): boolean => {
    const at = allowances.findIndex(({ message }) =>
      messages.some((candidate) => seen.has(candidate) && (originals?.get(candidate) ?? candidate) === message),
    );
    if (at < 0) return false;
    for (const { exception } of allowances.splice(at, 1)) used.add(exception);
    return true;
  };
  for (const event of events) {
    const isForbidden = (event.rules?.forbidden.length ?? 0) > 0;
    if (
      !isForbidden &&
      (failed.has(event.index) || excused.has(callOf(event)) || isIgnored(event) || consumeAllowance(event))
    )
      excused.add(event.index);
    else for (const message of event.messages) seen.add(message);
    for (const exception of triggeredBy(contract, event))
      allowances.push(...exception.repeat.map((message) => ({ message, exception })));
  }
  return { excused, used };
}

/**
 * The calls whose failure an exception allows, by event index. The failed reply must be the exception's trigger or come
 * after it. The call itself may have been sent before the trigger.
 */
function findFailedCalls(contract: Contract, events: readonly MatchedEvent[]): ReadonlyMap<number, ContractException> {
  const byStatus = new Map<number | undefined, ContractException>();
  const failed = new Map<number, ContractException>();
  const byId = new Map<string | undefined, number>();
  for (const event of events) {
    const { id, replyTo } = event.sourced.event;
    if (id !== undefined) byId.set(id, event.index);
    for (const exception of triggeredBy(contract, event))
      for (const status of exception.fail) byStatus.set(status, exception);
    const exception = isReply(event) ? byStatus.get(statusOf(event.sourced.event)) : undefined;
    // A trigger may be a reply that matches no arrow, and so was not paired with its call.
    const call = callOf(event) >= 0 ? callOf(event) : byId.get(replyTo);
    if (exception !== undefined && call !== undefined) failed.set(call, exception);
  }
  return failed;
}

/**
 * The excuses if the arrows that were omitted and then repeated occur only as repetitions. It is undefined if there is
 * no such arrow, or if one occurs more often than it may be repeated.
 */
export function findRepeatsOfOmitted(machine: Machine, events: readonly MatchedEvent[]): Excuses | undefined {
  const omitted = omittedThenRepeated(machine, events);
  if (omitted.length === 0) return undefined;
  const excuses = findExcusedEvents(machine, events, omitted);
  const occurrences = events.filter(({ messages }) => messages.some((message) => omitted.includes(message)));
  return occurrences.every(({ index }) => excuses.excused.has(index)) ? excuses : undefined;
}

/** The messages that first occur after one trigger has omitted them and a later trigger has allowed a repetition. */
function omittedThenRepeated({ contract, originals }: Machine, events: readonly MatchedEvent[]): number[] {
  const omitted: number[] = [];
  const repeatable: number[] = [];
  const beginsAsRepetition = new Map<number, boolean>();
  for (const event of events) {
    for (const message of event.messages.filter((candidate) => !beginsAsRepetition.has(candidate)))
      beginsAsRepetition.set(message, repeatable.includes(originals?.get(message) ?? message));
    const triggered = triggeredBy(contract, event);
    repeatable.push(...triggered.flatMap(({ repeat }) => repeat).filter((message) => omitted.includes(message)));
    omitted.push(...triggered.flatMap(({ omit }) => omit));
  }
  return [...beginsAsRepetition.keys()].filter((message) => beginsAsRepetition.get(message));
}
