/** A log without a begin marker may start inside a fan-out, after some members have had their first message. */
import { isReceipt } from '../../algebra/occurrence.ts';
import { scopeOf } from '../members/layout.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { Groups } from './groups.ts';
import type { PlacedRun } from './placed-runs.ts';

/** Whether a run has the first event of the trace in a fan-out, and lacks that message for another member. */
export function beginsInsideFanOut({ machine, facts }: InstanceContext, run: PlacedRun, groups: Groups): boolean {
  const sends = run.placements.flatMap(({ step, candidate, cast }) =>
    candidate === undefined || isReceipt(candidate.occurrence) ? [] : { step, message: candidate.message, cast },
  );
  const [first] = sends;
  if (facts.begun || first === undefined || first.step.event.index !== facts.search?.firstEvent) return false;
  const alike = sends.filter(({ message }) => message === first.message);
  return scopeOf(machine.contract, first.message).some(({ lifeline, hub }) => {
    const { names, memberOn } = groups(lifeline);
    const { from, to } = first.step.event.sourced.event;
    const reached = new Set([
      ...alike.map(({ cast }) => cast.get(lifeline)),
      ...[from, to].map((node) => memberOn(hub, node)),
    ]);
    return names.some((name) => !reached.has(name));
  });
}
