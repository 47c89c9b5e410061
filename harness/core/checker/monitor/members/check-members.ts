/** Checks an instance of a diagram without fan-outs, in which some lifeline is one of many. */
import type { Contract } from '../../../contract/index.ts';
import { withViolations, type InstanceVerdict } from '../../../verdict/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../../matching/matcher.ts';
import type { Slice } from '../../slicing/slices.ts';
import type { RunEvents, TraceFacts } from '../trace-facts.ts';
import { withMemberRows } from './excerpts.ts';
import { NO_CAST } from './nodes.ts';
import { checkOneOfMany, type Consumed } from './one-of-many.ts';
import { splitByStarter } from './starters.ts';

/** The monitor checks the runs of each starter. Each run must then have one member on each such lifeline. */
export function checkMembers(
  contract: Contract,
  { key, events }: Slice,
  facts: TraceFacts,
  monitor: (slice: Slice, facts: TraceFacts) => InstanceVerdict[],
): InstanceVerdict[] {
  const byIndex = new Map(events.map((event) => [event.index, event]));
  const verdicts = splitByStarter(contract, events).flatMap((own) => {
    const runEvents = new Map<number, RunEvents>();
    return monitor({ key, events: own }, { ...facts, runEvents }).map((verdict) => {
      const run = runEvents.get(verdict.run);
      const consumed = run === undefined ? [] : eventsOf(run, byIndex);
      const [wrong] = checkOneOfMany(contract, consumed);
      if (wrong === undefined) return verdict;
      const others = verdict.violations.filter(({ arrow }) => arrow !== wrong.arrow);
      const violated = withViolations({ ...verdict, expected: [], violations: [] }, [wrong, ...others]);
      return withMemberRows(contract, violated, {
        events: consumed,
        counted: [],
        hasTimeline: facts.timelines === true,
      });
    });
  });
  return verdicts.map((verdict, at) => (verdict.run === at + 1 ? verdict : { ...verdict, run: at + 1 }));
}

/** A rejected event counts as its first message. */
function eventsOf(
  { assigned, rejected, originals }: RunEvents,
  byIndex: ReadonlyMap<number, MatchedEvent>,
): Consumed[] {
  const indexes = [...new Set([...assigned.keys(), ...rejected])].sort((one, other) => one - other);
  return indexes
    .flatMap((index) => byIndex.get(index) ?? [])
    .flatMap((event) => {
      const message = assigned.get(event.index) ?? candidatesOfEvent(event)[0];
      return message === undefined ? [] : { event, message: originals?.get(message) ?? message, cast: NO_CAST };
    });
}
