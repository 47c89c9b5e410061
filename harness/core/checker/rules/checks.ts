/** The check of each kind of rule, with its failure message. */
import { sentence, showAsIs } from '../../base/secrets/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import type { Rule } from '../../contract/index.ts';
import { order as compareValues } from '../matching/numbers.ts';
import { isSecretField } from '../matching/value-marks.ts';
import type { End } from './clocks.ts';
import { pointOf, stepsOf, type Mark, type PairCheck, type Readings, type RunCheck, type Setting } from './marks.ts';
import { PASSES, SECTIONS } from './sections.ts';
import { AT_LEAST, WITHIN } from './time-limits.ts';

type Checks = { readonly [Kind in Rule['kind']]: PairCheck<Rule & { kind: Kind }> | RunCheck<Rule & { kind: Kind }> };

const markOf = (setting: Setting, step: number, end: End): Mark => ({
  run: setting.reader.run,
  step,
  start: pointOf(setting, step, end),
});

const CHECKS: Checks = {
  'one-at-a-time': SECTIONS,
  'passes-at-a-time': PASSES,
  once: {
    violation: 'repeated',
    marksOf: ({ arrow }, setting) => stepsOf(setting, [arrow]).map((step) => markOf(setting, step, 'send')),
    judge: () => 'broken',
    replaces: () => true,
    message: (_rule, _earlier, _later, other) => sentence`had already happened, in ${other}`,
  },
  'never-decreases': {
    violation: 'wrong-value',
    marksOf: ({ arrow, field, isOfReceiver }, setting) =>
      stepsOf(setting, [arrow]).map((step) => ({
        run: setting.reader.run,
        step,
        start: pointOf(setting, step, isOfReceiver ? 'receipt' : 'send'),
        end: pointOf(setting, step, isOfReceiver ? 'send' : 'receipt'),
        value: setting.reader.valueOf(field, step) ?? '',
      })),
    readingsOf: readingsOfValues,
    judge({ isStrict }, earlier, later, { isBefore }) {
      const sign = signOf(earlier, later);
      if (sign === 0) return isStrict ? 'broken' : 'holds';
      if (!isBefore(earlier.start, later.start)) return 'unordered';
      return sign < 0 ? 'holds' : 'broken';
    },
    replaces: (earlier, later, { isBefore }) => signOf(earlier, later) <= 0 && isBefore(earlier.start, later.start),
    message({ field }, earlier, later, other, show) {
      // Every output masks `token=3` as a credential, but a number that a rule orders is none.
      const name = sentence`${showAsIs(field)}${isSecretField(field) ? ' ' : '='}`;
      return sentence`has ${name}${show(field, later)}, after ${name}${show(field, earlier)} in ${other}`;
    },
  },
  'none-after': {
    violation: 'unexpected',
    marksOf({ arrow, others }, setting) {
      const { drawn } = setting.contract;
      const end = others.some((one) => drawn[one]?.from === drawn[arrow]?.to) ? 'receipt' : 'send';
      return [
        ...stepsOf(setting, others).map((step) => ({ ...markOf(setting, step, 'send'), value: false })),
        ...stepsOf(setting, [arrow]).map((step) => ({ ...markOf(setting, step, end), value: true })),
      ];
    },
    judge(_, earlier, later, { isBefore }) {
      if (earlier.value === later.value || (earlier.run === later.run && earlier.step === later.step)) return 'holds';
      if (!isBefore(earlier.start, later.start)) return 'unordered';
      return earlier.value === true ? 'broken' : 'holds';
    },
    replaces: (earlier, later, { isBefore }) => earlier.value === later.value && isBefore(earlier.start, later.start),
    message: (_rule, _earlier, _later, other) => sentence`was sent after ${other}`,
  },
  within: WITHIN,
  'at-least': AT_LEAST,
  'fewer-than': {
    violation: 'wrong-branch',
    faultsOf({ arrows, answers, limit, field }, setting) {
      const { reader, order } = setting;
      return stepsOf(setting, arrows.slice(0, 1)).flatMap((step) => {
        const counts = (answer: number): boolean =>
          order.isBefore(pointOf(setting, answer, 'receipt'), pointOf(setting, step, 'send')) &&
          (field === undefined || String(reader.fieldOf(field.name, answer)) === field.value);
        const since = stepsOf(setting, arrows).findLast((one) => one < step) ?? -1;
        const own = stepsOf(setting, answers).filter((answer) => answer > since && counts(answer));
        const { size } = new Set(own.map((answer) => reader.eventOf(answer).event.from));
        return size < limit ? [] : { step, text: sentence`happened although ${size} had answered` };
      });
    },
  },
};

/** The check for a rule. */
// The table has the check of each kind under that kind.
export const checkOf = ({ kind }: Rule): PairCheck | RunCheck => CHECKS[kind] as PairCheck | RunCheck;

/** NaN if the values have no order. */
const signOf = (one: Pick<Mark, 'value'>, other: Pick<Mark, 'value'>): number =>
  compareValues(one.value ?? '', other.value ?? '');

/** `offset never decreases` may be about each run alone, if a run has several offsets and no `per` says otherwise. */
function readingsOfValues({ text, per, scope }: Rule & { kind: 'never-decreases' }, marks: readonly Mark[]): Readings {
  if (per.length > 0 || scope === 'all runs') return { certain: [marks] };
  const certain = groupsOf(marks, ({ run }) => run);
  if (scope === 'each run') return { certain };
  const advice = `it holds in each run, but not between runs; write "${text} in each run" or "${text} in all runs"`;
  return certain.length < marks.length ? { certain, possible: { groups: [marks], advice } } : { certain: [marks] };
}
