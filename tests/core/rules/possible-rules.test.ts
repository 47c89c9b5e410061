import { expect, test } from '@jest/globals';
import { contractOf, resultOf, table, verdictOf } from '../../../harness/testing/transcripts/log-tables.ts';

const adviceFor = (note: string): string | undefined =>
  contractOf(`A-)B: redeem(coupon, userId, etc...); B-)C: issue; Note over B: ${note}`).unreadRules?.[0]?.advice;

test.each([
  ...['takes 2 seconds tops', 'wait at least 1 s before the next attempt', 'TTL 30s', 'expires after an hour'],
  ...['innerhalb von 2 Sekunden', 'en menos de 5 minutos', 'не дольше 3 секунд', '5秒以内', '最多一次', '3초 이내'],
  ...['one webhook per transfer', 'only one handler claims a job', 'at most once a second', 'ids are unique'],
  ...['a coupon cannot be reused', 'Coupons sind einmalig', '每个coupon不能重复', 'scoped to the user id'],
  ...['the lock is not exclusive', 'not within 2 s', 'no more than 3 in flight', 'at least 1 s'],
])('"%s" may be a rule, and no one sentence means the same', (note) => {
  expect(adviceFor(note)).toMatch(/^if it is one, write it as /);
});

test.each([
  ...['validates the request', 'a second worker takes over', 'stored in S3', 'HTTP 2 is optional', 'retries on 500s'],
  ...['once it is ready, it goes on', 'uses OAuth 2.0', 'step 3', 'the user logs in', 'by card, cash, etc.'],
])('"%s" is prose', (note) => {
  expect(adviceFor(note)).toBeUndefined();
});

test.each([
  ['loop for each item', 'conforms'],
  ['loop once per item', 'conforms'],
  ['loop for each item, one at a time', 'conforms'],
  ['loop at most 3 times', 'conforms'],
  ['loop until done, up to 3 pages', 'conforms'],
  ['loop every 5 s', 'blocked'],
  ['loop up to 3 times, 100 ms apart', 'blocked'],
  ['loop fetch up to 100 rows', 'blocked'],
  ['loop 100 rows at a time', 'blocked'],
  ['loop for each item, 2 at a time', 'blocked'],
  ['par at most 2 in flight', 'blocked'],
  ['par in the background', 'conforms'],
  ['critical holds the item', 'blocked'],
  ['critical the write', 'conforms'],
])('%s: %s', async (label, result) => {
  const verdict = await verdictOf(`A-)B: order; ${label}; B-)C: pack(item); end`, 'A>B order; B>C pack item=1');
  expect(resultOf(verdict)).toBe(result);
});

const ballots = (...ayes: readonly boolean[]): string =>
  [
    ...ayes.map((_, at) => `Chair>member-${at} motion`),
    ...ayes.map((aye, at) => `member-${at}>Chair ballot aye=${aye}`),
    'Chair>Log carried',
  ].join('; ');

const vote = (until: string): string =>
  `loop for each member, until ${until}; Chair->>Member: motion; Member-->>Chair: ballot(aye); end; Chair-)Log: carried`;

const MEMBERS = 'participants: { Member: member-* }';
const [ONE, THREE] = [ballots(true, false, false, false, false), ballots(true, true, true, false, false)];

table(
  'a count that does not say which answers it takes',
  vote('a majority is in favour'),
  [
    ['blocked', 'one of five is true', ONE],
    ['blocked', 'none is true', ballots(false, false, false)],
    ['conforms', 'all are true', ballots(true, true, true)],
  ],
  MEMBERS,
);

table(
  'the count that the advice leads to',
  vote('a majority is in favour with aye=true'),
  [
    ['violates', 'one of five is true', ONE],
    ['conforms', 'three of five are true', THREE],
  ],
  MEMBERS,
);

table('a count of any answers', vote('a majority has answered'), [['conforms', 'one is true', ONE]], MEMBERS);
