/** Puts the faults, the lost messages and the other lines of a run among its events. The terminal, the picture and the table all use this order. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { eventPlace } from '../../core/base/text/index.ts';
import { loggedLine } from '../wording/summary.ts';
import type { Excerpt, InstanceVerdict, OtherLine } from '../../core/verdict/index.ts';

/** `rows` are some or all of the run's events, and `lines` some or all of its other lines. */
export function wholeRun(
  { timeline = [], otherLines = [] }: InstanceVerdict,
  rows: readonly Excerpt[],
  lines: readonly OtherLine[] = otherLines,
): readonly Excerpt[] {
  const lost = timeline.filter(isLost);
  const all = rows.map((row) => (lost.some(isSameAs(row)) ? asLost(row) : row));
  const firstLost = groupsOf(lost, ({ event: { from, to, label } }) => [from, to, label].join()).map(
    ([first]) => first,
  );
  const added = [...timeline.filter(({ isFault }) => isFault), ...firstLost].filter((row) => !rows.some(isSameAs(row)));
  for (const row of added) {
    const above = all.findLastIndex(({ event, isOfOtherRun }) => isOfOtherRun ?? event.seq <= row.event.seq);
    all.splice(above + 1, 0, row);
  }
  for (const line of lines) all.splice(placeOf(line, all), 0, line);
  return all;
}

/** Whether a row is a message that never arrived. */
export const isLost = ({ event }: Excerpt): boolean => event.kind === 'lost';

const asLost = (row: Excerpt): Excerpt => (isLost(row) ? row : { ...row, event: { ...row.event, kind: 'lost' } });

const isSameAs =
  ({ event: one }: Excerpt) =>
  ({ event }: Excerpt): boolean =>
    eventPlace(event) === eventPlace(one) && event.seq === one.seq;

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
export const lineRemark = ({ isUnusual }: OtherLine): string => (isUnusual ? 'only while a run fails' : 'no arrow');

/** What a row of a fault's record stands for. */
export const faultWord = ({ event: { label } }: Excerpt): 'fault' | 'recovery' =>
  label === 'restart' || label === 'heal' ? 'recovery' : 'fault';
