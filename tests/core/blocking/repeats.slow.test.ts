// What happens twice, or for another run, blocks. Its harmless neighbors pass, in a small trace and in a large one.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { check } from '../../../harness/checking/driver/index.ts';
import { readBinding } from '../../../harness/core/contract/index.ts';
import { readTraceText } from '../../../harness/index.ts';
import { BLOCKING } from '../../../harness/core/verdict/index.ts';
import { readDocument } from '../../../harness/notations/index.ts';
import { compileContract } from '../../../harness/sources/index.ts';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { outcomeWithKinds } from '../../../harness/testing/transcripts/verdict-remarks.ts';
import { diagramOf, entriesOf } from '../../operators/audit-logs.ts';
import { events, inFolder, textOf } from './examples.ts';

const diagramFor = (arrows: string): string => `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`;

/** The kinds that block, or else the outcome. */
function resultOf(arrows: string, trace: string, binding?: string): string {
  const [diagram] = readDocument(diagramFor(arrows), 'flow.mmd').value;
  const bound = binding === undefined ? [] : readBinding(binding, 'flow.bindings.yaml').value;
  const contract = compileContract(diagram!, bound).value;
  const read = readTraceText(textOf(events(trace)), 'trace.jsonl', { contracts: [contract] }).value;
  return outcomeWithKinds(check(contract, read, { complete: true })).replace('inconclusive: ', '');
}

const CHARGE = 'Shop->>Bank: POST /charges; Bank-->>Shop: 201 or 503';
const NESTED = `Web-)Shop: order; loop each item; loop retry; ${CHARGE.replace('POST /charges', 'POST /charges/{item}')}; end; end`;
const BREAK = `Web-)Shop: order; loop retry; ${CHARGE}; break the money has arrived; Shop-)Mail: notify; end; end`;
const SEPARATED = `Web-)Shop: order; loop each item; loop retry; ${CHARGE}; end; Shop-)Stock: take; end`;
const charge = (status: number, path = ''): string =>
  `Shop>Bank POST /charges${path} traceId=a; Bank>Shop ${status} status=${status} traceId=a`;
const ordered = (...steps: string[]): string => ['Web>Shop order traceId=a', ...steps].join('; ');
const [NOTIFY, TAKE] = ['Shop>Mail notify traceId=a', 'Shop>Stock take traceId=a'];

test.each([
  ['a double write in a nested loop', NESTED, ordered(charge(201, '/7'), charge(201, '/7')), 'repeated-write'],
  ['the next item', NESTED, ordered(charge(503, '/7'), charge(201, '/7'), charge(201, '/8')), 'conforms'],
  ['an equal write after another step', SEPARATED, ordered(charge(201), TAKE, charge(201), TAKE), 'conforms'],
  ['an equal write without that step', SEPARATED, ordered(charge(201), charge(201), TAKE), 'repeated-write'],
  ['a double write above a prose break', BREAK, ordered(charge(201), charge(201), NOTIFY), 'repeated-write'],
  ['a retry above a prose break', BREAK, ordered(charge(503), charge(201), NOTIFY), 'conforms'],
])('retries: %s', (_, arrows, trace, result) => {
  expect(resultOf(arrows, trace)).toBe(result);
});

const CHUNKS = 'Cron-)Job: start(jobId); loop each chunk; Job-)Store: upload(jobId, chunkId); end';
const start = (job: string): string => `Cron>Job start jobId=${job}`;
const upload = (job: string, chunk: string): string => `Job>Store upload jobId=${job} chunkId=${chunk}`;

test.each([
  ['one chunk twice', CHUNKS, [start('a'), upload('a', '1'), upload('a', '2'), upload('a', '1')], 'repeated-item'],
  ['one chunk in two runs', CHUNKS, [start('a'), start('b'), upload('a', '1'), upload('b', '1')], 'conforms'],
  ["only the run's ID", CHUNKS.replace(', chunkId', ''), [start('a'), upload('a', '1'), upload('a', '1')], 'conforms'],
  ['a poll', CHUNKS.replace('each chunk', 'until done'), [start('a'), upload('a', '1'), upload('a', '1')], 'conforms'],
  [
    'a retry of one chunk',
    CHUNKS.replace(/Job-\)Store.*/, 'loop until stored; $&; end'),
    [start('a'), upload('a', '1'), upload('a', '1')],
    'conforms',
  ],
])('items: %s', (_, arrows, trace, result) => {
  expect(resultOf(arrows, trace.join('; '))).toBe(result);
});

const MAIL = 'MTA-)Filter: scan(mailId); MTA-)Inbox: deliver(mailId)';
const mail = (trace: string, id: string): string =>
  `MTA>Filter scan traceId=${trace} mailId=${id}; MTA>Inbox deliver traceId=${trace} mailId=${id}`;

test('an ID in two traces blocks, until runs may follow each other', () => {
  const twice = `${mail('a', '1')}; ${mail('b', '1')}`;
  expect([resultOf(MAIL, twice), resultOf(MAIL, twice, 'runs: sequential')]).toEqual(['repeated-id', 'conforms']);
  expect(resultOf(MAIL.replaceAll('mailId', 'size'), twice.replaceAll('mailId', 'size'))).toBe('conforms');
});

const OPEN = 'Web>Shop open orderId=2';

test.each([
  ['a single arrow', 'Web-)Shop: open(orderId)', [OPEN], [OPEN]],
  [
    'an arrow without it',
    'Web-)Shop: open(orderId); Shop-)Bank: charge',
    [OPEN, 'Shop>Bank charge'],
    [OPEN, 'Shop>Bank charge'],
  ],
  [
    'a final opt that the second run skips',
    'Web-)Shop: open(orderId); opt; Shop-)Bank: charge(orderId); end',
    [OPEN, 'Shop>Bank charge orderId=2'],
    [OPEN],
  ],
])('an ID that starts two runs blocks with %s', (_, arrows, first, second) => {
  const twice = [...first, ...second].join('; ');
  const other = [...first, ...second.map((event) => event.replace('=2', '=3'))].join('; ');
  expect([resultOf(arrows, twice), resultOf(arrows, twice, 'runs: sequential')]).toEqual(['repeated-id', 'conforms']);
  expect(resultOf(arrows, other)).toBe('conforms');
  for (const name of ['size', 'userId'])
    expect(resultOf(arrows.replaceAll('orderId', name), twice.replaceAll('orderId', name))).toBe('conforms');
});

test('many runs may start with one ID, if later arrows carry their own', () => {
  const arrows = 'Web-)Shop: book(flightId); Shop-)Bank: reserve(bookingId); Shop-)Bank: issue(bookingId)';
  const booking = (id: number): string =>
    `Web>Shop book flightId=7; Shop>Bank reserve bookingId=${id}; Shop>Bank issue bookingId=${id}`;
  expect(resultOf(arrows, `${booking(1)}; ${booking(2)}`)).toBe('conforms');
});

const both = (message: string, ...ends: string[]): string => ends.map((end) => `${message} kind=${end}`).join('; ');
const SENT = both('Web>Shop order orderId=1', 'send', 'recv');
const ship = (item: string, ...ends: string[]): string => both(`Shop>Depot ship orderId=1 item=${item}`, ...ends);
const SHIPS = 'Web-)Shop: order(orderId); loop each item; Shop-)Depot: ship(orderId, item); end';

test.each([
  ['an item that is sent twice', SHIPS, ship('a', 'send', 'recv', 'send'), 'second-send'],
  ['a drawn resend', SHIPS.replace('each item', 'retry'), ship('a', 'send', 'recv', 'send'), 'conforms'],
  ['an undrawn message', SHIPS, `${ship('a', 'send', 'recv')}; Shop>Depot ping kind=send`, 'conforms'],
])('a lost message: %s', (_, arrows, trace, result) => {
  expect(resultOf(arrows, `${SENT}; ${trace}`)).toBe(result);
});

const ORDERS = 'Web-)Shop: order; Shop-)Depot: ship';
const caused = (run: string, parent = run): string =>
  `Web>Shop order kind=async id=o${run} traceId=t${run}; Shop>Depot ship kind=async parent=o${parent} traceId=t${run}`;

test('a parent in another trace blocks', () => {
  const results = ['1', '2'].map((parent) => resultOf(ORDERS, `${caused('1')}; ${caused('2', parent)}`));
  expect(results).toEqual(['crossed-cause', 'conforms']);
});

test.each([
  ['repeated-id', MAIL, (run: string) => mail(run, run), mail('last', '1')],
  [
    'repeated-item',
    CHUNKS,
    (run: string) => [start(run), upload(run, '1'), upload(run, '2')].join('; '),
    [start('z'), upload('z', '1'), upload('z', '1')].join('; '),
  ],
  [
    'repeated-write',
    BREAK,
    (run: string) => ordered(charge(503), charge(201)).replaceAll('=a', `=${run}`),
    ordered(charge(201), charge(201)),
  ],
  ['crossed-cause', ORDERS, caused, caused('z', '3000')],
  [
    'second-send',
    'Web-)Shop: order(orderId)',
    (run: string) => both(`Web>Shop order orderId=${run}`, 'send', 'recv'),
    both('Web>Shop order orderId=z', 'send', 'recv', 'send'),
  ],
] as const)('%s is found at the end of a large trace', async (kind, arrows, runOf, faulty) => {
  const runs = Array.from({ length: 3000 }, (_, at) => runOf(String(at + 1)));
  const example = { key: '', diagram: diagramFor(arrows), faulty: [], correct: [] };
  const { code, output } = await inFolder(example, textOf(events([...runs, faulty].join('; '))), (folder) =>
    runIn(folder, ['check', 'flow.mmd', '--trace', 'trace.jsonl', '--no-config']),
  );
  expect([code, output]).toEqual([3, expect.stringContaining(BLOCKING[kind].givesUp)]);
});

test("an operator's creation blocks, unless another diagram of the check draws it", async () => {
  const example = { key: '', diagram: diagramOf('U: create Shop; O: create Job'), faulty: [], correct: [] };
  const log = textOf(entriesOf('u create Shop/a; o create Job/x2 ^a; o create Secret/key ^a'));
  const codes = await inFolder(example, log, async (folder) => {
    writeFileSync(join(folder, 'other.mmd'), diagramOf('U: create Shop; O: create Secret'));
    const codeOf = async (...files: string[]) =>
      (await runIn(folder, ['check', ...files, '--trace', 'trace.jsonl', '--no-config'])).code;
    return [await codeOf('flow.mmd'), await codeOf('flow.mmd', 'other.mmd')];
  });
  expect(codes).toEqual([3, 0]);
});
