/** Applies values to a trace in memory. */
import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { Findings } from '../summary/findings.ts';
import { readByValues, type ValueReading } from './read-by-values.ts';
import type { ValueTrace } from './survey.ts';

/** A contract and its events, with the drawn values as conditions and a key. */
export interface WithValues {
  readonly contract: Contract;
  readonly events: readonly SourcedEvent[];
  /** Absent if no value applies. The contract and the events are then the given ones. */
  readonly reading?: ValueReading;
}

/** Applies the values that the diagram draws and the events have. */
export function applyValues(
  contract: Contract,
  events: readonly SourcedEvent[],
  trace = (): ValueTrace => listOf(events),
): WithValues {
  const reading = readByValues(contract, trace);
  return reading === undefined
    ? { contract, events }
    : { contract: reading.contract, events: eventsOf(reading), reading };
}

/** Adds the values that could not be compared, and counts the events of `recorded` that the reading left out. */
export function withValueFindings(
  findings: Findings,
  { reading }: WithValues,
  recorded: readonly SourcedEvent[],
): Findings {
  if (reading === undefined) return findings;
  const { warnings, limit = null } = reading.leftOut();
  return {
    ...findings,
    counted: [...(findings.counted ?? []), ...warnings],
    reason: findings.reason ?? limit,
    valuePlan: reading.plan,
    repeats: { events: recorded.length - findings.trace.events.length, unmatched: new Set() },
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

/** The events that a reading has marked. */
export function eventsOf({ forEach }: ValueReading): readonly SourcedEvent[] {
  const events: SourcedEvent[] = [];
  forEach({ take: (sourced) => events.push(sourced) });
  return events;
}
