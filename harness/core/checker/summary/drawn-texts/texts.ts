/** Says of each part of a label, each condition and loop label whether it is checked. docs/reference/verdicts.md has the rules. */
import { IN_TEXT, valueReadings, valueRulesOf, type Contract } from '../../../contract/index.ts';
import { listUnchecked, type DrawnText, type SpecVerdict } from '../../../verdict/index.ts';
import { readArrowLabels } from './arrow-labels.ts';
import { subjectOf, type Evidence } from './evidence.ts';
import { readLabels } from './labels.ts';

/** The texts of a contract, as they are read without a trace. Some are checked only if events have fields. */
export function readTexts(contract: Contract): DrawnText[] {
  const texts = readWithoutTrace(contract);
  if (contract.textReadings !== undefined) return texts;
  const hasField = (_message: number, field: string): boolean => field !== IN_TEXT;
  const { concurrent = [], ...rules } = valueRulesOf(contract, hasField);
  const drawn = { ...rules, concurrent: concurrent.filter(({ isImplied }) => isImplied !== true) };
  const textReadings = valueReadings(contract, drawn, { hasField, keys: [] });
  const byFields = new Map(
    readWithoutTrace({ ...contract, textReadings })
      .filter(({ isChecked }) => isChecked)
      .map((one) => [keyOf(one), { ...one, how: `if events have fields, ${one.how}` }]),
  );
  return texts.map((one) => {
    const other = byFields.get(keyOf(one));
    if (other === undefined || !one.isChecked) return other ?? one;
    return other.how.endsWith(one.how) ? one : { ...one, how: `${one.how}; ${other.how}` };
  });
}

const keyOf = ({ kind, file, line, column, text }: DrawnText): string =>
  JSON.stringify([kind, file, line, column, text]);

function readWithoutTrace(contract: Contract): DrawnText[] {
  const subject = subjectOf(contract, { kind: 'none' });
  return [...readArrowLabels(subject, contract.drawn), ...readLabels(subject)];
}

/** The verdict's field `uncheckedTexts`. An arrow without events is reported as a whole, and so is a vacuous diagram. */
export function listUncheckedTexts(
  contract: Contract,
  { outcome, arrows }: Pick<SpecVerdict, 'outcome' | 'arrows'>,
  evidence: Evidence,
): Pick<SpecVerdict, 'uncheckedTexts'> {
  if (outcome === 'vacuous') return {};
  const subject = subjectOf(contract, evidence);
  const seen = arrows.filter(({ events }) => events > 0);
  return listUnchecked([...readArrowLabels(subject, seen), ...readLabels(subject)]);
}

/** The arrows below which a note, such as "returns here", ends a call. */
export const arrowsAboveExits = ({ fragments = [] }: Contract): number[] =>
  fragments
    .flatMap(({ operands }) => operands)
    .flatMap(({ exitOf, arrows }) => (exitOf === undefined ? [] : arrows.slice(-1)));
