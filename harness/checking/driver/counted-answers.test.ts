import { describe, expect, test } from '@jest/globals';
import { Readable } from 'node:stream';
import { resultOf, shortContract, shortLog, shortVerdict } from '../../testing/transcripts/short-logs.ts';
import { checkStream } from './index.ts';
import { table } from '../../testing/transcripts/log-tables.ts';

/** Three peers are asked, and the first ones give these answers. */
const round = (answers: string, rest: string): string =>
  [
    ...[1, 2, 3].map((peer) => `H>peer-${peer} ask`),
    ...answers.split(',').map((answer, at) => `peer-${at + 1}>H ${answer}`),
    ...rest.split(' ').map((text) => `H>L ${text}`),
  ].join(';');

const fanOut = (until: string, answer: string): string =>
  `loop for each peer${until}; H->>Peer: ask; Peer-->>H: ${answer}; end`;
const votes = (field: string, values: string): string =>
  values
    .split(' ')
    .map((value) => `Vote ${field}=${value}`)
    .join();

describe('a count of a field', () => {
  const GRANTED = `${fanOut('', 'Vote(granted)')}; opt a majority granted; H-)L: win; end`;
  test.each([
    [GRANTED, 'granted', 'true false true', 'false false false'],
    [GRANTED, 'granted', '1 0 1', '0 1 0'],
    [`${fanOut(', until a majority granted', 'Vote(voteGranted)')}; H-)L: win`, 'voteGranted', 'yes yes', 'yes no'],
    [`${fanOut('', 'Vote(ok)')}; opt all ok; H-)L: win; end`, 'ok', 'true true true', 'true true false'],
    [`${fanOut('', 'Vote(side)')}; opt 2 sent Vote(side="x"); H-)L: win; end`, 'side', 'x y x', 'x y y'],
  ])('%s', (lines, field, enough, few) => {
    expect(resultOf(shortVerdict(lines, round(votes(field, enough), 'win')))).toBe('conforms');
    expect(resultOf(shortVerdict(lines, round(votes(field, few), 'win')))).toBe('violates');
  });

  test('tells apart runs of an index that differ only in that field', async () => {
    const runs = ['true true', 'true true', 'true false'].map((values, at) =>
      `${round(votes('granted', values), 'win')};`.replaceAll(';', ` traceId=t${at};`).slice(0, -1),
    );
    const source = { name: 'log', bytes: () => Readable.from([Buffer.from(shortLog(runs.join(';')))]) };
    const { verdicts } = await checkStream([shortContract(GRANTED)], source, { complete: true });
    expect(verdicts.map(resultOf)).toEqual(['violates']);
  });

  test.each([
    ['a majority granted', 'granted', 'other', 'unsure'],
    ['a majority agrees', 'granted', 'granted', 'blocked'],
    ['a majority voted yes', 'side', 'side', 'blocked'],
    ['a majority sent the same checksum', 'checksum', 'checksum', 'blocked'],
    ['a majority acknowledged the index', 'index', 'index', 'conforms'],
    ['a majority sent Vote(granted)', 'granted', 'granted', 'blocked'],
  ])('"%s" below Vote(%s), with the field %s, is %s', (label, drawn, field, result) => {
    const lines = `${fanOut('', `Vote(${drawn})`)}; opt ${label}; H-)L: win; end`;
    expect(resultOf(shortVerdict(lines, round(votes(field, '0 0 0'), 'win')))).toBe(result);
  });
});

test.each([
  'alt majority reached; H-)L: win; else; H-)L: lose; end',
  'alt no majority; H-)L: lose; else; H-)L: win; end',
  'break no quorum; H-)L: lose; end; H-)L: win',
])('a branch for too few answers does not wait for them: %s', (below) => {
  const lines = `${fanOut(', until a majority', 'Vote')}; ${below}`;
  const logs = [round('Vote', 'lose'), round('Vote,Vote', 'win'), round('Vote', 'win')];
  expect(logs.map((log) => resultOf(shortVerdict(lines, log)))).toEqual(['conforms', 'conforms', 'violates']);
});

test.each([
  ['yes,yes,yes', 'note win', 'conforms'],
  ['yes,no,yes', 'note lose', 'conforms'],
  ['yes,no,yes', 'note win', 'violates'],
  ['no', 'note lose', 'violates'],
])('with an arrow between a fan-out and its count, %s and %s %s', (answers, rest, result) => {
  const asked = 'loop for each peer; H->>Peer: ask; alt; Peer-->>H: yes; else; Peer-->>H: no; end; end';
  const lines = `${asked}; H-)L: note; alt all sent yes; H-)L: win; else; H-)L: lose; end`;
  expect(resultOf(shortVerdict(lines, round(answers, rest)))).toBe(result);
});

describe.each(['copy', 'remind'])('a reply below a call and a loop of "%s"', (again) => {
  test.each([
    ['B>A copied; A>C done', 'conforms'],
    ['A>B $; B>A copied; A>C done', 'conforms'],
    ['A>B $; B>A copied; A>C done; B>A copied', 'conforms'],
    ['A>B $; A>C done', 'violates'],
    ['A>C done; B>A copied', 'violates'],
  ])('%s %s', (rest, result) => {
    const lines = `A->>B: copy; loop; A->>B: ${again}; end; B-->>A: copied; A-)C: done`;
    expect(resultOf(shortVerdict(lines, `A>B copy; ${rest.replace('$', again)}`))).toBe(result);
  });
});

test.each([
  ['Vote(granted),Vote(granted),Vote(denied)', 'conforms'],
  ['Vote(granted),Vote(denied),Vote(denied)', 'violates'],
])('arguments that only tell two arrows apart are no fields: %s %s', (answers, result) => {
  const asked =
    'loop for each peer; H->>Peer: ask; alt; Peer-->>H: Vote(granted); else; Peer-->>H: Vote(denied); end; end';
  expect(resultOf(shortVerdict(`${asked}; opt a majority granted; H-)L: win; end`, round(answers, 'win')))).toBe(
    result,
  );
});

table(
  'a branch for all answers without a quorum',
  'loop for each store; Api->>Store: put; alt; Store-->>Api: saved; else; Store-->>Api: full; end; end; alt 2 sent saved; Api-)Log: done; else all answered, but no quorum; Api-)Log: retry; end',
  [
    [
      'violates',
      'one answer is open',
      'Api>store-1 put; Api>store-2 put; store-1>Api full; Api>Log retry; store-2>Api saved',
    ],
    ['conforms', 'both came', 'Api>store-1 put; Api>store-2 put; store-1>Api full; store-2>Api saved; Api>Log retry'],
  ],
);
