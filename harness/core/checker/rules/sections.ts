/** The checks of `N at a time`: for the runs in a `critical` fragment, and for the passes of a loop. */
import { sentence } from '../../base/secrets/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import type { Rule } from '../../contract/index.ts';
import { arrowAt, pointOf, stepsOf, type Judgment, type Mark, type PairCheck, type Setting } from './marks.ts';
import type { Order } from './order.ts';
import { copyOf, mayOverlap, overlappingAround } from './outer-copies.ts';
import { loopsAround } from './stretches.ts';

type Sections = Rule & { kind: 'one-at-a-time' };
type Passes = Rule & { kind: 'passes-at-a-time' };

const hasLeft = ({ end }: Mark, later: Mark, { isBefore }: Order): boolean =>
  end !== undefined && isBefore(end, later.start);

function overlapOf(earlier: Mark, later: Mark, order: Order): Judgment {
  if (hasLeft(earlier, later, order) || hasLeft(later, earlier, order)) return 'holds';
  const isInside = ({ start }: Mark, { end }: Mark): boolean => end === undefined || order.isBefore(start, end);
  return isInside(later, earlier) && isInside(earlier, later) ? 'broken' : 'unordered';
}

const eventOf = ({ run, step }: Mark): number | undefined => run.events[step];

export const SECTIONS: PairCheck<Sections> = {
  violation: 'out-of-order',
  marksOf: (rule, setting) => sectionsOf(rule, setting).map(([first, last]) => markOf(first, last, setting)),
  // One event without a key may enter the fragment for two runs.
  judge: (_, earlier, later, order) =>
    earlier.run === later.run || eventOf(earlier) === eventOf(later) ? 'holds' : overlapOf(earlier, later, order),
  replaces: hasLeft,
  message: ({ most = 1 }, _earlier, _later, other) =>
    sentence`happened while the run of ${other} ${most === 1 ? 'was' : sentence`and ${most - 1} more were`} still inside the fragment`,
};

const UNKNOWN_COPY =
  'more passes are open, but they may belong to different passes of the loop around it; move the limit to that loop';

export const PASSES: PairCheck<Passes> = {
  violation: 'out-of-order',
  marksOf: passesOf,
  readingsOf({ isWholeDiagram, most }, marks) {
    const byRun = groupsOf(marks, ({ run }) => run);
    if (marks.some(({ copy }) => copy === undefined))
      return { certain: [], possible: { groups: byRun, advice: UNKNOWN_COPY } };
    const certain = byRun.flatMap((own) => groupsOf(own, ({ copy }) => copy));
    const advice = `each run has one pass, and more of these runs overlap; to forbid that, draw the arrows inside "critical ${most === 1 ? 'one' : most} at a time"`;
    return {
      certain,
      ...(isWholeDiagram && certain.length === marks.length && { possible: { groups: [marks], advice } }),
    };
  },
  judge: (_, earlier, later, order) => overlapOf(earlier, later, order),
  replaces: hasLeft,
  message: ({ most }, _earlier, _later, other) =>
    sentence`began a pass while ${most === 1 ? sentence`that of ${other} was` : sentence`${most} others were`} still open`,
};

/** The first and the last step of each time that a run is in a fragment. */
function sectionsOf({ arrows, repeats }: Sections, setting: Setting): readonly (readonly [number, number])[] {
  const sections: [number, number][] = [];
  const all = setting.reader.run.arrows;
  for (const step of stepsOf(setting, arrows)) {
    const open = sections.at(-1);
    const beginsAgain = ([first, last]: [number, number]): boolean =>
      repeats && all[step] === all[first] && (all[step] !== all[last] || arrows.length === 1);
    if (open === undefined || beginsAgain(open)) sections.push([step, step]);
    else open[1] = step;
  }
  return sections;
}

/** Whether the run stops at this step, which is not the last arrow of any branch or fragment. */
const isUnfinished = (step: number, { contract: { fragments = [] }, reader: { run } }: Setting): boolean =>
  run.outcome === 'incomplete' &&
  step === run.events.length - 1 &&
  !fragments.some(({ operands }) => operands.some(({ arrows }) => arrows.at(-1) === run.arrows[step]));

function passesOf(rule: Passes, setting: Setting): readonly Mark[] {
  if (isSequential(rule, setting)) return [];
  const outer = overlappingAround(Number(rule.firsts[0]), setting.contract);
  const steps = stepsOf(setting, [...rule.firsts, ...rule.lasts]);
  const copyAt = (step: number): string | undefined => copyOf(step, outer, setting);
  if (steps.some((step) => copyAt(step) === undefined)) return passesAmong(steps, rule, setting);
  return groupsOf(steps, copyAt).flatMap((own) =>
    passesAmong(own, rule, setting).map((mark) => ({ ...mark, copy: copyAt(mark.step) })),
  );
}

/**
 * How many passes are open does not depend on which end belongs to which start. A start without an end in a finished run
 * was retried or left by a `break`. Taking that to be the earliest one gives the fewest open passes.
 */
function passesAmong(steps: readonly number[], { firsts }: Passes, setting: Setting): readonly Mark[] {
  const { run } = setting.reader;
  const markOfPass = (first: number, last: number | undefined): Mark => {
    const isToDriver = arrowAt(setting, last ?? first)?.to === arrowAt(setting, first)?.from;
    const end = last === undefined ? undefined : pointOf(setting, last, isToDriver ? 'receipt' : 'send');
    return { run, step: first, lastStep: last ?? first, start: pointOf(setting, first, 'send'), end };
  };
  const open: number[] = [];
  const closed = steps.flatMap((step) => {
    const first = firsts.includes(Number(run.arrows[step])) ? void open.push(step) : open.pop();
    return first === undefined ? [] : markOfPass(first, step);
  });
  return [...closed, ...(run.outcome === 'incomplete' ? open : []).map((step) => markOfPass(step, undefined))];
}

/** The monitor has then checked that the passes of a run follow each other. */
const isSequential = ({ firsts, most, isWholeDiagram }: Passes, { contract }: Setting): boolean =>
  most === 1 &&
  !isWholeDiagram &&
  loopsAround(contract, Number(firsts[0]))
    .slice(-1)
    .every((loop) => !mayOverlap(loop, contract));

/** Of the participants at both its first and its last arrow, the server's log says when a section begins and ends. */
function markOf(first: number, last: number, setting: Setting): Mark {
  const isOpen = isUnfinished(last, setting);
  const [opening, closing] = [arrowAt(setting, first), arrowAt(setting, last)];
  const server = serverOf([opening?.from, opening?.to], [closing?.from, closing?.to], setting);
  return {
    run: setting.reader.run,
    step: first,
    lastStep: last,
    start: pointOf(setting, first, opening?.to === server && (isOpen || first !== last) ? 'receipt' : 'send'),
    end: isOpen ? undefined : pointOf(setting, last, closing?.from === server ? 'send' : 'receipt'),
  };
}

type Ends = readonly (string | undefined)[];

function serverOf(opening: Ends, closing: Ends, { contract }: Setting): string | undefined {
  const shared = opening.filter((name) => closing.includes(name));
  return contract.drawn.find(({ from, to }) => shared.includes(from) && shared.includes(to))?.to ?? shared[0];
}
