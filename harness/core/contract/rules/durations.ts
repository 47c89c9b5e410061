/** The durations of notes and bindings, such as `300 ms` and `2min`. */

const MS_BY_UNIT: ReadonlyMap<string, number> = new Map([
  ['ms', 1],
  ['millisecond', 1],
  ['s', 1000],
  ['sec', 1000],
  ['second', 1000],
  ['m', 60_000],
  ['min', 60_000],
  ['minute', 60_000],
  ['h', 3_600_000],
  ['hour', 3_600_000],
]);

const UNIT = [...MS_BY_UNIT.keys()].join('|');

/** The source of a regular expression, without groups that capture. */
export const DURATION = String.raw`[0-9]+(?:\.[0-9]+)? ?(?:${UNIT})s?`;

/** The length of a text that matches `DURATION`, or is `0`. */
export function millisecondsOf(duration: string): number {
  const unit = duration.replace(/^[\d. ]+/u, '').toLowerCase();
  return Number.parseFloat(duration) * (MS_BY_UNIT.get(unit) ?? MS_BY_UNIT.get(unit.slice(0, -1)) ?? 1);
}
