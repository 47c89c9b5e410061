import type { Excerpt } from '../../verdict/index.ts';

/** What a saved result keeps of the runs that have one group and value for a rule. */
export interface SavedMark extends Pick<Excerpt, 'event' | 'arrow'> {
  /** An index into `Contract.rules`. */
  readonly rule: number;
  /** Equal for the marks of one group. A result file has a digest, since the values may be long. */
  readonly group: string;
  /** The values of `per`, for a message. */
  readonly shown: string;
  /** Marks with one value obey the rule in any order. */
  readonly value: string;
  /** Its group or its value may not be shown. Neither may a digest, against which a guess could be tested. */
  readonly isSecret: boolean;
}
