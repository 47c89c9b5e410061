/** The checks of `within` and `at least`. */
import { sentence, showAsIs } from '../../base/secrets/index.ts';
import { countWhile } from '../../base/collections/index.ts';
import type { Rule } from '../../contract/index.ts';
import type { Elapsed, SourcedEvent, Stamp } from '../../trace/index.ts';
import { duration } from '../violations/messages.ts';
import type { Clocks } from './clocks.ts';
import { arrowAt, type Doubt, type Fault, type RunCheck, type Setting } from './marks.ts';
import { isDue, stretchesOf } from './stretches.ts';

type Within = Rule & { kind: 'within' };

export const WITHIN: RunCheck<Within> = {
  violation: 'too-late',
  faultsOf(rule, setting) {
    const faults = lateSteps(rule, setting);
    if (rule.otherReading === undefined) return faults;
    const others = lateSteps({ ...rule, ...rule.otherReading }, setting);
    const [late, otherLate] = [faults, others].map((own) => own.find((fault) => !('doubt' in fault)));
    const step = (late ?? otherLate)?.step;
    const isAgreed = step === undefined || (late !== undefined && otherLate !== undefined);
    return isAgreed ? faults : [{ step, doubt: TWO_READINGS }];
  },
};

const TWO_READINGS =
  'it may limit the arrow above it or the one below, and only one of them is in time; put it below the limited arrow, and add "of ARROW"';

function lateSteps(rule: Within, setting: Setting): Fault[] {
  const { closed, open } = stretchesOf(rule, setting);
  const overdue = setting.reader.run.outcome === 'incomplete' ? open : [];
  return [
    ...closed.flatMap(([start, end]) => faultBetween(start, end, { minMs: -Infinity, maxMs: rule.maxMs }, setting)),
    ...overdue.filter((start) => isDue(rule, start, setting)).flatMap((start) => faultSince(start, rule, setting)),
  ];
}

export const AT_LEAST: RunCheck<Rule & { kind: 'at-least' }> = {
  violation: 'out-of-order',
  faultsOf: (rule, setting) =>
    stretchesOf(rule, setting).closed.flatMap(([start, end]) =>
      faultBetween(start, end, { minMs: rule.minMs, maxMs: Infinity }, setting),
    ),
};

/** Epoch milliseconds in a double are not exact: 0.3 s may be a little more or less than 300 ms. */
const ROUNDING_MS = 0.001;

function faultBetween(start: number, step: number, allowed: Elapsed, setting: Setting): Fault[] {
  const { reader, clocks } = setting;
  const [one, other] = stampsOf([reader.eventOf(start), reader.eventOf(step)], clocks);
  const result = compare(one, other, allowed, clocks);
  if (result === 'kept') return [];
  if (result !== 'broken') return [{ step, ...result }];
  const fits = (events: Ends): boolean => compare(...stampsOf(events, clocks), allowed, clocks) !== 'broken';
  if (rivalsOf(start, step, setting).some(fits))
    return [{ step, doubt: 'an event does not say which run it is of, and a similar one would keep the rule' }];
  const text = sentence`came ${duration(Math.max(0, other.timeMs - one.timeMs))} after "${showAsIs(arrowAt(setting, start)?.text)}"`;
  return [{ step, start, text }];
}

function compare(one: Stamp, other: Stamp, allowed: Elapsed, clocks: Clocks): 'kept' | 'broken' | Doubt {
  if (Number.isNaN(other.timeMs - one.timeMs)) return { doubt: 'the events have no time' };
  const { minMs, maxMs } = clocks.duration(one, other);
  const [least, most] = [allowed.minMs - ROUNDING_MS, allowed.maxMs + ROUNDING_MS];
  // A clock that went back between two lines may be wrong by as much.
  if (maxMs < 0) return least < 0 && -maxMs <= most ? 'kept' : { doubt: 'the later event has the earlier time' };
  if (minMs >= least && maxMs <= most) return 'kept';
  return minMs > most || maxMs < least ? 'broken' : doubtOf(one, other, clocks);
}

type Ends = readonly [SourcedEvent, SourcedEvent];

/** The pairs that other guesses would give. The nearest rival gives the shortest time, and the farthest the longest. */
function rivalsOf(start: number, step: number, { reader, guessedAs }: Setting): Ends[] {
  const { events, arrows, guessed = [] } = reader.run;
  const { replyTo, parent = replyTo } = reader.eventOf(step).event;
  // A recorded link pairs the two, whichever run they are of.
  if (parent !== undefined && [replyTo, parent].includes(reader.eventOf(start).event.id)) return [];
  const choices = (own: number, other: number): number[] => {
    const all = guessed.includes(own) ? guessedAs(Number(arrows[own])) : [];
    const at = countWhile(all, (event) => event < Number(events[other]));
    return [events[own], all[0], all[at - 1], all[at], all.at(-1)].filter((event) => event !== undefined);
  };
  return choices(start, step).flatMap((one) =>
    choices(step, start)
      .filter((other) => one < other)
      .map((other): Ends => [reader.eventAt(one), reader.eventAt(other)]),
  );
}

const LACKS = {
  unit: 'the times are numbers without a unit; add --time-unit',
  zone: 'the times have no zone, and may have jumped by an hour for summer time; log with offsets or in UTC, or add `skew: 0` to the binding',
};

function doubtOf(one: Stamp, other: Stamp, clocks: Clocks): Doubt {
  const { lack } = clocks;
  if (lack && clocks.duration(one, other).minMs < clocks.elapsed(one, other).minMs) return { doubt: LACKS[lack] };
  return clocks.isSkewed(one, other)
    ? { doubt: 'its arrows have different clocks, which may differ by enough to change the result', isOfSkew: true }
    : { doubt: 'the times are not exact enough to decide it; record milliseconds' };
}

const END_PAIRS = [
  ['send', 'send'],
  ['receipt', 'send'],
  ['send', 'receipt'],
  ['receipt', 'receipt'],
] as const;

/** The two sends, or else the ends that one clock has timed. */
function stampsOf([start, end]: Ends, clocks: Clocks): readonly [Stamp, Stamp] {
  const stampsAt = ([one, other]: (typeof END_PAIRS)[number]): readonly [Stamp, Stamp] => [
    clocks.stampOf(start, one),
    clocks.stampOf(end, other),
  ];
  const isOfOneClock = ([one, other]: readonly [Stamp, Stamp]): boolean =>
    one.clock === other.clock && !Number.isNaN(one.timeMs + other.timeMs);
  return stampsAt(END_PAIRS.find((ends) => isOfOneClock(stampsAt(ends))) ?? END_PAIRS[0]);
}

/** No later event can undo a limit that has passed in the log of the node that has to send the arrow. */
function faultSince(start: number, { arrow, maxMs }: Within, setting: Setting): Fault[] {
  const { contract, clocks, reader } = setting;
  const first = arrowAt(setting, start);
  const ends = first?.to === contract.drawn[arrow]?.from ? (['receipt', 'send'] as const) : (['send'] as const);
  const stamp = ends
    .map((end) => clocks.stampOf(reader.eventOf(start), end))
    .find(({ timeMs }) => !Number.isNaN(timeMs));
  if (stamp === undefined) return [];
  const last = clocks.endOfLog(stamp);
  const text = sentence`did not come after "${showAsIs(first?.text)}", although the trace continues for ${duration(last.timeMs - stamp.timeMs)}`;
  return clocks.duration(stamp, last).minMs > maxMs + ROUNDING_MS ? [{ step: start, start, text, missing: arrow }] : [];
}
