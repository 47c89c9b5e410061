/** The options that every reader of records takes. */
import type { Contract } from '../contract/index.ts';
import type { FieldMap } from './plain/field-keys.ts';
import type { TimeUnit } from './time-units.ts';

/** How the records of a native trace are interpreted. */
export interface RecordOptions {
  /** The trace is still being written: a truncated last record is skipped with a warning. */
  readonly partial?: boolean;
  /** Says which field of a plain event is which, by its path or a CEL expression: `{ text: 'body.type' }`. */
  readonly fields?: FieldMap;
  /** The diagrams that the trace is read for. A field that they draw is a value, whatever its name suggests. */
  readonly contracts?: readonly Contract[];
  /** The unit of numeric times. Default: milliseconds. */
  readonly timeUnit?: TimeUnit;
  /**
   * Whether a contract uses times. Without `timeUnit`, a time that looks like another unit than milliseconds is an error if
   * this is true, ignored if it is false, and a warning if it is not set.
   */
  readonly hasTimeRules?: boolean;
}

export interface TakerLimits extends RecordOptions {
  readonly eventsMax: number;
  readonly lineCharsMax: number;
}
