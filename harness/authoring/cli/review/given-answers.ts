/** Reads the values of `--answer`, such as `17=2` or `docs/order.md:17=Orders.save`. */
import { resolve } from 'node:path';
import type { Answer, Meaning, Review } from '../../review/index.ts';
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import { NOT_A_CALL } from '../../../core/contract/index.ts';
import { problem, type Problem } from '../../../cli/files/files.ts';
import { addressOf, placedArrows, questionsOf, type Question } from './questions.ts';

const LISTED_MAX = 20;
/** Stands in a printed command where the user must choose. */
export const PLACEHOLDER = 'N';
const CHOICES = `use a candidate's number, 0 for "${NOT_A_CALL}", or a call as --find lists it`;

/** The answers for one value of `--answer`, and a line that repeats what they mean. */
export interface GivenAnswer {
  readonly answers: readonly Answer[];
  readonly echo: string;
}

/** A candidate's number refers to `review`, which has none of the given answers yet. */
export function readAnswer(review: Review, text: string): GivenAnswer | Problem {
  const [, file, line, choice = ''] = /^(?:([^=]+):)?(\d+)=\s*(\S\P{Cc}*)$/u.exec(text) ?? [];
  if (line === undefined)
    return refusal(`"${text}" is not an answer`, 'write LINE=CALL, such as 17=1 or 17=Orders.save');
  const question = questionAt(review, file, Number(line));
  if ('problem' in question) return question;
  const meaning = meaningOf(question, choice.trim());
  if ('problem' in meaning) return meaning;
  const label = question[0].arrow.text.replace(/\s+/gu, ' ');
  return {
    answers: question.map(({ at, arrow }) => ({ diagram: at, arrow: arrow.index, ...meaning })),
    echo: `answered: line ${line}, ${label}: ${meaning.value}`,
  };
}

const refusal = (message: string, hint: string): Problem => problem('CLI512', '--answer', message, hint);

/** An arrow that the review does not ask about can be answered too, to correct it. */
function questionAt(review: Review, file: string | undefined, line: number): Question | Problem {
  const all = placedArrows(review);
  const inFile = all.filter(({ diagram }) => file === undefined || resolve(diagram.file) === resolve(file));
  const [first, ...others] = inFile.filter(({ arrow }) => arrow.line === line);
  if (first === undefined) {
    const known = someAndMore(
      all.map((one) => addressOf(review, one)),
      LISTED_MAX,
    );
    return refusal(
      `no call is drawn on line ${line}${file === undefined ? '' : ` of ${file}`}`,
      `use one of: ${known}`,
    );
  }
  if (others.some(({ diagram }) => diagram.file !== first.diagram.file))
    return refusal(`several files have a call on line ${line}`, `name the file, as in ${first.diagram.file}:${line}=1`);
  return questionsOf(review).find((question) => question.some(({ arrow }) => arrow === first.arrow)) ?? [first];
}

function meaningOf([{ arrow }]: Question, choice: string): Meaning | Problem {
  if (choice === PLACEHOLDER) return refusal(`replace the ${PLACEHOLDER} in ${arrow.line}=${PLACEHOLDER}`, CHOICES);
  if (choice === '0') return { value: NOT_A_CALL };
  if (!/^\d$/u.test(choice)) return { value: choice };
  const candidate = arrow.candidates[Number(choice) - 1];
  if (candidate !== undefined) return { value: candidate.value, participants: candidate.participants };
  return refusal(
    `line ${arrow.line} has ${counted(arrow.candidates.length, 'candidate')}, so ${choice} is none`,
    CHOICES,
  );
}
