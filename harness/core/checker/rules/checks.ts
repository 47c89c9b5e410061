/** The check of each kind of rule, with its failure message. */
import type { Contract, Rule } from '../../contract/index.ts';
import type { Attribute } from '../../trace/index.ts';
import type { ViolationKind } from '../../verdict/index.ts';
import { order as compareValues } from '../matching/numbers.ts';
import { showValue } from '../matching/value-marks.ts';
import { duration } from '../violations/messages.ts';
import type { End, Order, Point } from './order.ts';
import type { RuleRun, RunReader } from './runs.ts';

/** What a run contributes to a rule. */
export interface Mark {
  readonly run: RuleRun;
  /** The step of the run that it is about. */
  readonly step: number;
  /** The last step of a section. */
  readonly lastStep?: number;
  readonly start: Point;
  /** For a section: where it ends, unless it is still open. For a value: the other end of its event. */
  readonly end?: Point | undefined;
  readonly value?: Attribute | undefined;
}

/** The run and the order that a check looks at. */
export interface Setting {
  readonly contract: Contract;
  readonly reader: RunReader;
  readonly order: Order;
}

/** `unordered`: it depends on an order that the trace does not prove. */
export type Judgment = 'holds' | 'broken' | 'unordered';

/** A step of one run that breaks a rule, or why it cannot be checked. */
export type Fault =
  | { readonly step: number; readonly text: string }
  | { readonly step: number; readonly doubt: string };

/** A rule between runs compares the marks of one group in pairs. */
export interface PairCheck<Own extends Rule = Rule> {
  readonly violation: ViolationKind;
  readonly marksOf: (rule: Own, setting: Setting) => readonly Mark[];
  /** `earlier` has the lower rank. */
  readonly judge: (rule: Own, earlier: Mark, later: Mark, order: Order) => Judgment;
  /** Whether further marks need only be compared with the later one. */
  readonly replaces: (earlier: Mark, later: Mark, order: Order) => boolean;
  /** What the later mark does wrong. `other` names the earlier one's event. */
  readonly message: (rule: Own, earlier: Mark, later: Mark, other: string) => string;
}

/** A rule within one run. */
export interface RunCheck<Own extends Rule = Rule> {
  readonly violation: ViolationKind;
  readonly faultsOf: (rule: Own, setting: Setting) => readonly Fault[];
}

type Checks = { readonly [Kind in Rule['kind']]: PairCheck<Rule & { kind: Kind }> | RunCheck<Rule & { kind: Kind }> };

const stepsOf = ({ reader }: Setting, arrows: readonly number[]): number[] =>
  reader.run.arrows.map((arrow, step) => (arrows.includes(arrow) ? step : -1)).filter((step) => step >= 0);

const pointOf = ({ reader, order }: Setting, step: number, end: End): Point =>
  order.pointOf(Number(reader.run.events[step]), reader.eventOf(step).event, end);

const markOf = (setting: Setting, step: number, end: End): Mark => ({
  run: setting.reader.run,
  step,
  start: pointOf(setting, step, end),
});

const arrowAt = ({ contract, reader }: Setting, step: number): Contract['drawn'][number] | undefined =>
  contract.drawn[Number(reader.run.arrows[step])];

const CHECKS: Checks = {
  'one-at-a-time': {
    violation: 'out-of-order',
    marksOf: (rule, setting) => sectionsOf(rule, setting).map((steps) => sectionMark(steps, setting)),
    judge(_, earlier, later, { isBefore }) {
      if (earlier.run === later.run || (earlier.end && isBefore(earlier.end, later.start))) return 'holds';
      const isInside = ({ start }: Mark, { end }: Mark): boolean => end === undefined || isBefore(start, end);
      return isInside(later, earlier) && isInside(earlier, later) ? 'broken' : 'unordered';
    },
    replaces: ({ end }, later, { isBefore }) => end !== undefined && isBefore(end, later.start),
    message: (_rule, _earlier, _later, other) => `happened while the run of ${other} was still inside the fragment`,
  },
  once: {
    violation: 'repeated',
    marksOf: ({ arrow }, setting) => stepsOf(setting, [arrow]).map((step) => markOf(setting, step, 'send')),
    judge: () => 'broken',
    replaces: () => true,
    message: (_rule, _earlier, _later, other) => `had already happened, in ${other}`,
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
    judge({ isStrict }, earlier, later, { isBefore }) {
      const sign = signOf(earlier, later);
      if (sign === 0) return isStrict ? 'broken' : 'holds';
      if (!isBefore(earlier.start, later.start)) return 'unordered';
      return sign < 0 ? 'holds' : 'broken';
    },
    replaces: (earlier, later, { isBefore }) => signOf(earlier, later) <= 0 && isBefore(earlier.start, later.start),
    message: ({ field }, earlier, later, other) =>
      `has ${field}=${showValue(field, later.value ?? '')}, after ${field}=${showValue(field, earlier.value ?? '')} in ${other}`,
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
    message: (_rule, _earlier, _later, other) => `was sent after ${other}`,
  },
  within: {
    violation: 'too-late',
    faultsOf({ from, arrow, maxMs }, setting) {
      const starts = stepsOf(setting, from);
      return stepsOf(setting, [arrow]).flatMap((step): Fault[] => {
        const start = startOfLimit(starts, step, setting);
        const elapsedMs = start === undefined ? 0 : elapsed(start, step, setting);
        if (typeof elapsedMs === 'string') return [{ step, doubt: elapsedMs }];
        const text = `came ${duration(elapsedMs)} after "${arrowAt(setting, Number(start))?.text}"`;
        return elapsedMs > maxMs ? [{ step, text }] : [];
      });
    },
  },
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
        return size < limit ? [] : { step, text: `happened although ${size} had answered` };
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

/** The steps of each pass through a fragment. */
function sectionsOf({ arrows, repeats }: Rule & { kind: 'one-at-a-time' }, setting: Setting): readonly number[][] {
  const sections: number[][] = [];
  const all = setting.reader.run.arrows;
  for (const step of stepsOf(setting, arrows)) {
    const open = sections.at(-1);
    const beginsAgain = repeats && all[step] === all[Number(open?.[0])] && all[step] !== all[Number(open?.at(-1))];
    if (open === undefined || beginsAgain) sections.push([step]);
    else open.push(step);
  }
  return sections;
}

/** Of the participants at both its first and its last arrow, the server's log says when a section begins and ends. */
function sectionMark(steps: readonly number[], setting: Setting): Mark {
  const { contract, reader } = setting;
  const [first, last] = [Number(steps[0]), Number(steps.at(-1))];
  const [opening, closing] = [arrowAt(setting, first), arrowAt(setting, last)];
  const shared = [opening?.from, opening?.to].filter((name) => name === closing?.from || name === closing?.to);
  const server = contract.drawn.find(({ from, to }) => shared.includes(from) && shared.includes(to))?.to ?? shared[0];
  const isOpen =
    reader.run.outcome === 'incomplete' && last === reader.run.events.length - 1 && !hasEnded(setting, last);
  return {
    run: reader.run,
    step: first,
    lastStep: last,
    start: pointOf(setting, first, opening?.to === server ? 'receipt' : 'send'),
    end: isOpen ? undefined : pointOf(setting, last, closing?.from === server ? 'send' : 'receipt'),
  };
}

/** Whether a step is the last arrow of some branch or fragment, and so may have ended its section. */
const hasEnded = ({ contract: { fragments = [] }, reader }: Setting, step: number): boolean =>
  fragments.some(({ operands }) => operands.some(({ arrows }) => arrows.at(-1) === reader.run.arrows[step]));

/** The latest start before a step. In a fan-out, that is the one with the same member. */
function startOfLimit(starts: readonly number[], step: number, { reader }: Setting): number | undefined {
  const { from, to } = reader.eventOf(step).event;
  const earlier = starts.filter((start) => start < step);
  const isOwn = (start: number): boolean => {
    const { event } = reader.eventOf(start);
    return [event.from, event.to].includes(from) && [event.from, event.to].includes(to);
  };
  return earlier.findLast(isOwn) ?? earlier.at(-1);
}

const END_PAIRS = [
  ['send', 'send'],
  ['receipt', 'send'],
  ['send', 'receipt'],
  ['receipt', 'receipt'],
] as const;

/** Milliseconds between two steps on one clock. A text says why that is unknown. */
function elapsed(start: number, step: number, setting: Setting): number | string {
  const pair = END_PAIRS.map(
    ([one, other]) => [pointOf(setting, start, one), pointOf(setting, step, other)] as const,
  ).find(([one, other]) => one.clock === other.clock);
  if (pair === undefined) return 'no log has both its arrows';
  const elapsedMs = Number(pair[1].timeMs) - Number(pair[0].timeMs);
  return Number.isNaN(elapsedMs) ? 'the events have no time' : elapsedMs;
}
