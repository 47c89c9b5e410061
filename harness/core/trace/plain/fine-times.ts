/** Orders events whose times are equal as milliseconds in a double, which has steps of about 250 ns. */
import { numberOfTime, textFor, type Row } from './layout.ts';
import { PREFIX_FIELDS } from './log-lines.ts';
import { suspectedUnit, toMilliseconds } from '../time-units.ts';

/** The digits below a millisecond: in a fraction of a second, or in Unix nanoseconds. */
const BELOW_MILLISECOND = /(?:(?::\d\d|^\d{10})[.,]\d{3}|^\d{13}(?=\d{6}$))(\d+)/;
const EXACT_CHARS_MAX = 16;

/** Milliseconds from an event's time to a finer one: that of its line's prefix, or its own with all digits. */
export function fineTimeOf(row: Row, time = NaN): number {
  const {
    layout: { names },
    texts,
  } = row;
  // The fields of a prefix come last.
  const collected = names[names.length - 2] === PREFIX_FIELDS.time ? String(texts[names.length - 2]) : '';
  if (collected === '') return roundedOff(textFor('time', row) ?? '', time);
  const number = numberOfTime(collected);
  const finer = toMilliseconds(number, suspectedUnit(number) ?? 'ms');
  return finer - time + roundedOff(collected, finer) || 0;
}

function roundedOff(text: string, time: number): number {
  const digits = text.length > EXACT_CHARS_MAX ? BELOW_MILLISECOND.exec(text)?.[1] : undefined;
  if (digits === undefined) return 0;
  const difference = Number(`0.${digits}`) - (time % 1);
  return difference - Math.round(difference);
}
