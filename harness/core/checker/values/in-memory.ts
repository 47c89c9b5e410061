/** Applies values to a trace in memory. */
import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Findings } from '../summary/findings.ts';
import { checkByValues, type ValueReading } from './check-by-values.ts';
import type { ValueTrace } from './survey.ts';

/** The findings of `check` for the contract and events that the values give, or for those given if none applies. */
export function findingsByValues(
  contract: Contract,
  events: readonly SourcedEvent[],
  check: (contract: Contract, events: readonly SourcedEvent[]) => Findings,
): Findings {
  const checked = checkByValues(
    contract,
    () => listOf(events),
    (reading) => check(reading.contract, eventsOf(reading)),
  );
  if (checked === undefined) return check(contract, events);
  const { result, warnings, limit = null } = checked;
  return {
    ...result,
    counted: [...(result.counted ?? []), ...warnings],
    reason: result.reason ?? limit,
    repeats: { events: events.length - result.trace.events.length, unmatched: new Set() },
  };
}

export const listOf = (events: readonly SourcedEvent[]): ValueTrace => ({
  size: events.length,
  examples: events,
  eventAt(at) {
    const sourced = events[at];
    if (sourced === undefined) throw new Error('Only the events of the list are asked for.');
    return sourced;
  },
});

export function eventsOf({ forEach }: ValueReading): readonly SourcedEvent[] {
  const events: SourcedEvent[] = [];
  forEach((sourced) => events.push(sourced));
  return events;
}
