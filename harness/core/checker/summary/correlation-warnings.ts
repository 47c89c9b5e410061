/** Warnings about events whose instance is unknown or was guessed. */
import type { DrawnArrow } from '../../contract/index.ts';
import { eventPlace } from '../../trace/index.ts';
import { unique } from '../automaton/step.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';
import { arrowsText, arrowText, firstOf, NAMED_MAX, timesText, arrowSubjects } from './arrow-names.ts';
import { countAll, type Findings } from './findings.ts';
import { subjectOf, asNotes, type Note } from '../../verdict/index.ts';

/** Warnings that something was not checked, or was guessed, because events have no instance key. */
export function correlationWarnings(findings: Findings): readonly Note[] {
  const key = findings.contract.key.at(-1);
  if (key === undefined) return [];
  return [
    missingKeyWarnings,
    unassignedEventWarnings,
    sharedEventWarnings,
    multiTraceSharingWarnings,
    guessedInstanceWarnings,
  ].flatMap((notesOf) => notesOf(findings, key));
}

/** Notes events that should carry the key, but only inherit it. */
export function inheritedKeyNotes({ contract, inside, tally }: Findings, key: string): readonly string[] {
  // A reply inherits its call's key, so only the call is reported.
  const isKeyed = (message: number): boolean => {
    const { keyed = false, replyOf } = contract.messages[message] ?? {};
    return keyed && (replyOf === undefined || contract.messages[replyOf]?.keyed !== true);
  };
  // An event with a parent belongs to the parent's instance.
  const keyless = inside.filter(
    ({ messages, values, sourced }) => messages.some(isKeyed) && !values.has(key) && sourced.event.parent === undefined,
  );
  if (keyless.length === 0) return [];
  const arrows = unique(
    keyless.flatMap(({ messages }) => messages.filter(isKeyed).map((one) => contract.messages[one]?.drawn ?? -1)),
  );
  const count = countAll(
    keyless.map(({ sourced }) => sourced),
    tally,
  );
  const events = count === 1 ? '1 matching event' : `${count} matching events`;
  const self = count === 1 ? 'its' : 'their';
  return [`${events} had no "${key}" value of ${self} own: ${arrowsText(contract, arrows)}`];
}

/** Notes the first event of each arrow that another instance caused. For a controller, that is normal. */
export function crossInstanceNotes({ contract, foreign = [] }: Findings): Note[] {
  const key = contract.key.at(-1) ?? 'traceId';
  const kind = contract.isOfControlPlane === true ? 'advice' : 'crossed-cause';
  const arrowOf = (event: MatchedEvent): DrawnArrow | undefined =>
    contract.drawn[contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1];
  const byArrow = Map.groupBy(foreign, ({ event }) => arrowOf(event));
  return [...byArrow].flatMap(([arrow, found]): Note[] => {
    const [first] = found;
    if (first === undefined) return [];
    const [place, other] = [first.event, first.cause].map(({ sourced }) => eventPlace(sourced));
    const cause = arrowOf(first.cause);
    const text = `${arrowText(contract, arrow)} was caused ${timesText(found.length)} by ${arrowText(contract, cause)} of another "${key}" (${place}, by ${other}); to forbid this, add to the binding: \`inside: ${cause?.text ?? ''}\``;
    return [{ kind, text, subjects: [subjectOf(arrow)] }];
  });
}

/** Warns if no event has the key, since a typo in the binding can merge all instances into one. */
function missingKeyWarnings({ contract, instances }: Findings, key: string): readonly Note[] {
  const hasNoKeys = instances.every(({ key: own, outcome }) => outcome === 'conforms' && Object.keys(own).length === 0);
  if (!hasNoKeys || instances.length === 0) return [];
  const merged = 'so all events were checked as one instance';
  const text =
    contract.binding === null
      ? `no matching event has a value for {${key}} in its text, ${merged}; if it is a field, draw it as an argument: (${key})`
      : `no matching event has a "${key}" value, ${merged}; check the parameter in the binding`;
  return [{ kind: contract.binding === null ? 'unrecorded' : 'unread-value', text, subjects: [key] }];
}

/** With separate logs, warns that several instances may have consumed the same uncorrelated event. */
function multiTraceSharingWarnings({ contract, shared = [] }: Findings, key: string): readonly Note[] {
  const arrows = unique(shared.map((event) => contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1));
  if (arrows.length === 0) return [];
  const text = `events without a "${key}" value count for every instance, so missing or extra ones are not detected: ${arrowsText(contract, arrows)}; record the value, "parent" or "replyTo" on them`;
  return [{ kind: 'shared-event', text, subjects: arrowSubjects(contract, arrows) }];
}

/** Matching events that no instance consumed. */
function unassignedEventWarnings({ contract, ignored = [] }: Findings, key: string): readonly Note[] {
  if (ignored.length === 0) return [];
  const byArrow = Map.groupBy(ignored, (event) => contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1);
  const named = [...byArrow].map(([arrow, events]) => {
    const [first] = events;
    const place = first === undefined ? '' : eventPlace(first.sourced);
    return `${arrowText(contract, contract.drawn[arrow])} (${events.length === 1 ? '' : `${events.length} times, first in `}${place})`;
  });
  const [count, them] =
    ignored.length === 1
      ? [`1 event without a "${key}" value was`, 'it']
      : [`${ignored.length} events without a "${key}" value were`, 'them'];
  const text = `${count} not assigned to any instance: ${firstOf(named, NAMED_MAX)}; record the value on ${them}, or exclude ${them} (\`when\`, \`only\`)`;
  return [{ kind: 'stray-event', text, subjects: arrowSubjects(contract, [...byArrow.keys()]) }];
}

/** Arrows with fewer uncorrelated events than instances that need one. */
const sharedEventWarnings = ({ contract, sharedCounts = new Map() }: Findings, key: string): readonly Note[] =>
  [...sharedCounts].map(([arrow, instances]) => {
    const without = instances === 1 ? '1 instance had no such event' : `${instances} instances had no such event`;
    const text = `${arrowText(contract, contract.drawn[arrow])} has no "${key}" value, and ${without}, so an event was shared and a missing one would not be detected; record the value or "parent" on it`;
    return { kind: 'shared-event', text, subjects: arrowSubjects(contract, [arrow]) };
  });

/** The instances of some calls were guessed, and no assignment was free of violations. */
function guessedInstanceWarnings({ isGuessed, instances }: Findings, key: string): readonly Note[] {
  if (isGuessed !== true || instances.every(({ outcome }) => outcome === 'conforms')) return [];
  return asNotes('assumed', [
    `some calls have no "${key}" value, so their instance was guessed (the assignment with the fewest violations is shown); record the value or "parent" on these calls`,
  ]);
}
