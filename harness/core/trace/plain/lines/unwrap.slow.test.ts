import { expect, test } from '@jest/globals';
import { resultOf, verdictOfLog } from '../../../../testing/transcripts/log-tables.ts';
import { readTraceText, readTraceTexts } from '../../index.ts';

const ARROWS = 'A-)B: submit(job); B-)C: ask(job); C-)B: noted(job); B-)A: accept(job)';
const EVENTS = ['A B submit', 'B C ask', 'C B noted', 'B A accept'].map((text) => {
  const [from, to, type] = text.split(' ');
  return { from, to, type, job: 4 };
});
const [DRAWN, SWAPPED] = [
  [0, 1, 2, 3],
  [0, 1, 3, 2],
];
const SECOND = '2026-05-19T11:20:07';
const TIME = `${SECOND}Z`;

type Writer = (event: object, rank: number) => string;

const json = (value: unknown): string => JSON.stringify(value);
const pairs = (event: object): string =>
  Object.entries(event)
    .map((entry) => entry.join('='))
    .join(' ');
const docker = (line: string, time = TIME): string => json({ log: `${line}\n`, stream: 'stdout', time });
const logOf = (write: Writer, listed = DRAWN, happened = listed): string =>
  listed.map((at) => `${write({ ...EVENTS[at] }, happened.indexOf(at))}\n`).join('');
const resultFor = async (log: string): Promise<string> => resultOf(await verdictOfLog(ARROWS, log));

test.each<[string, Writer, string]>([
  [
    'slog',
    (one) => `time=${TIME} level=INFO source=a.go:1 msg="say \\"hi\\"" ${pairs(one)}`,
    'level=INFO source=a.go:9 msg=up',
  ],
  [
    "slog's default",
    (one) => `2026/05/19 11:20:07 INFO message sent ${pairs(one)}`,
    '2026/05/19 11:20:07 INFO up a=1 b=2',
  ],
  ['logrus', (one) => `\u001b[36mINFO\u001b[0m[0000] message sent     ${pairs(one)}`, 'INFO[0000] up'],
  ['klog', (one) => `I0519 11:20:07.100000       1 a.go:1] "message sent" ${pairs(one)}`, 'up'],
  [
    'zap',
    (one) => `${TIME}\tINFO\tapp/a.go:1\tmessage sent\t${json(one)}`,
    `${TIME}\tINFO\tapp/a.go:9\tup\t{"port": 1}`,
  ],
  ['Python', (one) => `INFO:app.bus:${json(one)}`, 'INFO:root:migrating from=1 to=2'],
  ['Python with a time', (one) => `2026-05-19 11:20:07,100 - bus - INFO - ${pairs(one).replaceAll(' ', ', ')}`, 'up'],
  ['syslog', (one) => `May 19 11:20:07 box app[12]: ${json(one)}`, '-- Boot 1 --'],
  ['bunyan', (one) => json({ name: 'app', ...one, msg: 'message sent' }), json({ name: 'app', msg: 'up' })],
  ['Docker', (one) => docker(json(one)), docker('up')],
  ['pairs in Docker', (one) => docker(pairs(one)), docker('msg=up port=1')],
  ['Compose', (one, at) => `web-1  | ${at % 2 === 0 ? pairs(one) : json(one)}`, 'db-1  | up'],
  [
    'journald',
    (one) => json({ MESSAGE: json(one), __REALTIME_TIMESTAMP: '1779189607000000' }),
    json({ MESSAGE: 'up' }),
  ],
  ['JSON as the message', (one) => json({ caller: 'a.go:1', msg: json(one) }), json({ caller: 'a.go:9', msg: 'up' })],
  ['three layers', (one) => docker(`level=info msg=${json(json(one))}`), docker('level=info msg=up')],
])('a log of %s gets a verdict', async (_, write, other) => {
  expect(await resultFor(`${other}\n${logOf(write, SWAPPED)}`)).toBe('violates');
  expect(await resultFor(`${other}\n${logOf(write)}`)).toBe('conforms');
});

test.each([
  'from=B to=C type=ask again job=4',
  'from=B to=C type="ask',
  'from=B type=ask',
  'dropped from=B to=C type=ask',
  docker('{"from":"B","t'),
  json({ msg: 'dropped', payload: json(EVENTS[1]) }),
])('%s may be a message, and prevents a pass', async (line) => {
  expect(await resultFor(`${logOf(pairs)}${line}\n`)).toBe('inconclusive');
});

test('an event keeps the event in its payload as a value', () => {
  const { events } = readTraceText(
    `${json({ source: 'X', target: 'Y', type: 'relay', body: json(EVENTS[0]) })}\n`,
    't',
  ).value;
  expect(events.map(({ event }) => event.label)).toEqual(['relay']);
});

test.each<[string, Writer]>([
  ['asctime', (one, rank) => json({ asctime: `2026-05-19 11:20:07,10${rank}`, ...one })],
  ['eventTime', (one, rank) => json({ eventTime: 1779189607000 + rank, ...one })],
  ['nanoseconds', (one, rank) => json({ time: `${SECOND}.1000000${rank}Z`, ...one })],
  ['Unix nanoseconds around a second', (one, rank) => `ts=${1779189607999999997n + BigInt(rank)} ${pairs(one)}`],
  ['a finer prefix', (one, rank) => `[pod/a/b] ${SECOND}.10000000${rank}Z ${json({ time: TIME, ...one })}`],
  ["Docker's time", (one, rank) => docker(json(one), `${SECOND}.${rank}Z`)],
])('%s gives the order', async (_, write) => {
  expect(await resultFor(logOf(write, SWAPPED.toReversed(), SWAPPED))).toBe('violates');
  // Here only the times are against the diagram, and the lines are for it.
  expect(await resultFor(logOf(write, DRAWN, SWAPPED))).toBe('inconclusive');
  expect(await resultFor(logOf(write, SWAPPED, DRAWN))).toBe('conforms');
  const files = [
    [0, 3],
    [1, 2],
  ].map((own) => ({ source: own.join(), text: logOf(write, own, SWAPPED) }));
  expect(readTraceTexts(files).value.events.map(({ event }) => event.label)).toEqual([
    'submit',
    'ask',
    'accept',
    'noted',
  ]);
});

test.each([
  ['zeit', SWAPPED, ['TRC126']],
  ['zeit', DRAWN, ['TRC120']],
  ['expiresAt', SWAPPED, ['TRC120']],
])('times in %s with the order %j give %j', (name, order, codes) => {
  const log = logOf((one, rank) => json({ [name]: `${SECOND}.${rank}Z`, ...one }), DRAWN, order);
  expect(readTraceText(log, 't').diagnostics.map(({ code }) => code)).toEqual(codes);
});

test('carriage returns alone end the lines of a log', async () => {
  const logs = [DRAWN, SWAPPED].map((order) => logOf(pairs, order).replaceAll('\n', '\r'));
  expect(await Promise.all(logs.map(resultFor))).toEqual(['conforms', 'violates']);
});

test('the pairs of two events in one line are not read as one', async () => {
  const log = logOf(pairs, [0, 1, 1, 2, 3]).replace('ask job=4\n', 'ask job=4 ');
  expect(await resultFor(log)).not.toBe('conforms');
  expect(readTraceText(log, 't').diagnostics).toContainEqual(expect.objectContaining({ code: 'TRC125', line: 2 }));
});

test.each([
  ['kind=begin', 'kind=end', true],
  [`${TIME} kind="begin"`, `${TIME} kind="end"`, true],
  ['step kind=begin', 'kind=ended', false],
])('%s and %s are markers: %s', (first, last, isMarker) => {
  const { value } = readTraceText(`${first}\n${logOf(pairs)}${last}\n`, 'app.log');
  expect([value.begun, value.events.length, value.ended]).toEqual([isMarker, 4, isMarker]);
});
