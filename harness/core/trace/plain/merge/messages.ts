/** What the merge of logs reports. */
import { someAndMore } from '../../../base/text/index.ts';
import type { Finding } from '../../findings.ts';
import type { Rows } from './rows.ts';
import { quotedText } from '../messages.ts';

const TEXT_CHARS_SHOWN = 60;
const NAMES_SHOWN = 5;

const quoted = (text: string): string => JSON.stringify(text.slice(0, TEXT_CHARS_SHOWN));

/** Only times could order the logs, and an event has none. */
export const lacksTime = (): Finding => ({
  code: 'TRC130',
  severity: 'warning',
  message: 'this event has no readable time, so nothing orders the events of different files',
  hint: 'give every event a time, or log each message as a "send" and as a "receive"',
});

/** Two events have one position. */
export const repeatedPosition = (seq: number, first: { readonly file: string; readonly line: number }): Finding => ({
  code: 'TRC107',
  message: `seq ${seq} is used twice, first in ${first.file}:${first.line}`,
  hint: 'give each event its own seq; if several processes count separately, give each a "domain"',
});

/** Messages were sent to participants of which nothing else is known. */
export const unknownReceivers = (names: readonly string[]): Finding => ({
  code: 'TRC131',
  severity: 'warning',
  message: `no log has an event of ${someAndMore(names.map(quoted), NAMES_SHOWN)}, so the messages sent there count as lost`,
  hint: 'add the missing log, or record these messages without a direction',
});

function describe(rows: Rows, row: number): string {
  const { from, to, label } = rows.routeAt(row);
  const { file, line } = rows.placeAt(row);
  return `${quotedText(label)} from ${quoted(from)} to ${quoted(to)} (${file}:${line})`;
}

/** The reasons why a merged trace may not be what happened. */
export const DOUBTS = {
  unsent: (rows: Rows, row: number): string =>
    `${describe(rows, row)} was received, but its send is not in the sender's log; check that the logs cover the same period`,
  circular: (rows: Rows, row: number): string =>
    `the logs contradict each other: ${describe(rows, row)} was received before it can have been sent, which is a cycle; check that each log is in order`,
  undirected: (rows: Rows, row: number): string =>
    `${describe(rows, row)} is neither a send nor a receipt, so nothing orders it in the other participant's log`,
  differing: (rows: Rows, row: number, field: string): string =>
    `the sends and receipts of ${describe(rows, row)} differ in ${quoted(field)}, so a receipt may lack its send`,
};
