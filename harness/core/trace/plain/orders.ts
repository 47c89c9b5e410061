/** The ways in which converted events get their order: from one list, or from the merge of several logs. */
import { hasErrors } from '../../base/diagnostics/index.ts';
import type { Finding, Findings } from '../findings.ts';
import type { TraceEvent } from '../types.ts';
import type { Row } from './layout.ts';
import { mergeRows } from './merge/merge.ts';
import { Rows } from './merge/rows.ts';
import { domainOf, type LogReading } from './merge/shared-reading.ts';
import { tooManyUnpaired } from './messages.ts';
import { textNamed } from './reading.ts';
import { UNPAIRED_MAX } from './receipts.ts';
import { Timeline, type Arrangement } from './timeline.ts';
import { fineTimeOf } from './fine-times.ts';

/** How many messages have two ends, and how many only one. */
interface Counts {
  readonly pairCount: number;
  readonly unpairedCount: number;
}

/** Collects what decides the order of a file's events. */
export interface Order {
  /** Returns false if the row is the second end of an earlier event, and is no event itself. */
  readonly add: (event: TraceEvent, line: number, row: Row) => boolean;
  /** Why no further event can be added. */
  readonly problem?: () => Finding | undefined;
  /** Undefined if the events are final as they were read. `mayArrive`: the trace is still being written. */
  readonly arrange: (findings: Findings, mayArrive: boolean, tell: (counts: Counts) => void) => Arrangement | undefined;
}

/** A file, and the rows of all files that are read with it. */
interface Shared {
  readonly file: string;
  readonly rows: Rows | undefined;
}

const NO_COUNTS: Counts = { pairCount: 0, unpairedCount: 0 };

/** The order for a file that is read alone, or with others. */
export function orderFor(reading: LogReading, source: string, shared: Shared | undefined): Order {
  if (shared !== undefined) return orderOfFile(reading, shared);
  return reading.hasNodeDomains ? orderOfDomains(reading, source) : orderOfList(reading);
}

function orderOfList({ hasPositions, repeatedFields }: LogReading): Order {
  const timeline = new Timeline(hasPositions);
  let latest: Row | undefined;
  return {
    add(event, line, row) {
      timeline.hasSharedPositions ||= row === latest;
      latest = row;
      const details = repeatedFields.length === 0 ? '' : repeatedFields.map((name) => textNamed(name, row)).join('\n');
      return timeline.add(event, { line, end: row.layout.end, details, fineTime: fineTimeOf(row, event.time) });
    },
    problem: () => (timeline.receipts.unpairedCount > UNPAIRED_MAX ? tooManyUnpaired(UNPAIRED_MAX) : undefined),
    arrange(findings, mayArrive, tell) {
      tell(timeline.receipts);
      return timeline.arrange(findings, mayArrive);
    },
  };
}

/** The caller merges the rows when it has read all files. */
function orderOfFile({ hasPositions, hasNodeDomains }: LogReading, { file, rows }: Shared): Order {
  return {
    add(event, line, row) {
      const domain = event.domain ?? (hasNodeDomains ? domainOf(row) : undefined);
      rows?.add(event, {
        file,
        line,
        end: row.layout.end,
        domain,
        isNumbered: hasPositions,
        fineTime: fineTimeOf(row, event.time),
      });
      return true;
    },
    arrange(_findings, _mayArrive, tell) {
      tell(NO_COUNTS);
      return undefined;
    },
  };
}

function orderOfDomains(reading: LogReading, file: string): Order {
  const rows = new Rows();
  return {
    add: orderOfFile(reading, { file, rows }).add,
    arrange(findings, mayArrive, tell) {
      const report = (row: number, finding: Finding): void => {
        findings.add({ ...finding, line: rows.placeAt(row).line });
      };
      const merge = hasErrors(findings.all()) ? undefined : mergeRows(rows, report, mayArrive);
      tell(merge ?? NO_COUNTS);
      return merge;
    },
  };
}
