/** What the reading of a log's lines leaves open. */
import { counted, ellipsized } from '../../../core/base/text/index.ts';
import type { LogRecord } from '../../../core/trace/index.ts';
import type { NoteKind } from '../../../core/verdict/index.ts';
import { shownBy, type Contract } from '../../../core/contract/index.ts';
import { showText } from '../../../core/base/secrets/index.ts';
import type { IsProven } from '../proven-violations.ts';

/**
 * One open point. `prevents` says which outcome it rules out: `any` verdict, a `pass`, a `violation`, or `nothing`. With
 * `arrows`, it explains only a violation that is about one of them.
 */
export interface Question {
  readonly prevents: 'any' | 'pass' | 'violation' | 'nothing';
  readonly arrows?: readonly number[];
  /** It explains no violation of a run that has one of these arrows. */
  readonly rivals?: readonly number[];
  /** It explains none of these violations. If the verdict has one, it withdraws only the others. */
  readonly spares?: IsProven;
  readonly text: string;
  /** Further notes, such as one for each wording. */
  readonly details?: readonly string[];
  /** That of its note, if it is not the reason of the verdict. Default: `assumed`. */
  readonly kind?: NoteKind;
  readonly subjects?: readonly string[];
  readonly cases?: readonly string[];
  readonly value?: string;
}

/** The kinds of violation in which a run has too few or too many lines. */
export const MISCOUNTS = ['missing', 'repeated', 'unexpected'];

const EXAMPLE_CHARS_MAX = 160;
const LABEL_CHARS_MAX = 60;

/** A label or a phrase in a message. */
export const named = (text: string): string => `"${ellipsized(text, LABEL_CHARS_MAX)}"`;

/** `app.log:7: 10:01:02 INFO calling capture`. */
export const exampleOf = ({ source, line, text }: LogRecord, contract: Contract): string =>
  `${source}:${line}: ${ellipsized(showText(text, shownBy(contract)).replace(/\s+/g, ' '), EXAMPLE_CHARS_MAX)}`;

/** `3 lines such as app.log:7: …`. */
export const linesLike = (count: number, example: LogRecord, contract: Contract): string =>
  `${counted(count, 'line')}${count === 1 ? ',' : ' such as'} ${exampleOf(example, contract)}`;

/** A phrase as YAML. */
export const quotedPhrase = (phrase: string): string => `'${phrase.replaceAll("'", "''")}'`;

/** The note about a word of failure in the lines of an arrow. Accepting it allows only that word, for that arrow. */
export const alarmOf = (label: string, word: string): Omit<Question, 'text'> => ({
  prevents: 'nothing',
  kind: 'alarming-line',
  subjects: [label],
  cases: [`${label}: ${word.toLowerCase()}`],
});
