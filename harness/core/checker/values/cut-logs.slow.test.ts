import { expect, test } from '@jest/globals';
import { table, verdictOf } from '../../../testing/transcripts/log-tables.ts';

const READ = 'C->>S: get; S->>D: read; D-->>S: row; S-->>C: ok';
const WHOLE = 'C>S get; S>D read; D>S row; S>C ok';
const CROSSED = 'C>S get; D>S row; S>D read; S>C ok; D>S row; S>C ok';

table('a log without IDs that begins with a first arrow', READ, [
  ['inconclusive', 'an earlier run ends during the first', CROSSED],
  ['violates', 'a step is repeated, but no further run ends', 'C>S get; S>D read; D>S row; S>D read; D>S row; S>C ok'],
  ['violates', 'a finished run ends again', `${WHOLE}; S>C ok`],
  ['violates', 'a later run lacks a step', `${CROSSED}; C>S get; S>C ok`],
  ['violates', 'every run ends twice', Array<string>(15).fill(CROSSED).join('; ')],
]);

test('a begin marker rules out earlier runs', async () => {
  expect((await verdictOf(READ, `begin; ${CROSSED}`)).outcome).toBe('violates');
});

const charged = (id: number, status: string): string =>
  `S>B charge orderId=${id}; B>S result orderId=${id} status=${status}`;
const CUT = 'W>S order orderId=1; S>D ship orderId=9; S>W ok';
const BOTH = `W>S order orderId=1; W>S order orderId=2; ${charged(1, 'paid')}; ${charged(2, 'no')}; S>D ship orderId=1`;
table(
  'only the last reply has no ID',
  'W->>S: order(orderId); S->>B: charge(orderId); B-->>S: result(orderId, status); alt status == "paid"; S-)D: ship(orderId); S-->>W: ok; else; S-->>W: declined; end',
  [
    ['inconclusive', 'it ends an earlier run', `${CUT}; ${charged(1, 'no')}; S>W declined`],
    [
      'inconclusive',
      'it is of the other branch',
      `W>S order orderId=1; ${charged(9, 'no')}; ${charged(1, 'paid')}; S>W declined; S>D ship orderId=1; S>W ok`,
    ],
    [
      'violates',
      'beside an earlier run, an order is charged twice',
      `${CUT}; ${charged(1, 'no')}; S>W declined; W>S order orderId=2; ${charged(2, 'no')}; ${charged(2, 'no')}; S>W declined`,
    ],
    ['conforms', 'two runs wait for it', `${BOTH}; S>W declined; S>W ok`],
    [
      'violates',
      'two runs wait for it, and the declined order is shipped',
      `${BOTH}; S>D ship orderId=2; S>W ok; S>W ok`,
    ],
  ],
);

table('a key that an earlier run may have too', 'C-)S: get(key); S-)K: look(key); S-)C: value(key)', [
  ['inconclusive', 'it ends late', 'S>K look key=a; C>S get key=a; S>K look key=a; S>C value key=a; S>C value key=a'],
  [
    'violates',
    'it has ended',
    'S>K look key=b; S>C value key=b; C>S get key=a; S>K look key=a; S>K look key=a; S>C value key=a',
  ],
]);

const OFFERED = 'C>S find xid=1; S>C offer xid=1 ip=p';
table('a key that is no ID', 'C-)S: find(xid); S-)C: offer(xid, ip); C-)S: take(xid, ip)', [
  ['blocked', 'an event of no run shares another value', `${OFFERED}; C>S take xid=9 ip=p; C>S take xid=1 ip=p`],
  ['violates', 'it shares the key', `${OFFERED}; C>S take xid=1 ip=p; C>S take xid=1 ip=p`],
]);

const UPLOAD = 'C-)S: open(fileId); loop; C->>S: put(fileId, partId); S-->>C: stored(partId); end; C-)S: close(fileId)';
const upload = (steps: string): string =>
  steps
    .replaceAll(/(open|close) (.)/g, 'C>S $1 fileId=$2')
    .replaceAll(/put (.)(.)/g, 'C>S put fileId=$1 partId=$2')
    .replaceAll(/stored (.)/g, 'S>C stored partId=$1');

test.each([
  [
    false,
    'open b; put b1; open a; open c; put c1; stored 1; stored 1; put c2; put a1; put b2; stored 2; close b; stored 1; stored 2; close c; close a',
  ],
  [false, 'open b; put b1; put a1; stored 1; stored 1; close a; close b'],
  [true, 'open a; open b; put a1; stored 2; close a; close b'],
  [true, 'open a; open b; put a1; put b1; stored 1; stored 1; close a'],
])('overlapping runs count their parts alike, and violate: %s in %s', async (violates, steps) => {
  expect((await verdictOf(UPLOAD, upload(steps))).outcome === 'violates').toBe(violates);
});

test('an unknown ID of an iteration is not shown as the key of a run', async () => {
  const { instances } = await verdictOf(UPLOAD, upload('open a; put a1; stored 2; close a'));
  expect(instances.map(({ key }) => key)).toEqual([{ fileId: 'a' }, { fileId: '? (partId 2)' }]);
});

const ASKED = 'A>B x; A>C y; B>A xx; C>A yy; A>D done';
table('a diagram that begins with `par`', 'par; A->>B: x; B-->>A: xx; and; A->>C: y; C-->>A: yy; end; A-)D: done', [
  ['inconclusive', 'the log begins after one request', `A>C y; B>A xx; C>A yy; A>D done; ${ASKED}`],
  ['inconclusive', 'the log begins after one branch', `A>C y; C>A yy; A>D done; ${ASKED}`],
  ['violates', 'the same after a begin marker', `begin; A>C y; C>A yy; A>D done; ${ASKED}`],
  ['inconclusive', 'a later run lacks that branch', `${ASKED}; A>C y; C>A yy; A>D done`],
  ['violates', 'the first run has both requests, and lacks a reply', `A>C y; A>B x; C>A yy; A>D done; ${ASKED}`],
]);

table('an optional branch of that `par`', 'par; opt; A-)B: x; end; and; A-)C: y; A-)C: z; end; A-)D: done', [
  ['violates', 'its absence excuses no other fault', 'A>C y; A>D done'],
]);

const ROUTES: Record<string, string> = { x: 'A>B', xx: 'B>A', y: 'A>C', yy: 'C>A', done: 'A>D' };
/** `x1` is job 1's `x`, and `x12` is its copy for peer 2. */
const jobs = (steps: string): string =>
  steps
    .replaceAll(/\bxx(\d)(\d)/g, 'peer-$2>A xx jobId=$1')
    .replaceAll(/\bx(\d)(\d)/g, 'A>peer-$2 x jobId=$1')
    .replaceAll(/\b([a-z]+)(\d)/g, (_, type: string, id: string) => `${ROUTES[type]} ${type} jobId=${id}`);

const THIRD = 'x3; y3; xx3; yy3; done3';
table(
  'a `par` of a run that is not the first in the log',
  'par; A->>B: x(jobId); B-->>A: xx(jobId); and; A->>C: y(jobId); C-->>A: yy(jobId); end; A-)D: done(jobId)',
  [
    ['inconclusive', 'both runs are cut', jobs(`y1; y2; xx1; xx2; yy1; yy2; done1; done2; ${THIRD}`)],
    ['inconclusive', 'the first is further on', jobs(`xx1; y2; xx2; yy1; yy2; done1; done2; ${THIRD}`)],
    ['violates', 'after a begin marker', jobs(`begin; x1; y1; y2; xx1; yy1; yy2; done1; done2; ${THIRD}`)],
    ['inconclusive', 'the first has both branches', jobs(`x1; y1; y2; xx1; yy1; yy2; done1; done2; ${THIRD}`)],
    ['inconclusive', 'a later run lacks it too', jobs('x1; y1; y2; xx1; yy1; yy2; done1; done2; y3; yy3; done3')],
    ['inconclusive', 'the first has ended', jobs(`y1; yy1; done1; y2; yy2; done2; ${THIRD}`)],
    ['violates', 'no run gets past the lost branch', jobs('y1; yy1; y2; yy2; y3; yy3')],
  ],
);

const FANNED = 'x31; x32; xx31; xx32; done3';
table(
  'a fan-out of a run that is not the first in the log',
  'loop for each peer; A->>Peer: x(jobId); Peer-->>A: xx(jobId); end; A-)D: done(jobId)',
  [
    ['inconclusive', 'both runs are cut', jobs(`x12; x22; xx11; xx21; xx12; xx22; done1; done2; ${FANNED}`)],
    ['inconclusive', 'the first is whole', jobs(`x11; x12; x22; xx11; xx12; xx22; done1; done2; ${FANNED}`)],
    ['violates', 'after a begin marker', jobs(`begin; x11; x12; x22; xx11; xx12; xx22; done1; done2; ${FANNED}`)],
    ['inconclusive', 'the first has ended', jobs(`x12; xx12; done1; x22; xx22; done2; ${FANNED}`)],
  ],
);
