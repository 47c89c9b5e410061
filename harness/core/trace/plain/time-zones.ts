/** How the zone of a time is written. */

/** Hours ahead of UTC. `CST`, `IST` and `BST` are left out, since each names several zones. */
const HOURS_AHEAD: Readonly<Record<string, number>> = {
  ...{ UTC: 0, GMT: 0, WET: 0, WEST: 1, CET: 1, CEST: 2, EET: 2, EEST: 3, MSK: 3, SAST: 2 },
  ...{ WIB: 7, SGT: 8, HKT: 8, AWST: 8, JST: 9, KST: 9, AEST: 10, AEDT: 11, NZST: 12, NZDT: 13 },
  ...{ BRT: -3, EDT: -4, EST: -5, CDT: -5, MDT: -6, MST: -7, PDT: -7, PST: -8, AKDT: -8, AKST: -9, HST: -10 },
};

/** They are read as in North America, but Manila and Havana write them too. */
const AMBIGUOUS_ZONE = /\b(?:PST|CDT)\b/;

const OFFSET = String.raw`[+-](?:\d\d:?\d\d\b|(?:0\d|1[0-4])\b(?![:.-]\d))`;

/** The source of a pattern for a zone behind a time of day: `Z`, `+01`, `+01:00`, `GMT+1` or `CET`. */
export const ZONE = String.raw`Z| ?(?:${OFFSET}|(?:UTC|GMT)[+-]\d\d?(?::?\d\d)?\b|(?:${Object.keys(HOURS_AHEAD).join('|')})\b)`;

const WITH_ZONE = new RegExp(String.raw`:\d\d(?:[.,]\d+)?(?:\s?[AP]M)?(?:${ZONE})|^\d{10}[\d.]*$`);

/** Whether a time names a moment without the zone of its writer. */
export const hasZone = (stamp: string): boolean => WITH_ZONE.test(stamp) && !AMBIGUOUS_ZONE.test(stamp);

const AT_START = new RegExp(String.raw`^\s*(?:${ZONE})`);
const MINUTE_MS = 60_000;

/** A zone, and the characters that it takes. */
export interface Zone {
  readonly offsetMs: number;
  readonly length: number;
}

/** The zone with which a text begins. */
export function zoneAtStartOf(text: string): Zone | undefined {
  const written = AT_START.exec(text)?.[0];
  if (written === undefined) return undefined;
  const [, sign, hours = HOURS_AHEAD[written.trim()] ?? 0, minutes = 0] = /([+-])(\d\d?):?(\d\d)?$/.exec(written) ?? [];
  const offsetMs = (60 * Number(hours) + Number(minutes)) * MINUTE_MS;
  return { offsetMs: sign === '-' ? -offsetMs : offsetMs, length: written.length };
}
