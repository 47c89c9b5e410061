import type { InstanceVerdict, Excerpt, Violation } from '../../verdict/index.ts';
import type { Machine } from '../automaton/step.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { stepOf } from './run-step.ts';
import { hasFullKey, type Slice } from '../slicing/slices.ts';
import { deferExcerpt, excerptAround, timelineOf } from '../violations/excerpt.ts';
import type { Run } from './run.ts';
import type { InstanceContext } from './trace-facts.ts';

/** How often each arrow happened, given the counts by message. Copies of one message are added together. */
export function countByArrow(
  { contract, originals }: Pick<Machine, 'contract' | 'originals'>,
  counts: Iterable<readonly [message: number, count: number]>,
): Record<number, number> {
  const byMessage = new Map<number, number>();
  for (const [message, count] of counts) {
    const original = originals?.get(message) ?? message;
    byMessage.set(original, (byMessage.get(original) ?? 0) + count);
  }
  const byArrow: Record<number, number> = {};
  for (const [message, count] of byMessage) {
    const arrow = contract.messages[message]?.drawn ?? -1;
    // An arrow that stands for several messages happened as often as the most frequent of them.
    byArrow[arrow] = Math.max(byArrow[arrow] ?? 0, count);
  }
  return byArrow;
}

/** The instance's events around the violation, or its last events. It is empty until `explainRuns`. */
export function runExcerpt({ machine, slice }: InstanceContext, { assigned }: Run, violation?: Violation): Excerpt[] {
  const arrowOf = arrowLookup(machine, assigned);
  return deferExcerpt(() => excerptAround(ownEvents(slice, assigned, slice.events), violation?.event ?? null, arrowOf));
}

/** The timeline of a run that spans `events`. */
export function runTimeline(
  { machine, slice }: InstanceContext,
  { assigned }: Run,
  events: readonly MatchedEvent[],
  violation?: Violation,
): Excerpt[] {
  return timelineOf(ownEvents(slice, assigned, events), violation?.event ?? null, arrowLookup(machine, assigned));
}

/** The events among these letters that the run has consumed. */
export function runSteps(
  { machine, facts }: InstanceContext,
  { assigned }: Run,
  letters: readonly { readonly matchedEvent: MatchedEvent }[],
): NonNullable<InstanceVerdict['steps']> {
  const arrowOf = arrowLookup(machine, assigned);
  return [...new Set(letters.map(({ matchedEvent }) => matchedEvent))].flatMap((event) => {
    const arrow = arrowOf(event);
    return arrow === null ? [] : stepOf(facts.unexpanded ?? machine.contract, event, arrow);
  });
}

/** Omits the events that other instances may have consumed. */
const ownEvents = (slice: Slice, assigned: Run['assigned'], events: readonly MatchedEvent[]): readonly MatchedEvent[] =>
  slice.key.size === 0 ? events : events.filter((event) => assigned.has(event.index) || hasFullKey(slice, event));

function arrowLookup({ contract }: Machine, assigned: Run['assigned']): (event: MatchedEvent) => number | null {
  return ({ index }) => contract.messages[assigned.get(index) ?? -1]?.drawn ?? null;
}
