/** Which time is a line's, and who wrote it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { inCopyOf, runIn, testCases } from '../../../harness/testing/cli/cases.ts';

const CASES = join(import.meta.dirname, 'times-and-writers');

describe('cases', () => {
  testCases(CASES);
});

/** The exit code for a folder with these files, and the diagram `reserve`, `capture`, `ship`. */
const codeOf = (files: Record<string, readonly string[]>, binding = '{}'): Promise<number> =>
  inCopyOf(join(CASES, 'loki-response'), async (copy) => {
    for (const [name, lines] of Object.entries(files)) writeFileSync(join(copy, name), `${lines.join('\n')}\n`);
    writeFileSync(join(copy, 'flow.bindings.yaml'), binding);
    const traces = Object.keys(files).flatMap((name) => ['--trace', name]);
    return (await runIn(copy, ['check', 'flow.mmd', ...traces])).code;
  });

const step = (name: string, id = 1): string => `calling ${name} orderId=${id}`;
const API = [`2027-01-05T10:00:10.000Z ${step('reserve')}`, `2027-01-05T10:00:30.000Z ${step('ship')}`];

test.each([
  '2027-01-05 11:00:SS.000 CET',
  '2027-01-05 05:00:SS.000 EST',
  '2027-01-05 13:00:SS.000 +03',
  '2027-01-05T15:30:SS.000+0530',
  '2027-01-05 19:00:SS.000 GMT+9',
  '2027/01/05 02:00:SS.000 -08:00',
  '05/Jan/2027:11:00:SS.000 +0100',
  '2027-01-05 11:00:SS.000 +0100 CET m=+0.001',
])('a time such as %s is compared with UTC', async (time) => {
  const codeAt = (seconds: string): Promise<number> =>
    codeOf({ 'api.log': API, 'jobs.log': [`${time.replace('SS', seconds)} ${step('capture')}`] });
  expect([await codeAt('20'), await codeAt('40')]).toEqual([0, 1]);
});

test('times without a zone that lie as far from others as a zone decide nothing, until the clocks are said to agree', async () => {
  const files = (hour: string) => ({
    'api.log': [`2027-01-05T10:00:10.000Z ${step('reserve')}`, `2027-01-05T10:00:20.000Z ${step('capture')}`],
    'jobs.log': [`2027-01-05 ${hour}:15.000 ${step('ship')}`],
  });
  const codes = [await codeOf(files('11:00')), await codeOf(files('11:00'), 'skew: 0'), await codeOf(files('10:07'))];
  expect(codes).toEqual([3, 0, 0]);
});

const ms = (time: string): number => Date.parse(`2027-01-05T10:00:${time}Z`);
type Entry = readonly [writer: string, time: string, text: string];

const COLLECTORS: Record<string, (entries: readonly Entry[]) => string[]> = {
  'Fluent Bit': (entries) =>
    entries.map(([pod_name, time, log]) =>
      JSON.stringify({
        log,
        stream: 'stdout',
        time: new Date(ms(time)),
        kubernetes: { pod_name, container_name: 'app' },
      }),
    ),
  'kubectl logs --prefix': (entries) => entries.map(([pod, time, text]) => `[pod/${pod}/app] 10:00:${time} ${text}`),
  CloudWatch: (entries) => [
    JSON.stringify({
      events: entries.map(([logStreamName, time, message]) => ({
        logStreamName,
        timestamp: ms(time),
        message,
        ingestionTime: 1,
      })),
    }),
  ],
  Loki: (entries) => {
    const result = ['a', 'b'].map((pod) => ({
      stream: { pod },
      values: entries.flatMap(([one, time, text]) => (one === pod ? [[`${ms(time)}000000`, text]] : [])).reverse(),
    }));
    return [JSON.stringify({ status: 'success', data: { resultType: 'streams', result } }, null, 2)];
  },
};

test.each(Object.entries(COLLECTORS))('%s: each pod has its own order and its own clock', async (_, write) => {
  const codeAt = (time: string, binding?: string): Promise<number> => {
    const entries: Entry[] = [
      ['a', '10.000', step('reserve')],
      ['a', '30.000', step('ship')],
      ['b', time, step('capture')],
    ];
    return codeOf({ 'all.log': write(entries) }, binding);
  };
  const codes = [
    await codeAt('20.000'),
    await codeAt('40.000'),
    await codeAt('30.020'),
    await codeAt('30.020', 'skew: 0'),
  ];
  expect(codes).toEqual([0, 1, 3, 1]);
});

test('times that contradict the lines of one run leave the other runs their violation', async () => {
  const lines = [`10:00:10.000 ${step('reserve')}`, `10:00:30.000 ${step('capture')}`, `10:00:20.000 ${step('ship')}`];
  const twice = ['reserve', 'reserve', 'capture', 'ship'].map((name, at) => `10:00:4${at}.000 ${step(name, 2)}`);
  const accept = 'accept: { swapped-times: all }';
  expect([await codeOf({ 'a.log': lines }), await codeOf({ 'a.log': lines }, accept)]).toEqual([3, 0]);
  expect(await codeOf({ 'a.log': [...lines, ...twice] }, `${accept}\nruns: once`)).toBe(1);
});

test.each(['Suppressed 41 messages from shop.service', 'imjournal: 41 messages lost due to rate-limiting'])(
  '"%s" prevents a pass and excuses a missing line, but no swapped ones',
  async (loss) => {
    const codeWith = (...names: string[]): Promise<number> =>
      codeOf({ 'a.log': [...names.map((name) => step(name)), loss].map((text, at) => `10:00:1${at} ${text}`) });
    const codes = [await codeWith('reserve', 'capture', 'ship'), await codeWith('reserve', 'ship', 'capture')];
    expect(codes).toEqual([3, 1]);
  },
);

test("the labels of Loki's streams are not shown", () =>
  inCopyOf(join(CASES, 'loki-response'), async (copy) => {
    const entries: Entry[] = [
      ['a', '10.000', step('reserve')],
      ['b', '20.000', step('capture')],
      ['a', '30.000', step('ship')],
    ];
    writeFileSync(join(copy, 'loki.json'), String(COLLECTORS['Loki']?.(entries)).replace('"b"', '"zofia-k"'));
    const { code, output } = await runIn(copy, ['check', 'flow.mmd', '--trace', 'loki.json', '--json']);
    expect([code, output]).toEqual([0, expect.stringMatching(/^(?![^]*zofia)[^]*loki\.json: stream \w+/)]);
  }));
