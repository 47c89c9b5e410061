import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check, checkStream, compileContract, readDocument, type Contract } from '../../../index.ts';
import { createTraceReader, readTraceText, readTraceTexts, type FieldMap, type TraceReadOptions } from '../index.ts';

const [diagram] = readDocument(
  `sequenceDiagram
  Author->>Editor: publish
  Editor->>Mirror: upload
  Mirror-->>Editor: uploaded
  Editor-->>Author: published`,
  'flow.mmd',
).value;
const CONTRACT = (diagram && compileContract(diagram, []).value) as Contract;

interface Message {
  readonly from: string;
  readonly to: string;
  readonly text: string;
}
const [PUBLISH, UPLOAD, UPLOADED, PUBLISHED] = [
  { from: 'Author', to: 'Editor', text: 'publish' },
  { from: 'Editor', to: 'Mirror', text: 'upload' },
  { from: 'Mirror', to: 'Editor', text: 'uploaded' },
  { from: 'Editor', to: 'Author', text: 'published' },
] as const;
const CORRECT: readonly Message[] = [PUBLISH, UPLOAD, UPLOADED, PUBLISHED];
const EARLY_REPLY: readonly Message[] = [PUBLISH, PUBLISHED, UPLOAD, UPLOADED];

/** Writes one message as one or more records. */
type Writer = (message: Message, at: number) => object | readonly object[];

const linesOf = (records: readonly object[]): string => records.map((one) => `${JSON.stringify(one)}\n`).join('');
const logOf = (messages: readonly Message[], write: Writer): string => linesOf(messages.flatMap(write));

/** The outcome, or the first error with its hint. */
function resultOf(text: string, options: TraceReadOptions = {}): string {
  const { value, diagnostics } = readTraceText(text, 't', options);
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) return `${error.code} ${error.message}\n${error.hint}`;
  return check(CONTRACT, value, { complete: true }).outcome;
}

const resultsOf = (write: Writer, fields?: FieldMap): string[] =>
  [EARLY_REPLY, CORRECT].map((messages) => resultOf(logOf(messages, write), fields && { fields }));
const RIGHT = ['violates', 'conforms'];

const messagesOf = (text: string, options?: TraceReadOptions): string =>
  readTraceText(text, 't', options)
    .diagnostics.map(({ message, hint }) => `${message}\n${hint}`)
    .join('\n');

/** The option in a hint. */
const fieldsIn = (hint: string): FieldMap =>
  Object.fromEntries(
    [...hint.matchAll(/--field (?:'(\w+)=([^']*)'|(\w+)=([^\s;]*))/g)].map((match) => match.slice(match[1] ? 1 : 3)),
  ) as FieldMap;

const atBothEnds =
  (name: string, ...words: readonly string[]): Writer =>
  ({ from, to, text }) =>
    words.map((word) => ({ from, to, type: text, [name]: word }));

const maelstrom: Writer = ({ from, to, text }, at) => {
  const isReply = text.endsWith('ed');
  return { id: at, src: from, dest: to, body: { type: text, ...(isReply ? { in_reply_to: 1 } : { msg_id: 1 }) } };
};

describe('without an option', () => {
  test.each<[string, Writer]>([
    ['a nested type', maelstrom],
    [
      "each node's own view",
      ({ from, to, text }) => [
        { node: from, peer: to, direction: 'out', type: text },
        { node: to, peer: from, direction: 'in', type: text },
      ],
    ],
    [
      'a node with "to" or "from"',
      ({ from, to, text }) => [
        { node: from, event: 'send', to, type: text },
        { node: to, event: 'recv', from, type: text },
      ],
    ],
    ['a list of packets', ({ from, to, text }, at) => ({ 'No.': at + 1, Source: from, Destination: to, Info: text })],
    ['send and deliver', atBothEnds('kind', 'send', 'deliver')],
    ['tx and rx', atBothEnds('dir', 'TX', 'RX')],
    ['ends in a field with any name', atBothEnds('op', 'tx', 'rx')],
    ['ends in a longer value', atBothEnds('event', 'message_sent', 'message_received')],
    [
      'a topic beside some types',
      ({ from, to, text }, at) => ({ from, to, type: text, ...(at === 1 && { topic: 'a' }) }),
    ],
  ])('%s is read', (_, write) => {
    expect(resultsOf(write)).toEqual(RIGHT);
  });

  test('message IDs that each node counts link a reply to its own call, and stay attributes', () => {
    const { events } = readTraceText(logOf(CORRECT, maelstrom), 't').value;
    expect(events.map(({ event }) => event.replyTo)).toEqual([undefined, undefined, 'Editor:1', 'Author:1']);
    expect(events[0]?.event).toMatchObject({ id: 'Author:1', attributes: { id: 0, 'body.msg_id': 1 } });
  });

  test('packets are ordered by their numbers, and timed in seconds', () => {
    const packets = [2, 1].map((at) => ({ 'No.': at, Time: `${at}.5`, Source: 'A', Destination: 'B', Info: 'x' }));
    expect(readTraceText(linesOf(packets), 't').value.events.map(({ event }) => event.time)).toEqual([1500, 2500]);
  });

  test.each([
    ['order_sent', 'order_received'],
    ['send', 'deliver'],
  ])('%s and %s on different routes stay texts', (...texts) => {
    const records = texts.map((event, at) => ({ from: `n${at}`, to: `n${at + 1}`, event, description: 'parcel' }));
    const { events } = readTraceText(linesOf(records), 't').value;
    expect(events.map(({ event }) => event.label)).toEqual(texts);
  });
});

describe('a refusal prints an option that reads', () => {
  test.each<[string, Writer]>([
    ['unknown names', ({ from, to, text }) => ({ who: from, whom: to, step: text })],
    ['names with spaces', ({ from, to, text }) => ({ 'Source Port': 1, 'Source IP': from, 'Dest IP': to, Verb: text })],
    ['a nested message', ({ from, to, text }) => ({ level: 'info', data: { msg: { type: text, from, to, term: 1 } } })],
    ['two texts', ({ from, to, text }) => ({ from, to, topic: 'news', type: text })],
    ['a route in one field', ({ from, to, text }) => ({ route: `${from}->${to}`, payload: { method: text } })],
    [
      'a variant of an enum',
      ({ from, to, text }) => ({ src: from, dst: to, msg: { [text.toUpperCase()]: { term: 1 } } }),
    ],
    [
      'signs for the ends of a nested packet',
      ({ from, to, text }) => ['>', '<'].map((event) => ({ event, pkt: { snd: from, rcv: to, msg: { type: text } } })),
    ],
    ['unknown words for the ends', atBothEnds('kind', 'S', 'R')],
    [
      'an own view',
      ({ from, to, text }) => [
        { host: from, other: to, what: 'SendMessage', rpc_kind: text },
        { host: to, other: from, what: 'ReceiveMessage', rpc_kind: text },
      ],
    ],
    [
      'an own view without a direction',
      ({ from, to, text }) => [
        { node: from, to, type: text },
        { node: to, from, type: text },
      ],
    ],
    [
      'local steps between the messages',
      ({ from, to, text }) => [
        { who: from, whom: to, step: text },
        { who: to, whom: '', step: 'timer' },
      ],
    ],
  ])('%s', (_, write) => {
    const refusal = resultOf(logOf(CORRECT, write));
    expect(refusal).toMatch(/^TRC/);
    expect(resultsOf(write, fieldsIn(refusal.replace(/; if they are two.*/, '')))).toEqual(RIGHT);
  });

  test('the types of messages that all have one text', () => {
    const write: Writer = ({ from, to, text }) => ({ msg: 'sending', from, to, rpc_kind: text });
    expect(resultsOf(write, fieldsIn(messagesOf(logOf(CORRECT, write))))).toEqual(RIGHT);
  });

  test('JSON behind unknown text', () => {
    const log = logOf(CORRECT, (one) => one).replace(/^\{/gm, 'host app[7]: {');
    expect(resultOf(log, { fields: fieldsIn(resultOf(log)) })).toBe('conforms');
  });

  test('the list in an object', () => {
    const text = JSON.stringify({ log: CORRECT.map(({ from, to, text: step }) => ({ who: from, whom: to, step })) });
    expect(resultOf(text, { fields: fieldsIn(resultOf(text)) })).toBe('conforms');
  });
});

describe('the ends of a connection', () => {
  const isReply = (text: string): boolean => text.endsWith('ed');
  const byConnection =
    (name: string, forth: unknown, back: unknown, [opener, other] = ['id.orig_h', 'id.resp_h']): Writer =>
    ({ from, to, text }) =>
      isReply(text)
        ? { [opener]: to, [other]: from, [name]: back, func: text }
        : { [opener]: from, [other]: to, [name]: forth, func: text };
  const optionFor = (log: string, fields: FieldMap = {}): FieldMap => fieldsIn(resultOf(log, { fields }));

  test.each([
    ['way', 'request', 'response'],
    ['way', 'REQ', 'RSP'],
    ['is_orig', 'T', 'F'],
    ['isReply', false, true],
  ])('are swapped for replies: %s is %s or %s', (name, forth, back) => {
    const write = byConnection(name, forth, back);
    expect(resultsOf(write, optionFor(logOf(CORRECT, write)))).toEqual(RIGHT);
  });

  test('are swapped if the user names them as sender and receiver, except with an empty kind', () => {
    const write = byConnection('way', 'request', 'response', ['a', 'b']);
    const [log, fields] = [logOf(CORRECT, write), { sender: 'a', receiver: 'b.trim()', text: 'func' }];
    expect(resultsOf(write, fields)).toEqual(RIGHT);
    expect(resultOf(log, { fields: { ...fields, kind: '' } })).toBe('violates');
  });

  test('are known by their names if each side calls the other', () => {
    const both = [...CORRECT, ...CORRECT.map(({ from, to, text }) => ({ from: to, to: from, text }))];
    const log = logOf(both, byConnection('way', 'request', 'response'));
    const { events } = readTraceText(log, 't', { fields: optionFor(log) }).value;
    expect(events.map(({ event }) => event.from)).toEqual(both.map(({ from }) => from));
  });

  test.each([
    ['a third kind', { from: 'Editor', to: 'Index', type: 'watch', text: 'changed' }],
    ['no kind', { from: 'Editor', to: 'Index', text: 'changed' }],
    ['no ends', { level: 'info', note: 'started' }],
  ])('are swapped beside a record with %s', (_, other) => {
    const write: Writer = ({ from, to, text }) =>
      isReply(text) ? { from: to, to: from, text, type: 'response' } : [{ from, to, text, type: 'request' }, other];
    expect(resultsOf(write)).toEqual(RIGHT);
  });

  test.each([true, false])('are known by the open calls if each side calls the other (swapped: %s)', (isSwapped) => {
    const both = [...CORRECT, ...CORRECT.map(({ from, to, text }) => ({ from: to, to: from, text }))];
    const log = logOf(both, ({ from, to, text }) => ({
      ...(isSwapped && isReply(text) ? { from: to, to: from } : { from, to }),
      type: isReply(text) ? 'response' : 'request',
      text,
    }));
    expect(readTraceText(log, 't').value.events.map(({ event }) => event.from)).toEqual(both.map(({ from }) => from));
  });

  test('may be those of one route only', () => {
    const write: Writer = (one) => ({
      ...one,
      ...(one === UPLOADED && { from: one.to, to: one.from }),
      type: isReply(one.text) ? 'response' : 'request',
    });
    expect(resultsOf(write)).toEqual(RIGHT);
  });

  test('a reply to the wrong participant is still a violation', () => {
    const messages = [PUBLISH, UPLOAD, UPLOADED, { ...PUBLISHED, to: 'Mirror' }];
    const write: Writer = (one) => ({ ...one, type: isReply(one.text) ? 'response' : 'request' });
    expect([messages, CORRECT].map((all) => resultOf(logOf(all, write)))).toEqual(RIGHT);
  });

  test('"request" and "return" among other texts are no call and reply', () => {
    const log = linesOf(['request', 'renew', 'return'].map((text) => ({ from: 'Reader', to: 'Library', text })));
    expect(readTraceText(log, 't').value.events).toHaveLength(3);
  });
});

test('the printed text is a request or a status, and not the direction', () => {
  const http = { method: 'GET', url: '/items' };
  const log = linesOf([
    { flow: { src: 'web', dst: 'api', l7: { type: 'REQUEST', http } } },
    { flow: { src: 'api', dst: 'web', l7: { type: 'RESPONSE', http: { ...http, code: 200 } } } },
  ]);
  const { events } = readTraceText(log, 't', { fields: fieldsIn(resultOf(log)) }).value;
  expect(events.map(({ event }) => `${event.kind} ${event.label}`)).toEqual(['call GET /items', 'reply 200']);
});

test.each([
  ['Request: REGISTER sip:example.test  (1 binding) | ', 'REGISTER'],
  ['Status: 200 OK (REGISTER)  (1 binding) | ', '200 OK'],
  ['Status: 100 Trying | Status: 180 Ringing | ', '100 Trying | 180 Ringing'],
  ['HTTP/1.1 404 Not Found  (text/html)', '404 Not Found'],
  ['[TCP Previous segment not captured] POST /a?b=1 HTTP/1.1 , JSON', 'POST /a?b=1'],
  ['HEADERS[1]: 200 OK, DATA[1]', '200 OK'],
  ['[TCP Retransmission] GET /a HTTP/1.1', '[TCP Retransmission] GET /a HTTP/1.1'],
  ['443 > 5060 [ACK] Seq=1', '443 > 5060 [ACK] Seq=1'],
])('the packet %j has the text %j', (Info, label) => {
  const [first] = readTraceText(linesOf([{ Source: 'A', Destination: 'B', Info }]), 't').value.events;
  expect(first?.event).toMatchObject({ label, attributes: { Info } });
});

describe('the option', () => {
  const write: Writer = ({ from, to, text }, at) => ({ route: `${from}>${to}`, 'Step name': text, n: { at } });
  const fields = { sender: 'route.split(">")[0]', receiver: 'route.split(">")[1]', text: 'Step name' };

  test.each<[FieldMap, string]>([
    [{ time: 'nn' }, 'TRC124 no record has "nn", which was given for time; the records have "route", "Step name"'],
    [{ text: 'step +' }, 'the value for text is not a valid CEL expression'],
    [{ text: 'route.replace(">", "")' }, 'text.split("a").join("b") replaces a part'],
    [{ text: 'route + n.at' }, 'route + n.at fails on it'],
    [{ kind: 'route' }, 'TRC126 the kind of this event cannot be read: "route" is "Author>Editor"'],
    [{ isMessage: 'n.at > 9' }, 'isMessage is true for no record'],
    [{ from: 'route' } as FieldMap, '"from" is not one of sender'],
  ])('%j is refused', (more, message) => {
    expect(resultOf(logOf(CORRECT, write), { fields: { ...fields, ...more } })).toContain(message);
  });

  test('takes paths and expressions, and leaves every field as an attribute', () => {
    expect(resultsOf(write, { ...fields, text: 'Step_name.lowerAscii()' })).toEqual(RIGHT);
    const [first] = readTraceText(logOf(CORRECT, write), 't', { fields: { ...fields, seq: 'n.at' } }).value.events;
    expect(first?.event.attributes).toEqual({ route: 'Author>Editor', 'Step name': 'publish', 'n.at': 0 });
  });

  test('can take the role from a field', () => {
    const numbered: Writer = (message, at) => ({ ...message, seq: [1, 3, 4, 2][at] });
    expect([resultsOf(numbered)[1], resultsOf(numbered, { seq: '' })[1]]).toEqual(RIGHT);
  });

  test.each([
    ['lines', linesOf],
    ['an array', JSON.stringify],
    ['an object', (events: readonly object[]) => JSON.stringify({ nodes: [{ name: 'A' }], events })],
  ])('applies to a stream of %s', async (_, serialize) => {
    const outcomeOf = async (messages: readonly Message[]): Promise<string | undefined> => {
      const text = serialize(messages.flatMap(write));
      const bytes = (): AsyncIterable<Uint8Array> => ReadableStream.from([Buffer.from(text)]);
      return (await checkStream([CONTRACT], { name: 't', bytes }, { fields, complete: true })).verdicts[0]?.outcome;
    };
    expect([await outcomeOf(EARLY_REPLY), await outcomeOf(CORRECT)]).toEqual(RIGHT);
  });
});

describe('other lines', () => {
  const OTHERS = [
    '> app@1.0.0 start',
    '[main] Starting on :8080',
    '[2026-03-14 09:05:10] ready',
    'Attaching to web-1, db-1',
    'loaded config {"port":3000} from disk',
    'options: { retries: 3 }',
    '    at Server.listen (node:net:1:2)',
    '{"level":"info","msg":"listening","service":"api","caller":"main.go:7"}',
    '{"level":"debug","peers":[{"id":1}],"time":"soon"}',
    '{}',
    '42',
    '',
  ];
  const PREFIXES = [
    '',
    'web-1  | ',
    '\u001b[36mdb_1   |\u001b[0m ',
    '[pod/web-7d9f/app] ',
    '[pod/web-0/app] 2026-03-14T09:05:10.123456789Z ',
  ];
  const arbitraryMessages = fc.oneof(fc.constant(CORRECT), fc.shuffledSubarray([...CORRECT], { minLength: 1 }));
  const arbitraryWriter = fc.constantFrom<Writer>((one) => one, maelstrom, atBothEnds('kind', 'send', 'recv'));

  const summaryOf = ({ value, diagnostics }: ReturnType<typeof readTraceText>): readonly string[] => [
    check(CONTRACT, value, { complete: true }).outcome,
    ...diagnostics.filter(({ severity }) => severity !== 'info').map(({ code }) => code),
  ];

  test('and prefixes change no verdict, in chunks of any size', async () => {
    const others = fc.array(fc.array(fc.constantFrom(...OTHERS), { maxLength: 3 }), { minLength: 9, maxLength: 9 });
    const layout = fc.record({
      others,
      prefix: fc.constantFrom(...PREFIXES),
      end: fc.constantFrom('\n', '\r\n'),
      size: fc.integer({ min: 20, max: 2_000 }),
    });
    const property = fc.property(arbitraryMessages, arbitraryWriter, layout, (messages, write, how) => {
      const clean = logOf(messages, write);
      const lines = clean.split('\n').flatMap((line, at) => [...(how.others[at] ?? []), line]);
      const text = lines.map((line) => how.prefix + line + how.end).join('');
      const reader = createTraceReader('t');
      for (let at = 0; at < text.length; at += how.size) reader.push(text.slice(at, at + how.size));

      expect(summaryOf(reader.end())).toEqual(summaryOf(readTraceText(clean, 't')));
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test('a correct trace with a damaged message neither passes nor violates', async () => {
    const damage = fc.record({ line: fc.nat(7), cut: fc.integer({ min: 4, max: 35 }), keepsStart: fc.boolean() });
    const property = fc.property(arbitraryWriter, fc.constantFrom(...PREFIXES), damage, (write, prefix, how) => {
      const lines = logOf(CORRECT, write).trimEnd().split('\n');
      const damaged = (line: string): string => (how.keepsStart ? line.slice(0, how.cut) : line.slice(-how.cut));
      const text = lines.map((line, at) => `${prefix}${at === how.line % lines.length ? damaged(line) : line}\n`);
      expect(resultOf(text.join(''))).toBe('inconclusive');
    });
    await fc.assert(property, { numRuns: 200 });
  });

  const withLine = (line: string, messages = CORRECT): string => `${logOf(messages, (one) => one)}${line}\n`;

  test.each([
    ['{"from":"Editor","text":"delete"}', 'this event has no receiver'],
    ['{"level":"info","text":"upload"}', 'this event has no sender and no receiver'],
    ['{"data":{"from":"Editor","to":"Mirror"}}', 'this event has no sender'],
    ['{"log":"{\\"from\\":\\"A\\",\\"to\\":\\"B\\",\\"text\\":\\"x"}', 'this event has no sender'],
    ['dropped {"from":"Editor","to":"Mirror","text":"upload"}', 'its record follows the text "dropped"'],
    ['from: Editor, to: Mirror, msg: upload', 'it is not valid JSON'],
    ["{'from': 'Editor', 'to': 'Mirror', 'text': 'upload'}", 'it is not valid JSON'],
  ])('%s may be a message', (line, why) => {
    expect(resultOf(withLine(line))).toBe('inconclusive');
    expect(messagesOf(withLine(line))).toContain(`line 5 may be a message, but was not read: ${why}`);
  });

  test('the hint for such a record leaves it out', () => {
    const text = withLine('{"from":"Editor","text":"timer"}');
    expect(resultOf(text, { fields: fieldsIn(messagesOf(text)) })).toBe('conforms');
  });

  test.each(['{"hasMore":true}', '{"nextCursor":"abc"}', '{"dropped":3}'])(
    '%s says that events are missing',
    (line) => {
      expect(messagesOf(withLine(line))).toContain('the source reports that it lost events');
      expect(resultOf(withLine(line))).not.toBe('conforms');
    },
  );

  test.each(['{"hasMore":false}', '{"level":"info","msg":"listed users","hasMore":true}'])('%s does not', (line) => {
    expect(resultOf(withLine(line))).toBe('conforms');
  });

  test('are counted', () => {
    expect(messagesOf(`${OTHERS[0]}\n${withLine(String(OTHERS[7]))}`)).toContain('skipped 2 lines');
  });

  test('native events may have prefixes', () => {
    const kinds = ['call', 'call', 'reply', 'reply'];
    const log = logOf(CORRECT, ({ from, to, text }, at) => ({ seq: at, from, to, kind: kinds[at], label: text }));
    expect(resultOf(`${OTHERS.join('\n')}\n${log}`.replace(/^(?=.)/gm, 'web-1 | '))).toBe('conforms');
  });

  test('the times of prefixes order the lines of several pods', () => {
    const textOf = (messages: readonly Message[]): string =>
      messages
        .map((one, at) => `[pod/${one.from}/app] 2026-03-14T09:05:1${at}Z ${JSON.stringify(one)}\n`)
        .sort()
        .join('');
    expect([EARLY_REPLY, CORRECT].map((messages) => resultOf(textOf(messages)))).toEqual(RIGHT);
  });
});

describe('logs of several nodes', () => {
  /** Each node's own lines, with a clock that runs behind that of the node before it. */
  const logsOf = (messages: readonly Message[], write: (message: Message, end: string) => object): [string, string][] =>
    ['Author', 'Editor', 'Mirror'].map((node, skew) => {
      const own = messages.filter(({ from, to }) => from === node || to === node);
      const records = own.map((one, at) => ({
        ts: 100 - 30 * skew + at,
        ...write(one, one.from === node ? 'tx' : 'rx'),
      }));
      return [node, `starting\n${linesOf(records)}`];
    });

  test('share one mapping, also with a node that only has other entries', () => {
    const outcomeOf = (messages: readonly Message[]): string => {
      const logs = logsOf(messages, ({ from, to, text }, io) => ({ who: from, whom: to, io, body: { type: text } }));
      const texts = [...logs, ['Idle', '{"level":"info"}\n{"level":"info"}\n'] as const].map(([source, text]) => ({
        source,
        text,
      }));
      const fields = fieldsIn(String(readTraceTexts(texts).diagnostics.find(({ code }) => code === 'TRC105')?.hint));
      const { value, diagnostics } = readTraceTexts(texts, { fields });
      expect(diagnostics.filter(({ severity }) => severity !== 'info')).toEqual([]);
      return check(CONTRACT, value, { complete: true }).outcome;
    };
    expect([EARLY_REPLY, CORRECT].map(outcomeOf)).toEqual(RIGHT);
  });

  test('in one file are merged by their containers', () => {
    const textOf = (messages: readonly Message[]): string =>
      logsOf(messages, (one, kind) => ({ ...one, kind }))
        .map(([node, text]) => text.replace(/^(?=.)/gm, `${node.toLowerCase()}-1 | `))
        .join('');
    expect([EARLY_REPLY, CORRECT].map((messages) => resultOf(textOf(messages)))).toEqual(RIGHT);
  });

  test('in one file are merged by their own views', () => {
    const view = ({ from, to, text }: Message, direction: string): object =>
      direction === 'tx' ? { node: from, peer: to, direction, text } : { node: to, peer: from, direction, text };
    const textOf = (messages: readonly Message[]): string =>
      logsOf(messages, view)
        .map(([, text]) => text)
        .join('');
    expect([EARLY_REPLY, CORRECT].map((messages) => resultOf(textOf(messages)))).toEqual(RIGHT);
  });
});

describe('times', () => {
  const timed = (times: readonly string[], messages = CORRECT): object[] =>
    messages.map((message, at) => ({ time: times[at], ...message }));
  const bySecond = (format: string): string[] => [0, 1, 2, 3].map((at) => format.replace('#', String(at)));

  test.each([
    bySecond('14.03.2026 09:05:1#'),
    bySecond('3/14/26 9:05:1# AM'),
    bySecond('01/02/2026 09:05:10,00#'),
    bySecond('2026/03/14 09:05:10.00000#'),
    bySecond('Mar 14, 2026 09:05:1#.000000000 CET'),
    bySecond('Sat, 14 March 2026 09:05:1# +0100'),
    bySecond('14/Mar/2026:09:05:1# +0000'),
    bySecond('2026-03-14 09:05:1#.5 +0100 CET m=+0.001'),

    bySecond('09:05:1#'),
    ['23:59:58', '23:59:59', '00:00:00', '00:00:01'],
    ['3/14/2026 11:59 AM', '3/14/2026 12:00 PM', '3/14/2026 1:00 PM', '3/15/2026 12:01 AM'],
    ['31.03.2026 23:59', '01.04.2026 00:00', '02.04.2026 00:00', '01.05.2026 00:00'],
    ['29.03.2026 01:59 +0100', '29.03.2026 01:00 Z', '29.03.2026 03:01 +0200', '28.03.2026 21:02 -04:00'],
  ])('such as %s give the order', (...times) => {
    const [early, correct] = [timed(times, EARLY_REPLY), timed(times)];
    const inDrawnOrder = [0, 2, 3, 1].map((at) => early[at] ?? {});
    const lists = [inDrawnOrder, early.toReversed(), correct, correct.toReversed()];
    // The lines of the first list and their times disagree.
    expect(lists.map((one) => resultOf(linesOf(one)))).toEqual(['inconclusive', 'violates', 'conforms', 'conforms']);
  });

  test('the names of zones order the hour in which summer time ends', () => {
    const times = ['02:58 CEST', '02:59 CEST', '02:01 CET', '02:02 CET'].map((time) => `25.10.2026 ${time}`);
    expect(resultOf(linesOf(timed(times).toReversed()))).toBe('conforms');
  });

  test('a date may have its own column', () => {
    const records = timed(['17:00', '09:00', '10:00', '08:00']).map((one, at) => ({
      ...one,
      date: `${[14, 15, 15, 16][at]}.03.2026`,
    }));
    expect(resultOf(linesOf(records.toReversed()))).toBe('conforms');
  });

  test.each([
    ['day and month may be swapped', ['01/02/2026 10:00', '01/02/2026 11:00', '02/01/2026 10:00', '02/01/2026 11:00']],
    ['may be on the next day', ['17:00', '17:01', '09:00', '09:01']],
    ['"14. März 2026 09:05:13" cannot be read in line 1', bySecond('14. März 2026 09:05:1#').toReversed()],
    ['it is blank in line 2', ['4', '', '2', '1']],
    [
      'IST" cannot be read',
      ['25.10.2026 02:58 CST', '25.10.2026 02:59 CST', '25.10.2026 02:02 IST', '25.10.2026 02:01 IST'],
    ],
  ])('that give no order are refused: %s', (why, times) => {
    expect(resultOf(linesOf(timed(times)))).toContain(why);
    expect(resultOf(linesOf(timed(times)), { fields: { time: '' } })).toBe('conforms');
    expect(resultOf(linesOf(timed(times).map((one, seq) => ({ ...one, seq }))))).toBe('conforms');
  });

  test('a date whose readings differ only in length is refused if a rule uses times', () => {
    const text = linesOf(timed(['01/02/2026 23:58', '01/02/2026 23:59', '02/02/2026 00:00', '02/02/2026 00:01']));
    expect([resultOf(text), resultOf(text, { hasTimeRules: true })]).toEqual([
      'conforms',
      expect.stringMatching('swapped'),
    ]);
  });

  test.each([[bySecond('14. März 2026 09:05:1#')], [['1', '', '3', '4']], [['', '', '30', '12']]])(
    '%j leave the order of the list',
    (times) => {
      expect([EARLY_REPLY, CORRECT].map((messages) => resultOf(linesOf(timed(times, messages))))).toEqual(RIGHT);
    },
  );
});

test.each([
  ['kind', (at: number) => ({ kind: at === 3 ? '' : ['send', 'recv'][at % 2] }), 2, '"kind" is blank'],
  ['number', (at: number) => ({ seq: at === 1 ? '' : 9 - at }), 1, 'this one has no "seq"'],
])('one blank %s is refused', (_, fieldsAt, copies, message) => {
  const records = CORRECT.flatMap((one) => Array<Message>(copies).fill(one));
  expect(resultOf(linesOf(records.map((one, at) => ({ ...one, ...fieldsAt(at) }))))).toContain(message);
});
