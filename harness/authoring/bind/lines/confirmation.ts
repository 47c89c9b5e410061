/** Wrong lines look as likely as right ones, so only a label's own words confirm a line without a person. */
import { partsOfName } from '../../../core/base/words/index.ts';
import { alarmFinder, unusualWordIn, wordsBeside } from '../../../core/trace/index.ts';
import type { Option } from './alignment.ts';
import { hasLabel } from './evidence.ts';
import type { Statement } from './statements.ts';
import { likenessIn, SAME_WORD } from './step-words.ts';
import type { Step } from './steps.ts';
import type { Study } from './study.ts';

/** Whether the line has the label in a neutral wording, and no other line competes. `chosen` has the lines of all steps. */
export function isConfirmed(option: Option, chosen: readonly Option[], study: Study): boolean {
  const { step, occurrences } = option;
  const { statement } = occurrences;
  const isWithCall = (other: Option): boolean =>
    other.step.target === step.call && other.occurrences.statement === statement;
  const call = step.status === undefined ? undefined : chosen.find(isWithCall);
  if (call !== undefined) return isConfirmed(call, chosen, study);
  const isRival = (other: Statement): boolean =>
    other !== statement && mentions(step, other) && !chosen.some((one) => isOfOtherLabel(other, one, step));
  const isEarly = step.target.isDashed && statement.isStart;
  return !isEarly && isNeutral(step, statement, study) && !study.statements.all.some(isRival);
}

const mentions = (step: Step, statement: Statement): boolean =>
  hasLabel(step, statement) ||
  (step.target.template === undefined && step.words.every((word) => likenessIn(statement.words, word) >= SAME_WORD));

/** `UPDATE accounts SET balance` does not compete for the reply `balance` if it is the line of `UPDATE accounts`. */
const isOfOtherLabel = (statement: Statement, { step, occurrences }: Option, own: Step): boolean =>
  occurrences.statement === statement && step.target.label !== own.target.label && hasLabel(step, statement);

/** As for a guess of `check`. The values of a line are no words. */
function isNeutral({ find, target }: Step, { templates, lines }: Statement, { contract }: Study): boolean {
  const isAlarmed = alarmFinder(target.meaning);
  const isPlain = templates.every(({ example: { record, tokens }, slots }) => {
    const found = find(record.text);
    const drawn = wordsBeside(target.text, found?.form, contract);
    const values = new Set(partsOfName(slots.map((at) => tokens[at]?.text).join()));
    return found !== undefined && unusualWordIn(record.text, found, drawn, values) === undefined;
  });
  return isPlain && !lines.some(({ record }) => isAlarmed(record, find(record.text)) !== undefined);
}
