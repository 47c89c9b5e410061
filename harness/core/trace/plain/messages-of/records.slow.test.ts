import { expect, test } from '@jest/globals';
import { resultOf, table, verdictOfLog } from '../../../../testing/transcripts/log-tables.ts';
import { readTraceText } from '../../index.ts';

/** `> x` goes from A to B, and `< x` goes back. */
const logOf = (lines: string, write: (from: string, to: string, text: string, at: number) => object): string =>
  lines
    .split('; ')
    .map((line, at) => (line.startsWith('>') ? write('A', 'B', line.slice(2), at) : write('B', 'A', line.slice(2), at)))
    .map((record) => `${JSON.stringify(record)}\n`)
    .join('');

const TLS = 'A->>B: ClientHello; B-->>A: ServerHello; B-)A: Certificate';
const DHCP = 'A->>B: Request; B-->>A: DHCPACK';
const MQTT = 'A->>B: Publish Message({id}); B-->>A: Publish Ack({id})';
const HTTP = 'A->>B: POST /jobs; B-->>A: 201 Created';
const ACKED = '> POST /jobs HTTP/1.1; < 80 → 40000 [ACK] Seq=1 Ack=87 Len=0';

test.each([
  ['violates', TLS, '> Client Hello; < Certificate, Server Hello'],
  ['violates', TLS, '> Client Hello; < Server Hello, Certificate Request'],
  ['violates', TLS, '> Client Hello; < Server Hello Done, Certificate'],
  ['violates', TLS, '> Client Hello; < Server Hello, Certificate, Certificate'],
  ['violates', TLS, '> Client Hello; < Alert (Level: Fatal, Description: Handshake Failure); < Certificate'],
  ['conforms', TLS, '> Client Hello (SNI=a.example); < Server Hello, Certificate, Server Hello Done'],
  [
    'conforms',
    'A->>B: Client Hello; B-->>A: Server Hello, Certificate',
    '> Client Hello; < Server Hello, Certificate, Finished',
  ],
  ['violates', DHCP, '> DHCP Request  - Transaction ID 0x3d1e; < DHCP NAK      - Transaction ID 0x3d1e'],
  ['conforms', DHCP, '> DHCP Request  - Transaction ID 0x3d1e; < DHCP ACK      - Transaction ID 0x3d1e'],
  ['violates', 'A->>B: Publish Message; B-->>A: Publish Ack', '> Publish Message (id=1); < Publish Received (id=1)'],
  ['violates', MQTT, '> Publish Message (id=1) [a/b]; < Publish Ack (id=2)'],
  [
    'conforms',
    MQTT,
    '> Publish Message (id=1) [a], Publish Message (id=2) [a]; < Publish Ack (id=2), Publish Ack (id=1)',
  ],
  [
    'conforms',
    'A->>B: Echo request; B-->>A: Echo reply',
    '> Echo (ping) request  id=0x1, ttl=64; < Echo (ping) reply  id=0x1',
  ],
  ['violates', HTTP, `${ACKED}; < HTTP/1.1 500 Internal Server Error`],
  ['violates', HTTP, ACKED],
  ['conforms', HTTP, `${ACKED}; < HTTP/1.1 201 Created , JSON (application/json)`],
])('%s: %s with the packets %s', async (result, arrows, packets) => {
  const logs = [
    logOf(packets, (Source, Destination, Info, at) => ({ 'No.': at + 1, Source, Destination, Protocol: 'DHCP', Info })),
    logOf(packets, (from, to, text) => ({
      'ip.src': from,
      'ip.dst': to,
      '_ws.col.protocol': 'DHCP',
      '_ws.col.info': text,
    })),
  ];
  for (const log of logs) expect(resultOf(await verdictOfLog(arrows, log))).toBe(result);
});

const SESSION =
  'A->>B: open request; B-->>A: open response; A-)B: ready notification; A->>B: tools/list; B-->>A: ListToolsResult';
const OPENED = '> 1 open; < 1 result; > - notifications/ready';
const CHOICE = 'A->>B: open; alt; B-->>A: result; A-)B: ready; else; B-->>A: error; end';

function rpcOf(text: string): object {
  const [id, word] = text.split(' ');
  const content = { result: { result: {} }, error: { error: { code: -32601, message: 'unknown' } } }[String(word)];
  return { jsonrpc: '2.0', ...(id !== '-' && { id: Number(id) }), ...(content ?? { method: word }) };
}

test.each([
  ['violates', SESSION, '> 1 open; > - notifications/ready; < 1 result; > 2 tools/list; < 2 result'],
  ['blocked', SESSION, '> 1 open; < 1 error; > - notifications/ready; > 2 tools/list; < 2 result'],
  ['violates', SESSION, `${OPENED}; > 2 tools/list; < 2 error`],
  ['violates', SESSION, `${OPENED}; > 2 tools/list; > 3 ping; < 3 result`],
  ['inconclusive', SESSION, `${OPENED}; > 2 tools/list; < 9 result`],
  ['violates', SESSION, `${OPENED}; > 2 tools/list; < - progress`],
  ['conforms', SESSION, `${OPENED}; > 2 tools/list; < - progress; < 2 ping; > 2 result; < 2 result`],
  ['conforms', SESSION, `${OPENED}; > 2 tools/list; < 2 result; ${OPENED}; > 2 tools/list; < 2 result`],
  ['conforms', 'A->>B: open; B->>A: OpenResult; A->>B: ready', OPENED],
  ['violates', CHOICE, '> 1 open; < 1 error; > - ready'],
  ['violates', CHOICE, '> 1 open; < 1 result'],
  ['conforms', CHOICE, '> 1 open; < 1 error'],
])('%s: %s with the JSON-RPC messages %s', async (result, arrows, messages) => {
  const logs = [
    logOf(messages, (from, to, text) => ({ from, to, ...rpcOf(text) })),
    logOf(messages, (from, to, text) => ({ from, to, message: JSON.stringify(rpcOf(text)) })),
  ];
  for (const log of logs) expect(resultOf(await verdictOfLog(arrows, log))).toBe(result);
});

table('a label with a text and a field', 'A-)B: order; B-)C: record outcome', [
  ['violates', 'another field', 'A>B order; B>C record reason=full'],
  ['violates', 'a field that is not set', 'A>B order; B>C record outcome=false'],
  ['violates', 'too early', 'begin; B>C record outcome=full; A>B order'],
  ['conforms', 'both', 'A>B order; B>C record outcome=full'],
]);

table('a reply with a name', 'A->>B: copy; B-->>A: copy_ok', [
  ['violates', 'an error', 'A>B copy; B>A error'],
  ['violates', 'an error with a link', 'A>B copy id=1; B>A copy_failed in_reply_to=1'],
  ['conforms', 'that name', 'A>B copy; B>A copy_ok'],
]);

test.each([
  ['violates', '> Open Session; < Session Granted; > upload.readings'],
  ['conforms', '> Open Session; < Session Granted; > Upload Readings'],
])('%s: names with spaces in %s', async (result, texts) => {
  const log = logOf(texts, (from, to, message) => ({ from, to, message }));
  expect(resultOf(await verdictOfLog('A->>B: OpenSession; B-->>A: SessionGranted; A-)B: UploadReadings', log))).toBe(
    result,
  );
});

const packetsOf = (...summaries: readonly string[]): string =>
  logOf(summaries.join('; '), (Source, Destination, Info, at) => ({
    'No.': at + 1,
    Source,
    Destination,
    Protocol: 'TLS',
    Info,
  }));

test('a summary that lists too many messages is refused', () => {
  const log = packetsOf('> Client Hello', `< Server Hello${', Certificate'.repeat(400)}`);
  expect(readTraceText(log, 't').diagnostics).toMatchObject([{ code: 'TRC109', line: 2 }]);
});

test('long details do not hide a repeated message', async () => {
  const log = packetsOf('> Client Hello', '< Server Hello, Certificate', `< Certificate (id=${'7'.repeat(5_000)})`);
  expect(resultOf(await verdictOfLog(TLS, log))).toBe('violates');
});

test('a record with too many fields is refused', () => {
  const log = logOf('> put', (from, to, message) => ({
    from,
    to,
    message,
    n: Object.fromEntries(Array.from({ length: 20_000 }, (_, at) => [at, 1])),
  }));
  expect(readTraceText(log, 't').diagnostics[0]).toMatchObject({
    code: 'TRC109',
    message: expect.stringContaining('20000 fields'),
  });
});
