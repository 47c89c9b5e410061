import { describe, expect, test } from '@jest/globals';
import {
  check,
  checkLogs,
  checkStream,
  compileContract,
  readBinding,
  readDocument,
  readTraceText,
  readTraceTexts,
  sourceOfTrace,
  toNdjson,
  type Contract,
  type SpecVerdict,
  type TraceText,
} from '../../index.ts';
import { remarksOf } from '../../core/verdict/index.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

type Logs = Readonly<Record<string, readonly string[]>>;

/** `A>B go send @5 term=2` is one event. Its end, time and fields are optional. */
function eventOf(line: string): object {
  const [route = '', type, ...rest] = line.split(' ');
  const [from, to] = route.split('>');
  const fields = rest.map((word) => {
    if (word.startsWith('@')) return ['ts', Date.UTC(2027, 0, 4) + Number(word.slice(1))];
    return word.includes('=') ? word.split('=') : ['kind', word];
  });
  return { from, to, type, ...(Object.fromEntries(fields) as object) };
}

const textsOf = (logs: Logs): TraceText[] =>
  Object.entries(logs).map(([source, lines]) => ({
    source,
    text: lines.map((line) => `${JSON.stringify(eventOf(line))}\n`).join(''),
  }));

function contractOf(arrows: string, binding = ''): Contract {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'flow.mmd').value;
  if (diagram === undefined) throw new Error(`no diagram in ${arrows}`);
  const bindings = binding === '' ? { value: [], diagnostics: [] } : readBinding(binding, 'b.yaml');
  const { value, diagnostics } = compileContract(diagram, bindings.value);
  expect([...bindings.diagnostics, ...diagnostics].filter(({ severity }) => severity === 'error')).toEqual([]);
  return value;
}

/** The verdict in memory. Streaming the files must give the same outcome. */
async function verdictOf(contract: Contract, logs: Logs): Promise<SpecVerdict> {
  const texts = textsOf(logs);
  const { value, diagnostics } = readTraceTexts(texts);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  const verdict = check(contract, value, { complete: true });
  const files = texts.map(({ source, text }) => ({ name: source, bytes: () => bytesOf(text) }));
  const source = { ...sourceOfTrace({ events: [], begun: false, ended: false }, 'logs'), files };
  expect((await checkStream([contract], source, { complete: true })).verdicts[0]?.outcome).toBe(verdict.outcome);
  return verdict;
}

async function* bytesOf(text: string): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(Buffer.from(text));
}

const summaryOf = ({ outcome, reason, instances }: SpecVerdict): string =>
  [outcome, reason, ...instances.map((one) => one.reason)].filter(Boolean).join(': ');

const FLOW = 'A->>B: copy; B-->>A: kept; A->>A: adopt';
const A = ['A>B copy send @10', 'B>A kept recv @14', 'A>A adopt @15'];
const EARLY_A = ['A>B copy send @10', 'A>A adopt @11', 'B>A kept recv @14'];
const B = ['A>B copy recv @2', 'B>A kept send @3'];
const withDomains = (logs: Logs): Logs => ({
  all: Object.entries(logs).flatMap(([node, lines]) => lines.map((line) => `${line} domain=${node}`)),
});
const withoutTimes = (lines: readonly string[]): string[] => lines.map((line) => line.replace(/ @\d+/, ''));

describe('logs with both ends', () => {
  test.each<[string, Logs, RegExp]>([
    ['a step before its answer violates', { A: EARLY_A, B }, /^violates/],
    ['skew does not matter', { A, B }, /^conforms$/],
    ['domains keep a violation', withDomains({ A: EARLY_A, B }), /^violates/],
    ['domains are logs', withDomains({ A, B }), /^conforms$/],
    ['times are not needed', { A: withoutTimes(A), B: withoutTimes(B) }, /^conforms$/],
    ['a file may begin with the newest event', { A: A.toReversed(), B }, /^conforms$/],
    ['an empty file is a node that saw nothing', { A, B, C: [] }, /^conforms$/],
    ['a rotated log is joined by time', { A2: A.slice(1), B, A1: A.slice(0, 1) }, /^conforms$/],
    ['a rotated log keeps a violation', { A2: EARLY_A.slice(2), B, A1: EARLY_A.slice(0, 2) }, /^violates/],
    ['a lost answer violates', { A: A.toSpliced(1, 1), B }, /^violates/],
    [
      'a drawn receipt needs its send',
      { A, B: ['A>B copy recv'] },
      /^inconclusive: "kept".*\(A:2\).*not in the sender's log/,
    ],
    ['an undrawn receipt does not', { A: ['B>A ping recv @1', ...A], B }, /^conforms$/],
    [
      'an undrawn receipt from before the log blocks nothing',
      { A: ['B>A ping recv', ...A, 'B>A ping recv'], B: [...B, 'B>A ping send'] },
      /^conforms$/,
    ],
    [
      'a cycle is named',
      { A: ['B>A x recv', 'A>B y send', ...A], B: ['A>B y recv', 'B>A x send', ...B] },
      /^inconclusive: .*cycle/,
    ],
    [
      'a drawn message between two logs needs a direction',
      { A: A.toSpliced(1, 1), B: ['A>B copy recv', 'B>A kept'] },
      /^inconclusive: "kept".*neither a send nor a receipt/,
    ],
    [
      'the last of two equal heartbeats may be lost',
      { A: ['A>B ping send', 'B>A pong recv', ...A, 'A>B ping send'], B: ['A>B ping recv', 'B>A pong send', ...B] },
      /^conforms$/,
    ],
  ])('%s', async (_, logs, expected) => {
    expect(summaryOf(await verdictOf(contractOf(FLOW), logs))).toMatch(expected);
  });

  test('a violation names its own file and line', async () => {
    const { instances } = await verdictOf(contractOf(FLOW), { B, A: EARLY_A });
    expect(instances[0]?.violations[0]?.event).toMatchObject({ source: 'A', line: 2 });
  });

  test('a damaged line is the only error, also when the files are streamed', async () => {
    const texts = textsOf({ A, B }).map(({ source, text }) => ({ source, text: text.replace('"adopt"', '"adopt') }));
    const files = texts.map(({ source, text }) => ({ name: source, bytes: () => bytesOf(text) }));
    const source = { ...sourceOfTrace({ events: [], begun: false, ended: false }, 'logs'), files };
    for (const { diagnostics } of [readTraceTexts(texts), (await checkStream([], source)).summary])
      expect(diagnostics.filter(({ severity }) => severity !== 'info')).toMatchObject([{ file: 'A', line: 3 }]);
  });

  test('a client needs no log, and a note names it', async () => {
    const logs = { A: ['C>A go recv', ...A, 'A>C done send'], B };
    const verdict = await verdictOf(contractOf(`C->>A: go; ${FLOW}; A-->>C: done`), logs);
    expect([verdict.outcome, remarksOf(verdict).join()]).toEqual(['conforms', expect.stringContaining('no log of C')]);
  });

  test('a message to an unknown node is lost, with a warning', () => {
    const { value, diagnostics } = readTraceTexts(textsOf({ A: [...A, 'A>J log send'], B }));
    expect(value.events.at(-1)?.event.kind).toBe('lost');
    expect(diagnostics.filter(({ code }) => code === 'TRC131')).toMatchObject([{ file: 'A', line: 4 }]);
  });

  test('a field named domain is no node if a participant has several', () => {
    const all = [
      'A>B x send domain=a.com',
      'A>B x recv domain=a.com',
      'A>B x send domain=b.com',
      'A>B x recv domain=b.com',
    ];
    expect(readTraceTexts(textsOf({ all })).value.merge).toBeUndefined();
  });
});

describe('a log that never waits', () => {
  const contract = contractOf('C->>A: go; A-)B: note; opt; T-)A: tick; A-)B: wake; end; A-->>C: done');
  const run = (...middle: readonly string[]): string[] => ['C>A go recv', 'A>B note send', ...middle, 'A>C done send'];
  const timed = (lines: readonly string[], times: readonly number[]): string[] =>
    lines.map((line, at) => `${line} @${times[at]}`);
  const logsWith = (...second: readonly string[]): Logs => ({
    // The undrawn `pong` crosses the first `note`, so for a moment no log waits for a message.
    A: timed(['A>B ping send', ...run('B>A pong recv'), ...run(...second)], [0, 1, 2, 3, 3, 11, 12, 14, 15, 16]),
    B: timed(['A>B ping recv', 'B>A pong send', 'A>B note recv', 'A>B note recv', 'A>B wake recv'], [1, 2, 5, 13, 17]),
    C: timed(['C>A go send', 'A>C done recv', 'C>A go send', 'A>C done recv'], [0, 4, 10, 17]),
    T: ['T>A tick send @13'],
  });

  test('may begin in a later run', async () => {
    expect(summaryOf(await verdictOf(contract, logsWith('T>A tick recv', 'A>B wake send')))).toBe('conforms');
  });

  test('does not excuse a step that should wait for it', async () => {
    expect(summaryOf(await verdictOf(contract, logsWith('A>B wake send', 'T>A tick recv')))).toMatch(/^violates/);
  });
});

describe('a lost message, in requests that overtake each other', () => {
  const contract = contractOf('loop 2 times; A-)B: item; A-xB: ping; end');
  const eventsOf = (end: string, messages: string): string[] =>
    messages.split(' ').map((one) => `A>B ${one.slice(0, -1)} ${end} traceId=${one.slice(-1)}`);
  const A = eventsOf('send', 'itemb pingb itemb pingb itema pinga itema pinga');

  test.each([
    ['itema itema pinga itemb pingb itemb pingb', /^conforms$/],
    ['pinga itema itema itemb pingb itemb pingb', /^violates/],
  ])('received as %s', async (receipts, expected) => {
    expect(summaryOf(await verdictOf(contract, { A, B: eventsOf('recv', receipts) }))).toMatch(expected);
  });
});

const LAYOUTS = [
  ['a file for each node', (logs: Logs): Logs => logs],
  ['one file with domains', withDomains],
] as const;

describe.each(LAYOUTS)("in %s, a heartbeat's OK that crosses a call", (_, laidOut) => {
  const contract = contractOf('A->>B: lock; B-->>A: OK; A-)C: log');
  const B = ['A>B ping recv', 'B>A OK send', 'A>B lock recv', 'B>A OK send'];
  const logsOf = (...rest: readonly string[]): Logs =>
    laidOut({
      A: ['A>B ping send', 'A>B lock send', ...rest],
      B,
      C: ['A>C log recv'],
    });

  test('may have been overtaken by the drawn OK', async () => {
    const logs = logsOf('B>A OK recv', 'A>C log send', 'B>A OK recv');
    expect(summaryOf(await verdictOf(contract, logs))).toMatch(/^(?:conforms|inconclusive)/);
  });

  test('does not excuse a step before both', async () => {
    const logs = logsOf('A>C log send', 'B>A OK recv', 'B>A OK recv');
    expect(summaryOf(await verdictOf(contract, logs))).toMatch(/^violates/);
  });
});

describe.each(LAYOUTS)('in %s, the equal replies to two drawn calls', (_, laidOut) => {
  const contract = contractOf('par; A->>B: sign; B-->>A: OK; A-)C: log; and; A->>B: pack; B-->>A: OK; end');
  const logsOf = (...rest: readonly string[]): Logs =>
    laidOut({
      A: ['A>B pack send', 'A>B sign send', ...rest],
      B: ['A>B pack recv', 'B>A OK send', 'A>B sign recv', 'B>A OK send'],
      C: ['A>C log recv'],
    });

  test.each([
    [['B>A OK recv', 'A>C log send', 'B>A OK recv'], /^(?:conforms|inconclusive)/],
    [['A>C log send', 'B>A OK recv', 'B>A OK recv'], /^violates/],
  ])('may overtake each other, but not a step: %j', async (rest, expected) => {
    expect(summaryOf(await verdictOf(contract, logsOf(...rest)))).toMatch(expected);
  });
});

describe.each(LAYOUTS)('in %s, the equal replies to calls in sequence', (_, laidOut) => {
  const contract = contractOf('A->>B: get; B-->>A: OK; A->>B: get; B-->>A: OK; A-)C: log');
  const [asked, served] = [
    ['A>B get send', 'B>A OK recv'],
    ['A>B get recv', 'B>A OK send'],
  ];

  test.each([
    ['one is doubled', [...asked, 'B>A OK recv', ...asked], [...served, 'B>A OK send', ...served], /^violates/],
    ['one has no call', [...asked, ...asked], [...served, 'B>A OK send'], /^violates/],
    ['each has its call', [...asked, ...asked], [...served, ...served], /^conforms/],
  ])('cannot overtake each other: %s', async (_name, A, B, expected) => {
    const logs = laidOut({ A: [...A, 'A>C log send'], B, C: ['A>C log recv'] });
    expect(summaryOf(await verdictOf(contract, logs))).toMatch(expected);
  });
});

describe('fields', () => {
  const eventsOf = (logs: Logs): unknown[] =>
    readTraceTexts(textsOf(logs)).value.events.map(({ event: { attributes, kind, receivedSeq } }) =>
      kind === 'lost' ? `${attributes?.['term']} lost` : `${attributes?.['term']} at ${receivedSeq}`,
    );
  const sends = [1, 2, 3].map((term) => `A>B add send term=${term} node=A`);

  test('tell which message was lost or overtaken', () => {
    const receipts = [2, 1].map((term) => `A>B add recv term=${term} node=B`);
    expect(eventsOf({ A: sends, B: receipts })).toEqual(['1 at 4', '2 at 3', '3 lost']);
  });

  test('of both ends are kept', () => {
    const { events } = readTraceTexts(textsOf({ A: ['A>B add send term=1'], B: ['A>B add recv slot=7'] })).value;
    expect(events.map(({ event }) => event.attributes)).toMatchObject([{ term: '1', slot: '7' }]);
  });

  test.each([
    ['A-)B: add(term)', 1, /^conforms/],
    ['A-)B: add(term)', 2, /^inconclusive: .*differ in "term"/],
    ['A-)B: add', 2, /^conforms/],
  ])('%s, received with the term %d', async (arrow, term, expected) => {
    const logs = { A: ['A>B add send term=1'], B: [`A>B add recv term=${term}`] };
    expect(summaryOf(await verdictOf(contractOf(arrow), logs))).toMatch(expected);
  });
});

describe('rules that need one clock', () => {
  const FORK = 'A-)B: one; A-)C: two';
  const fork = { A: ['A>B one send @1', 'A>C two send @5'], B: ['A>B one recv @2'], C: ['A>C two recv @6'] };

  test.each<[string, string, Logs, RegExp]>([
    [FORK, '', fork, /^conforms/],
    [FORK, 'order: strict', fork, /^inconclusive: nothing orders/],
    [FLOW, 'order: strict', { A, B }, /^conforms/],
    [FLOW, 'order: strict', { A: EARLY_A, B }, /^violates/],
    [FLOW, 'within: { copy .. kept: 1ms }', { A, B }, /^conforms/],
    [FLOW, 'within: { copy .. adopt: 1ms }', { A, B }, /^violates/],
    [FLOW, 'within: { copy .. adopt: 9ms }', { A, B }, /^conforms/],
  ])('%s with "%s" (%#)', async (arrows, binding, logs, expected) => {
    expect(summaryOf(await verdictOf(contractOf(arrows, binding), logs))).toMatch(expected);
  });

  test('a saved trace does not fix the merged order', () => {
    const saved = readTraceText(toNdjson(readTraceTexts(textsOf(fork)).value), 'saved').value;
    expect(check(contractOf(FORK, 'order: strict'), saved).outcome).toBe('inconclusive');
  });
});

describe('logs with only sends', () => {
  const sent = (copy: string, kept: string, adopt: string): Logs => ({
    A: [`A>B copy ${copy}`.trim(), `A>A adopt ${adopt}`.trim()],
    B: [`B>A kept ${kept}`.trim()],
  });

  test.each<[string, Logs, RegExp]>([
    ['times show an early step', sent('@1', '@1003', '@2'), /^violates/],
    ['two clocks may differ by a second', sent('@1', '@1002', '@2'), /^inconclusive: .*skew: 0/],
    ['times give the order', sent('@1', '@2', '@3'), /^conforms/],
    ['an event without a time leaves the order open', sent('@1', '', '@3'), /^inconclusive/],
    ['a reply follows its call, even with an equal time', sent('@1', '@1', '@2'), /^conforms/],
    ['equal times order nothing else', sent('@1', '@2', '@2'), /^inconclusive: .*same time/],
    [
      'a violation at a shared time is in doubt',
      { A: ['A>B copy @1', 'A>C note @2', 'A>A adopt @2'], B: ['B>A kept @2'], C: ['C>A seen @1'] },
      /^inconclusive: .*same time/,
    ],
  ])('%s', async (_, logs, expected) => {
    expect(summaryOf(await verdictOf(contractOf(FLOW), logs))).toMatch(expected);
  });

  test('the verdict says that it trusts the clocks, and counts a tie as a guess', async () => {
    const exact = await verdictOf(contractOf(FLOW), sent('@1', '@2', '@3'));
    const tied = await verdictOf(contractOf(FLOW), sent('@1', '@1', '@3'));
    expect([remarksOf(exact).join(), withRemarks(exact).unchecked, withRemarks(tied).unchecked]).toEqual([
      expect.stringContaining('trusts the clocks'),
      undefined,
      1,
    ]);
  });

  test('a warning names the event without a time', () => {
    const { diagnostics } = readTraceTexts(textsOf(sent('@1', '', '@3')));
    expect(diagnostics.filter(({ code }) => code === 'TRC130')).toMatchObject([{ file: 'B', line: 1 }]);
  });
});

describe('checkLogs', () => {
  const summaryOfLogs = (logs: Logs, cut = false): string => {
    const traces = textsOf(logs).map(({ source, text }) => [source, readTraceText(text, source).value] as const);
    return summaryOf(checkLogs(contractOf(FLOW), new Map(traces), { cut }));
  };

  test('merges logs with both ends', () => {
    expect(summaryOfLogs({ A: EARLY_A, B })).toMatch(/^violates/);
    expect(summaryOfLogs({ A, B })).toBe('conforms');
  });

  test('searches if a log is absent or may be truncated', () => {
    expect(summaryOfLogs({ A })).toMatch(/^conforms: possible/);
    expect(summaryOfLogs({ A, B: B.slice(0, 1) }, true)).toMatch(/^conforms: possible/);
  });

  test('does not merge logs that are given for the wrong participants', () => {
    expect(summaryOfLogs({ A: B, B: A })).not.toMatch(/^conforms/);
  });
});

describe('the equal replies of two runs', () => {
  const contract = contractOf('A->>B: start(taskId); B-->>A: started; A-)C: log(taskId)');
  const starts = ['A>B start send taskId=1 @1', 'A>B start send taskId=2 @5'];
  const logsOf = (...rest: readonly string[]): Logs => ({
    A: [...starts, ...rest.map((line, at) => `${line} @${10 + at}`), 'A>C log send taskId=1 @20'],
    B: ['A>B start recv taskId=1 @2', 'B>A started send @3', 'A>B start recv taskId=2 @6', 'B>A started send @7'],
    C: ['A>C log recv taskId=2 @21', 'A>C log recv taskId=1 @22'],
  });

  test.each([
    [['B>A started recv', 'A>C log send taskId=2', 'B>A started recv'], false],
    [['B>A started recv', 'B>A started recv'], true],
  ])('may overtake each other: %j', async (rest, violates) => {
    const logs = logsOf(...rest);
    const { outcome } = await verdictOf(contract, violates ? { ...logs, C: ['A>C log recv taskId=1 @22'] } : logs);
    expect(outcome === 'violates').toBe(violates);
  });
});

describe('equal replies in a par whose second call is slow', () => {
  const contract = contractOf('par; A->>B: sign; B-->>A: OK; and; A->>B: pack; B-->>A: OK; end');
  const logsOf = (before: number, after: number): Logs => {
    const replies = (count: number, end: string): string[] => Array.from({ length: count }, () => `B>A OK ${end}`);
    return {
      A: ['A>B sign send @1', 'A>B pack send @2', ...replies(before, 'recv @6'), ...replies(after, 'recv @9')],
      B: ['A>B sign recv @3', ...replies(before, 'send @4'), 'A>B pack recv @7', ...replies(after, 'send @8')],
    };
  };

  test.each([
    ['each follows its call', 1, 1, /^conforms/],
    ['the first is sent twice', 2, 1, /^violates/],
    ['both are sent before the second call arrives', 2, 0, /^violates/],
  ])('%s', async (_name, before, after, expected) => {
    expect(summaryOf(await verdictOf(contract, logsOf(before, after)))).toMatch(expected);
  });
});

/** `s:go r:OK@5` is what one node sent and received, with optional times. Each message has its route in `routes`. */
function nodeLogs(routes: Readonly<Record<string, string>>, nodes: Readonly<Record<string, string>>): Logs {
  const lineOf = (word: string): string => {
    const [end, type = '', time] = word.split(/[:@]/);
    return `${routes[type]} ${type} ${end === 's' ? 'send' : 'recv'}${time === undefined ? '' : ` @${time}`}`;
  };
  return Object.fromEntries(Object.entries(nodes).map(([node, words]) => [node, words.split(' ').map(lineOf)]));
}

const ROUTES = { sign: 'A>B', pack: 'A>B', seal: 'A>B', ping: 'A>B', OK: 'B>A', log: 'A>C', get: 'B>D', row: 'D>B' };
const NOT_RED = /^(?:conforms|inconclusive)/;

describe.each(LAYOUTS)('in %s, a reply that was sent after other work', (_, laidOut) => {
  const NESTED = 'A->>B: pack; B->>D: get; D-->>B: row; B-->>A: OK';
  const others = { C: 'r:log', D: 'r:get s:row' };
  const summaryFor = async (arrows: string, nodes: Readonly<Record<string, string>>): Promise<string> =>
    summaryOf(await verdictOf(contractOf(arrows), laidOut(nodeLogs(ROUTES, { ...nodes, ...others }))));

  test.each([
    ['s:sign@1 s:pack@4 r:OK@12 s:seal@13 r:OK@16 r:OK@17 s:log@18', NOT_RED],
    ['s:sign@1 s:pack@4 s:seal@5 r:OK@12 r:OK@16 r:OK@17 s:log@18', /^violates/],
  ])('may overtake the reply of another branch: %s', async (A, expected) => {
    const arrows = `par; A->>B: sign; B-->>A: OK; A-)C: log; and; ${NESTED}; A->>B: seal; B-->>A: OK; end`;
    const B = 'r:sign@2 s:OK@3 r:pack@6 s:get@7 r:row@10 s:OK@11 r:seal@14 s:OK@15';
    expect(await summaryFor(arrows, { A, B })).toMatch(expected);
  });

  test.each([
    ['s:ping s:sign s:pack r:OK r:OK s:log r:OK', NOT_RED],
    ['s:ping s:sign s:pack s:log r:OK r:OK r:OK', /^violates/],
  ])("may overtake a heartbeat's OK at the end of a par: %s", async (A, expected) => {
    const arrows = `par; A->>B: sign; B-->>A: OK; and; ${NESTED}; end; A-)C: log`;
    const B = 'r:ping s:OK r:sign s:OK r:pack s:get r:row s:OK';
    expect(await summaryFor(arrows, { A, B })).toMatch(expected);
  });
});

describe.each(LAYOUTS)('in %s, equal replies that name their calls', (_, laidOut) => {
  const contract = contractOf('par; A->>B: sign; B-->>A: OK; and; A->>B: pack; B-->>A: OK; A-)C: log; end');
  const logsOf = (first: string, second: string): Logs =>
    laidOut({
      A: [
        'A>B sign send id=s',
        'A>B pack send id=p',
        `B>A OK recv replyTo=${first}`,
        'A>C log send',
        `B>A OK recv replyTo=${second}`,
      ],
      B: ['A>B sign recv id=s', 'B>A OK send replyTo=s', 'A>B pack recv id=p', 'B>A OK send replyTo=p'],
      C: ['A>C log recv'],
    });

  test.each([
    ['conform if the awaited one overtakes the other', 'p', 's', /^conforms/],
    ['violate if a step follows only the other', 's', 'p', /^violates/],
  ])('%s', async (_name, first, second, expected) => {
    expect(summaryOf(await verdictOf(contract, logsOf(first, second)))).toMatch(expected);
  });
});

describe.each(LAYOUTS)('in %s, equal replies with IDs of their own', (_, laidOut) => {
  const contract = contractOf('par; A->>B: sign; B-->>A: OK; A-)C: log; and; A->>B: pack; B-->>A: OK; end');

  test('violate if the awaited one is overtaken, and its step does not wait', async () => {
    const logs = laidOut({
      A: [
        'A>B sign send id=s',
        'A>B pack send id=p',
        'B>A OK recv id=2 replyTo=p',
        'A>C log send',
        'B>A OK recv id=1 replyTo=s',
      ],
      B: ['A>B sign recv id=s', 'B>A OK send id=1 replyTo=s', 'A>B pack recv id=p', 'B>A OK send id=2 replyTo=p'],
      C: ['A>C log recv'],
    });
    expect(summaryOf(await verdictOf(contract, logs))).toMatch(/^violates/);
  });
});

describe.each(LAYOUTS)('in %s, IDs that each log counts for itself', (_, laidOut) => {
  const contract = contractOf('A->>B: sign; B-->>A: OK; A->>B: pack; B-->>A: OK; A-)C: log');
  const B = [
    'A>B sign recv id=b1',
    'B>A OK send id=b2 replyTo=b1',
    'A>B pack recv id=b3',
    'B>A OK send id=b4 replyTo=b3',
  ];
  const [answer, log] = ['B>A OK recv id=a4 replyTo=a3', 'A>C log send id=a5'];

  test.each([
    ['do not disturb a correct run', [answer, log], /^conforms/],
    ['do not hide an early step', [log, answer], /^violates/],
  ])('%s', async (_name, rest, expected) => {
    const A = ['A>B sign send id=a1', 'B>A OK recv id=a2 replyTo=a1', 'A>B pack send id=a3', ...rest];
    expect(summaryOf(await verdictOf(contract, laidOut({ A, B, C: ['A>C log recv id=c1'] })))).toMatch(expected);
  });
});
