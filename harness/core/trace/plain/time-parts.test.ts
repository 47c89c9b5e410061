import { expect, test } from '@jest/globals';
import { resultOf, verdictOfLog } from '../../../testing/transcripts/log-tables.ts';
import { readTraceText } from '../index.ts';

const ARROWS = 'A-)B: open; A-)B: order; A-)B: charge; A-)B: confirm';
/** Neither part alone has the order of these times. */
const TIMES = [
  [1_773_479_158, 700_000_000],
  [1_773_479_159, 900_000_000],
  [1_773_479_160, 0],
  [1_773_479_160, 5_000_000],
] as const;

type Writer = (seconds: number, nanos: number) => object;

/** The list has the newest event first, so only the times give the order. */
const logOf = (write: Writer, messages: string): string =>
  messages
    .split(' ')
    .map((message, at) => ({ ...write(TIMES[at]![0], TIMES[at]![1]), from: 'A', to: 'B', message }))
    .reverse()
    .map((record) => `${JSON.stringify(record)}\n`)
    .join('');

function clockOf(seconds: number, nano: number): object {
  const date = new Date(seconds * 1000);
  return { hour: date.getUTCHours(), minute: date.getUTCMinutes(), second: date.getUTCSeconds(), nano };
}

test.each<[string, Writer]>([
  ['protobuf', (seconds, nanos) => ({ timestamp: { seconds: String(seconds), ...(nanos > 0 && { nanos }) } })],
  ['protobuf.js', (low, nanos) => ({ time: { seconds: { low, high: 0 }, nanos } })],
  ['Firestore', (_seconds, _nanoseconds) => ({ createdAt: { _seconds, _nanoseconds } })],
  ['a timeval', (tv_sec, nanos) => ({ ts: { tv_sec, tv_usec: nanos / 1e3 } })],
  [
    'ROS, from the start of a simulation',
    (sec, nanosec) => ({ header: { stamp: { sec: sec - 1_773_479_157, nanosec } } }),
  ],
  ['Rust', (secs_since_epoch, nanos_since_epoch) => ({ time: { secs_since_epoch, nanos_since_epoch } })],
  ['Log4j', (epochSecond, nanoOfSecond) => ({ instant: { epochSecond, nanoOfSecond } })],
  ['flat fields', (ts_sec, nanos) => ({ ts_ms: nanos / 1e6, ts_sec })],
  ['fields without a stem', (seconds, nanos) => ({ seconds, nanos })],
  ['a time and its fraction', (seconds, timeNanos) => ({ timeNanos, time: new Date(seconds * 1000).toISOString() })],
  ['a time of day', (seconds, nanos) => ({ time: clockOf(seconds, nanos) })],
  ['a date', (seconds, nanos) => ({ time: { year: 2026, monthValue: 3, dayOfMonth: 14, ...clockOf(seconds, nanos) } })],
  ['one field in two units', (time, nanos) => ({ time_ms: time * 1e3 + nanos / 1e6, time })],
  [
    'a time beside a duration',
    (time, nanos) => ({ ts: time + nanos / 1e9, took: { secs: 1, nanos: 1e9 - 1 - nanos } }),
  ],
  [
    'a time beside that of an object',
    (ts, nanos) => ({ ts: ts + nanos / 1e9, createdAt: { seconds: 2e9 - ts, nanos } }),
  ],
])('the times of %s give the order', async (_, write) => {
  const logs = ['order charge confirm', 'order confirm charge', 'charge order confirm'].map((one) =>
    logOf(write, `open ${one}`),
  );
  const verdicts = await Promise.all(logs.map((log) => verdictOfLog(ARROWS, log)));
  expect(verdicts.map(resultOf)).toEqual(['conforms', 'violates', 'violates']);
});

test('a time that is read from its parts keeps its distance from others', () => {
  const { events } = readTraceText(
    logOf((sec, nsec) => ({ time: { sec, nsec } }), 'a b c d'),
    't',
  ).value;
  expect(events.map(({ event }) => event.time)).toEqual(TIMES.map(([seconds, nanos]) => seconds * 1e3 + nanos / 1e6));
});

test('a duration in parts is no time', () => {
  const { events } = readTraceText(
    logOf((seconds, nanos) => ({ seconds: seconds % 10, nanos }), 'a b c d'),
    't',
  ).value;
  expect(events.map(({ event }) => event.time ?? event.label)).toEqual(['d', 'c', 'b', 'a']);
});

test('a duration beside a time does not order the events of one second', () => {
  const log = logOf((_, nanos) => ({ time_us: nanos / 1e3, time: 1_773_479_160 }), 'a b c d');
  expect(readTraceText(log, 't').value.events.map(({ event }) => event.label)).toEqual(['d', 'c', 'b', 'a']);
});
