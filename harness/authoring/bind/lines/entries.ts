/** The text of the entries for a log's lines. */
import { counted } from '../../../core/base/text/index.ts';
import { NEEDS_REVIEW } from '../../../core/contract/index.ts';
import { alarmFinder } from '../../../core/trace/index.ts';
import { comment, scalar } from '../yaml-text.ts';
import { entryOf, proposedEntry, type Plan, type LogProposal } from './proposal.ts';
import type { Step } from './steps.ts';
import type { Study } from './study.ts';
import type { Line } from './templates.ts';
import type { Entry } from './trials.ts';

/** The value of a step under `messages`, and the comments that stand below it. */
export interface EntryText {
  readonly step: Step;
  readonly value: string;
  readonly comments: readonly string[];
  /** Undefined if that does not change. */
  readonly isGuess?: boolean | undefined;
}

/** The comments below an entry that `bind` and `review` write, and so may replace. */
export const OWN_COMMENT =
  /^ *#(?: {3}\{ (?:line|unobservable|untested): | {7}(?:\d+ lines?\b|CAUTION, |no line fits))/;

const quotedPhrase = (phrase: string): string =>
  /\p{C}/u.test(phrase) ? scalar(phrase) : `'${phrase.replaceAll("'", "''")}'`;

/** An entry as YAML on one line. */
export function printEntry(entry: Entry): string {
  if (!('line' in entry)) return `{ ${Object.entries(entry).flat().join(': ')} }`;
  const { line } = entry;
  return `{ line: ${typeof line === 'string' ? quotedPhrase(line) : `[${line.map(quotedPhrase).join(', ')}]`} }`;
}

/** The lines of the sample that an entry takes. */
export const linesOfEntry = (entry: Entry | undefined, { phrases }: Study): readonly Line[] =>
  entry !== undefined && 'line' in entry ? phrases.linesWith([entry.line].flat()) : [];

/** An entry that is in force, with one of its lines. */
export const answerText = (step: Step, entry: Entry, study: Study): EntryText => ({
  step,
  value: printEntry(entry),
  comments: notesOn(entry, step, study),
});

/** The confirmed entry of an open step, or else `needs review` with the likeliest entries. */
export function openText(plan: Plan, proposal: LogProposal): EntryText {
  const { step, choices, isConfirmed, suggestion } = plan;
  const { study } = proposal;
  const proposed = proposedEntry(plan, proposal);
  if (isConfirmed && proposed !== undefined) return answerText(step, proposed, study);
  const others = choices.slice(Number(suggestion === 'line')).map(({ statement }) => entryOf([statement], proposal));
  const listed = [proposed ?? [], others]
    .flat()
    .flatMap((entry) => [`  #   ${printEntry(entry)}`, ...notesOn(entry, step, study)]);
  return {
    step,
    value: NEEDS_REVIEW,
    comments: [...(proposed === undefined ? [note('no line fits well')] : []), ...listed],
  };
}

const note = (text: string): string => comment(text, 2).replace('# ', '#       ');

/** The lines of an entry that have a negation or an error, of which the arrow says nothing. */
export function alarmedLines(entry: Entry | undefined, { target }: Step, study: Study): readonly Line[] {
  const alarmIn = alarmFinder(target.meaning);
  return linesOfEntry(entry, study).filter(({ record }) => alarmIn(record) !== undefined);
}

function notesOn(entry: Entry, step: Step, study: Study): readonly string[] {
  const linesLike = (lines: readonly Line[]): readonly string[] =>
    lines.slice(0, 1).map((first) => {
      const { source, line } = first.record;
      return `${counted(lines.length, 'line')}${lines.length === 1 ? ',' : ' such as'} ${source}:${line}: ${study.quote(first)}`;
    });
  const cautions = linesLike(alarmedLines(entry, step, study)).map(
    (text) => `CAUTION, a negation or an error in ${text}`,
  );
  return [...linesLike(linesOfEntry(entry, study)), ...cautions].map(note);
}
