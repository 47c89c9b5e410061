/** Gives the events of a log their order. The lines of one writer are in order, and only evidence orders two writers. */
import type { Diagnostic, Read } from '../../base/diagnostics/index.ts';
import { createFindings, toDiagnostic } from '../findings.ts';
import { endIn } from '../plain/fields.ts';
import { mergeRows } from '../plain/merge/merge.ts';
import { Rows } from '../plain/merge/rows.ts';
import { Timeline, type Arrangement } from '../plain/timeline.ts';
import type { SourcedEvent } from '../types.ts';
import type { LineEvent } from './events.ts';
import type { Sequence } from './streams.ts';

/** Follows the events as they are made. */
export interface EventOrder {
  readonly add: (sourced: SourcedEvent, roles: LineEvent, sequence: Sequence) => void;
  /** Undefined if the events are final as they were made. */
  readonly arrange: () => Read<Arrangement | undefined>;
}

/** For one writer. */
export const ORDER_OF_LINES: EventOrder = {
  add: () => undefined,
  arrange: () => ({ value: undefined, diagnostics: [] }),
};

/** For one writer whose lines have a time that the user has named. */
export function orderOfTimes(source: string): EventOrder {
  const timeline = new Timeline(false);
  return {
    add: ({ event, line }) => void timeline.add(event, { line, end: undefined, details: '', fineTime: 0 }),
    arrange() {
      const findings = createFindings(source);
      return { value: timeline.arrange(findings, false), diagnostics: findings.all() };
    },
  };
}

/** For several writers, and for messages that both ends log. `mayArrive`: the log is still being written. */
export function orderOfWriters(mayArrive: boolean): EventOrder {
  const rows = new Rows();
  const latestTimes = new Map<Sequence, number>();
  return {
    add({ event, source: file, line }, { kind = '', seq }, sequence) {
      // Threads write some lines late. Their places count, and not their times.
      const time = Math.max(event.time ?? NaN, latestTimes.get(sequence) ?? -Infinity);
      if (!Number.isNaN(time)) latestTimes.set(sequence, time);
      const part = { name: sequence.name, clock: sequence.clock };
      const origin = { file, line, part, end: endIn(kind), domain: undefined, isNumbered: seq !== undefined };
      rows.add(time > Number(event.time) ? { ...event, time } : event, origin);
    },
    arrange() {
      const diagnostics: Diagnostic[] = [];
      const report: Parameters<typeof mergeRows>[1] = (row, finding) => {
        const { file, line } = rows.placeAt(row);
        diagnostics.push(toDiagnostic(file, { ...finding, line }));
      };
      return { value: mergeRows(rows, report, mayArrive), diagnostics };
    },
  };
}
