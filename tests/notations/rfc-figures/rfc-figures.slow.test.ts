/** Figures in the styles of RFCs, against the plain events that an implementation would log. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { check, compileContract, readDocument, readTraceText } from '../../../harness/index.ts';

const figure = (name: string): string => readFileSync(`tests/notations/rfc-figures/testdata/${name}.txt`, 'utf8');

/** Each event is `Sender>Receiver text`. */
function outcomeOf(text: string, events: readonly string[]): string {
  const { value, diagnostics } = readDocument(text, 'flow.txt');
  expect(diagnostics.filter(({ severity }) => severity !== 'info')).toEqual([]);
  const records = events.map((event) => /^(?<from>\w+)>(?<to>\w+) (?<message>.*)$/.exec(event)!.groups);
  const trace = readTraceText(JSON.stringify(records), 'trace.json').value;
  return check(compileContract(value[0]!, []).value, { ...trace, begun: true }, { complete: true }).outcome;
}

const client = (...texts: string[]): string[] => texts.map((text) => `Client>Server ${text}`);
const server = (...texts: string[]): string[] => texts.map((text) => `Server>Client ${text}`);
const DATA = [...client('Application Data'), ...server('Application Data')];

/** The shortest correct trace of each figure. */
const TRACES = {
  oauth: [
    'Client>ParcelOwner Permit Request',
    'ParcelOwner>Client Permit Grant',
    'Client>PermitServer Permit Grant & Client Name',
    'PermitServer>Client Door Code',
    'Client>LockerServer Door Code',
    'LockerServer>Client Stored Parcel',
  ],
  'sip-call': [
    'Ann>Proxy1 INVITE',
    'Proxy1>Ben INVITE',
    'Proxy1>Ann 100 Trying',
    'Ben>Proxy1 180 Ringing',
    'Proxy1>Ann 180 Ringing',
    'Ben>Proxy1 200 OK',
    'Proxy1>Ann 200 OK',
    'Ann>Ben ACK',
    'Ben>Ann BYE',
    'Ann>Ben 200 OK',
  ],
  'sip-presence': [
    'Watcher>Server SUBSCRIBE',
    'Server>Watcher 202 Accepted',
    'Server>Watcher NOTIFY',
    'Watcher>Server noted',
  ],
  'tls-flights': [
    ...client('Hello'),
    ...server('Welcome', 'WelcomeDone'),
    ...client('KeyOffer', 'SwitchCipher', 'Done'),
    ...server('SwitchCipher', 'Done'),
    ...DATA,
  ],
  'tls-extensions': [...client('Hello'), ...server('Welcome', 'Settings', 'Done'), ...client('Done'), ...DATA],
  'tls-lifelines': [...client('Hello'), ...server('Welcome', 'Badge', 'WelcomeDone'), ...client('KeyOffer', 'Done')],
  'tcp-segments': [
    'PeerA>PeerB <SEQ=700><CTL=SYN>',
    'PeerB>PeerA <SEQ=900> <ACK=701> <CTL=SYN, ACK>',
    'PeerA>PeerB <SEQ=701><ACK=901><CTL=ACK>',
    'PeerA>PeerB <SEQ=701><ACK=901><CTL=ACK><DATA>',
  ],
  'tcp-states': [...client('SYN'), ...server('SYN-ACK'), ...client('ACK')],
  'numbered-rows': ['Sender>Depot ship', 'Sender>Depot load', 'Depot>Sender shipped'],
  'numbered-flights': [...client('Hello'), ...server('Welcome'), ...client('Done')],
  'three-columns': [
    'Client>Gateway put',
    'Gateway>Store write',
    'Store>Gateway written',
    'Gateway>Client done',
    'Client>Store audit',
  ],
  'labels-above': [...client('hello'), ...server('welcome')],
  comment: [...client('hello'), ...server('welcome')],
};

describe.each(Object.entries(TRACES))('the figure %s', (name, events) => {
  const text = figure(name);
  const unnoticed = (change: (event: string, at: number) => readonly string[]): readonly string[] =>
    events.filter((event, at) => outcomeOf(text, change(event, at)) === 'conforms');

  test('accepts its messages without their marks', () => {
    expect(outcomeOf(text, events)).toBe('conforms');
  });
  test('needs each of them', () => {
    expect(unnoticed((_, at) => events.toSpliced(at, 1))).toEqual([]);
  });
  test('accepts no other text in place of one', () => {
    expect(unnoticed((event, at) => events.with(at, event.replace(/ .*/, ' Alert')))).toEqual([]);
  });
  test('rejects the first two in the other order', () => {
    expect(outcomeOf(text, [events[1]!, events[0]!, ...events.slice(2)])).toBe('violates');
  });
});

test('an event may have its own step mark, but not that of another step', () => {
  const marked = TRACES['sip-call'].map((event, at) => `${event} F${at + 1}`);
  expect(outcomeOf(figure('sip-call'), marked)).toBe('conforms');
  expect(outcomeOf(figure('sip-call'), marked.with(7, 'Ann>Ben ACK F3'))).toBe('violates');
});

test('a marked reply on a dashed row keeps its status', () => {
  const text = ['Client                Server', '--- F1 INVITE ------->', '<- - F2 200 OK - - - -'].join('\n');
  expect(readDocument(text, 'flow.txt').value[0]!.messages[1]!.line).toBe('dashed');
  expect(outcomeOf(text, [...client('INVITE'), ...server('200 OK')])).toBe('conforms');
  expect(outcomeOf(text, [...client('INVITE'), ...server('486 Busy Here')])).toBe('violates');
});

test('a media stream may be in the trace, but only at its place', () => {
  const media = ['Ann>Ben Both Way RTP Media', 'Ben>Ann Both Way RTP Media'];
  expect(outcomeOf(figure('sip-call'), TRACES['sip-call'].toSpliced(8, 0, ...media))).toBe('conforms');
  expect(outcomeOf(figure('sip-call'), TRACES['sip-call'].toSpliced(1, 0, ...media))).toBe('violates');
});

test.each([
  [['Welcome', 'Settings', 'Badge', 'Done'], 'conforms'],
  [['Welcome + key_offer', '{Settings}', '{Badge*}', '{Done}', '[Application Data]'], 'conforms'],
  [['Welcome', 'Badge', 'Settings', 'Done'], 'violates'],
  [['Settings', 'Welcome', 'Done'], 'violates'],
  [['Welcome', 'Settings', 'Badge', 'Badge', 'Done'], 'violates'],
])('the flight %j %s', (flight, outcome) => {
  expect(outcomeOf(figure('tls-extensions'), TRACES['tls-extensions'].toSpliced(1, 3, ...server(...flight)))).toBe(
    outcome,
  );
});

test.each([
  ['load (next parcel)', 'load(next parcel)', 'conforms'],
  ['load(next parcel)', 'load ( next  parcel )', 'conforms'],
  ['SYN, ACK', 'SYN,ACK', 'conforms'],
  ['seq = 1', 'seq=1', 'conforms'],
  ['load ({id})', 'load(7)', 'conforms'],
  ['load({id})', 'load (7)', 'conforms'],
  ['load (next parcel)', 'load(last parcel)', 'violates'],
  ['take 1 2', 'take 12', 'violates'],
  ['set x={value}', 'set x=1, y=2', 'violates'],
  ['press F1', 'press', 'violates'],
])('the label "%s" with the event "%s" %s', (label, sent, outcome) => {
  const diagram = `sequenceDiagram\nClient->>Server: start\nClient->>Server: ${label}\n`;
  expect(outcomeOf(diagram, client('start', sent))).toBe(outcome);
});

test('numbers that tell equal labels apart are no step marks', () => {
  const diagram = 'sequenceDiagram\nClient->>Server: start\nClient->>Server: press F1\nClient->>Server: press F2\n';
  expect(outcomeOf(diagram, client('start', 'press', 'press'))).toBe('violates');
});

test.each([
  ['two words between lifelines', figure('tls-lifelines').replace(/.*Badge.*\n/, ''), 3],
  ['a sentence in a column', figure('numbered-flights').replace('3.', '      tell it that\n3.'), 3],
])('a wrapped label of %s stays one message', (_, text, count) => {
  expect(readDocument(text, 'flow.txt').value[0]!.messages).toHaveLength(count);
});

test('each message of a stack has its own place', () => {
  const { messages } = readDocument(figure('tls-flights'), 'flow.txt').value[0]!;
  expect(messages.slice(1, 4).map(({ at }) => `${at.line}:${at.column}`)).toEqual(['4:59', '5:60', '6:53']);
});

test.each([
  ['a row without a head', figure('numbered-rows').replace('load ---------->', 'load -----------'), 'ASC111'],
  ['a last row without a head', figure('numbered-rows').replace('<--', '---'), 'ASC111'],
  ['a row without a label', figure('numbered-rows').replace(' load ', '------'), 'ASC120'],
  ['a keyword without a frame', figure('numbered-rows').replace('2.', 'loop\n2.'), 'ASC135'],
  ['an arrow that ends between two names', figure('three-columns').replace('put --', 'put ------------'), 'ASC113'],
])('%s is reported', (_, text, code) => {
  expect(readDocument(text, 'flow.txt').diagnostics.map((one) => one.code)).toContain(code);
});

test('a table of renamings is no diagram', () => {
  const table = '```\nOld                  New\nfoo  --renamed-->    bar\nbaz  --moved---->    qux\n```\n';
  expect(readDocument(table, 'notes.md').value).toEqual([]);
});
