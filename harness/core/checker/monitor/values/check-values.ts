/** Checks the values of a run whose order is correct. */
import { sentence, showAsIs, type ShownText } from '../../../base/secrets/index.ts';
import { COMPARISON_WORDS, type Constraint, type Contract } from '../../../contract/index.ts';
import { countWhile } from '../../../base/collections/index.ts';
import { eventPlace, type Attribute } from '../../../trace/index.ts';
import type { ValueNote, Violation } from '../../../verdict/index.ts';
import { hasFanOuts, messageAt } from '../members/layout.ts';
import type { Consumed } from '../members/one-of-many.ts';
import { violationOf } from '../members/texts.ts';
import { COMPARISONS } from '../../matching/field-values.ts';
import { divisionHint, expectedFor } from '../../matching/value-expressions.ts';
import { showDrawn } from '../../matching/value-marks.ts';
import { areOfOneMember, fieldOf, nameCall, RunValues, type Given, type ValueFaults } from './run-values.ts';

export const NO_FAULTS: ValueFaults = { violations: [], notes: [] };

/** Reports the first event of each arrow that breaks a rule. */
export function checkValues(contract: Contract, consumed: readonly Consumed[]): ValueFaults {
  const { constraints = [] } = contract.values ?? {};
  if (constraints.length === 0) return NO_FAULTS;
  const run = new RunValues(contract, consumed);
  const all = constraints.map((constraint) => checkConstraint(run, constraint));
  return {
    violations: all.flatMap(({ violations = [] }) => violations),
    notes: all.flatMap(({ notes = [] }) => notes),
  };
}

/** Adds notes to a verdict, or to a part of one. */
export const withValueNotes = <Verdict extends object>(verdict: Verdict, valueNotes: readonly ValueNote[]): Verdict =>
  valueNotes.length === 0 ? verdict : { ...verdict, valueNotes };

function checkConstraint(run: RunValues, constraint: Constraint): Partial<ValueFaults> {
  const isCompared = (value: Attribute | undefined): boolean => value !== undefined || constraint.isImplied !== true;
  const given = constraint.sources.map((one) => run.given(one).filter(({ value }) => isCompared(value)));
  const notes: ValueNote[] = [];
  for (const use of run.of(constraint.message)) {
    const difference = differenceOf(run, constraint, given, use);
    if (difference === undefined || !isCompared(difference.own)) continue;
    const fault = describe(run.contract, constraint, difference);
    if ('arrow' in fault) return { violations: [fault] };
    notes.push(fault);
  }
  return { notes };
}

/** The first name may have any value that the event can see, and the others have their latest. A paired value is used up. */
function differenceOf(
  run: RunValues,
  constraint: Constraint,
  given: readonly Given[][],
  use: Consumed,
): Difference | undefined {
  const { field, is, pairing } = constraint;
  const own = fieldOf(run.contract, use.event, field);
  const [first, ...others] = given.map((all) => visible(run, all, use, pairing));
  const candidates = first ?? [undefined];
  const latest = others.map((all) => all.at(-1)?.value);
  const expectedOf = (source: Given | undefined): Attribute | undefined =>
    expectedFor(own, constraint, source ? [source.value, ...latest] : []);
  const match = candidates.findIndex((source) => {
    const expected = expectedOf(source);
    return own !== undefined && expected !== undefined && COMPARISONS[is](own, expected);
  });
  if (match >= 0 && isPaired(run, pairing)) given[0]?.splice(match, 1);
  if (match >= 0 || candidates.length === 0) return undefined;
  return { use, own, source: candidates.at(-1), expected: expectedOf(candidates.at(-1)) };
}

/** In a fan-out, an answer may belong to an earlier round. */
const isPaired = ({ contract }: RunValues, pairing: Constraint['pairing']): boolean =>
  pairing === 'distinct' && !hasFanOuts(contract);

/** The values that an event may be compared with. */
function visible(
  run: RunValues,
  all: readonly Given[],
  use: Consumed,
  pairing: Constraint['pairing'],
): readonly Given[] {
  if (hasFanOuts(run.contract)) return all.filter(({ cast }) => areOfOneMember(cast, use.cast));
  if (pairing !== 'latest' || all[0]?.event.sourced.event.point === 'send') return all;
  const { from } = messageAt(run.contract, use.message);
  const known = countWhile(all, (one) => run.positionOn(from, one) < use.event.sourced.event.seq);
  return all.slice(Math.max(0, known - 1), known);
}

/** A field with another value than the diagram expects. */
export interface Difference {
  readonly use: Consumed;
  readonly own: Attribute | undefined;
  readonly source: Given | undefined;
  readonly expected: Attribute | undefined;
}

function describe(contract: Contract, constraint: Constraint, difference: Difference): Violation | ValueNote {
  const { use, own, expected } = difference;
  const { field, to, isStrict } = constraint;
  const [arrow, first] = [nameCall(contract, use.message), eventPlace(use.event.sourced)];
  const changed = { kind: 'changed-value', subjects: to.text === field || !isStrict ? [to.text] : undefined } as const;
  if (own === undefined)
    return { ...changed, key: `an event of ${arrow} has no ${field}, so it was not compared`, first };
  if (expected === undefined)
    return {
      ...changed,
      key: `${to.text} has no value for ${arrow}, so its ${field} was not compared${divisionHint(to)}`,
      first,
    };
  if (isStrict) return wrongField(contract, constraint, difference);
  const { ownText, expectedText, earlier } = textsOf(contract, constraint, difference);
  return {
    ...changed,
    key: `${arrow} has another ${field} than ${earlier}`,
    first: `${first}: ${ownText} after ${expectedText}`,
    fix: `if that is a fault, write {${to.text}} ${constraint.isImplied ? 'on both arrows' : 'in the diagram'}`,
  };
}

/** The violation of a constraint whose two values are known. */
export function wrongField(contract: Contract, constraint: Constraint, difference: Difference): Violation {
  const { use, source } = difference;
  const { ownText, expectedText, earlier } = textsOf(contract, constraint, difference);
  const text = sentence`${nameCall(contract, use.message)} has ${showAsIs(constraint.field)} ${ownText}, but ${requirementText(constraint, earlier, expectedText)}`;
  return violationOf(contract, 'wrong-value', { ...use, after: source?.message }, { text });
}

const textsOf = (
  contract: Contract,
  { field, to }: Constraint,
  { own = '', expected = '', source }: Difference,
): Record<'ownText' | 'expectedText' | 'earlier', ShownText> => ({
  ownText: showDrawn(contract, `${field} ${to.text}`, own),
  expectedText: showDrawn(contract, `${field} ${to.text}`, expected),
  earlier: source === undefined ? '' : nameCall(contract, source.message),
});

function requirementText({ field, is, to }: Constraint, earlier: ShownText, expected: ShownText): ShownText {
  if (is === '==' && to.text === field) return sentence`${earlier} had ${expected}`;
  const origin = earlier === '' ? '' : sentence`, which is ${expected} after ${earlier}`;
  return sentence`it must ${showAsIs(COMPARISON_WORDS[is])} ${showAsIs(to.text)}${origin}`;
}
