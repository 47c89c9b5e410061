/** Puts the faults and the other lines of a run among its events. The terminal, the picture and the table all use this order. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { loggedLine } from '../wording/summary.ts';
import type { Excerpt, InstanceVerdict, OtherLine } from '../../core/verdict/index.ts';

/** `rows` are some or all of the run's events, and `lines` some or all of its other lines. */
export function wholeRun(
  { timeline = [], otherLines = [] }: InstanceVerdict,
  rows: readonly Excerpt[],
  lines: readonly OtherLine[] = otherLines,
): readonly Excerpt[] {
  const all = [...rows];
  for (const fault of timeline.filter((row) => row.isFault === true && !rows.includes(row))) {
    const above = all.findLastIndex(({ event, isOfOtherRun }) => isOfOtherRun ?? event.seq <= fault.event.seq);
    all.splice(above + 1, 0, fault);
  }
  for (const line of lines) all.splice(placeOf(line, all), 0, line);
  return all;
}

/** Only its own file orders a line. */
function placeOf({ event: { source, line } }: Excerpt, rows: readonly Excerpt[]): number {
  const above = rows.findLastIndex(({ event }) => event.source === source && event.line < line);
  const first = rows.findIndex(({ event }) => event.source === source);
  if (above >= 0) return above + 1;
  return first < 0 ? rows.length : first;
}

/** Whether the timeline of a run has a fault. */
export const hasFault = ({ timeline = [] }: InstanceVerdict): boolean => timeline.some(({ isFault }) => isFault);

/** Whether a row is a line of the run that is no arrow. */
export const isOtherLine = (row: Excerpt): row is OtherLine => 'isUnusual' in row;

/** Lines that best explain `rows`, each with other words: the unusual ones, the errors, and then those nearest to the violation. */
export function tellingLines(
  { otherLines = [] }: InstanceVerdict,
  rows: readonly Excerpt[],
  max: number,
): readonly OtherLine[] {
  const focus = (rows.find(({ violating }) => violating) ?? rows.at(-1))?.event;
  const weightOf = ({ isUnusual, isAlarming }: OtherLine): number => 2 * Number(isUnusual) + Number(isAlarming);
  const distanceOf = ({ event }: OtherLine): number =>
    event.source === focus?.source ? Math.abs(event.line - focus.line) : Number.MAX_SAFE_INTEGER;
  const isAmongRows = ({ event }: OtherLine): boolean =>
    rows.some((row) => row.event.source === event.source && row.event.line < event.line);
  const ranked = otherLines
    .filter((line) => line.isUnusual || isAmongRows(line))
    .sort((one, other) => weightOf(other) - weightOf(one) || distanceOf(one) - distanceOf(other));
  const best = groupsOf(ranked, ({ event }) => loggedLine(event)?.replace(/\d/g, ''))
    .map(([first]) => first)
    .slice(0, max);
  return otherLines.filter((line) => best.includes(line));
}

/** What a report says beside such a line. */
export const lineRemark = ({ isUnusual }: OtherLine): string => (isUnusual ? 'only in failing runs' : 'no arrow');

/** What a row of a fault's record stands for. */
export const faultWord = ({ event: { label } }: Excerpt): 'fault' | 'recovery' =>
  label === 'restart' || label === 'heal' ? 'recovery' : 'fault';
