import { describe, expect, test } from '@jest/globals';
import { check, checkStream } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import type { Contract } from '../contract/index.ts';
import { readTraceText, type Trace } from '../trace/index.ts';
import type { SpecVerdict } from '../verdict/index.ts';
import { checkLogs } from './separate-logs/check-logs.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

const contractOf = (arrows: string): Contract =>
  compileContract(readDocument(`sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`, 'd.mmd').value[0]!, []).value;

/** `AB save` goes from A to B. */
const plain = (events: string): { from: string; to: string; message: string }[] =>
  events.split(', ').map((event) => ({ from: event[0]!, to: event[1]!, message: event.slice(3) }));

const withKinds = (events: string): object[] =>
  plain(events).map((event) => ({ ...event, kind: event.from > event.to ? 'response' : 'request' }));

const linesOf = (rows: readonly object[]): string => rows.map((row) => `${JSON.stringify(row)}\n`).join('');
const traceOf = (rows: readonly object[]): Trace => readTraceText(linesOf(rows), 't').value;
const OPTIONS = { complete: true, alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 } };
const verdictOf = (arrows: string, rows: readonly object[]): SpecVerdict =>
  check(contractOf(arrows), traceOf(rows), OPTIONS);

/** `unsure` conforms, but fails `--sure`. */
const resultOf = (verdict: SpecVerdict): string => {
  const { outcome, unchecked } = withRemarks(verdict);
  if (verdict.settlement !== undefined) return 'blocked';
  return outcome === 'conforms' && unchecked ? 'unsure' : outcome;
};

const EQUAL = 'par; A->>B: title; B-->>A: OK; A-)C: log; and; A->>B: author; B-->>A: OK; end';
const PAR = 'par; A->>B: read; B-->>A: found; and; A->>B: copy; B-->>A: copied; end';
const OPT = 'A->>B: read; opt known; B-->>A: found; end; A->>B: copy; B-->>A: copied';
const ALT = 'alt short; A->>B: title; else long; A->>B: author; end; B-->>A: found; A-)C: log';
const SAVE = 'A->>B: save; B-->>A: saved; A-)C: log';
const NESTED = 'A->>B: save; B-)C: write; B-->>A: OK; A-)D: log';
const TWICE = 'A->>B: print; B-->>A: OK; A->>B: pack; B-)C: book; B-->>A: OK';
const VOTE = 'A->>B: Motion; B-->>A: Ballot(carried=true); A-)C: adopt';

const CASES = [
  [EQUAL, 'AB title, AB author, BA OK, AC log, BA OK', 'conforms'],
  [EQUAL, 'AB author, AB title, BA OK, AC log, BA OK', 'conforms'],
  [EQUAL, 'AB title, AB author, AC log, BA OK, BA OK', 'violates'],
  [EQUAL, 'AB title, AB author, BA OK, AC log', 'violates'],
  [PAR, 'AB read, AB copy, BA found, BA copied', 'conforms'],
  [PAR, 'AB read, AB copy, BA found, BA found, BA copied', 'violates'],
  [OPT, 'AB read, BA found, AB copy, BA copied', 'conforms'],
  [OPT, 'AB read, AB copy, BA copied', 'conforms'],
  [OPT, 'AB read, BA found, BA found, AB copy, BA copied', 'violates'],
  [OPT, 'AB read, AB copy, BA found, BA copied', 'violates'],
  [OPT, 'AB read, AB copy, BA copied, BA copied', 'violates'],
  [ALT, 'AB title, BA found, AC log', 'conforms'],
  [ALT, 'AB author, BA found, AC log', 'conforms'],
  [ALT, 'AB title, AC log', 'violates'],
  [ALT, 'AB title, AC log, BA found', 'violates'],
  [ALT, 'AB title, BA found, BA found, AC log', 'violates'],
  [SAVE, 'AB ping, AB save, BA pong, BA saved, AC log', 'conforms'],
  [SAVE, 'AB save, AB ping, BA saved, AC log, BA pong', 'conforms'],
  [SAVE, 'AB save, BA saved, AB other, BA saved, AB other, BA saved, AC log', 'violates'],
  [SAVE, 'AB ping, AB save, BA pong, AC log, BA saved', 'violates'],
  [SAVE, 'AB ping, AB save, BA saved, BA saved, AC log', 'violates'],
  [SAVE, 'AB save, BA stored, AC log', 'blocked'],
  [SAVE, 'AB save, BA refused, AC log', 'violates'],
  [SAVE, 'AB save, AB ping, BA 17, AC log, BA pong', 'inconclusive'],
  [NESTED, 'AB ping, AB save, BA OK, BC write, BA OK, AD log', 'conforms'],
  [NESTED, 'AB save, AB ping, AB ping, BA OK, BA OK, BC write, BA OK, AD log', 'conforms'],
  [NESTED, 'AB save, AB ping, BC write, BA OK, AD log, BA OK', 'conforms'],
  [TWICE, 'AB ping, AB print, BA OK, AB ping, BA OK, AB pack, BA OK, BC book, BA OK', 'conforms'],
  [TWICE, 'AB ping, AB print, BA pong, AB ping, BA OK, AB pack, BA OK, BC book, BA pong', 'violates'],
  [NESTED, 'AB ping, AB save, BA OK, BA OK, BC write, AD log', 'violates'],
  [NESTED, 'AB ping, AB save, BA OK, BC write, AD log, BA OK', 'violates'],
  [VOTE, 'AB Motion, BA Ballot(term=2,carried=true), AC adopt', 'conforms'],
  [VOTE, 'AB Motion, BA Ballot(carried=false), AC adopt', 'violates'],
  [VOTE, 'AB Ping, AB Motion, BA Pong, BA Ballot, AC adopt', 'blocked'],
  [VOTE, 'AB Ping, AB Motion, BA Pong, AC adopt, BA Ballot', 'violates'],
  ['A->>B: save; B-->>A: write ok', 'AB save, BA write ok', 'conforms'],
  ['A->>B: save; B-->>A: 201 Created', 'AB save, BA Created', 'unsure'],
] as const;

describe.each([
  ['without kinds', plain],
  ['with kinds', withKinds],
])('unlinked replies %s', (_, rowsOf) => {
  test.each(CASES)('%s: %s is "%s", in memory and in parts', async (arrows, events, result) => {
    const rows = rowsOf(`AZ start, ${events}`);
    const diagram = `A-)Z: start; ${arrows}`;
    expect(resultOf(verdictOf(diagram, rows))).toBe(result);
    const source = { name: 't', bytes: (): AsyncIterable<Uint8Array> => new Blob([linesOf(rows)]).stream() };
    const { verdicts } = await checkStream([contractOf(diagram)], source, { ...OPTIONS, batchEvents: 2 });
    expect(verdicts.map(resultOf)).toEqual([result]);
  });

  test('a repeat is no answer to a heartbeat that gets its own', () => {
    expect(verdictOf(SAVE, rowsOf('AB ping, AB save, BA saved, BA saved, BA pong, AC log')).outcome).toBe('violates');
  });

  test('the note on a prose reply has both texts', () => {
    const { remarks } = withRemarks(verdictOf(SAVE, rowsOf('AB save, BA stored, AC log')));
    expect(remarks).toEqual(['"stored" was taken as the reply line 3 "saved", although its text differs']);
  });
});

test.each([
  ['m0', 'm1', 'conforms'],
  ['m1', 'm0', 'violates'],
])('a recorded link removes the other readings: replies to %s, then %s', (first, second, outcome) => {
  const links = [undefined, undefined, first, undefined, second];
  const rows = withKinds('AB title, AB author, BA OK, AC log, BA OK').map((row, at) => ({
    ...row,
    id: `m${at}`,
    replyTo: links[at],
  }));
  expect(verdictOf(EQUAL, rows).outcome).toBe(outcome);
});

test.each([
  ['AB save, BB think, BA saved', 'conforms'],
  ['AB save, BA saved, BB think', 'violates'],
  ['AB save, BB think, BA stored', 'unsure'],
  ['AB save, BB think, BA refused', 'violates'],
  ['AB save, BB think, BA saved, AB save, BB think, BA refused', 'violates'],
])('in a log for each node, %s is "%s"', (events, result) => {
  const ends = plain(events).flatMap((event) => ['send', 'receive'].map((kind) => ({ ...event, kind })));
  const logOf = (node: string): Trace =>
    traceOf(ends.filter(({ kind, from, to }) => (kind === 'send' ? from : to) === node));
  const logs = new Map(['A', 'B'].map((node) => [node, logOf(node)]));
  expect(resultOf(checkLogs(contractOf('loop; A->>B: save; B->>B: think; B-->>A: saved; end'), logs))).toBe(result);
});

test.each([
  ['its own request', 'm3', 'conforms'],
  ['the earlier request', 'm0', 'inconclusive'],
  ['nothing', undefined, 'inconclusive'],
])('with a clock for each node, a one-way message whose parent is %s', (_, parent, outcome) => {
  const runOf = (id: string, cause: string | undefined): object[] => [
    { kind: 'call' },
    { kind: 'async', parent: cause },
    { kind: 'reply', replyTo: id },
  ];
  const links = [...runOf('m0', 'm0'), ...runOf('m3', parent)];
  const rows = plain('AB save, BC log, BA saved, AB save, BC log, BA saved').map(({ from, to, message }, at) => {
    const ends = { domain: from, seq: at + 1, receivedDomain: to, receivedSeq: at + 1 };
    return { from, to, label: message, id: `m${at}`, ...ends, ...links[at] };
  });
  expect(verdictOf('A->>B: save; B-)C: log; B-->>A: saved', rows).outcome).toBe(outcome);
});

test.each([
  ['AB ping, AB save, BA OK, BC write, BA OK, AD log', 'inconclusive'],
  ['AB ping, AB save, BA OK, BC write, BA pong, AD log', 'violates'],
])('in the log of the callee, %s is "%s"', (events, outcome) => {
  const own = plain(events).filter(({ from, to }) => [from, to].includes('B'));
  expect(checkLogs(contractOf(NESTED), new Map([['B', traceOf(own)]])).outcome).toBe(outcome);
});

test.each([
  ['AB ping, AB save, BA 17, BC write, BD log', 'inconclusive'],
  ['AB ping, AB save, BA 17, BD log, BC write', 'violates'],
  ['AB save, BA 17, BC write, BD log', 'violates'],
])('with an optional reply in prose, the log %s is "%s"', (events, outcome) => {
  const contract = contractOf('A->>B: save; B-)C: write; opt; B-->>A: the size; end; B-)D: log');
  expect(checkLogs(contract, new Map([['B', traceOf(plain(events))]])).outcome).toBe(outcome);
});

test.each([
  ['A->>B: lock', 'inconclusive'],
  ['A-)B: lock', 'violates'],
])('after %s, two logs that give one answer to different calls are "%s"', (arrow, outcome) => {
  const contract = contractOf(`${arrow}; A->>B: load; opt; B-->>A: the cart; end`);
  const logs = new Map([
    ['A', traceOf(plain('AB lock, AB load, BA finished'))],
    ['B', traceOf(plain('AB lock, BA finished, AB load'))],
  ]);
  expect(checkLogs(contract, logs).outcome).toBe(outcome);
});

test('a reply with its drawn text is not left out beside a contested one', () => {
  const contract = contractOf(
    'A->>B: lock; A->>B: load; opt; B-->>A: the cart; end; A->>C: ask; A->>B: pack; B-->>A: packed',
  );
  const logs = new Map([
    ['A', traceOf(plain('AB lock, AB load, BA finished, AC ask, AB pack, BA packed'))],
    ['B', traceOf(plain('AB lock, BA finished, AB load, AB pack, BA packed'))],
  ]);
  expect(checkLogs(contract, logs).outcome).not.toBe('violates');
});
