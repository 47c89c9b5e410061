/** Only real clocks order lines and decide limits. Each correct log that must not violate has a faulty neighbor that must. */
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { testCases } from '../../../harness/testing/cli/cases.ts';
import { exitOf, isoAt, withWritten } from '../../../harness/testing/cli/written-logs.ts';

describe('cases', () => {
  testCases(join(import.meta.dirname, 'clocks'));
});

const FLOW = 'Shop->>Stock: reserve(orderId); Shop->>Bank: capture(orderId); Shop->>Depot: ship(orderId)';
const step = (name: string, id = 1): string => `calling ${name} orderId=${id}`;
const nanos = (ms: number): string => `${Date.parse(isoAt(ms))}000000`;

/** `side` is 0 or 1. */
type Entry = readonly [side: number, ms: number, text: string];

const pipeOf = (side: number): string => (side === 0 ? 'stdout' : 'stderr');
const journal = (fieldsOf: (side: number) => object) => (entries: readonly Entry[]) =>
  entries.map(([side, ms, MESSAGE]) =>
    JSON.stringify({
      __REALTIME_TIMESTAMP: nanos(ms).slice(0, -3),
      _HOSTNAME: 'h',
      _PID: '7',
      ...fieldsOf(side),
      MESSAGE,
    }),
  );
const response = (result: readonly object[]): string[] => [
  JSON.stringify({ status: 'success', data: { resultType: 'streams', result } }),
];
const loki = (labelsOf: (side: number, at: number) => object) => (entries: readonly Entry[]) =>
  response(entries.map(([side, ms, text], at) => ({ stream: labelsOf(side, at), values: [[nanos(ms), text]] })));

const STREAMS: Record<string, (entries: readonly Entry[]) => string[]> = {
  "Docker's pipes": (entries) =>
    entries.map(([side, ms, text]) => JSON.stringify({ log: `${text}\n`, stream: pipeOf(side), time: isoAt(ms) })),
  "CRI's pipes": (entries) => entries.map(([side, ms, text]) => `${isoAt(ms)} ${pipeOf(side)} F ${text}`),
  "a journal's hosts": journal((side) => ({ _HOSTNAME: `web-${side}` })),
  "a journal's processes": journal((side) => ({ _PID: `41${side}` })),
  "syslog's hosts": (entries) => entries.map(([side, ms, text]) => `${isoAt(ms)} web-${side} app[7]: ${text}`),
  "Loki's pipes": loki((side, at) => ({ pod: 'a', stream: pipeOf(side), offset: String(at) })),
  "Loki's pods": loki((side, at) => ({ pod: `a-${side}`, took: `${at}ms` })),
};

test.each(Object.entries(STREAMS))('%s have a clock each', async (_, write) => {
  const codeOf = (side: number, lateMs: number, binding?: string): Promise<number> => {
    const entries: Entry[] = [
      [0, 10, step('reserve')],
      [0, 5010, step('ship')],
      [side, 5010 + lateMs, step('capture')],
    ];
    return exitOf(FLOW, { 'app.log': write(entries) }, binding);
  };
  const inOrder: Entry[] = [
    [0, 10, step('reserve')],
    [1, 20, step('capture')],
    [0, 30, step('ship')],
  ];
  const codes = [await codeOf(1, 2), await codeOf(0, 2), await codeOf(1, 3000), await codeOf(1, 2, 'skew: 0')];
  expect([await exitOf(FLOW, { 'app.log': write(inOrder) }), ...codes]).toEqual([0, 3, 1, 1, 1]);
});

test.each([
  [33, ['reserve', 'capture', 'ship'], 0],
  [25, ['reserve', 'capture', 'ship', 'idle'], 3],
  [25, ['reserve', 'ship', 'capture', 'idle'], 1],
])("Loki's response with %d times %j exits with %d", async (runs, names, code) => {
  const texts = Array.from({ length: runs }, (_, id) => names.map((name) => step(name, id))).flat();
  const values = texts.map((text, at) => [nanos(at), text]).reverse();
  expect(await exitOf(FLOW, { 'loki.json': response([{ stream: { app: 'a' }, values }]) })).toBe(code);
});

test("logcli's lines have a direction if their times differ", async () => {
  const codeOf = (...names: string[]): Promise<number> =>
    exitOf(FLOW, { 'app.log': names.map((name, at) => `2027-01-04T10:00:0${9 - at}Z {} ${step(name)}`) });
  expect([await codeOf('ship', 'capture', 'reserve'), await codeOf('capture', 'ship', 'reserve')]).toEqual([0, 1]);
});

test.each([
  ['02:00:02.000 PST', 0],
  ['02:00:09.000 PST', 1],
  ['18:00:02.000 PST', 3],
  ['15:52:02.000', 3],
])('a capture at %s between 10:00:00Z and 10:00:04Z exits with %d', async (time, code) => {
  const own = [`${isoAt(1)} ${step('reserve')}`, `${isoAt(4001)} ${step('ship')}`];
  expect(await exitOf(FLOW, { 'a.log': own, 'b.log': [`2027-01-04 ${time} ${step('capture')}`] })).toBe(code);
});

const limited = (note: string): string => `Job->>Api: attempt(jobId); Job->>Api: again(jobId); Note over Job: ${note}`;

test.each([
  ['within 1 s of attempt', '03:00:00.100', '', 3],
  ['within 1 s of attempt', '03:00:00.100', 'skew: 0', 1],
  ['within 1 s of attempt', '03:00:09.100', '', 1],
  ['within 1 s of attempt', '02:00:09.100', '', 1],
  ['at least 1 s after attempt', '03:00:09.100', '', 0],
])('"%s" from 01:59:59.900 to %s local time, with "%s", exits with %d', async (note, time, binding, code) => {
  const lines = ['2027-03-28 01:59:59.900 calling attempt jobId=1', `2027-03-28 ${time} calling again jobId=1`];
  expect(await exitOf(limited(note), { 'app.log': lines }, binding)).toBe(code);
});

test('small numbers decide a limit once their unit is given', async () => {
  const rows = ['time,from,to,message,jobId', '0.5,Job,Api,attempt,1', '30.5,Job,Api,again,1'];
  const codes = await withWritten(limited('at least 1 s after attempt'), { 't.csv': rows }, async ({ run }) => [
    await run('check'),
    await run('check', '--time-unit', 's'),
    await run('check', '--time-unit', 'ms'),
  ]);
  expect(codes.map(({ code }) => code)).toEqual([3, 0, 1]);
  expect(codes[0]?.output).toContain('add --time-unit');
});
