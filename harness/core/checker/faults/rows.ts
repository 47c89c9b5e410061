/** The picture of a run under a fault: every send, and the faults among them. */
import { pick } from '../../base/collections/index.ts';
import { placeInFaultRecord, type FaultEvent, type FaultFacts } from '../../trace/index.ts';
import type { Excerpt, Violation } from '../../verdict/index.ts';
import { isQuoted, quote } from '../violations/excerpt.ts';
import { isCalm, type FaultRun } from './runs.ts';
import { logNameOf } from './scenario.ts';

/** A fault stands in the runs that may have met it, and in each that fails. */
export function rowsOf(run: FaultRun, violation: Violation | undefined, { events, groups }: FaultFacts): Excerpt[] {
  const rows = run.sends.map(({ sourced, arrow }): Excerpt => ({
    event: quote(sourced),
    arrow,
    violating: isQuoted(sourced, violation?.event ?? null),
  }));
  let at = 0;
  for (const [number, fault] of (isCalm(run) && violation === undefined ? [] : events).entries()) {
    const above = rows.findLastIndex(({ event }) => logNameOf(event) === fault.log && event.line <= fault.line);
    at = Math.max(at, above + 1);
    rows.splice(at++, 0, rowOf(fault, number));
  }
  return rows.map((row) => withMembers(row, Object.values(groups).flat()));
}

const rowOf = ({ kind, node }: FaultEvent, number: number): Excerpt => ({
  event: { seq: 0, ...placeInFaultRecord(number), from: node, to: node, kind: 'self', label: kind },
  arrow: null,
  violating: false,
  isFault: true,
});

function withMembers(row: Excerpt, members: readonly string[]): Excerpt {
  const ends = (['from', 'to'] as const).filter((end) => members.includes(row.event[end]));
  return ends.length === 0 ? row : { ...row, members: pick(row.event, ends) };
}
