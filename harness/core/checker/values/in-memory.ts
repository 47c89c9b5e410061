/** Applies values to a trace in memory. */
import type { Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { downgradeToInconclusive, ASSIGNMENT_DEPENDENT_KINDS } from '../violations/downgrade.ts';
import { Warnings } from '../summary/counted.ts';
import type { Findings } from '../summary/findings.ts';
import { checkByValues, type ValueReading, type ValueTrace } from './check-by-values.ts';

/** The findings of `check` for the contract and events that the values give, or for those given if none applies. */
export function findingsByValues(
  contract: Contract,
  events: readonly SourcedEvent[],
  check: (contract: Contract, events: readonly SourcedEvent[]) => Findings,
): Findings {
  const checked = checkByValues(
    contract,
    () => listOf(events),
    (reading) => {
      const result = check(reading.contract, eventsOf(reading));
      const { instances, ignored = [], sharedCounts } = result;
      return { result, instances, isLenient: ignored.length + (sharedCounts?.size ?? 0) > 0 };
    },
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

/** Turns the notes of the runs into warnings, and withdraws the violations that a guessed run may explain. */
export function settleValues(found: Findings): Pick<Findings, 'instances' | 'counted'> {
  const { contract, instances, counted = [] } = found;
  if (contract.values === undefined) return { instances };
  const { doubt } = contract.values;
  const warnings = new Warnings();
  const settle = ({ valueNotes = [], ...run }: InstanceVerdict): InstanceVerdict => {
    for (const note of valueNotes) warnings.merge({ ...note, count: 1, isUnchecked: true });
    return doubt === undefined
      ? run
      : downgradeToInconclusive(run, doubt, [...ASSIGNMENT_DEPENDENT_KINDS, 'wrong-value']);
  };
  return { instances: instances.map(settle), counted: [...counted, ...warnings.list] };
}
