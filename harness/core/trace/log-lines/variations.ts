/** What a list of events needs to take those of one shape of line without their objects. */
import type { Attribute } from '../types.ts';
import type { LogRecord } from './types.ts';

/** How the events of one shape of record differ from each other, apart from their places and times. */
export interface Variation {
  readonly traceId: ((record: LogRecord) => string) | undefined;
  readonly attributes: ReadonlyMap<string, (record: LogRecord) => Attribute>;
  /** The attributes that have another name in each event, as `order-7` does in `order-7: paid`. */
  readonly changingNames: readonly string[];
}

/** Adds the event of a record, which is like an earlier one. Returns false, and adds nothing, if it differs in more. */
export type Repeat = (record: LogRecord, seq: number, time: number | undefined) => boolean;
