/** Notices a trace that lists each message twice, with two kinds such as `S` and `R`. */
import { celName } from './field-map.ts';
import { endIn, isKind } from './fields.ts';
import { textNamed, type Row } from './layout.ts';
import { routeAndTextOf } from './reading.ts';
import type { Trial } from './trial.ts';

/** A field that seems to name the ends of the messages. */
export interface UnknownEnds {
  readonly name: string;
  readonly values: readonly string[];
  /** The expression that translates it, if the first unknown value is the send. */
  readonly kind: string;
}

/** How many of the events must come in pairs. */
const PAIRED_SHARE_MIN = 0.8;

/** Undefined if the ends are known, or if the messages do not come in pairs. */
export function findUnknownEnds({ messages, reading, converter }: Trial): UnknownEnds | undefined {
  const [row] = messages;
  if (row === undefined || reading.hasBothEnds || reading.mapped.some(({ role }) => role === 'kind')) return undefined;
  const fields = row.layout
    .candidatesFor('kind')
    .filter((one) => !isKind(one) && !converter.used.get('text')?.has(one.name));
  const name = fields.map((field) => field.name).find((one) => pairsUp(one, messages));
  if (name === undefined) return undefined;
  const values = [...new Set(messages.map((one) => textNamed(name, one)))];
  const send = values.find((value) => endIn(value) === 'send') ?? values.find((value) => !endIn(value));
  return { name, values, kind: `string(${celName(name)}) == ${JSON.stringify(send)} ? "send" : "receive"` };
}

function pairsUp(name: string, rows: readonly Row[]): boolean {
  const [first, second, third] = new Set(rows.map((row) => textNamed(name, row)));
  if (!first || !second || third !== undefined) return false;
  // `job-1` and `job-2` are two requests with the same messages.
  if (/\p{L}/u.test(first) && first.replace(/\d+$/, '') === second.replace(/\d+$/, '')) return false;
  const pairCounts = [...Map.groupBy(rows, routeAndTextOf).values()].map((all) => {
    const count = all.filter((row) => textNamed(name, row) === first).length;
    return Math.min(count, all.length - count);
  });
  return 2 * pairCounts.reduce((sum, count) => sum + count, 0) >= PAIRED_SHARE_MIN * rows.length;
}
